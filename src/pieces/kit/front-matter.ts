import * as v from 'valibot';

const text = v.pipe(v.string(), v.nonEmpty());

const frontMatterSchema = v.object({
  /**
   * Paper, specification or manual that describes the mechanism. Without an original one, cite a
   * standard account or the documentation of the simulated system.
   */
  source: v.object({
    title: text,
    /** Authors and year, or the manual or standard that contains the text. */
    by: text,
    url: v.pipe(v.string(), v.url()),
  }),
  /** Current IDs of headings, by their released IDs. */
  formerIds: v.optional(v.record(v.string(), v.string())),
});

/** Fields at the top of a piece's `page.mdx`. Unlike the listing, they are in no browser bundle. */
type FrontMatter = v.InferOutput<typeof frontMatterSchema>;

/** Throws an error that names the piece and the field if a field is missing or invalid. */
export function parseFrontMatter(id: string, data: unknown): FrontMatter {
  const result = v.safeParse(frontMatterSchema, data);
  if (result.success) return result.output;
  throw new Error(
    `The page.mdx of “${id}” has invalid front matter:\n${v.summarize(result.issues)}`,
  );
}
