import type { Component } from 'svelte';

const thumbnails = import.meta.glob<Component>('../topics/*/Thumbnail.svelte', {
  eager: true,
  import: 'default',
});

/** Returns a topic's illustration for lists; `undefined` if it has none. */
export const findThumbnail = (topic: string): Component | undefined =>
  thumbnails[`../topics/${topic}/Thumbnail.svelte`];
