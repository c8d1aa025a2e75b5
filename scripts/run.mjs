// Starts an npm script: run.mjs NAME [ARGUMENT …] runs scripts/NAME.mjs. It first installs the npm packages if they are missing, so every
// script works in a new clone. With --help it prints the script's opening comment instead.
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { ensurePackages } from './lib/packages.mjs';
import { root } from './lib/paths.mjs';
import { helpOf } from './lib/script-help.mjs';

const script = `scripts/${process.argv[2]}.mjs`;
process.argv.splice(1, 2, path.join(root, script));
const help = process.argv.includes('--help') || process.argv.includes('-h') ? helpOf(script) : undefined;
if (help === undefined) {
  // npm start installs only the packages that it needs.
  if (script !== 'scripts/start.mjs') await ensurePackages(console.log);
  await import(pathToFileURL(process.argv[1]).href);
} else {
  console.log(help);
}
