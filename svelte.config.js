// Svelte compiles TypeScript and plain CSS itself, so no preprocessor is needed.
// With `runes`, a component without state does not bring the runtime of Svelte 4 along.
export default { compilerOptions: { runes: true } };
