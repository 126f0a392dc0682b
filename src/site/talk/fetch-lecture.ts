import { parseLecture, type Talk } from '#player/talk/talk.ts';

/** Fetches a path on the host. Rejects with an `Error` worded for the reader. */
export async function fetchFromSite(path: string): Promise<Response> {
  const response = await fetch(path).catch(() => {
    throw new Error(`${path} could not be fetched: the server does not answer.`);
  });
  if (!response.ok) throw new Error(`${path} could not be fetched: ${response.status}.`);
  return response;
}

export const fetchLecture = async (path: string): Promise<Talk> =>
  parseLecture(await (await fetchFromSite(path)).text());
