// The `kubelab` command: runs the program beside it.
import { createRequire } from 'node:module';
import type * as V8 from 'node:v8';
import { cachePlan, reports, userCacheFolder } from './code-caches.ts';
import { loadProgram } from './load-program.ts';

const words = process.argv.slice(2);
const { name, savesAfter, v8Flags } = cachePlan(words, process.versions.v8);
for (const flag of v8Flags) (createRequire(__filename)('node:v8') as typeof V8).setFlagsFromString(flag);
let hasReport = false;
reports.subscribe(() => (hasReport = true));
const savers: (() => void)[] = [];
process.once('exit', (code) => {
  if (savesAfter === 'report' ? hasReport : savesAfter === 'success' && code === 0) for (const save of savers) save();
});
loadProgram(__dirname, {
  cacheName: name,
  userFolder: userCacheFolder(__dirname, process.env),
  onUncached: (save) => savers.push(save),
}).main(words);
