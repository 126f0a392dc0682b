// Runs Astro's command line without its telemetry, and without its check for a newer version, which
// would advertise an upgrade of a pinned package. Astro reads both settings before its configuration,
// and an npm script has no portable way to set a variable.
process.env.ASTRO_TELEMETRY_DISABLED = '1';
process.env.ASTRO_DISABLE_UPDATE_CHECK = 'true';
await import(new URL('bin/astro.mjs', import.meta.resolve('astro/package.json')).href);
