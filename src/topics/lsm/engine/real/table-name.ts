/** Returns the number in `000123.ldb` or `000123.sst`; `null` for any other file name. */
export function parseTableNumber(name: string): number | null {
  const found = /^(\d+)\.(ldb|sst)$/.exec(name);
  return found && Number(found[1]);
}
