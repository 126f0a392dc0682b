import type { Topic } from '#core/topic.ts';
import { scenarios } from './scenarios/index.ts';

export const __name__Topic: Topic = {
  id: '__id__',
  title: __TITLE_CODE__,
  article: '__id__',
  scenarios,
};
