/** Five characters of the 32-bit FNV-1a hash of a text. */
export function hashText(text: string): string {
  let hash = 0x811c9dc5;
  for (const byte of new TextEncoder().encode(text)) hash = Math.imul(hash ^ byte, 0x01000193);
  return (hash >>> 0).toString(36).padStart(5, '0').slice(-5);
}

/**
 * Names a file that a pasted code refers to, without its extension. Files with different `content`
 * get different names, so that one never replaces another beside a deck.
 */
export function nameFile(topic: string, scenario: string, content: unknown): string {
  // A piece's scenarios begin with its name.
  const subject = topic === 'pieces' ? scenario : `${topic}-${scenario}`;
  return `${subject}-${hashText(JSON.stringify([topic, scenario, content]))}`;
}
