import { expect, test } from 'vitest';
import { createLinkParameters, openLink } from '#core/link.ts';
import { findLinkObstacle } from '#core/link-check.ts';
import { getBranch, takeAction } from '#core/timeline.ts';
import { createInitialState } from '../engine/scheduler.ts';
import { type SimulatorState, simulatorEngine } from '../engine/simulator/engine.ts';
import { analyzeSetup, type Setup } from '../engine/simulator/setup.ts';
import { listCommittedRows } from '../engine/state.ts';
import { listSteps } from '../engine/steps.ts';
import { SYSTEMS } from '../engine/systems/levels.ts';
import { presetScenarios } from '../scenarios/presets.ts';
import { getEditableSql, parseEditedSql } from './edited-sql.ts';
import { createGridView } from './picture/grid-view.ts';
import { createSessionsView } from './picture/sessions-view.ts';
import { listRewrites } from './sql-rewrites.ts';

/** What the simulator shows if the database rejects a typed statement. */

const scenario = presetScenarios.find(({ id }) => id === 'write-skew')!;
const MYSQL = { system: 'mysql-9', level: 'repeatable-read', again: false } as const;

/** Written by 0.6.0: `count(*) … FOR UPDATE` on PostgreSQL, where the reader ran all of T2 first. */
const AGGREGATE_LINK =
  'v=1&f=6&a=7VVda9tAEPwr4l7SFhnqQF8cEmhTpQ3EdXFc-uCYcpbO8uGzTj2d_IHRf-_snS2rqY0hlFBK8hBbezuzs7uj84YVrNMOWcw6GyYT1mF6mbHQ_UfEipVFwpB9iD7dfrl4yO6ju-h6EMS6zOyrN6-Dm36vGyQ6ttoUwffPUT8KdPYj5koFN71-8O3rx_eDCLhWK5ATDwuuLoPzzkPmz2rwfTSooZfBhKtCbAkzPhcInfEsOwPVda_bvR1cQOS_IGqsx01Ro5AVlhuL4VUhs6uMpjdkT1KIDp80I-C8HKh5xtI0iUZpmkRsZE6jYJaPlaBRbBilw2ZbXgBmYk0Oc_FRBZjRS5_qUH_m7p4DNIvYgqsSWTWzj261so41paBVyDkJaFfhaV50coDXR4_yQnhudGr4nDYO9TOZ0ftUCCViC-TBqoBmpVIhW06FcdW2MFc03NXeVUVBpeMZImIVq7KQC0qSkzsEBcGWXFKtmRA5qGu2WKtyDi_iRd9-a6zCWQNHY8ygRlhtudoL2OXoiRdcVSNo0SYRBlToXck5Kvsz2K7mSUtuEgCnWiVNRTmXBuFCprho2NUlvisxcWY5OAEvADWNTKfNNL-mel3nFXISTTvZdz_lWUo5U73EY5kn3NLjsY00tveI3ZmrIm8_3tfv_Zxsx32c7sbXQ14h6B7e7O13DOHezAp_zSXEek7bIeEvzvxPnUnX03M609X7i84cObJ1YQUuUJbrwqZGFD9Vq_3OSV4IcDMjeNLyIAtbhYynXKIvT4750oze0h2_zkmlKenHAL_D_ooeto8fnR87GlW_AA';
/** Written by 0.6.0: a debit and a payment with a fixed key, twice on SQLite, with retries. */
const DUPLICATE_LINK =
  'v=1&f=5&a=7VVNb9swDP0rgk4t4AD2diiQoIduM7YAazs07nYIclBtxhEqf0yWmwZB_vse5cTZumYfvfTQ-pBINMn3-EjJa9nIYRTIVA7XUmdyKKtlKQP_C4ujeweHqXwXfxxfjMT1lw9nSSxUmlZt6RoxiRNxo4wqUxKn_WogolB8-xRfxUJnsEcjMb6YxFcJ_pJLUatVQRx9pLNAqIJTHYuvZ5-v44k4OgkQfTwS7y_Pz8fJCFyeD3sWyMYp6yDFJpDuvmQtpvKJTFDK_1JBSMcFVJ4JlzVIra5ZBOnUjSEWYS1LVRDGZUcGEbe04lHBFM02Qe-wg3vggLS2WnapfNZHcvUGEe4fLudOmRYB3cRierelYx1yn3TBHCPGqG2VW1Vw2wB0q0se8XShypyQZ1EtsW3rTDnePs7D97yP7aB7CgABynJB1vPZOtVKW_g0OscpkqdYGpp7AbcOXptgJxGqAG2r88XPPr8hwachPo7rfcEHIAd_g9wl-AfccIMH49c76LIhnIm9Xg9bXLbG4EohYzxZbtKh7Ccg0I3gnxn0Gne59TzptnKutJG_0EurotAONhhfe_7Sej7zkq0aRzj0svlutKPBWy_NHRmYMpqTtZTBpHKloZyzLSEIeabTCBeXW9WMYlv-EOLSl8OQwd4cejXb_AA';

async function open(link: string | URLSearchParams) {
  const opened = await openLink(scenario, new URLSearchParams(link));
  const branch = getBranch(opened.timeline, opened.branch);
  const { state, events } = branch.frames[opened.frame]!;
  const caption = simulatorEngine.caption(state, events);
  return { ...opened, shown: branch, state: state as SimulatorState, caption };
}

async function edit(text: string, current: Setup): Promise<Setup> {
  const edited = await parseEditedSql([text, text], current);
  if ('message' in edited) throw new Error(edited.message);
  return edited;
}

const listLabels = (setup: Setup): readonly string[] => {
  const { config, outcomes } = analyzeSetup(setup);
  return [...new Set(createGridView(config, outcomes).tiles.map(({ label }) => label))];
};

test('the editor points at the statement that the database rejects', async () => {
  const { texts } = (await open(AGGREGATE_LINK)).state.setup.own!;
  expect(await parseEditedSql(texts, scenario.config)).toMatchObject({
    txn: 0,
    line: 2,
    message: expect.stringMatching(/PostgreSQL 15 rejects .*aggregate/),
  });
});

test('a link with such a statement keeps its text, stops there, and has no result', async () => {
  const { state, caption, frame } = await open(AGGREGATE_LINK);
  expect(getEditableSql(state)[0]).toContain('on_call FOR UPDATE');
  expect([frame, state.database.stop]).toMatchObject([1, { txn: 1, line: 0 }]);
  expect(caption).toMatch(/T2’s SELECT.*PostgreSQL 15 rejects/);
  expect(createSessionsView(state.database)[1]!.statements[0]!.phase).toBe('failed');
  expect(analyzeSetup(state.setup).tally).toBeNull();
  expect(listLabels(state.setup)).toEqual(['no result']);
});

test('that run goes on after a change to a database that accepts it, also from its link', async () => {
  const { timeline, branch, frame } = await open(AGGREGATE_LINK);
  const changed = takeAction(timeline, branch, frame, { type: 'configure', ...MYSQL });
  const after = getBranch(changed.timeline, changed.branch);
  expect(findLinkObstacle(after.run, [scenario])).toBeNull();
  const { state, notice } = await open(createLinkParameters(after, after.frames.length - 1, 0));
  expect(notice).toBeNull();
  expect(state.database.txns.map(({ status }) => status)).toEqual(['committed', 'committed']);
  const config = scenario.settingActions!.toConfig(state);
  expect(findLinkObstacle({ ...after.run, config, deviations: [] }, [scenario])).toBeNull();
});

test('a link with a duplicate key on SQLite keeps both debits', async () => {
  const { shown, notice, caption } = await open(DUPLICATE_LINK);
  const [first, last] = [shown.frames[0]!, shown.frames.at(-1)!].map(
    ({ state }) => listCommittedRows(state.database)[0]!.value.balance as number,
  );
  expect([notice, first! - last!]).toEqual([null, 20]);
  expect(caption).toMatch(/rejects T2’s INSERT.*stays open/);
});

test('NOWAIT aborts on PostgreSQL, and stops the run on MySQL', async () => {
  const text = "BEGIN; SELECT on_call FROM doctors WHERE name = 'ann' FOR UPDATE NOWAIT; COMMIT;";
  expect(listLabels(await edit(text, scenario.config))).toEqual(['serial', 'abort']);
  const onMysql = await edit(text, { ...scenario.config, ...MYSQL });
  expect(listLabels(onMysql)).toEqual(['serial', 'no result']);
  expect(analyzeSetup(onMysql).tally).toBeNull();
});

test.each(SYSTEMS)('a unique key removes the double booking on $title', async (system) => {
  const { config } = presetScenarios.find(({ id }) => id === 'phantom-booking')!;
  const setup = { ...config, system: system.id, level: system.defaultLevel, fix: 'constraint' };
  const database = createInitialState(analyzeSetup(setup).config);
  const edited = await parseEditedSql(getEditableSql({ setup, database }), setup);
  expect('message' in edited ? edited : analyzeSetup(edited).tally!.nearest).toBeNull();
});

test('MySQL is offered the unique key as a rewrite', async () => {
  const { config } = presetScenarios.find(({ id }) => id === 'phantom-booking')!;
  const setup = { ...config, ...MYSQL };
  const database = createInitialState(analyzeSetup(setup).config);
  const edited = await parseEditedSql(getEditableSql({ setup, database }), setup);
  const rewrites = await listRewrites(edited as Setup, () => false);
  expect(rewrites.map(({ title }) => title)).toContain('A constraint');
});

test('in a preset on MySQL, it is the application that rolls back after a duplicate key', () => {
  const setup: Setup = { id: 'booking', fix: 'constraint', ...MYSQL };
  const { config, outcomes } = analyzeSetup(setup);
  const { sent } = outcomes.find(({ trace }) => trace.includes('2!duplicate'))!;
  const { state, events } = listSteps(createInitialState(config), sent).at(-1)!;
  const caption = simulatorEngine.caption({ setup, database: state, plan: [] }, events);
  expect(caption).toMatch(/MySQL rejects T2’s INSERT.*application rolls back/);
});
