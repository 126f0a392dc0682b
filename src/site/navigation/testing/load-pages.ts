import { allArticles } from '../../content/articles.ts';
import { createPageTable } from '../pages.ts';

export const pageTable = createPageTable(allArticles);
