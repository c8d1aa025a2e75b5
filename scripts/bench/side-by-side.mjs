// Runs the programs of two versions at the same time, on one core if Linux's taskset exists. Then a slow moment of the
// computer hits both, and the ratio of their CPU times varies by about 1 % instead of 10 %.
import path from 'node:path';
import { run } from '../lib/exec.mjs';
import { median } from './median.mjs';

export const printUsage =
  "data:text/javascript,process.on('exit', () => console.log('usage', JSON.stringify({ ...process.resourceUsage(), ms: performance.now() })))";

/** `argLists` has the arguments of Node for each version. Each must exit with `code`. Returns their outputs. */
async function sideBySide(argLists, code = 0) {
  const isPinned = argLists.length > 1 && (await run('taskset', ['-c', '0', 'true'])).code === 0;
  const start = (args) =>
    isPinned ? run('taskset', ['-c', '0', process.execPath, ...args]) : run(process.execPath, args);
  const results = await Promise.all(argLists.map(start));
  const failed = results.find((result) => result.code !== code);
  if (failed !== undefined) throw new Error(`A measured program exited with ${failed.code}:\n${failed.output}`);
  return results.map(({ output }) => output);
}

/** For programs that end with a line of JSON. */
export async function jsonSideBySide(argLists) {
  return (await sideBySide(argLists)).map((output) => JSON.parse(output.trimEnd().split('\n').at(-1)));
}

/**
 * What a whole `kubelab` with these words uses, in each checkout: the medians of some rounds. `flags` has more words
 * for each.
 */
export function commandUsages(checkouts, words, rounds = 1, flags = [], code = 0) {
  const argLists = checkouts.map((checkout, index) => [
    path.join(checkout, 'dist/serve/kubelab.cjs'),
    ...words,
    ...(flags[index] ?? []),
  ]);
  return nodeUsages(argLists, rounds, code);
}

/** The same for any arguments of Node. */
export async function nodeUsages(argLists, rounds = 1, code = 0) {
  const measured = argLists.map((args) => ['--import', printUsage, ...args]);
  const samples = [];
  for (let round = 0; round < rounds; round++)
    samples.push((await sideBySide(measured, code)).map((output) => JSON.parse(/^usage (.*)$/m.exec(output)[1])));
  return argLists.map((_, index) => {
    const middle = (figure) => median(samples.map((usages) => figure(usages[index])));
    return {
      cpuS: middle(({ userCPUTime, systemCPUTime }) => (userCPUTime + systemCPUTime) / 1e6),
      peakMiB: middle(({ maxRSS }) => maxRSS / 1024),
      elapsedS: middle(({ ms }) => ms / 1000),
    };
  });
}

/** The cells for a figure, and for that of the other version if there is one. */
export function compared(ours, theirs, text) {
  const measured = text(ours);
  return theirs === undefined
    ? { measured }
    : { measured, against: `the other version: ${text(theirs)}`, ratio: (ours / theirs).toFixed(2) };
}
