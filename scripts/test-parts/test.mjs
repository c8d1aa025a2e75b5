// npm test: runs the part `quick`: the unit tests, and validation, Apply, the judge, flows, boxes and one lesson. It
// needs only Node and npm.
// npm run test:all -- [PART …]: runs the named parts. Without names, it runs all that have not yet passed on this
// commit, with a seed that only this commit has. A failure of `check` or `quick` stops the run, and no other does.
//   --list    prints the chosen parts, and runs none
//   --again   also runs the parts that have passed
//   --ci      runs what .ci/run runs after npm test
import { currentCommit } from '../build/esbuild-options.mjs';
import { duration, mustRun } from '../lib/exec.mjs';
import { readFlags } from '../lib/flags.mjs';
import { inTwoLanes } from '../lib/lanes.mjs';
import { root } from '../lib/paths.mjs';
import { createReport } from '../lib/report.mjs';
import { describeSeed, sampleSeed } from '../lib/sample-seed.mjs';
import { printTable } from '../lib/table.mjs';
import { provide } from './needs.mjs';
import { PARTS } from './parts.mjs';
import { openPassedParts } from './passed-parts.mjs';
import { blockedResult, runPart } from './run-part.mjs';
import { groupsOf, isFirst } from './schedule.mjs';

// A leftover filter would let a part pass with only a few of its tests.
delete process.env.KUBELAB_SUITE;

const started = performance.now();
const flags = readFlags(['all', 'list', 'again', 'ci'], {}, { allowsWords: true });
const isWholeRun = flags.all && !flags.ci && flags.words.length === 0;
const commit = currentCommit();
if (isWholeRun && commit !== undefined) process.env.KUBELAB_SEED ||= String(Number.parseInt(commit, 16));
const seed = sampleSeed();
const chosen = flags.words.length > 0 ? namedParts(flags.words) : partsOfTier();
if (flags.list) {
  printTable(
    ['part', 'tier', 'needs'],
    chosen.map(({ name, tier, needs }) => [name, tier, needs.join(', ')]),
  );
  process.exit(0);
}

const passedParts = openPassedParts(root, seed);
const resumes = isWholeRun && !flags.again;
/** @type {Map<string, import('./run-part.mjs').Result>} */
const results = new Map();
for (const { name } of resumes ? chosen : []) {
  const earlier = passedParts.read(name);
  if (earlier !== undefined) results.set(name, { ...earlier, outcome: 'passed earlier' });
}
const waiting = chosen.filter(({ name }) => !results.has(name));

// Most parts bundle their tests with esbuild, a Go program. With more memory, it spends less time on garbage
// collection.
process.env.GOGC ??= '400';
// Two parts must not generate the same files at once.
await mustRun(process.execPath, ['scripts/generate/generate.mjs']);
for (const group of groupsOf(waiting)) {
  const obstacles = await provide(group.flatMap(({ needs }) => needs));
  await inTwoLanes(group.map((part) => () => runAndRecord(part, obstacles, { isAlone: group.length === 1 })));
  if (group.some((part) => isFirst(part) && results.get(part.name).outcome === 'FAILED')) break;
}
printSummary();

function partsOfTier() {
  if (flags.ci) return PARTS.filter(({ tier }) => tier === '.ci/run');
  return PARTS.filter(({ tier }) => flags.all || tier === 'npm test');
}

function namedParts(names) {
  const known = PARTS.map(({ name }) => name);
  const unknown = names.find((name) => !known.includes(name));
  if (unknown !== undefined) {
    console.error(
      `No part is named ${unknown}. The parts are ${known.join(', ')}.\n\`npm run unit -- PATH\` runs single test files.`,
    );
    process.exit(2);
  }
  return PARTS.filter(({ name }) => names.includes(name));
}

async function runAndRecord(part, obstacles, options) {
  passedParts.forget(part.name);
  const obstacle = part.needs.map((need) => obstacles.get(need)).find((found) => found !== undefined);
  const result = obstacle ? blockedResult(part.name, obstacle) : await runPart(part, options);
  results.set(part.name, result);
  if (result.outcome === 'passed') passedParts.save(part.name, result);
}

/** It repeats the failures, because a long log is often cut. */
function printSummary() {
  const ended = chosen.map(({ name }) => ({ name, ...results.get(name) }));
  const shown = (ms) => (ms === undefined ? '' : duration(ms));
  const rows = ended.map(({ name, outcome, ms, cpuMs }) => [name, outcome ?? 'not run', shown(ms), shown(cpuMs)]);
  console.log('');
  printTable(['part', 'result', 'time', 'CPU'], rows);
  if (flags.all) console.log(`This run took ${duration(performance.now() - started)}. ${describeSeed(seed)}`);
  else
    console.log('`.ci/run` adds types, lint, all written cases and two journeys. `npm run test:all` runs every part.');
  const seedSetting = process.env.KUBELAB_SEED ? `KUBELAB_SEED=${seed} ` : '';
  const report = createReport();
  for (const { name, outcome, counts, failures } of ended) {
    if (outcome === 'FAILED')
      console.log(
        [`FAILED PART ${name}. \`${seedSetting}npm run test:all -- ${name}\` repeats it.`, ...failures].join('\n'),
      );
    if (counts !== undefined) report.add(counts);
  }
  report.end();
}
