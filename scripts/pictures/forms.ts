/** One way in which a figure is shown. Lengths are in CSS pixels. */
export interface Form {
  readonly name: string;
  readonly viewport: { readonly width: number; readonly height: number };
  readonly colorScheme: 'light' | 'dark';
  readonly isSlide: boolean;
  /** Number of pictures in a row of a sheet; even, so that a pair is never split. */
  readonly columns: number;
}

/** Wide enough for the state to stand beside the picture. */
const WIDE = { width: 960, height: 900 };
const PHONE = { width: 390, height: 844 };
const SLIDE = { width: 960, height: 540 };

/** Forms that can share a page load are adjacent. */
export const FORMS: readonly Form[] = [
  { name: 'wide', viewport: WIDE, colorScheme: 'light', isSlide: false, columns: 2 },
  { name: 'dark', viewport: WIDE, colorScheme: 'dark', isSlide: false, columns: 2 },
  { name: 'phone', viewport: PHONE, colorScheme: 'light', isSlide: false, columns: 4 },
  { name: 'slide', viewport: SLIDE, colorScheme: 'light', isSlide: true, columns: 2 },
];

/** Parses a list such as `wide,dark`. Throws an `Error` that lists the valid names. */
export function parseForms(list: string): readonly Form[] {
  const names = list.split(',').map((name) => name.trim());
  const valid = FORMS.map(({ name }) => name);
  const unknown = names.find((name) => !valid.includes(name));
  if (unknown !== undefined)
    throw new Error(`There is no form “${unknown}”. The forms are ${valid.join(', ')}.`);
  return FORMS.filter(({ name }) => names.includes(name));
}
