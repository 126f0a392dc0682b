import type { Id, ListElement } from '../algorithm.ts';
import { ByteWriter } from './bytes.ts';

/** Fields that an algorithm has to store per element, besides the ID and the tombstone flag. */
interface StoredFields {
  readonly hasTime: boolean;
  readonly references: readonly ('parent' | 'leftOrigin' | 'rightOrigin')[];
}

const STORED_FIELDS: Readonly<Record<string, StoredFields>> = {
  'causal-tree': { hasTime: true, references: ['parent'] },
  rga: { hasTime: true, references: ['leftOrigin'] },
  yata: { hasTime: false, references: ['leftOrigin', 'rightOrigin'] },
  'yata-list': { hasTime: false, references: ['leftOrigin', 'rightOrigin'] },
  fugue: { hasTime: false, references: ['parent'] },
  // The right origin of a left child is its parent.
  'fugue-max': { hasTime: false, references: ['parent', 'rightOrigin'] },
};

/**
 * Returns a document's size without its visible text, if each element is saved separately with the
 * integer encoding of `saveText`: the baseline for run-length encoding. Throws for an unknown
 * algorithm.
 */
export function countPlainMetadataBytes(doc: Iterable<ListElement>, algorithm: string): number {
  const fields = STORED_FIELDS[algorithm];
  if (!fields) throw new Error(`There is no algorithm ${algorithm}.`);
  const writer = new ByteWriter();
  for (const element of doc) writeElement(writer, element, fields);
  return writer.length;
}

function writeElement(
  writer: ByteWriter,
  element: ListElement,
  { hasTime, references }: StoredFields,
): void {
  const { id, deleted, side } = element;
  writer.writeUint((deleted ? 2 : 0) + (side === 'left' ? 1 : 0));
  writeId(writer, id);
  if (hasTime) writer.writeUint(element.time);
  for (const reference of references) {
    if (reference === 'rightOrigin' && references[0] === 'parent' && side === 'left') continue;
    writeId(writer, element[reference]);
  }
}

function writeId(writer: ByteWriter, id: Id | null): void {
  writer.writeUint(id === null ? 0 : id.replica + 1);
  if (id !== null) writer.writeUint(id.counter);
}
