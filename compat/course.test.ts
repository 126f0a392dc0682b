import { describe, expect, test } from 'vitest';
import { loadBestResults } from '#player/game/best.ts';
import { listExercises } from '#site/course/exercises.ts';
import { addWins, isWon, rateUnit } from '#site/course/wins.ts';
import { findPlace } from '#site/navigation/place.ts';
import { isRead, loadProgress, parseProgress } from '#site/navigation/progress.ts';
import { listSteps, listSyllabusUnits } from '#site/navigation/syllabus.ts';
import { pageTable } from '#site/navigation/testing/load-pages.ts';
import { type BrowserState, runInBrowser } from './browser.ts';
import type { RecordedCourse } from './recorders/course.ts';
import { listEntries } from './records.ts';

describe.each(listEntries<RecordedCourse>('course'))(
  'progress in the course of %s',
  (_, __, { read, exercises, helped = [], place, own, imported }) => {
    const keys = Object.keys(exercises);
    const load = (browser: BrowserState) =>
      runInBrowser(browser, () => addWins(loadProgress(), keys, loadBestResults())).result;

    test.each([
      ['the reader’s browser', () => load(own)],
      ['its link', () => parseProgress(own.address!.split('#')[1]!)],
      ['a browser that has opened the link', () => load(imported)],
    ])('%s has the read pages, the won exercises and the place', (_source, getProgress) => {
      const progress = getProgress();
      expect(read.filter((page) => !isRead(progress, page))).toEqual([]);
      expect(Object.fromEntries(keys.map((key) => [key, isWon(progress, key)]))).toEqual(exercises);
      if (place) expect(findPlace(progress, listSteps(listSyllabusUnits(pageTable)))).toBe(place);
    });

    test.each([
      ['the reader’s browser', own],
      ['a browser that has opened the link', imported],
    ])(
      'in %s, each unit with a win is complete, with help only if all wins had it',
      (_source, browser) => {
        const results = runInBrowser(browser, loadBestResults).result;
        for (const unit of listSyllabusUnits(pageTable)) {
          const pars = listExercises(unit).map(({ key, game }) => ({ key, par: game.par }));
          const rating = rateUnit(load(browser), pars, results);
          const won = unit.exercises.filter((key) => exercises[key]);
          if (won.length === 0) expect(rating, unit.title).toBeNull();
          else if (won.every((key) => helped.includes(key)))
            expect(rating, unit.title).toBe('with help');
          else expect(['solved', 'at par'], unit.title).toContain(rating);
        }
      },
    );
  },
);
