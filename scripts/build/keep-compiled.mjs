// Saves the V8 code caches of a program that has run a sample and started to serve, beside it: keep-compiled.mjs
// PROGRAM. Without them, the CLI saves its own after its first cluster.
import { readdirSync, rmSync } from 'node:fs';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { bundleForNode } from '../lib/bundle.mjs';
import { root } from '../lib/paths.mjs';

const folder = path.dirname(path.resolve(process.argv[2]));
for (const name of readdirSync(folder)) if (name.endsWith('.v8')) rmSync(path.join(folder, name));
const { loadProgram } = await import(pathToFileURL(await bundleForNode('lab-cluster/cli/load-program.ts')).href);
const savers = [];
const { main } = loadProgram(folder, { onUncached: (save) => savers.push(save) });
// A build with source maps uses no caches.
if (savers.length === 0) process.exit();

// A run would end this process.
const { exit } = process;
Object.assign(process, { exit() {} });
const sample = path.join(root, 'walkthroughs/samples/my-app.yaml');
await runUntil('trace hash', ['run', sample]);
savers[0](path.join(folder, 'run.v8'));
await runUntil('trace hash', ['run', sample, '--fail', 'node-1']);
await runUntil('trace hash', ['run', sample, '--preset', 'stacked', '--nodes', '1']);
// The sample needs no programs of containers.
await runUntil('trace hash', ['run', path.join(root, 'scripts/lib/pod-with-shell.yaml')]);
await runUntil('"ready":true', ['serve', '--port', '0']);
for (const save of savers) save();
Object.assign(process, { exit });
// On Windows a real signal would end the process before it has removed its files.
process.emit('SIGTERM', 'SIGTERM');

/** Runs the program until it prints a text. Then all code for these steps has run and is compiled. */
function runUntil(text, args) {
  return new Promise((resolve) => {
    process.stdout.write = (chunk) => {
      if (chunk.includes(text)) resolve(undefined);
      return true;
    };
    main(args);
  });
}
