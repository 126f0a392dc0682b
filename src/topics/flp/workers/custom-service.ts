import { runInSlices } from '#core/slices.ts';
import { Service } from '#core/worker-service.ts';
import type { ClassifyProgress } from '../engine/classify.ts';
import { findCounterexample } from '../engine/custom/counterexample.ts';
import { createInterpreter, Program, ProgramError } from '../engine/custom/program.ts';
import { createCustomProtocol } from '../engine/custom/protocol.ts';
import { type RecordedMove, recordMoves } from '../engine/custom/record.ts';
import { ProtocolError } from '../engine/protocol.ts';

/** A recorded counterexample, or an error message (`fault`) with its source line. */
export type CheckResult =
  | { readonly moves: readonly RecordedMove[] }
  | { readonly fault: string; readonly line: number | null };

/** Finds a counterexample to a reader's protocol, in a worker or in slices on the main thread. */
export class CustomProtocolService extends Service {
  /** Preloads the interpreter, so that its download does not count against the protocol's time. */
  async load(): Promise<void> {
    await createInterpreter();
  }

  async check(
    text: string,
    onProgress: (progress: ClassifyProgress) => unknown,
    limit?: number,
  ): Promise<CheckResult> {
    const isCancelled = this.beginTask();
    try {
      const program = await Program.compile(text);
      const work = findCounterexample(createCustomProtocol(program), limit);
      const counterexample = await runInSlices(work, { onProgress, isCancelled });
      return { moves: recordMoves(program, counterexample) };
    } catch (error) {
      if (error instanceof ProgramError) return { fault: error.message, line: error.line };
      if (error instanceof ProtocolError) return { fault: error.message, line: null };
      throw error;
    }
  }
}
