import type { SlicedTask } from '#core/slices.ts';
import { type Choice, type LineAnnotation, Unreadable } from '#paste/reading.ts';
import type { Line } from '#paste/text.ts';
import type { FileSystemId } from '../engine/file-systems.ts';
import { findHarmfulCall } from '../engine/remedies.ts';
import { analyze } from '../engine/verdict.ts';
import type { FileEvent } from './file-events.ts';
import type { Language } from './known-programs.ts';
import { type Report, reportSave } from './report.ts';
import type { Settings } from './settings.ts';
import { findSave, readTrace, type Trace, type TracedSave } from './to-save.ts';

/** Report with the meanings of the lines that it has used, by line number. */
export interface Finding {
  readonly report: Report;
  readonly meanings: ReadonlyMap<number, Omit<LineAnnotation, 'line'>>;
}

const MAX_OFFERED_FILES = 6;

const MEANINGS: Readonly<Record<FileEvent['kind'], string>> = {
  create: 'opens or creates',
  truncate: 'empties',
  write: 'writes to',
  append: 'adds to',
  rename: 'renames',
  link: 'gives a second name to',
  unlink: 'deletes',
  mkdir: 'creates the folder',
  fsync: 'secures',
  'failed-fsync': 'fails to secure',
  sync: 'secures everything',
  unmodelled: 'is beyond the model',
};

export const withoutVerdict = (...missing: readonly string[]): Report => ({
  summary: null,
  advice: [],
  facts: {},
  missing,
  visualization: null,
});

function annotate(
  trace: Trace,
  events: readonly FileEvent[],
  cause?: FileEvent,
): Finding['meanings'] {
  const meanings = new Map<number, Omit<LineAnnotation, 'line'>>();
  for (const line of [...trace.notices, ...trace.syscalls.flatMap(({ lines }) => lines)])
    meanings.set(line, { status: 'idle', meaning: 'does not change the saved file' });
  for (const { kind, path, target, syscall } of events) {
    const meaning = `${MEANINGS[kind]} ${path}${target ? ` → ${target}` : ''}`.trim();
    for (const line of syscall.lines)
      meanings.set(line, {
        status: 'read',
        meaning,
        ...(syscall === cause?.syscall && { isCause: true }),
      });
  }
  return meanings;
}

function askFile({ files }: Trace, selected: string | null): readonly Choice[] {
  const values = [...new Set([...files.slice(0, MAX_OFFERED_FILES), selected ?? files[0]!])];
  return files.length > 1 ? [{ question: 'The file to judge', key: 'file', values, selected }] : [];
}

/** Judges the save in strace output. Yields the fraction done. */
export function* answerTrace(
  lines: readonly Line[],
  settings: Settings,
  fileSystem: FileSystemId,
  language: Language | undefined,
): SlicedTask<number, Finding> {
  const trace = yield* readTrace(lines, settings);
  let traced: TracedSave;
  try {
    traced = findSave(trace, settings);
  } catch (error) {
    if (!(error instanceof Unreadable)) throw error;
    const report = { ...withoutVerdict(error.message), choices: askFile(trace, null) };
    return {
      report,
      meanings: annotate(
        trace,
        trace.events.filter(({ inode }) => inode),
      ),
    };
  }
  yield 1;
  const { save, origins, events, isExistenceOpen, caveats } = traced;
  const existed = Object.hasOwn(save.start, save.file);
  const origin = existed
    ? `${isExistenceOpen ? 'taken to have been' : 'which was'} there before`
    : 'a new file';
  const report = reportSave(
    save,
    `By these lines, for ${save.file}, ${origin}`,
    fileSystem,
    language,
  );
  const others = trace.files.filter((file) => file !== save.file);
  const more =
    others.length > MAX_OFFERED_FILES ? ` and ${others.length - MAX_OFFERED_FILES} more` : '';
  const existence = {
    question: 'Was it there before?',
    key: 'existed',
    values: ['yes', 'no'],
    selected: existed ? 'yes' : 'no',
  };
  return {
    report: {
      ...report,
      choices: [
        ...askFile(trace, save.file),
        ...(isExistenceOpen ? [existence] : []),
        ...report.choices!,
      ],
      facts: { ...report.facts, existed, otherFiles: others },
      missing: [
        ...(others.length > 0
          ? [
              `Also saved, and not judged: ${others.slice(0, MAX_OFFERED_FILES).join(', ')}${more}. The line “file: NAME” picks one.`,
            ]
          : []),
        ...caveats,
      ],
    },
    meanings: annotate(
      trace,
      events,
      origins[findHarmfulCall(save, analyze(save, fileSystem), fileSystem)],
    ),
  };
}
