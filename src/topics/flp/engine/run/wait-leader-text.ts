import { parseValue } from '../protocols/wait.ts';
import { getNewDecision, hasBegun, type ProtocolText, type StepRecord } from './protocol-text.ts';

const getCollectedInputs = (data: unknown) => (data as { known: readonly string[] }).known;

function createQuorumText(title: string, getQuorum: (processes: number) => number): ProtocolText {
  const describeMessages = ({ before, message, from }: StepRecord) => {
    const phrases: string[] = [];
    if (!hasBegun(before)) phrases.push('sends its input to all');
    if (message !== null) phrases.push(`hears ${parseValue(message)} from p${from}`);
    return phrases.join(' and ');
  };
  return {
    title,
    getRole: () => '',
    describeStep(record) {
      const value = getNewDecision(record);
      if (record.before.output !== null)
        return `is done, and lets ${parseValue(record.message!)} go by`;
      return value === null
        ? describeMessages(record)
        : `${describeMessages(record)}, and decides ${value}, the least it knows`;
    },
    describeNext({ before, message }) {
      if (message === null) return 'sends its input';
      if (before.output !== null) return 'too late for it';
      return hasBegun(before) ? 'hears it' : 'sends, and hears it';
    },
    abbreviate: (message) => `p${message.slice(3)}:${message[1]}`,
    listFields(local, _, processes) {
      if (local.output !== null) return [];
      const inputs = getCollectedInputs(local.data).map((word) => word.slice(-1));
      const all = Array.from({ length: getQuorum(processes) }, (_, i) => inputs[i] ?? null);
      return [{ label: 'knows', values: all }];
    },
    describeStatus(local, _, processes) {
      if (local.output !== null) return 'has decided';
      if (!hasBegun(local)) return 'has not begun';
      const missing = getQuorum(processes) - getCollectedInputs(local.data).length;
      return missing === 1 ? 'waits for one more' : `waits for ${missing} more`;
    },
  };
}

export const waitAllText = createQuorumText('Wait for all', (processes) => processes);
export const waitMajorityText = createQuorumText(
  'Wait for a majority',
  (processes) => Math.floor(processes / 2) + 1,
);

export const leaderText: ProtocolText = {
  title: 'A leader decides',
  getRole: (p) => (p === 0 ? 'leader' : 'follower'),
  describeStep(record) {
    if (record.p === 0) return `decides its own input, ${record.after.output}, and tells everyone`;
    return `hears the decision, and decides ${record.after.output}`;
  },
  describeNext: ({ p }) => (p === 0 ? 'decides, and tells' : 'hears the decision'),
  abbreviate: (message) => message,
  listFields: () => [],
  describeStatus(local, p) {
    if (local.output !== null) return 'has decided';
    return p === 0 ? 'has not begun' : 'waits to hear';
  },
};
