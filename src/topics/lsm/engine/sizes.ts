/** Formats bytes in powers of 1,000, as disk sizes are given: 209,693,652 as “210 MB”. */
export function formatDecimalBytes(bytes: number): string {
  if (bytes < 1e3) return `${Math.round(bytes)} bytes`;
  if (bytes < 1e6) return `${Math.round(bytes / 1e3)} KB`;
  return bytes < 1e9 ? `${Math.round(bytes / 1e6)} MB` : `${(bytes / 1e9).toFixed(1)} GB`;
}
