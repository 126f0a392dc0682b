import { capitalize } from '#core/format.ts';
import { getTxnName } from '../../engine/captions.ts';
import type { Setup } from '../../engine/simulator/setup.ts';
import { isFinished, type State } from '../../engine/state.ts';
import { listSteps } from '../../engine/steps.ts';
import { createVersionsView, type VersionView } from '../picture/versions-view.ts';

export interface DoctorView {
  readonly name: string;
  readonly isOnCall: boolean;
}

/** The doctors as one transaction sees them, or as they are committed. */
export interface CardView {
  readonly title: string;
  /** Empty if the transaction has no view of the table. */
  readonly doctors: readonly DoctorView[];
  /** Short statement of the card's state, and a remark that a larger card adds. */
  readonly status: string;
  readonly remark: string;
}

export interface TxnCardView extends CardView {
  /** Latest exchange with the database that has moved data between the cards. */
  readonly transfer: 'count' | 'commit' | null;
  /** Whether the latest step was this transaction's. */
  readonly isCurrent: boolean;
}

export interface DoctorsView {
  readonly txns: readonly TxnCardView[];
  readonly committed: CardView;
  /** Holders of the lock on each doctor's row. */
  readonly locks: readonly (readonly number[])[];
  readonly isViolated: boolean;
}

/** Keys of the doctors' rows. Each doctor's request is the transaction with the same index. */
const KEYS = ['ann', 'bob'] as const;
export const DOCTOR_NAMES: readonly string[] = KEYS.map(capitalize);

/** Whether a setup runs the doctors' transactions unchanged, which the cards assume. */
export const isDoctorsCase = ({ id, own, fix }: Setup): boolean => id === 'doctors' && !own && !fix;

/** Lists each doctor's newest version that passes a test. */
const listDoctors = (state: State, test: (version: VersionView) => boolean): DoctorView[] => {
  const versions = createVersionsView(state).versions.filter(test);
  return KEYS.flatMap((key) => {
    const version = versions.findLast(({ rowKey }) => rowKey === key);
    return version ? [{ name: capitalize(key), isOnCall: version.value === 'true' }] : [];
  });
};

function describeOnCall(doctors: readonly DoctorView[]): string {
  const onCall = doctors.filter(({ isOnCall }) => isOnCall);
  if (onCall.length === 0) return 'No doctor on call';
  return onCall.length === 1 ? `${onCall[0]!.name} is on call` : 'Both are on call';
}

function createTxnCard(state: State, txn: number): TxnCardView {
  const name = DOCTOR_NAMES[txn]!;
  const { status, line } = state.txns[txn]!;
  const steps = listSteps(state);
  const events = steps.flatMap((step) => step.events).filter((event) => event.txn === txn);
  const isCurrent = steps.at(-1)?.events.some((event) => event.txn === txn) ?? false;
  const card = { title: `${getTxnName(txn)} sees`, doctors: [], transfer: null, isCurrent };
  if (events.length === 0) return { ...card, status: 'Nothing yet', remark: '' };
  if (status === 'aborted')
    return {
      ...card,
      title: '',
      status: `${getTxnName(txn)} aborted`,
      remark: `${name} stays on call`,
    };

  // A committed transaction keeps the view that it had last.
  const lastOpen = steps.findLast((step) => !isFinished(step.state.txns[txn]!))!.state;
  const doctors = listDoctors(lastOpen, ({ readers }) => readers.includes(txn));
  const hasLeft = doctors[txn]?.isOnCall === false;
  const decision = hasLeft ? `${name} has left` : `${name} stays on call`;
  const seen = { ...card, doctors };
  if (status === 'waiting') return { ...seen, status: 'Waiting', remark: 'for a lock' };
  if (status === 'committed') {
    const title = `${getTxnName(txn)} saw`;
    const transfer = hasLeft ? 'commit' : null;
    return { ...seen, title, status: `${getTxnName(txn)} committed`, remark: decision, transfer };
  }
  if (hasLeft) {
    const isOtherOnCall = doctors.some(({ isOnCall }) => isOnCall);
    const remark = isOtherOnCall ? `so ${name} leaves` : `but ${name} leaves`;
    return { ...seen, status: describeOnCall(doctors), remark };
  }
  if (line > 1) return { ...seen, status: 'No UPDATE', remark: decision };
  const { rows } = events.findLast((event) => event.kind === 'read')!;
  const count = rows.filter(({ value }) => value).length;
  const remark = `so ${name} ${count < KEYS.length ? 'must stay' : 'may leave'}`;
  return { ...seen, status: `Counted ${count}`, remark, transfer: 'count' };
}

export function createDoctorsView(state: State): DoctorsView {
  const { versions } = createVersionsView(state);
  const doctors = listDoctors(state, ({ isCommitted }) => isCommitted);
  return {
    txns: KEYS.map((_, txn) => createTxnCard(state, txn)),
    committed: {
      title: 'Committed rows',
      doctors,
      status: describeOnCall(doctors),
      remark: 'Rule: at least one',
    },
    locks: KEYS.map((key) => versions.findLast(({ rowKey }) => rowKey === key)!.holders),
    isViolated: doctors.every(({ isOnCall }) => !isOnCall),
  };
}
