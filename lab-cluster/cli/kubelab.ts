// The `kubelab` command: runs the program beside it.
import { createRequire } from 'node:module';
import path from 'node:path';
import type * as V8 from 'node:v8';
import { cachePlan, reports, saveAtExit, userCacheFolder } from './code-caches.ts';
import { loadProgram, loadSmallProgram } from './load-program.ts';
import { superviseServer } from './server-thread/supervise.ts';

const words = process.argv.slice(2);
const { name, savesAfter, v8Flags } = cachePlan(words);
for (const flag of v8Flags) (createRequire(__filename)('node:v8') as typeof V8).setFlagsFromString(flag);
if (words[0] === 'serve') {
  superviseServer(path.join(__dirname, 'thread.cjs'), words, (leftovers) =>
    loadProgram(__dirname).removeLeftovers(leftovers),
  );
} else {
  let hasReport = false;
  reports.subscribe(() => (hasReport = true));
  const shouldSave = (exitCode: number): boolean =>
    savesAfter === 'report' ? hasReport : savesAfter === 'success' && exitCode === 0;
  const load = name === 'check' || name === 'help' ? loadSmallProgram : loadProgram;
  load(__dirname, {
    cacheName: name,
    userFolder: userCacheFolder(__dirname, process.env),
    onUncached: saveAtExit(shouldSave),
  }).main(words);
}
