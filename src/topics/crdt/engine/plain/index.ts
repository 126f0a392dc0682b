import type { Algorithm } from '../algorithm.ts';
import { causalTree } from './causal-tree.ts';
import { fugue } from './fugue.ts';
import { fugueMax } from './fugue-max.ts';
import { rga } from './rga.ts';
import { yata, yataList } from './yata.ts';

export { causalTree, fugue, fugueMax, rga, yata, yataList };

/** All algorithms, in the order in which the article introduces them. */
export const ALGORITHMS: readonly Algorithm[] = [causalTree, rga, yata, yataList, fugue, fugueMax];
