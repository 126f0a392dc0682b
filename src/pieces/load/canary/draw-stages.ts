import { formatInteger } from '#core/format.ts';
import { type Box, cell, columns, rows } from '#drawing/sketch/boxes.ts';
import type { Canvas } from '#drawing/sketch/canvas.ts';
import { card, type Drawing, label } from '#drawing/sketch/shapes.ts';
import { bold, firstThatFits } from '#drawing/sketch/text.ts';
import { isOver, type Rollout, runRollout } from './engine.ts';
import { countRequests, formatRate, LIMIT_PERCENT, WEIGHTS } from './model.ts';

const HEADINGS = { canary: 'Canary alone', service: 'Whole service' };
const GAP = 4;

function drawAnalysis(box: Box, rollout: Rollout, stage: number, isActual: boolean): Drawing {
  const failed = rollout.errors[stage];
  if (failed === undefined)
    return card(box, isOver(rollout) ? 'not reached' : '', { paint: 'soft', isDashed: true });
  const count = countRequests(rollout.config.scope, stage);
  const sample = `${failed} of ${formatInteger(count)}`;
  const hasPassed = rollout.verdicts[stage];
  if (hasPassed === undefined)
    return card(box, [sample, `limit: ${LIMIT_PERCENT}%`], { paint: 'active' });
  const rate = formatRate(failed / count);
  const verdict = hasPassed ? 'go on' : 'roll back';
  return isActual
    ? card(box, [sample, `${rate}: ${verdict}`], { paint: hasPassed ? 'done' : 'failed' })
    : card(box, [`${rate} failed`, `would ${verdict}`], {
        paint: hasPassed ? 'good' : 'bad',
        isDashed: true,
      });
}

/** Draws the analysis of each stage and, once the rollout is over, that of the other scope. */
export function drawStages(canvas: Canvas, area: Box, rollout: Rollout): Drawing {
  const { config, repeats } = rollout;
  const table = canvas.turnBox(area);
  const row = rows(table, { shares: canvas.pick(18, 48), actual: '1fr', other: '1fr' }, GAP);
  const { names, body } = columns(table, { names: canvas.pick(120, 24), body: '1fr' });
  const stages = columns(body, WEIGHTS.length, GAP);
  const heading = { anchor: canvas.pick('start', 'middle') };
  const scope = config.scope === 'canary' ? 'service' : 'canary';
  const other = isOver(rollout) && runRollout({ ...config, scope }, repeats);
  return canvas.turn([
    label(cell(names, row.shares), firstThatFits('Canary’s share', 'Share'), heading),
    label(cell(names, row.actual), bold(HEADINGS[config.scope]), heading),
    other && label(cell(names, row.other), `If ${HEADINGS[scope].toLowerCase()}`, heading),
    stages.map((column, stage) => [
      label(cell(column, row.shares), bold(`${WEIGHTS[stage]}%`)),
      drawAnalysis(cell(column, row.actual), rollout, stage, true),
      other && drawAnalysis(cell(column, row.other), other, stage, false),
    ]),
  ]);
}
