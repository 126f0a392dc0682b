import { pieces } from '#catalog/pieces.ts';
import { topics } from '#catalog/topics.ts';
import { getTopicPath } from '#core/topic.ts';
import { resolveFocus } from '../../scripts/focus.ts';

const focusIds = resolveFocus(process.env.TOPICS ?? 'all', { topics, pieces });

/** Whether a topic or a piece gets every browser test (decision 22). */
export const isInFocus = ({ id }: { readonly id: string }): boolean => focusIds.includes(id);

/** Paths of the articles of the topics in focus. */
export const focusArticles = topics.filter(isInFocus).map(getTopicPath);
