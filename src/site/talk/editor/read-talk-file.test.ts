import { expect, test } from 'vitest';
import { packPage } from '#player/offline/pack-page.ts';
import { packTalk } from '#player/offline/pack-talk.ts';
import { SAMPLE_TALK } from '#player/talk/testing/sample-talk.ts';
import { omitUnknownFigures, readTalkFile } from './read-talk-file.ts';

const SITE = new URL('https://lockstep.example/');
const PAGE =
  '<!DOCTYPE html><html lang="en">\n<head>\n<title>A page</title></head><body><script type="module" src="/a.js"></script></body></html>';
const readSite = async (path: string): Promise<Uint8Array> =>
  new TextEncoder().encode(path.endsWith('/') ? PAGE : path.endsWith('.json') ? '{}' : '');
const html = await packTalk(SAMPLE_TALK, SITE, readSite);
const figurePage = await packPage(new URL('/embed/nat/two-cones/', SITE), readSite);
const dataEnd = html.indexOf('</script>');

const read = (...parts: readonly (string | Buffer)[]) =>
  readTalkFile(new Blob(parts as BlobPart[]));
const wrap = (data: unknown): string =>
  `<script type="application/json" id="talk-data">${JSON.stringify(data).replaceAll('<', '\\u003c')}</script>`;
const withSlide = (fields: object): string =>
  wrap({
    ...SAMPLE_TALK,
    slides: SAMPLE_TALK.slides.with(2, { ...SAMPLE_TALK.slides[2]!, ...fields }),
  });
const withFigure = (fields: object): string =>
  withSlide({ figure: { ...SAMPLE_TALK.slides[2]!.figure, ...fields } });

test.each<[string, string | Buffer]>([
  ['as downloaded', html],
  ['with CRLF and a byte order mark', `\ufeff${html.replaceAll('\n', '\r\n')}`],
  ['in UTF-16', Buffer.from(`\ufeff${html}`, 'utf16le')],
  ['in big-endian UTF-16', Buffer.from(`\ufeff${html}`, 'utf16le').swap16()],
  [
    'with its attributes rewritten',
    html.replace(/type="application\/json" id="talk-data"/, "\nID='talk-data'\n type=x"),
  ],
  ['that is cut short after its slides', html.slice(0, dataEnd + 20)],
])('a file %s has every field', async (_, content) => {
  expect(await read(content)).toEqual(SAMPLE_TALK);
});

test.each<[string, string | Buffer, RegExp]>([
  ['is empty', '', /empty/],
  ['ends within its slides', html.slice(0, dataEnd - 20), /incomplete/],
  ['ends before its slides', html.slice(0, html.indexOf('<script')), /incomplete/],
  ['is the Page of a figure', figurePage, /Page of one figure/],
  ['is another web page', PAGE, /no talk/],
  ['is a PDF', '%PDF-1.7\n', /PDF/],
  ['is a PPTX', 'PK\x03\x04\x14\x00', /PowerPoint/],
  ['is MHTML', 'From: <Saved by Blink>\r\n', /MHTML/],
  ['is in Latin-1', Buffer.from(html.replaceAll('合意', ''), 'latin1'), /UTF-8/],
  ['has broken JSON', html.replace('"slides":', '"slides"'), /damaged/],
  ['has other data', wrap(null), /damaged/],
  ['is newer', wrap({ version: 3, pages: [] }), /newer/],
  ['is a newer stored talk', '{"version":3}', /newer/],
  ['has no slide', wrap({ ...SAMPLE_TALK, slides: [] }), /title slide/],
  ['has too many slides', wrap({ slides: Array(301).fill(0) }), /301.*300/],
  ['has a number as a title', withSlide({ title: 3 }), /slide 3.*title/],
  ['has long notes', withSlide({ notes: 'x'.repeat(20_001) }), /slide 3.*notes.*20000/],
  ['has a figure without stops', withFigure({ stops: [] }), /slide 3.*stops/],
  ['has a path as a topic', withFigure({ topic: '../..' }), /slide 3.*topic/],
  ['has a path as a scenario', withFigure({ scenario: '/a.example' }), /slide 3.*scenario/],
])('a file that %s is refused with the cause', async (_, content, cause) => {
  await expect(read(content)).rejects.toThrow(cause);
});

test('a huge file is refused before it is read', async () => {
  await expect(readTalkFile({ size: 4e9 } as Blob)).rejects.toThrow(/4000 MB.*50 MB/);
});

test.each([
  'https://a.example/',
  '//a.example/',
  '/\\a.example/',
  '/\t/a.example/',
  '/.//a.example/',
  '/../a/',
  ' //a.example/',
  'javascript:alert(1)',
  '',
])('the path %j is refused as a home page and as a link', async (path) => {
  await expect(read(wrap({ ...SAMPLE_TALK, home: path }))).rejects.toThrow(/home/);
  await expect(read(withSlide({ link: path }))).rejects.toThrow(/slide 3.*link/);
});

test('a stored talk that was saved as a file opens', async () => {
  expect(await read('{"version":1,"title":"Week 3","items":[]}')).toMatchObject({
    title: 'Week 3',
  });
});

test('a slide whose scenario the site lacks is named, and the others are kept', () => {
  expect(omitUnknownFigures(SAMPLE_TALK, { 'two-cones': 'nat' })).toEqual({
    talk: SAMPLE_TALK,
    omissions: [],
  });
  expect(omitUnknownFigures(SAMPLE_TALK, { 'two-cones': 'lsm' })).toEqual({
    talk: { ...SAMPLE_TALK, slides: SAMPLE_TALK.slides.toSpliced(2, 1) },
    omissions: [expect.stringMatching(/Slide 3.*Does the probe arrive.*nat\/two-cones/)],
  });
});
