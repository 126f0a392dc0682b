// Checks the version of Node, then runs the set-up. An old Node must be able to parse this file,
// so it has no static import and no recent syntax.
const OLDEST_NODE = 26;

if (Number.parseInt(process.versions.node, 10) < OLDEST_NODE) {
  console.error(
    `Lockstep needs Node ${OLDEST_NODE} or later, but this is Node ${process.versions.node}. Install a current version from https://nodejs.org.`,
  );
  process.exit(1);
}

import('./setup/setup-steps.mjs')
  .then(({ setUp }) => setUp(process.argv.slice(2)))
  .catch((error) => {
    console.error(`set-up failed: ${error.message}`);
    process.exit(1);
  });
