import source from '../../embed/reveal.ts?raw';
import { compileScript } from '../../embed/script.ts';

/** The reveal.js plugin, at a stable URL. */
export const GET = () => compileScript('reveal.ts', source);
