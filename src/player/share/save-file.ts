import { downloadFile } from './export.ts';

/** Creates and downloads a file, and reports its progress or failure. */
export async function saveFile(
  name: string,
  create: () => Promise<Blob>,
  onstatus: (message: string) => void,
): Promise<void> {
  onstatus(`Creating ${name} …`);
  try {
    downloadFile(name, await create());
    onstatus(`${name} was saved to your downloads.`);
  } catch (error) {
    onstatus(`${name} could not be created. ${(error as Error).message}`);
  }
}
