import { BadInput, type CliCommand, type CommandContext } from '#core/command.ts';
import { decodeText } from '#core/decode-text.ts';
import { defineCommand } from '#core/options.ts';
import { type BirthdayOptions, birthday } from '../api/simulations.ts';
import { type DecodeStunOptions, decodeStun, encodeStun } from '../api/stun.ts';
import type { MessageJson } from '../engine/stun/to-json.ts';

/** Parses inline JSON, or reads it from the file of that name. */
async function loadJson(text: string, context: CommandContext): Promise<MessageJson> {
  const inline = text.trimStart().startsWith('{');
  const source = inline ? text : decodeText(await context.readFile(text), text);
  try {
    return JSON.parse(source);
  } catch (error) {
    throw new BadInput(
      `${inline ? 'The message' : text} is not JSON: ${(error as Error).message}.`,
    );
  }
}

const stunCommand = defineCommand<DecodeStunOptions>({
  name: 'stun',
  summary: 'Decode or encode a STUN message.',
  arguments: [
    { name: 'verb', summary: 'decode or encode' },
    { name: 'input', summary: 'hexadecimal bytes to decode, or JSON (inline or a file) to encode' },
  ],
  options: [
    {
      flag: '--password',
      value: 'text',
      summary: 'password with which decode verifies MESSAGE-INTEGRITY',
    },
  ],
  async run(options, { verb, input = '' }, context) {
    if (verb === 'encode' && options.password !== undefined)
      throw new BadInput('--password applies only to decode.');
    if (verb === 'encode')
      return { output: encodeStun(await loadJson(input, context)), passed: true };
    if (verb !== 'decode')
      throw new BadInput(`stun takes decode or encode, not ${JSON.stringify(verb)}.`);
    const output = decodeStun(input, options);
    const passed =
      'message' in output && output.integrity !== false && output.fingerprint !== false;
    return { output, passed };
  },
});

const birthdayCommand = defineCommand<BirthdayOptions>({
  name: 'birthday',
  summary: 'Simulate guessing a public port of a symmetric NAT.',
  arguments: [],
  options: [
    {
      flag: '--sockets',
      value: 'n',
      summary: 'number of sockets behind the symmetric NAT (default: 256)',
    },
    {
      flag: '--probes',
      value: 'n',
      summary: 'number of ports that the peer guesses (default: 1024)',
    },
    { flag: '--trials', value: 'n', summary: 'number of trials (default: 500)' },
    { flag: '--seed', value: 'n', summary: 'random seed (default: 1)' },
  ],
  run: (options) => ({ output: birthday(options), passed: true }),
});

export const byteCommands: readonly CliCommand[] = [stunCommand, birthdayCommand];
