/** Returns the URL of this page on the site. An offline page returns the URL it was saved from. */
export function getPageUrl(): URL {
  return new URL(document.documentElement.dataset.address ?? location.href);
}

/** Tests whether this page is a saved offline file. */
export const isOfflinePage = (): boolean => document.documentElement.dataset.address !== undefined;

/** Creates an attachment that makes a link to a path work in an offline page, and leave an iframe. */
export const openFromSite =
  (path: string) =>
  (link: HTMLAnchorElement): void => {
    link.href = new URL(path, getPageUrl()).href;
    if (window.parent !== window) link.target = '_blank';
  };
