import type { Component } from 'svelte';

const modules = import.meta.glob<Component>(
  ['../topics/*/Thumbnail.svelte', '../pieces/*/*/Thumbnail.svelte'],
  { eager: true, import: 'default' },
);
const thumbnails = new Map(
  Object.entries(modules).map(([path, thumbnail]) => [path.split('/').at(-2)!, thumbnail]),
);

/** Returns the illustration of a topic or a piece for lists; `undefined` if it has none. */
export const findThumbnail = (id: string): Component | undefined => thumbnails.get(id);
