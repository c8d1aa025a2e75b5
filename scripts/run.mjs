// Starts an npm script: `run.mjs FOLDER/NAME [ARGUMENT …]` runs scripts/FOLDER/NAME.mjs, and `run.mjs tool NAME` runs a
// tool. It first installs the npm packages if they are missing, so every script works in a new clone. With --help it
// prints the script's opening comment instead.
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { ensurePackages } from './lib/packages.mjs';
import { root } from './lib/paths.mjs';
import { helpOf } from './lib/script-help.mjs';
import { TOOLS, toolList } from './lib/tools.mjs';

const isHelp = (word) => word === '--help' || word === '-h';
const [command, ...words] = process.argv.slice(2);

if (command === 'tool') await runTool(words[0], words.slice(1));
else await runScript(command, words);

async function runTool(name, rest) {
  if (name === undefined || isHelp(name)) return console.log(toolList());
  if (TOOLS.has(name)) return runScript(TOOLS.get(name), rest);
  console.error(`There is no tool "${name}". "npm run tool" lists them.`);
  process.exitCode = 2;
}

async function runScript(name, rest) {
  const script = `scripts/${name}.mjs`;
  const help = rest.some(isHelp) ? helpOf(script) : undefined;
  if (help !== undefined) return console.log(help);
  process.argv.splice(1, Infinity, path.join(root, script), ...rest);
  // npm start installs only the packages that it needs.
  if (name !== 'start/start') await ensurePackages(console.log);
  await import(pathToFileURL(process.argv[1]).href);
}
