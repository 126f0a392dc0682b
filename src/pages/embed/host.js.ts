import source from '../../embed/host.ts?raw';
import { compileScript } from '../../embed/script.ts';

/** The custom element `<lockstep-figure>`, at a stable URL. */
export const GET = () => compileScript('host.ts', source);
