import * as v from 'valibot';
import { decodeLog, decodeText } from '#core/decode-text.ts';
import { parseMyTalk, toTalk, type UnreadableTalk } from '#player/talk/my-talk.ts';
import { FILE_VERSION, TALK_ID, type Talk } from '#player/talk/talk.ts';
import {
  describeIssue,
  MAX_SLIDES,
  PathSchema,
  SLIDE_ENTRIES,
  TextSchema,
} from '#player/talk/talk-schema.ts';

/**
 * Reads the talk in a downloaded file. The file is searched as text and is never parsed as a
 * document, so none of its code runs and nothing that it names is loaded.
 */

const MAX_FILE_MB = 50;
/** A browser's storage holds about as many characters. */
const MAX_DATA_LENGTH = 5e6;
const ADVICE = 'Choose the file that “Download HTML” saved.';

const TalkSchema = v.object(
  {
    name: TextSchema,
    title: TextSchema,
    speaker: v.optional(TextSchema),
    home: PathSchema,
    slides: v.array(
      v.object({ ...SLIDE_ENTRIES, section: TextSchema }, 'is missing'),
      'is not a list',
    ),
  } satisfies Record<keyof Talk, unknown>,
  'is missing',
);

/** The second group is empty if the file ends within the data, which has no `<` of its own. */
const DATA_ELEMENT = new RegExp(
  `<script\\s[^<>]{0,200}?\\bid\\s*=\\s*["']?${TALK_ID}\\b[^<>]{0,200}>([^<]*)(<?)`,
  'i',
);
/** Address that an offline file stands for. */
const ADDRESS = /\sdata-address="([^"]*)"/;
const INCOMPLETE = 'It is incomplete, as after an interrupted download. Download or copy it again.';

/** Formats that people may take for the talk, by their first characters. */
const OTHER_FORMATS: readonly (readonly [RegExp, string])[] = [
  [/^%PDF/, 'It is a PDF, which has only pictures of the slides.'],
  [/^PK[^ -~]{2}/, 'It is a PowerPoint file or a ZIP archive.'],
  [/^(From|MIME-Version): /, 'It is a web archive (MHTML), from which browsers omit the talk.'],
];

function explainMissingData(text: string): string {
  if (text.trim() === '') return 'It is empty.';
  const format = OTHER_FORMATS.find(([start]) => start.test(text));
  if (format) return `${format[1]} ${ADVICE}`;
  const address = ADDRESS.exec(text)?.[1];
  if (address && !address.endsWith('/present/'))
    return 'It is the Page of one figure, and not a talk. To use that figure, open it on this site, and press Embed and then “Add to my talk”.';
  if (address && !/<\/html>/i.test(text)) return INCOMPLETE;
  return `It contains no talk. ${ADVICE}`;
}

function parseData(json: string): Talk {
  if (json.length > MAX_DATA_LENGTH)
    throw new Error(`Its slides have more than ${MAX_DATA_LENGTH / 1e6} million characters.`);
  const data = v.safeParse(v.pipe(v.string(), v.parseJson()), json);
  if (!data.success) throw new Error('It is damaged: its slides are not valid JSON.');
  const { version, slides } = Object(data.output);
  if (version > FILE_VERSION)
    throw new Error('It was saved by a newer release. Open it on the site that it came from.');
  if (Array.isArray(slides) && slides.length > MAX_SLIDES)
    throw new Error(`It has ${slides.length} slides, and the limit is ${MAX_SLIDES}.`);
  const { success, output, issues } = v.safeParse(TalkSchema, data.output, { abortEarly: true });
  if (!success) {
    const index = issues[0].path?.[1]?.key;
    const place = typeof index === 'number' ? `on slide ${index + 1}, ` : '';
    throw new Error(`It is damaged: ${place}${describeIssue(issues[0])}.`);
  }
  if (!output.slides[0] || output.slides[0].figure)
    throw new Error('It is damaged: it has no title slide.');
  return output;
}

/** Reads the file in which the list sets aside a stored talk that it cannot read. */
function parseStored(json: string): Talk {
  try {
    return toTalk(parseMyTalk(json));
  } catch (error) {
    throw new Error(`It ${(error as UnreadableTalk).reason}.`);
  }
}

/** Reads a talk from a file. Rejects with an `Error` whose message says what is wrong with “it”. */
export async function readTalkFile(file: Blob): Promise<Talk> {
  if (file.size > MAX_FILE_MB * 1e6)
    throw new Error(`It has ${Math.ceil(file.size / 1e6)} MB, and the limit is ${MAX_FILE_MB} MB.`);
  const bytes = new Uint8Array(await file.arrayBuffer());
  // A PDF has to be recognized, and a talk may end within a character after its data.
  const text = decodeLog(bytes);
  if (/^\s*\{\s*"version"/.test(text) && text.length <= MAX_DATA_LENGTH)
    return parseStored(decodeText(bytes, 'It'));
  const [, json, end] = DATA_ELEMENT.exec(text) ?? [];
  if (json === undefined) throw new Error(explainMissingData(text));
  if (!end) throw new Error(INCOMPLETE);
  if (json.includes('\ufffd')) decodeText(bytes, 'It');
  return parseData(json);
}

/** A talk that this site can present, and a sentence about each slide that had to be left out. */
export interface UsableTalk {
  readonly talk: Talk;
  readonly omissions: readonly string[];
}

/** Leaves out the slides whose scenario is not in `topics`, which has the topic of each by its ID. */
export function omitUnknownFigures(
  talk: Talk,
  topics: Readonly<Record<string, string>>,
): UsableTalk {
  const omissions: string[] = [];
  const slides = talk.slides.filter(({ title, figure }, i) => {
    if (!figure || topics[figure.scenario] === figure.topic) return true;
    omissions.push(`Slide ${i + 1}, “${title}”, shows ${figure.topic}/${figure.scenario}.`);
    return false;
  });
  return { talk: { ...talk, slides }, omissions };
}
