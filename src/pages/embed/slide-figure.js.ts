import { compileScript, inlineImports } from '../../embed/script.ts';
import source from '../../embed/slide-figure.ts?raw';
import fit from '../../embed/slide-fit.ts?raw';
import markup from '../../embed/slide-markup.ts?raw';
import pages from '../../embed/slide-pages.ts?raw';
import stops from '../../embed/slide-stops.ts?raw';

/** The script that the Embed panel packs into each slide file. It does not run by itself. */
export const GET = () =>
  compileScript('slide-figure.ts', inlineImports(source, [fit, markup, stops, pages]));
