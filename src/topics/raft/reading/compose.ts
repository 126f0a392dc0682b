import type { Answer } from '../../../reading/reading.ts';
import type { Evidence } from './evidence.ts';
import type { Part } from './part.ts';

type Findings = Part['findings'];

const WEIGHT = { bad: 0, watch: 1, good: 2 } as const;

/** Findings and facts that depend on how many members there are. */
const COUNTED = new Set([
  ...[
    'silent',
    'unstarted',
    'even',
    'spare',
    'one',
    'no-leader',
    'leader-not-seen',
    'nobody-answered',
  ],
  ...['member-list', 'health'],
]);
const COUNTS = new Set(['mayFail', 'majority', 'voters', 'answered', 'healthy']);

/** Findings that still hold when some lines are not understood: none that calls things well. */
const certainFindings = (findings: Findings, { rows, serious }: Evidence['unknown']): Findings =>
  rows.length + serious.length === 0
    ? findings
    : findings.filter(({ id, tone }) => tone !== 'good' && !(rows.length > 0 && COUNTED.has(id)));

/** What to ask for where nothing is known. */
const ASK =
  'What the members report: etcdctl --endpoints=A,B,C endpoint status -w table, with the addresses of all of them. It needs no leader.';
/** Lines that are named at most. */
const MOST_NAMED = 3;

/** The answer that all parts of a text make together, the worst finding first. */
export function composeAnswer(
  parts: readonly Part[],
  unknown: Evidence['unknown'],
): Omit<Answer, 'lines' | 'visualization'> & { readonly causes: readonly number[] } {
  const findings = certainFindings(
    parts.flatMap((part) => part.findings),
    unknown,
  ).toSorted((a, b) => WEIGHT[a.tone] - WEIGHT[b.tone]);
  const all: Answer['facts'] = Object.assign({}, ...parts.toReversed().map(({ facts }) => facts));
  const facts =
    unknown.rows.length === 0
      ? all
      : Object.fromEntries(Object.entries(all).filter(([name]) => !COUNTS.has(name)));
  const lines = [...unknown.rows, ...unknown.serious];
  const missing = [
    ...lines.slice(0, MOST_NAMED),
    ...(lines.length > MOST_NAMED
      ? [`${lines.length - MOST_NAMED} more lines that were not understood.`]
      : []),
    ...parts.flatMap((part) => part.missing),
  ];
  const [first] = findings;
  if (!first) {
    const asked = missing.length > 0 ? missing : [ASK];
    return { summary: null, advice: [], facts, missing: asked, causes: [] };
  }
  const main = findings.filter(
    (finding) =>
      finding === first ||
      finding.id === 'leader' ||
      (first.tone === 'good' && ['spare', 'health'].includes(finding.id)),
  );
  const others = findings.filter((finding) => !main.includes(finding) && finding.id !== 'spare');
  const reserve = first.tone === 'good' ? main.find(({ id }) => id === 'spare') : undefined;
  return {
    verdict: (reserve ?? first).verdict,
    summary: main.map(({ says }) => says).join(' '),
    advice: [
      ...(first.tone === 'good' || first.help === '' ? [] : [first.help]),
      ...others.map(({ says, help }) => `${says} ${help}`.trim()),
    ],
    facts,
    missing: [...new Set(missing)],
    causes: first.lines ?? [],
  };
}
