// Fetched as a module of its own: Vite's server cannot answer `import()` of JSON with its type.
import recorded from '../../compared/growths.json' with { type: 'json' };

export default recorded;
