export interface SlideStill {
  /** Data URLs of the wide picture, and of the one for a column. */
  readonly source: string;
  readonly upright: string;
  readonly caption: string;
}

/** Contents of a slide file, which the Embed panel writes and `slide-figure.ts` reads. */
export interface SlideFile {
  /** Name of the element. Each file has its own, so that a script only ever drives its own Page. */
  readonly tag: string;
  /** Title of the figure, for screen readers. */
  readonly title: string;
  /** The figure's Page after gzip, in Base64. */
  readonly page: string;
  /** Whether the first stop asks a question, whose choices take the clicks. */
  readonly hasQuestion: boolean;
  /** Frame numbers, for an element without the attribute `stops`. */
  readonly stops: readonly number[];
  /** Pictures with their captions, by frame number. */
  readonly stills: Readonly<Record<string, SlideStill>>;
  /** Frame numbers by label, so that `stops` can have labels too. */
  readonly labels: Readonly<Record<string, number>>;
  readonly colours: Readonly<Record<'sheet' | 'band' | 'caption', string>>;
}
