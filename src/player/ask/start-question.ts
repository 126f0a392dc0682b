import { mount } from 'svelte';
import { type EmbedContext, postToHost } from '../embed/context.ts';
import Ask from './Ask.svelte';
import { type PosedQuestion, parseQuestion } from './question.ts';

/** Reads the URL's question. Returns `null`, and leaves a notice, if link or question are invalid. */
function readQuestion({ player, searchParams }: EmbedContext): PosedQuestion | null {
  if (player.notice) return null;
  try {
    return parseQuestion(player, searchParams);
  } catch (error) {
    const { message } = error as Error;
    postToHost({ type: 'error', code: 'link', message });
    player.showNotice(`This question cannot be asked: ${message}. Here is the figure without it.`);
    return null;
  }
}

/** Poses the question of a URL with `ask=1`. */
export function startQuestion(context: EmbedContext): void {
  const { player, root, searchParams } = context;
  const question = readQuestion(context);
  if (!question) {
    document.documentElement.dataset.ask = 'revealed';
    return;
  }
  player.goto(question.at);
  if (!searchParams.has('stops')) searchParams.set('stops', `${question.at} ${question.reveal}`);
  // The title of a scenario often gives the answer away.
  document.title = 'A question · Lockstep';
  const onguess = (guess: string, isRight: boolean | null) =>
    postToHost({ type: 'guess', guess, isRight });
  const anchor = root.querySelector(':scope > .caption')!;
  mount(Ask, { target: root, anchor, props: { player, question, onguess } });
}
