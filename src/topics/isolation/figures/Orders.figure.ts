import type { FigureSpec } from '#player/stage.ts';
import { scenarios } from '../scenarios/index.ts';
import OrdersStage from './OrdersStage.svelte';

export default {
  title: 'Every order',
  extraHeight: 80,
  stage: OrdersStage,
  scenarios: scenarios.filter(({ figures }) => figures[0] === 'Orders'),
} satisfies FigureSpec;
