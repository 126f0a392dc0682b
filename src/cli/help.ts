/** Command lines that need no file, for the end of the help. */
const EXAMPLES = [
  ['nat connect --a symmetric --b linux', 'do two peers behind these NATs reach each other?'],
  ['isolation orders doctors', 'two transactions in every order of their lines'],
  ['paxos explore --break skip-phase-1', 'the shortest run in which two values win'],
  ['run any-vote', 'any scenario by its id, frame by frame in words'],
  ['lsm run --scenario uniform', 'what a load costs a store'],
] as const;

export function formatExamples(programName: string): string {
  const width = Math.max(...EXAMPLES.map(([line]) => line.length));
  const lines = EXAMPLES.map(
    ([line, description]) => `  ${programName} ${line.padEnd(width)}  ${description}`,
  );
  return `\nExamples:\n${lines.join('\n')}\n\n${programName} TOPIC --help lists a topic's commands, and ${programName} TOPIC COMMAND --help their options.\n`;
}
