import type { SlicedTask } from '../../lab/slices.ts';
import {
  type Answer,
  annotateOtherLine,
  type Grammar,
  type LineAnnotation,
  markCauses,
} from '../../reading/reading.ts';
import type { CleanText, Line } from '../../reading/text.ts';
import { type Evidence, EvidenceDraft } from './reading/evidence.ts';
import { isOwn, observe, partsOf, productsIn } from './reading/lines.ts';
import { networksPart } from './reading/networks.ts';
import type { Observation } from './reading/observation.ts';
import { besideHome, between, isKnown } from './reading/pair.ts';
import { peerParts } from './reading/peers.ts';
import { turnPart } from './reading/turn.ts';
import { yoursScenarios } from './yours-scenarios.ts';

/** Characters in which a prompt ends. */
const PROMPT = 200;
/** Parts that are named for one line. */
const MOST_MEANINGS = 4;

function readLine(line: Line, observations: readonly (Observation | null)[]): LineAnnotation {
  const known = observations.filter((each) => each !== null && each.of !== 'unclear');
  const unclear = observations.some((each) => each?.of === 'unclear');
  if (known.length === 0 || unclear) {
    return unclear
      ? { line: line.number, status: 'unknown', meaning: '' }
      : annotateOtherLine({ number: line.number, text: line.text.slice(0, PROMPT) });
  }
  const read = known.filter((each) => each!.of !== 'nothing');
  const told = read.length > 0 ? read : known;
  const means = told.slice(0, MOST_MEANINGS).map((each) => each!.means);
  return {
    line: line.number,
    status: read.length > 0 ? 'read' : 'idle',
    meaning: means.join('; '),
  };
}

/** What would tell where a text says nothing of a router. */
const ASK =
  'Everything on the router: “tailscale netcheck” (it needs no account), or “stunclient --mode behavior SERVER”.';

/** Time of the simulated pair, in milliseconds, as in the scenario of the figure. */
const UNTIL = 600_000;

function shownOf({ networks, mixed, unclear }: Evidence): Answer['visualization'] {
  const [a, b] = networks;
  if (!a || mixed || unclear.length > 0 || networks.length > 2 || !networks.every(isKnown)) {
    return null;
  }
  const config = b ? between(a, b) : besideHome(a);
  return {
    scenario: yoursScenarios[0]!.id,
    config: { ...config, until: UNTIL },
    frame: 'end',
  };
}

function* answer(evidence: Evidence, lines: readonly LineAnnotation[]): SlicedTask<void, Answer> {
  const { unclear, networks } = evidence;
  const network = yield* networksPart(evidence);
  const parts = [network, ...peerParts(evidence.peers), turnPart(evidence.turn)];
  const facts = Object.assign({}, ...parts.map((part) => part.facts));
  const asked = unclear.map(
    ({ line, field }) => `What line ${line} means: this value of “${field}” is not known here.`,
  );
  // A verdict on the network could depend on a field that was not understood.
  const told = unclear.length > 0 ? parts.slice(1) : parts;
  const says = told.flatMap((part) => part.says ?? []).join(' ');
  // Of several answers the one that names a fault has the heading.
  const main = told.find(({ causes }) => causes.length > 0) ?? told.find((part) => part.says);
  const missing = [...asked, ...parts.flatMap((part) => part.missing)];
  const nothing = says === '' && missing.length === 0;
  return {
    ...(main?.verdict && { verdict: main.verdict }),
    summary: says === '' ? null : says,
    advice: told.flatMap((part) => part.advice),
    facts: nothing && networks.length === 0 ? { ...facts, mapping: 'not known' } : facts,
    lines: markCauses(lines, main?.causes ?? []),
    missing: nothing ? [ASK] : [...new Set(missing)],
    visualization: shownOf(evidence),
  };
}

function* read(text: CleanText): SlicedTask<number, Answer> {
  const draft = new EvidenceDraft();
  const lines: LineAnnotation[] = [];
  for (const [i, line] of text.lines.entries()) {
    if (line.text.trim() !== '') {
      const observations: (Observation | null)[] = [];
      for (const part of partsOf(line.text)) {
        const observation = observe(part);
        observations.push(observation);
        if (observation) draft.add(observation, line.number);
        yield i / text.lines.length;
      }
      draft.addProducts(productsIn(line.text.slice(0, 1_000)));
      lines.push(readLine(line, observations));
    }
  }
  const work = answer(draft.finish(), lines);
  for (;;) {
    const step = work.next();
    if (step.done) return step.value;
    yield 1;
  }
}

export const reading: Grammar = {
  samples: [
    {
      name: 'tailscale netcheck',
      text: '* UDP: true\n* MappingVariesByDestIP: true\n* PortMapping: ',
    },
    {
      name: 'candidates of a browser',
      text: 'candidate:1 1 udp 1686052607 203.0.113.10 36646 typ srflx raddr 192.168.1.5 rport 40001',
    },
    { name: 'stunclient', text: 'Nat behavior: Endpoint Independent Mapping' },
    { name: 'a game console', text: 'NAT Type: Strict' },
  ],
  maxBytes: 5e6,
  recognises: ({ text }) => isOwn(text),
  read,
};
