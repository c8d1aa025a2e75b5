// npm test: runs the part `quick`: the unit tests, and validation, Apply, the judge, flows, boxes and one lesson. It
// needs only Node and npm.
// npm run test:all -- [PART …]: runs the named parts, or all that have not yet passed on this commit. A failure stops
// no other part.
//   --list    prints the chosen parts, and runs none
//   --again   also runs the parts that have passed
//   --ci      runs what .ci/run runs after npm test
import { duration, mustRun } from '../lib/exec.mjs';
import { readFlags } from '../lib/flags.mjs';
import { inTwoLanes } from '../lib/lanes.mjs';
import { manifest } from '../lib/manifest.mjs';
import { root } from '../lib/paths.mjs';
import { createReport } from '../lib/report.mjs';
import { describeSeed, sampleSeed } from '../lib/sample-seed.mjs';
import { printTable } from '../lib/table.mjs';
import { provide } from './needs.mjs';
import { PARTS } from './parts.mjs';
import { openPassedParts } from './passed-parts.mjs';
import { blockedResult, runPart } from './run-part.mjs';

const started = performance.now();
const flags = readFlags(['all', 'list', 'again', 'ci'], {}, { allowsWords: true });
const seed = sampleSeed(manifest.version);
const chosen = flags.words.length > 0 ? namedParts(flags.words) : partsOfTier();
if (flags.list) {
  printTable(
    ['part', 'tier', 'needs'],
    chosen.map(({ name, tier, needs }) => [name, tier, needs.join(', ')]),
  );
  process.exit(0);
}

const passedParts = openPassedParts(root, seed);
const resumes = flags.all && !flags.again && !flags.ci && flags.words.length === 0;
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
const obstacles = provide(waiting.flatMap(({ needs }) => needs));
await inTwoLanes(waiting.map((part) => () => runAndRecord(part)));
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

/** A part without needs starts while those of the others are still being provided. */
async function obstacleOf({ needs }) {
  for (const need of needs) {
    const obstacle = (await obstacles).get(need);
    if (obstacle !== undefined) return obstacle;
  }
  return undefined;
}

async function runAndRecord(part) {
  passedParts.forget(part.name);
  const obstacle = await obstacleOf(part);
  const result = obstacle ? blockedResult(part.name, obstacle) : await runPart(part, { isAlone: waiting.length === 1 });
  results.set(part.name, result);
  if (result.outcome === 'passed') passedParts.save(part.name, result);
}

/** It repeats the failures, because a long log is often cut. */
function printSummary() {
  const ended = chosen.map(({ name }) => ({ name, ...results.get(name) }));
  const shown = (ms) => (ms === undefined ? '' : duration(ms));
  const rows = ended.map(({ name, outcome, ms, cpuMs }) => [name, outcome, shown(ms), shown(cpuMs)]);
  console.log('');
  printTable(['part', 'result', 'time', 'CPU'], rows);
  if (flags.all) console.log(`This run took ${duration(performance.now() - started)}. ${describeSeed(seed)}`);
  else
    console.log('`.ci/run` adds types, lint, all written cases and two journeys. `npm run test:all` runs every part.');
  const report = createReport();
  for (const { name, outcome, counts, failures } of ended) {
    if (outcome === 'FAILED')
      console.log([`FAILED PART ${name}. \`npm run test:all -- ${name}\` repeats it.`, ...failures].join('\n'));
    report.add(counts);
  }
  report.end();
}
