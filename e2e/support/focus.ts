import { topics } from '#catalog/topics.ts';
import { getTopicPath, type Topic } from '#core/topic.ts';
import { resolveFocus } from '../../scripts/topic-focus.ts';

const focusIds = resolveFocus(process.env.TOPICS ?? 'all', topics);

/** Whether a topic gets every browser test (decision 22). The small pieces always do. */
export const isInFocus = ({ id, article }: Topic): boolean => !article || focusIds.includes(id);

/** Paths of the articles of the topics in focus. */
export const focusArticles = topics
  .filter((topic) => topic.article && isInFocus(topic))
  .map(getTopicPath);
