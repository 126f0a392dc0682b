// Svelte compiles TypeScript and plain CSS itself, so no preprocessor is needed.
export default {};
