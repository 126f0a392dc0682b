import { createContext } from 'svelte';
import type { AnyEngine } from '#core/engine.ts';
import type { StageContext } from './stage.ts';

/** Context key of the figure's element ID. The copies from which stills are made have none. */
export const FIGURE_ID: unique symbol = Symbol();

const [getContext, setContext] = createContext<StageContext<AnyEngine>>();

/**
 * Returns what a stage, or any component in it, has to draw: `getStage<typeof ringEngine>()`. Call
 * it while the component initializes. The fields of the result are reactive.
 */
export function getStage<E extends AnyEngine = AnyEngine>(): StageContext<E> {
  return getContext() as unknown as StageContext<E>;
}

/** Fields of the context that do not follow from the others. */
export type StageSource = Omit<StageContext<AnyEngine>, 'previous'>;

/** Provides the context of the stages below a component. The source's fields must be reactive. */
export function provideStage(source: StageSource): void {
  setContext({
    get frame() {
      return source.frame;
    },
    get previous() {
      return source.frames[source.frame.index - 1] ?? source.frame;
    },
    get frames() {
      return source.frames;
    },
    get scenario() {
      return source.scenario;
    },
    display: source.display,
    comparedWith: source.comparedWith,
    isSlideStill: source.isSlideStill,
    get controller() {
      return source.controller;
    },
  });
}
