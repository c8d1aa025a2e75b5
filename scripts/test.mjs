// npm test: runs the quick suite: the unit tests of every folder, the main simulations and a seeded sample of the lessons.
// It needs only Node and npm.
// npm run test:all (--all) then runs `npm run check` and the rest: slow tests, real clients, kills, browsers, packages, VS Code and Windows.
// With --rest it leaves out the quick suite.
import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import { ensureChromium } from './lib/chromium.mjs';
import { codeServerObstacle, installCodeServer } from './lib/code-server-install.mjs';
import { desktopCommand } from './lib/desktop.mjs';
import { duration, run } from './lib/exec.mjs';
import { inTwoLanes } from './lib/lanes.mjs';
import { manifest } from './lib/manifest.mjs';
import { root } from './lib/paths.mjs';
import { createReport, readCounts } from './lib/report.mjs';
import { describeSeed, sampleSeed } from './lib/sample-seed.mjs';
import { ensureWebkit } from './lib/webkit.mjs';

const started = performance.now();
const say = (line) => console.log(line);
const seed = sampleSeed(manifest.version);
const times = [];
const failures = [];
/** The output comes at the end of the phase, so that it does not mix with that of the other lane. Until then, read out/logs/. */
const IN_A_LANE = { show: false };
const report = createReport();
const env = { ...process.env };
const hasRest = process.argv.includes('--all');

if (!process.argv.includes('--rest')) await script('quick tests', ['unit.mjs', '--quick']);
if (hasRest) await runRest();

say('');
for (const [name, ms] of hasRest ? times : []) say(`${name.padEnd(18)} ${duration(ms).padStart(9)}`);
say(`${'total'.padEnd(18)} ${duration(performance.now() - started).padStart(9)}`);
if (hasRest) say(describeSeed(seed));
for (const line of failures) say(line);
if (!hasRest) say('`npm run test:all` adds types and lint, the slow tests, real clients, kills, browsers, packages, VS Code and Windows.');
report.end();

async function runRest() {
  await script('check', ['check.mjs']);
  const built = await script('build', ['build.mjs', '--sizes']);
  if (!built || !(await script('page', ['page.mjs', '--built']))) return;
  // Most phases bundle their tests with esbuild, a Go program. With more memory, it spends less time on garbage collection.
  env.GOGC ??= '400';
  // Before the two lanes, because Debian's installer runs only once at a time, and Wine needs it too.
  const noBrowser = await timed('browser', () => problemOf(async () => (env.CHROMIUM = await ensureChromium(say))));
  // Elsewhere, the tests in WebKit say that they are skipped.
  if (process.env.CI === 'true') await ensureWebkit(say).catch((error) => report.fail('WebKit', error.message));
  const hasOnlyDesktop = codeServerObstacle() !== '' && desktopCommand() !== '';
  const noVscode = hasOnlyDesktop ? '' : noBrowser || (await timed('VS Code', () => problemOf(() => installCodeServer(say))));
  // Each phase uses about one processor, except the last one. The longest is first. The two beside packaging do not read dist/.
  await inTwoLanes([
    async () => {
      const isPackaged = await script('package', ['package.mjs', '--built', '--check'], IN_A_LANE);
      if (isPackaged)
        await scriptUnless(noVscode, 'VS Code suite', ['e2e.mjs', '--packaged', '--no-screenshots', '--lean', '--slice'], IN_A_LANE);
    },
    () => scriptUnless(noBrowser, 'determinism', ['determinism.mjs'], IN_A_LANE),
    () => scriptUnless(noBrowser, 'cluster view', ['view.mjs', '--slice'], IN_A_LANE),
    () => scriptUnless(noBrowser, 'course in the page', ['page-course.mjs', '--slice'], IN_A_LANE),
    () => script('kubectl', ['kubectl.mjs', '--slice'], IN_A_LANE),
    () => script('long simulations', ['soak.mjs', '--slice'], IN_A_LANE),
    () => script('updates', ['updates.mjs', '--slice'], IN_A_LANE),
    () => script('hand-ins', ['hand-ins.mjs', '--slice'], IN_A_LANE),
    () => script('kills', ['kills.mjs', '--slice'], IN_A_LANE),
    () => script('Windows', ['windows.mjs', '--built', '--slice'], IN_A_LANE),
    () => script('slow tests', ['unit.mjs', '--slow', '--slice'], IN_A_LANE),
  ]);
}

async function timed(name, act) {
  const from = performance.now();
  say(`\n── ${name}`);
  const result = await act();
  times.push([name, performance.now() - from]);
  return result;
}

/** Runs a script as a phase and adds its counts. Returns whether it succeeded. */
async function script(name, args, { show } = { show: true }) {
  const logFile = show ? '' : emptyLog(name);
  const result = await timed(name, () => run(process.execPath, [`scripts/${args[0]}`, ...args.slice(1)], { show, env, logFile }));
  if (!show) say(`\n── ${name} has ended\n${result.output}`);
  report.add(readCounts(result.output, result.code));
  if (result.code !== 0) failures.push(`FAILED PHASE ${name}`, ...failureLines(result.output));
  return result.code === 0;
}

function emptyLog(name) {
  const file = path.join(root, 'out/logs', `${name.replaceAll(' ', '-')}.log`);
  mkdirSync(path.dirname(file), { recursive: true });
  writeFileSync(file, '');
  return file;
}

/** The first failed tests with their errors. They are repeated at the end, because a long log is often cut. */
function failureLines(output) {
  const lines = stripVTControlCharacters(output).match(/^ ?FAIL .*(\n\w*Error.*)?/gm) ?? [];
  return lines.slice(0, 20).map((line) => line.trim().slice(0, 600));
}

/** A phase that cannot run counts as one skipped test. In CI it is a failure. */
async function scriptUnless(obstacle, name, args, options) {
  if (obstacle === '') await script(name, args, options);
  else if (process.env.CI === 'true') report.fail(name, obstacle);
  else report.skip(name, `the whole phase “${name}”. ${obstacle.split('\n')[0]}`);
}

/** Returns '' or the message of the error. */
function problemOf(act) {
  return act().then(
    () => '',
    (error) => error.message,
  );
}
