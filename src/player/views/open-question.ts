import { createSubscriber } from 'svelte/reactivity';

const subscribe = createSubscriber((update) => {
  const observer = new MutationObserver(update);
  const attributeFilter = ['data-ask', 'data-unanswered-in'];
  observer.observe(document.documentElement, { subtree: true, attributeFilter });
  return () => observer.disconnect();
});

/**
 * Tests, reactively, whether the page has an unanswered question about a figure's run: that of an
 * embed, or a prediction of the text, which names the figure in `data-unanswered-in`.
 */
export function isQuestionOpen(figureId: string, scenarioId: string): boolean {
  subscribe();
  const prediction = `[data-unanswered-in="${CSS.escape(figureId)}"][data-scenario="${CSS.escape(scenarioId)}"]`;
  return document.querySelector(`html[data-ask="open"], ${prediction}`) !== null;
}
