import { spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { compile } from 'svelte/compiler';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { findViolation } from '#core/engine.ts';
import { computeFrames, createMainRun, labelFrames } from '#core/timeline.ts';
import type { Piece } from '#pieces/kit/piece.ts';
import { newPiece } from './new-piece.ts';
import { InvalidRequest } from './scaffold.ts';

const project = join(import.meta.dirname, '..');
const TITLE = 'Who’s "next"?';
let root: string;

/** A checkout with nothing in it but what a new piece changes or imports. */
beforeAll(() => {
  mkdirSync(join(project, '.cache'), { recursive: true });
  root = mkdtempSync(join(project, '.cache', 'new-piece-'));
  mkdirSync(join(root, 'src'));
  cpSync(join(project, 'src/catalog/pieces.ts'), join(root, 'src/catalog/pieces.ts'));
  cpSync(join(project, 'src', 'pieces'), join(root, 'src', 'pieces'), { recursive: true });
  newPiece(root, 'token-ring', TITLE);
});
afterAll(() => rmSync(root, { recursive: true, force: true }));

const read = (...path: string[]) =>
  readFileSync(join(root, 'src', 'pieces', 'consensus', ...path), 'utf8');

test('it is listed, and runs to its end with every label', async () => {
  const { pieces } = await import(/* @vite-ignore */ join(root, 'src', 'catalog', 'pieces.ts'));
  const piece = (pieces as readonly Piece[]).at(-1)!;
  expect([piece.id, piece.title]).toEqual(['token-ring', TITLE]);
  const [scenario] = piece.scenarios;
  const frames = computeFrames(scenario!, createMainRun(scenario!));
  expect(Object.keys(labelFrames(scenario!, frames))).toEqual(Object.keys(scenario!.labels));
  for (const { state } of frames) expect(findViolation(scenario!.engine, state)).toBeNull();
});

test('its picture compiles without a warning, and its files are formatted', () => {
  const filename = 'Picture.svelte';
  const { warnings } = compile(read('token-ring', filename), { generate: 'server', filename });
  expect(warnings.map(({ message }) => message)).toEqual([]);
  const biome = join(project, 'node_modules', '.bin', 'biome');
  const folder = join(root, 'src', 'pieces', 'consensus', 'token-ring');
  const { status, stdout, stderr } = spawnSync(
    biome,
    ['ci', '--colors=off', `--config-path=${project}`, folder],
    { encoding: 'utf8' },
  );
  expect(status, stdout + stderr).toBe(0);
});

test('an ID that is taken is refused', () => {
  expect(() => newPiece(root, 'gossip')).toThrow(InvalidRequest);
});
