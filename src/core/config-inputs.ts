import type { GenericSchema } from 'valibot';

/**
 * Source of a custom configuration that is too large for a link, but follows from a few inputs. Such
 * a configuration has them in its field `computedFrom`, and a link stores only those.
 */
export interface ConfigInputs<Config> {
  readonly schema: GenericSchema;
  compute(inputs: never): Promise<Config & { readonly computedFrom: unknown }>;
}
