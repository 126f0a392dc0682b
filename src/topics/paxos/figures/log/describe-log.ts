import type { Description } from '#drawing/description.svelte.ts';
import { type Command, NO_OP } from '../../engine/log/types.ts';
import type { LogView } from './log-view.ts';

export const formatCommand = (value: Command): string => (value === NO_OP ? 'no-op' : value);

/** Describes each acceptor's copy of the log, for screen readers. */
export function describeLog(view: LogView): Description {
  return {
    'Each acceptor’s log': [
      [
        'Acceptor',
        ...view.columns.map(({ slot, plan, label }) =>
          [`Slot ${slot + 1}`, plan?.label ?? label].filter(Boolean).join(', '),
        ),
      ],
      ...view.rows.map(({ name, isUp, isLeader, promiseText, cells }) => [
        [name, isLeader && 'leader', !isUp && 'crashed', promiseText].filter(Boolean).join(', '),
        ...cells.map(({ value, isLearned, isChosen }) =>
          value === null
            ? 'empty'
            : `${formatCommand(value)}, ${isLearned ? 'learned' : isChosen ? 'chosen' : 'accepted'}`,
        ),
      ]),
    ],
  };
}
