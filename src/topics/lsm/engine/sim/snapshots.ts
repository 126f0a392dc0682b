import type { StepDraft } from './client.ts';

export function takeSnapshot(draft: StepDraft): void {
  const { state } = draft;
  draft.events.push({ kind: 'snapshot-taken', seq: state.seq });
  draft.state = {
    ...state,
    snapshots: [...state.snapshots, state.seq],
    snapshotModels:
      state.snapshotModels === null || state.acknowledged === null
        ? state.snapshotModels
        : [...state.snapshotModels, state.acknowledged],
  };
}

export function releaseSnapshot(draft: StepDraft, seq: number): void {
  const { state } = draft;
  const at = state.snapshots.indexOf(seq);
  draft.events.push({ kind: 'snapshot-released', seq });
  draft.state = {
    ...state,
    snapshots: state.snapshots.toSpliced(at, 1),
    snapshotModels: state.snapshotModels === null ? null : state.snapshotModels.toSpliced(at, 1),
  };
}
