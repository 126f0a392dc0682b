import source from '../../embed/host.ts?raw';
import phrasesSource from '../../embed/phrases.ts?raw';
import { compileScript, inlineImports } from '../../embed/script.ts';
import siteSource from '../../embed/site.ts?raw';

/** The custom element `<lockstep-figure>`, at a stable URL. */
export const GET = () =>
  compileScript('host.ts', inlineImports(source, [phrasesSource, siteSource]));
