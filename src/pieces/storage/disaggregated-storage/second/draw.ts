import {
  anchor,
  type Box,
  beside,
  boxAt,
  columns,
  inset,
  rows,
  type Size,
} from '#drawing/sketch/boxes.ts';
import type { Canvas } from '#drawing/sketch/canvas.ts';
import { arrow, card, type Drawing, label, machine, rectangle } from '#drawing/sketch/shapes.ts';
import { bold } from '#drawing/sketch/text.ts';
import { AMOUNTS, type DsqlAction, type DsqlState, getResult, NAMES } from './engine.ts';

const ADJUDICATOR_WIDTH = 180;
const REJECTED: Size = [70, 42];
const MAX_VERSIONS = 3;

function drawNode(box: Box, adjudicator: Box, state: DsqlState, node: number): Drawing {
  const { status, snapshot } = state.nodes[node]!;
  const result = getResult(state, node);
  const row = rows(boxAt(box, [150, 120]), { title: '1fr', read: 26, write: 26, margin: 0 }, 7);
  const { head, task } = columns(row.title, { head: 42, task: '1fr' });
  const entrance = anchor(columns(adjudicator, 4)[node + 1]!, 'top', 3);
  const value = { isBold: true, id: `value ${result}` };
  return [
    rectangle(box, { paint: 'well' }),
    machine(head, NAMES[node]!),
    label(task, bold(`subtracts ${AMOUNTS[node]}`), { anchor: 'start' }),
    arrow(anchor(box, 'bottom', 2), entrance, { paint: status === 'refused' ? 'bad' : 'plain' }),
    status !== 'idle' &&
      card(row.read, `read ${state.journal[snapshot]}, version ${snapshot}`, {
        id: `read ${node} ${snapshot}`,
        from: `value ${state.journal[snapshot]}`,
      }),
    status === 'written' && card(row.write, `x = ${result}`, { ...value, paint: 'active' }),
    status === 'refused' &&
      card(
        beside(adjudicator, node ? 'right' : 'left', REJECTED, 10),
        [`x = ${result}`, 'rejected'],
        { ...value, paint: 'bad' },
      ),
    status === 'committed' && label(row.write, bold('committed')),
  ];
}

export function drawCommits(canvas: Canvas, state: DsqlState, action: DsqlAction | null): Drawing {
  const row = rows(inset(canvas, 1, 5), {
    nodes: 130,
    requests: '4fr',
    adjudicator: 44,
    commits: '3fr',
    journal: 80,
  });
  const adjudicator = boxAt(row.adjudicator, [ADJUDICATOR_WIDTH, row.adjudicator.height]);
  const { title, entries } = rows(inset(row.journal, 9, 0), { title: 29, entries: 42 });
  const gap = canvas.pick(28, 14);
  const versions = columns(inset(entries, gap, 0), MAX_VERSIONS, gap);
  const actor = action && state.nodes[action.node]!;
  const isRefusing = actor?.status === 'refused';
  const latest = state.journal.length - 1;
  const verdict = isRefusing
    ? `version ${actor.snapshot} is older than ${latest}`
    : `x is at version ${latest}`;
  return [
    rectangle(row.journal, { paint: 'well' }),
    label(title, bold('Journal'), { anchor: 'start' }),
    card(adjudicator, ['Adjudicator', verdict], {
      paint: isRefusing ? 'bad' : 'plain',
      isBold: true,
    }),
    arrow(adjudicator, row.journal),
    columns(row.nodes, NAMES.length, gap / 2).map((box, node) =>
      drawNode(box, adjudicator, state, node),
    ),
    state.journal.map((value, version) =>
      card(versions[version]!, [`x = ${value}`, `version ${version}`], {
        paint: 'done',
        isBold: true,
        id: `value ${value}`,
      }),
    ),
  ];
}
