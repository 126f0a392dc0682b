/** Orders certificates from a Pebble of its own, on loopback. Needs Debian's pebble, and openssl. */
import { execFileSync, spawn } from 'node:child_process';
import { createHash, generateKeyPairSync, sign } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { setTimeout } from 'node:timers/promises';
import { setDefaultCACertificates } from 'node:tls';
import { writeRecording } from '#core/testing/recorder.ts';
import { isolateNetwork } from '#pieces/kit/testing/network.ts';

isolateNetwork();

const CA = 'https://127.0.0.1:14000';
const HTTP_PORT = 5002;
const SITE = '-newkey rsa:2048 -nodes -subj / -addext subjectAltName=IP:127.0.0.1';
const openssl = (options: string) => execFileSync('openssl', options.split(' '), { stdio: 'pipe' });
const encode = (value: object) => Buffer.from(JSON.stringify(value)).toString('base64url');
const { privateKey, publicKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' });
const { crv, kty, x, y } = publicKey.export({ format: 'jwk' });
const jwk = { crv, kty, x, y };
const thumbprint = createHash('sha256').update(JSON.stringify(jwk)).digest('base64url');
let account: string | undefined;

async function post(url: string, content?: object) {
  const nonce = (await fetch(`${CA}/nonce-plz`)).headers.get('replay-nonce');
  const header = encode({ alg: 'ES256', nonce, url, ...(account ? { kid: account } : { jwk }) });
  const payload = content ? encode(content) : '';
  const signature = sign('sha256', Buffer.from(`${header}.${payload}`), {
    key: privateKey,
    dsaEncoding: 'ieee-p1363',
  });
  const response = await fetch(url, {
    method: 'POST',
    headers: { 'content-type': 'application/jose+json' },
    body: JSON.stringify({
      protected: header,
      payload,
      signature: signature.toString('base64url'),
    }),
  });
  return { ...JSON.parse(await response.text()), url: response.headers.get('location') ?? url };
}

/** Orders a certificate for web servers that are used in turn. Each has the token or lacks it. */
async function record(hasToken: readonly boolean[]) {
  const responses: number[] = [];
  const web = createServer(({ url }, response) => {
    response.statusCode = hasToken[responses.length % hasToken.length] ? 200 : 404;
    responses.push(response.statusCode);
    response.end(`${url!.split('/').at(-1)}.${thumbprint}`);
  }).listen(HTTP_PORT, '127.0.0.1');
  const order = await post(`${CA}/order-plz`, {
    identifiers: [{ type: 'ip', value: '127.0.0.1' }],
  });
  const getChallenge = async () =>
    (await post(order.authorizations[0])).challenges.find(
      ({ type }: { type: string }) => type === 'http-01',
    );
  const getStatuses = async () =>
    [await post(order.url), await post(order.authorizations[0]), await getChallenge()].map(
      ({ status }) => status,
    );
  const csr = openssl(`req -new ${SITE} -keyout /run/site.key -outform DER`).toString('base64url');
  async function finalize() {
    const { type, status } = await post(order.finalize, { csr });
    return type?.split(':').at(-1) ?? status;
  }

  const ordered = await getStatuses();
  const earlyFinalize = await finalize();
  await post((await getChallenge()).url, {});
  await setTimeout(1500);
  const validated = await getStatuses();
  const error = (await getChallenge()).error?.type.split(':').at(-1) ?? null;
  const finalized = await finalize();
  await setTimeout(1500);
  web.close().closeAllConnections();
  return {
    hasToken,
    ordered,
    earlyFinalize,
    responses,
    validated,
    error,
    finalized,
    end: await getStatuses(),
  };
}

openssl(
  `req -x509 ${SITE.replace('-subj /', '-subj /CN=pebble')} -keyout /run/ca.key -out /run/ca.pem`,
);
setDefaultCACertificates([readFileSync('/run/ca.pem', 'utf8')]);
const settings = {
  listenAddress: new URL(CA).host,
  certificate: '/run/ca.pem',
  privateKey: '/run/ca.key',
  httpPort: HTTP_PORT,
};
writeFileSync('/run/pebble.json', JSON.stringify({ pebble: settings }));
const pebble = spawn('pebble', ['-config', '/run/pebble.json'], {
  stdio: 'ignore',
  env: {
    ...process.env,
    PEBBLE_VA_NOSLEEP: '1',
    PEBBLE_WFE_NONCEREJECT: '0',
    PEBBLE_AUTHZREUSE: '0',
  },
});
try {
  const isListening = () => fetch(`${CA}/dir`).then(Boolean, () => false);
  for (let i = 0; i < 60 && !(await isListening()); i++) await setTimeout(500);
  account = (await post(`${CA}/sign-me-up`, { termsOfServiceAgreed: true })).url;
  const runs = [await record([true]), await record([true, false]), await record([true, true])];
  const version = execFileSync('dpkg-query', ['--show', 'pebble'], { encoding: 'utf8' });
  writeRecording(
    new URL('../recordings/pebble.json', import.meta.url),
    version.trim().replace('\t', ' '),
    runs,
  );
} finally {
  pebble.kill();
}
