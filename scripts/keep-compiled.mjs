// Saves V8's compiled code of a program that has run a sample and started to serve: keep-compiled.mjs PROGRAM FILE.
// `lab-cluster/command/kubelab.ts` loads it.
import { readFileSync, writeFileSync } from 'node:fs';
import Module from 'node:module';
import path from 'node:path';
import { Script } from 'node:vm';
import { root } from './lib/paths.mjs';

const [program, file] = process.argv.slice(2);
const script = new Script(Module.wrap(readFileSync(program, 'utf8')), { filename: program });

await runUntil('trace hash', ['run', path.join(root, 'walkthroughs/samples/my-app.yaml'), '--fail', 'node-1']);
await runUntil('"ready":true', ['serve', '--port', '0']);
writeFileSync(file, script.createCachedData());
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
    const exported = { exports: {} };
    script.runInThisContext()(exported.exports, Module.createRequire(program), exported, program, path.dirname(program));
  });
}
