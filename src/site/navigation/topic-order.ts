import { topics } from '#catalog/topics.ts';
import type { Topic } from '#core/topic.ts';
import { SYMPTOMS } from './symptoms.ts';

const order = SYMPTOMS.flatMap(({ articles }) => articles);
const getRank = ({ id }: Topic): number => (order.includes(id) ? order.indexOf(id) : order.length);

/** Topics in the order of the home page, followed by those that it does not list. */
export const orderedTopics: readonly Topic[] = topics.toSorted((a, b) => getRank(a) - getRank(b));
