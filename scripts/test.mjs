// npm test: checks types and lint, and runs the unit tests, the simulations and the solutions of all lessons. It needs only Node and npm.
// npm run test:all (--all) then runs the rest: slow tests, real clients, kills, the browser, packages, VS Code and Windows.
// With --rest it runs only those. Each phase is a separate script.
import { ensureChromium } from './lib/chromium.mjs';
import { codeServerObstacle, installCodeServer } from './lib/code-server-install.mjs';
import { desktopCommand } from './lib/desktop.mjs';
import { duration, run } from './lib/exec.mjs';
import { ensurePackages } from './lib/packages.mjs';
import { createReport, readCounts } from './lib/report.mjs';

const started = performance.now();
const say = (line) => console.log(line);
const times = [];
const report = createReport();
const env = { ...process.env };
const hasRest = process.argv.includes('--all');

await timed('packages', () => ensurePackages(say));
if (!process.argv.includes('--rest')) await runQuickTests();
if (hasRest) await runRest();

say('');
for (const [name, ms] of times) say(`${name.padEnd(18)} ${duration(ms).padStart(9)}`);
say(`${'total'.padEnd(18)} ${duration(performance.now() - started).padStart(9)}`);
if (!hasRest) say('`npm run test:all` adds the slow tests, real clients, kills, the browser, packages, VS Code and Windows.');
report.end();

async function runQuickTests() {
  await script('check', ['check.mjs']);
  await script('unit', ['unit.mjs', '--quick']);
}

async function runRest() {
  const built = await script('build', ['build.mjs', '--sizes']);
  await script('slow tests', ['unit.mjs', '--slow']);
  await script('kubectl', ['kubectl.mjs']);
  await script('long simulations', ['soak.mjs', '--slice']);
  if (!built) return;
  await script('kills', ['kills.mjs', '--slice']);
  await script('Windows', ['windows.mjs', '--built']);
  const noBrowser = await timed('browser', () => problemOf(async () => (env.CHROMIUM = await ensureChromium(say))));
  const hasOnlyDesktop = codeServerObstacle() !== '' && desktopCommand() !== '';
  const noVscode = hasOnlyDesktop ? '' : noBrowser || (await timed('VS Code', () => problemOf(() => installCodeServer(say))));
  await scriptUnless(noBrowser, 'determinism', ['determinism.mjs']);
  await scriptUnless(noBrowser, 'cluster view', ['view.mjs']);
  const packaged = await script('package', ['package.mjs', '--built', '--check']);
  if (packaged) await scriptUnless(noVscode, 'VS Code suite', ['e2e.mjs', '--packaged']);
}

async function timed(name, act) {
  const from = performance.now();
  say(`\n── ${name}`);
  const result = await act();
  times.push([name, performance.now() - from]);
  return result;
}

/** Runs a script as a phase and adds its counts. Returns whether it succeeded. */
async function script(name, args) {
  const result = await timed(name, () => run(process.execPath, [`scripts/${args[0]}`, ...args.slice(1)], { show: true, env }));
  report.add(readCounts(result.output, result.code));
  return result.code === 0;
}

/** A phase that cannot run counts as one skipped test. In CI it is a failure. */
async function scriptUnless(obstacle, name, args) {
  if (obstacle === '') await script(name, args);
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
