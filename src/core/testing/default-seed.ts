import * as fc from 'fast-check';

// Without this, a property test that names no seed would draw other inputs in every run.
fc.configureGlobal({ seed: Number(process.env.SEED ?? 1) });
