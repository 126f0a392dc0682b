import type { GenericSchema } from 'valibot';

/** Draws a whole number from 0 up to, not including, `below`. */
export type Draw = (below: number) => number;

/** Creates a seeded generator, so that a record is reproducible. */
export function createDraw(seed: number): Draw {
  let state = seed;
  return (below) => {
    state = (state * 48_271) % 2_147_483_647;
    return state % below;
  };
}

/** Values that a state holds, as material for actions about it. */
export interface ValuePool {
  readonly numbers: readonly number[];
  readonly strings: readonly string[];
}

const MAX_VISITED = 3_000;

export function collectValues(state: unknown): ValuePool {
  const numbers = new Set([0, 1, 2, 3, 4, 5]);
  const strings = new Set(['x']);
  const queue: unknown[] = [state];
  for (let i = 0; i < queue.length && i < MAX_VISITED; i++) {
    const value = queue[i];
    if (typeof value === 'number' && Number.isSafeInteger(value)) numbers.add(value);
    else if (typeof value === 'string' && value.length < 40) strings.add(value);
    else if (value && typeof value === 'object') {
      for (const [key, inner] of Object.entries(value)) {
        if (!/^\d+$/.test(key)) strings.add(key);
        queue.push(inner);
      }
    }
  }
  return { numbers: [...numbers], strings: [...strings] };
}

/** The parts of valibot's schemas that actions are made of. */
interface Schema {
  readonly type: string;
  readonly entries?: Readonly<Record<string, Schema>>;
  readonly options?: readonly unknown[];
  readonly items?: readonly Schema[];
  readonly item?: Schema;
  readonly wrapped?: Schema;
  readonly literal?: unknown;
}

/** A random value of a schema's shape. Whether it is in range is for the schema to check. */
export function sampleValue(schema: GenericSchema, pool: ValuePool, draw: Draw): unknown {
  return sample(schema as unknown as Schema, pool, draw);
}

function sample(schema: Schema, pool: ValuePool, draw: Draw): unknown {
  const pick = <Value>(values: readonly Value[]): Value => values[draw(values.length)]!;
  const recurse = (inner: Schema) => sample(inner, pool, draw);
  switch (schema.type) {
    case 'variant':
    case 'union':
      return recurse(pick(schema.options as readonly Schema[]));
    case 'strict_object':
    case 'object': {
      const entries = Object.entries(schema.entries!).map(([name, inner]) => [
        name,
        recurse(inner),
      ]);
      return Object.fromEntries(entries.filter(([, value]) => value !== undefined));
    }
    case 'array':
      return Array.from({ length: draw(3) }, () => recurse(schema.item!));
    case 'tuple':
    case 'strict_tuple':
      return schema.items!.map(recurse);
    case 'nullable':
      return draw(3) === 0 ? null : recurse(schema.wrapped!);
    case 'optional':
    case 'exact_optional':
      return draw(2) === 0 ? undefined : recurse(schema.wrapped!);
    case 'literal':
      return schema.literal;
    case 'picklist':
      return pick(schema.options!);
    case 'number':
      return pick(pool.numbers);
    case 'boolean':
      return draw(2) === 0;
    case 'string':
      return pick(pool.strings);
    default:
      return null;
  }
}
