// Saves V8's compiled code of a program that has run a sample and started to serve, beside it: keep-compiled.mjs PROGRAM.
// It does the same for the other commands and the programs of containers. `lab-cluster/command/compiled-bundle.ts` loads them.
import { readFileSync, writeFileSync } from 'node:fs';
import Module from 'node:module';
import path from 'node:path';
import { Script } from 'node:vm';
import { root } from './lib/paths.mjs';

const PARTS = ['../serve/commands.cjs', '../unix/programs.cjs'];
const [program] = process.argv.slice(2);
const folder = path.dirname(program);
const scripts = new Map();

// A run would end this process.
const { exit } = process;
Object.assign(process, { exit() {} });
const sample = path.join(root, 'walkthroughs/samples/my-app.yaml');
await runUntil('trace hash', ['run', sample]);
writeFileSync(path.join(folder, 'run.v8'), scripts.get(program).createCachedData());
await runUntil('trace hash', ['run', sample, '--fail', 'node-1']);
await runUntil('trace hash', ['run', sample, '--preset', 'stacked', '--nodes', '1']);
// The sample needs no programs of containers.
await runUntil('trace hash', ['run', path.join(root, 'scripts/lib/pod-with-shell.yaml')]);
await runUntil('"ready":true', ['serve', '--port', '0']);
for (const [file, script] of scripts) writeFileSync(path.join(folder, `${path.basename(file, '.cjs')}.v8`), script.createCachedData());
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
    process.argv = [process.execPath, program, ...args];
    load(program);
  });
}

function load(file) {
  if (!scripts.has(file)) scripts.set(file, new Script(Module.wrap(readFileSync(file, 'utf8')), { filename: file }));
  const required = (name) => (PARTS.includes(name) ? load(path.join(folder, name)) : Module.createRequire(file)(name));
  const exported = { exports: {} };
  scripts.get(file).runInThisContext()(exported.exports, required, exported, file, path.dirname(file));
  return exported.exports;
}
