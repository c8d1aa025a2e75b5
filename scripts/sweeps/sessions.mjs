// npm run tool -- sessions: records random sessions, replays their files in several engines, and checks random rewinds
// and forks.
import { execFile, execFileSync } from 'node:child_process';
import { mkdirSync, readFileSync, rmSync } from 'node:fs';
import path from 'node:path';
import { parseArgs, promisify } from 'node:util';
import { gunzipSync } from 'node:zlib';
import { build } from 'esbuild';
import { duration } from '../lib/exec.mjs';
import { out, root } from '../lib/paths.mjs';
import { inWebWorker, webEngines } from '../lib/web-worker.mjs';

const usage = `npm run tool -- sessions [--count N] [--rewinds N] [--node FILE]… [--no-browser]

Records random sessions with kubectl, shells, traffic and faults. It replays each file in this Node and in Chromium and Firefox,
and compares the hash and all stored objects with the recording.

  --count N      sessions (default 100)
  --rewinds N    rewinds and forks, each compared with the original history (default: twice the sessions)
  --node FILE    replay with this Node program, too. You can repeat the flag
  --no-browser   leave out the browsers`;

const [text, flag] = /** @type {const} */ ([{ type: 'string' }, { type: 'boolean' }]);
const { values } = parseArgs({
  options: { count: text, rewinds: text, node: { ...text, multiple: true }, 'no-browser': flag, help: flag },
});
const count = Number(values.count ?? 100);
const rewinds = Number(values.rewinds ?? 2 * count);
if (values.help || !Number.isInteger(count) || count < 1 || !Number.isInteger(rewinds) || rewinds < 0) {
  console.log(usage);
  process.exit(values.help ? 0 : 2);
}
const nodes = [process.execPath, values.node ?? []].flat().map((file) => ({
  name: `Node ${execFileSync(file, ['--version'], { encoding: 'utf8' }).trim()}`,
  replay: (files) => inNode(file, 'replay', ...files),
}));

const folder = path.join(out, 'sessions');
rmSync(folder, { recursive: true, force: true });
mkdirSync(folder, { recursive: true });
const [program, worker] = [path.join(folder, 'node.cjs'), path.join(folder, 'worker.js')];
const source = (name) => [path.join(root, 'lab-cluster/testing/sessions', name)];
/** @type {import('esbuild').BuildOptions} */
const shared = { bundle: true, target: 'es2023', logLevel: 'error' };
await build({ ...shared, platform: 'node', entryPoints: source('sessions.node.ts'), outfile: program });
await build({ ...shared, platform: 'browser', entryPoints: source('sessions.worker.ts'), outfile: worker });

async function inNode(file, ...args) {
  return JSON.parse((await promisify(execFile)(file, [program, ...args], { maxBuffer: 1 << 28 })).stdout);
}

async function inBrowser(files, launch) {
  return (await inWebWorker(worker, [files.map((file) => gunzipSync(readFileSync(file)).toString())], launch))[0];
}

let started = performance.now();
const { sessions, problems } = await inNode(process.execPath, 'record', folder, String(count), String(rewinds));
const sum = (field) => sessions.reduce((all, session) => all + session[field], 0);
const distinct = (field) => [...new Set(sessions.flatMap((session) => session[field]))].join(', ');
console.log(
  `${count} sessions: ${sum('inputs')} inputs, ${sum('events')} events, ${Math.round(sum('bytes') / count / 1024)} KiB a file`,
);
console.log(`  presets: ${distinct('preset')}\n  inputs: ${distinct('types')}`);
console.log(
  `${rewinds - problems.length} of ${rewinds} rewinds and forks equal the original (${duration(performance.now() - started)})`,
);

const engines = [
  ...nodes,
  ...(values['no-browser']
    ? []
    : webEngines().map(({ name, launch }) => ({ name, replay: (files) => inBrowser(files, launch) }))),
];
for (const { name, replay } of engines) {
  started = performance.now();
  const found = await replay(sessions.map(({ file }) => file));
  const wrong = sessions.flatMap(({ file, fingerprint }, at) =>
    found[at] === fingerprint ? [] : [`${name}, ${path.relative(root, file)}: ${found[at]} instead of ${fingerprint}`],
  );
  console.log(
    `${count - wrong.length} of ${count} replay to the same hash in ${name} (${duration(performance.now() - started)})`,
  );
  problems.push(...wrong);
}
for (const problem of problems) console.error(problem);
console.log(`${rewinds + count * engines.length - problems.length} passed, ${problems.length} failed`);
process.exit(problems.length === 0 ? 0 : 1);
