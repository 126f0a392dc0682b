import { describe, expect, test } from 'vitest';
import { topics } from '#catalog/topics.ts';
import { labelFrames, openTimeline } from '#core/timeline.ts';
import { loadBestResults } from '#player/game/best.ts';
import { loadQuestions } from '#player/share/saved-questions.ts';
import { listExercises } from '#site/course/exercises.ts';
import { addWins, isWon, rateUnit } from '#site/course/wins.ts';
import { addLinked, addReading, findPlace } from '#site/navigation/place.ts';
import { isOnSyllabus, isRead, loadProgress, parseProgress } from '#site/navigation/progress.ts';
import { listSteps, listSyllabusUnits } from '#site/navigation/syllabus.ts';
import { pageTable } from '#site/navigation/testing/load-pages.ts';
import { loadRecord } from '#site/today/records.ts';
import { formatResult, isFinal } from '#site/today/result.ts';
import { parseIsoDay } from '#site/today/schedule.ts';
import { loadLevelResult } from '#topics/paxos/figures/level/level-results.ts';
import { LEVELS } from '#topics/paxos/games/levels.ts';
import { runInBrowser } from './browser.ts';
import { createQuestionPlayer } from './question-player.ts';
import { listStored } from './recorders/storage.ts';

describe.each(listStored('games'))('games that %s has stored', (_, __, games) => {
  test('best results load, and each belongs to a game', () => {
    const keys = topics.flatMap(({ id, challenges = [] }) =>
      challenges.map((challenge) => `${id}/${challenge.id}`),
    );
    expect(runInBrowser(games.browser, loadBestResults).result).toEqual(games.value);
    expect(keys).toEqual(expect.arrayContaining(Object.keys(games.value)));
  });

  test('each Paxos level has the result of its game, and level 7 has none', () => {
    const results = runInBrowser(games.browser, () =>
      LEVELS.map(({ game }) => loadLevelResult(game.id)),
    ).result;
    const ids =
      'green-is-chosen split-the-vote nobody-asks broken-promises two-reports forgetful-member - three-blocked-ballots';
    expect(results).toEqual(ids.split(' ').map((id) => games.value[`paxos/${id}`] ?? null));
    expect(results[2]).not.toBeNull();
  });

  test('the course counts the same wins, with help only if all wins of a unit had it', () => {
    const results = runInBrowser(games.browser, loadBestResults).result;
    for (const unit of listSyllabusUnits(pageTable)) {
      const progress = addWins({}, unit.exercises, results);
      const won = unit.exercises.filter((key) => key in games.value);
      expect(unit.exercises.filter((key) => isWon(progress, key))).toEqual(won);
      const pars = listExercises(unit).map(({ key, game }) => ({ key, par: game.par }));
      const rating = rateUnit(progress, pars, results);
      expect(rating !== null, unit.title).toBe(won.length > 0);
      if (rating) expect(rating === 'with help').toBe(won.every((key) => games.value[key]!.helped));
    }
  });
});

describe.each(listStored('days'))('days that %s has stored', (_, __, days) => {
  test.each(days)('the result of $date', ({ date, kind, par, browser, value, ...expected }) => {
    const record = runInBrowser(browser, () => loadRecord(parseIsoDay(date)!)).result;
    expect(record).toEqual(value);
    expect({
      isFinal: isFinal(kind, record, par),
      squares: formatResult(kind, record, par)?.replace(/[^■□]/g, '') ?? null,
    }).toEqual(expected);
  });
});

describe.each(listStored('progress'))('progress that %s has stored', (_, __, progress) => {
  test('reading progress loads in its order, from storage and from its link', () => {
    const stored = runInBrowser(progress.browser, loadProgress).result;
    const linked = parseProgress(progress.browser.address!.split('#')[1]!);
    expect(Object.entries(stored)).toEqual(Object.entries(progress.value));
    expect(Object.entries(linked)).toEqual(Object.entries(progress.value));
    expect(runInBrowser(progress.browser, isOnSyllabus).result).toBe(true);
  });

  test('the last used page of the course is the place, after a detour and from a link', () => {
    const steps = listSteps(listSyllabusUnits(pageTable));
    const place = Object.keys(progress.value).findLast((page) => steps.includes(page));
    const stored = runInBrowser(progress.browser, loadProgress).result;
    const linked = parseProgress(progress.browser.address!.split('#')[1]!);
    expect(place).toBeDefined();
    for (const each of [
      stored,
      addReading(stored, { saga: ['end'] }, steps),
      addLinked({ place: ['saga'] }, linked, steps),
    ])
      expect(findPlace(each, steps)).toBe(place);
  });

  test('reading progress names pages, and marks the same ones as read', () => {
    const stored = runInBrowser(progress.browser, loadProgress).result;
    for (const [page, ids] of Object.entries(progress.value)) {
      expect(pageTable.has(page), page).toBe(true);
      expect(isRead(stored, page), page).toBe(ids.includes('end'));
    }
  });
});

describe.each(listStored('questions'))('questions that %s has stored', (_, __, questions) => {
  test('a speaker’s questions load', () => {
    const { key, browser, value } = questions;
    const scenario = topics
      .flatMap(({ scenarios }) => scenarios)
      .find(({ id }) => id === key.split(' ')[0])!;
    const player = createQuestionPlayer({ openTimeline, labelFrames }, scenario);
    expect(runInBrowser(browser, () => loadQuestions(key, player)).result).toEqual(value);
  });
});
