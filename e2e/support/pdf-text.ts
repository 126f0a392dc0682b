import { extractText, getDocumentProxy } from 'unpdf';

/** The text of each page of a PDF, with a blank wherever one line or word ends. */
export async function extractPageTexts(bytes: Uint8Array): Promise<readonly string[]> {
  const { text } = await extractText(await getDocumentProxy(new Uint8Array(bytes)));
  return text.map((page) => page.replaceAll(/\s+/g, ' '));
}

/** The last word of a text, whose presence on a page shows that the text is not cut off. */
export const getLastWord = (text: string): string => text.split(/\s/).at(-1)!;
