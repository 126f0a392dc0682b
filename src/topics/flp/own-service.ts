import { runInSlices } from '../../lab/slices.ts';
import { Service } from '../../lab/worker-service.ts';
import type { ClassifyProgress } from './engine/classify.ts';
import { judge } from './engine/own/fate.ts';
import { Faulty, interpreter, Program } from './engine/own/program.ts';
import { ownProtocol } from './engine/own/protocol.ts';
import { type Move, recorded } from './engine/own/record.ts';
import { ProtocolError } from './engine/protocol.ts';

/** What came of a text: the run that beats it, or what is wrong with it. */
export type Answer =
  | { readonly moves: readonly Move[] }
  | { readonly fault: string; readonly line: number | null };

/** So long are positions looked for, in milliseconds. */
const LONG = 2_500;

/** Finds out what becomes of a reader's protocol; in a worker, or on the page in slices. */
export class OwnService extends Service {
  /** Fetches the interpreter, which may take long, and is no fault of a protocol's. */
  async load(): Promise<void> {
    await interpreter();
  }

  async judge(text: string, onProgress: (progress: ClassifyProgress) => unknown): Promise<Answer> {
    const isCancelled = this.beginTask();
    const begun = performance.now();
    try {
      const program = await Program.of(text);
      const work = judge(ownProtocol(program), { enough: () => performance.now() - begun > LONG });
      const judgement = await runInSlices(work, { onProgress, isCancelled });
      return { moves: recorded(program, judgement) };
    } catch (error) {
      if (error instanceof Faulty) return { fault: error.message, line: error.line };
      if (error instanceof ProtocolError) return { fault: error.message, line: null };
      throw error;
    }
  }
}
