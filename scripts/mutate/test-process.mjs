// The process that runs bundled test files with one fault or none, and writes the result to a file.
// It calls vitest's runner directly, because starting vitest itself would take longer than the tests of most faults.
// @ts-check
import { readFileSync, writeFileSync } from 'node:fs';
import { Socket } from 'node:net';
import { networkInterfaces } from 'node:os';
import { pathToFileURL } from 'node:url';
import { Worker } from 'node:worker_threads';
import { expect } from 'vitest';
import { startTests } from 'vitest/internal/browser';
import { FaultSwitch } from './switch.mjs';

/**
 * @typedef {{ name: string, ms: number, cpuMs: number, error?: string | undefined, reached: number[] }} Step
 * @typedef {{ file: string, steps: Record<string, Step>, hits: number[], joinsText: number[] }} Baseline
 * `steps` has the tests by vitest's id, and as `setup` all that ran outside of a test. `hits` has a number for each
 * fault.
 * @typedef {{ file: string, baseline?: Baseline, only?: string[] }} Part A test file, and the ids of the tests to run.
 * @typedef {{ bundle: string, count: number, active: number, parts: Part[] }} Order
 * @typedef {{ failure?: string, file?: string, test?: string, baseline?: Baseline }} Outcome
 */

const [orderFile = '', outcomeFile = ''] = process.argv.slice(2);
/** @type {Order} */
const order = JSON.parse(readFileSync(orderFile, 'utf8'));
const faultSwitch = Object.assign(new FaultSwitch(order.count), { active: order.active });
// `expect.poll`, `vi.useFakeTimers` and `vi.stubEnv` read the state of vitest's worker.
const worker = {
  config: { expect: { poll: { timeout: 120_000, interval: 50 } }, fakeTimers: {} },
  metaEnv: process.env,
};
Object.assign(globalThis, { __fault: faultSwitch, __vitest_worker__: worker });
expect.extend({
  toMatchFileSnapshot: (text, file) => ({
    pass: text.trim() === readFileSync(file, 'utf8').trim(),
    message: () => `differs from ${file}`,
  }),
});

// A fault may remove the check that keeps a test from connecting to another computer.
const ownAddresses = Object.values(networkInterfaces()).flatMap((addresses = []) =>
  addresses.map(({ address }) => address),
);
const { connect } = Socket.prototype;
Socket.prototype.connect = function (/** @type {unknown[]} */ ...words) {
  const [first, second] = words.flat();
  const host = typeof second === 'string' ? second : Object(first).host;
  if (host && !/^(localhost|(::ffff:)?127(\.\d+){3})$/.test(host) && !ownAddresses.includes(host))
    throw new Error(`a test must not connect to ${host}`);
  return Reflect.apply(connect, this, words);
};

// Only another thread can end a synchronous loop. The limit of processor time holds however busy the computer is.
const watchdog = new Worker(
  `let check;
  require('node:worker_threads').parentPort.on('message', ({ cpuMs, ms, outcome }) => {
    clearInterval(check);
    check = setInterval(() => {
      if (process.cpuUsage().user / 1000 < cpuMs && process.uptime() * 1000 < ms) return;
      require('node:fs').writeFileSync(${JSON.stringify(outcomeFile)}, JSON.stringify(outcome));
      process.kill(process.pid, 'SIGKILL');
    }, 250);
  });`,
  { eval: true },
);
watchdog.unref();

/** @type {(outcome: Outcome) => never} */
function end(outcome) {
  writeFileSync(outcomeFile, JSON.stringify(outcome));
  process.exit(0);
}

const now = () => ({ ms: process.uptime() * 1000, cpuMs: process.cpuUsage().user / 1000 });

/**
 * @type {(part: Part) => Promise<Baseline>} Without a baseline, it records one. With one, the first new failure ends
 * the process.
 */
async function runFile({ file, baseline, only }) {
  /** @type {Baseline} */
  const record = { file, steps: {}, hits: Array(order.count).fill(0), joinsText: [] };
  let current = { id: 'setup', name: 'setup', ...now() };
  /** @type {(reason: string) => Outcome} */
  const failure = (reason) => ({
    failure: `${file} > ${current.name}: ${reason.split('\n')[0]}`,
    file,
    test: current.id,
  });
  /** @type {(id: string, name: string, error?: string) => void} Closes the current step and begins the next. */
  const begin = (id, name, error) => {
    const [time, known] = [now(), baseline?.steps[id]];
    const step = (record.steps[current.id] ??= { name: current.name, ms: 0, cpuMs: 0, error, reached: [] });
    step.ms += time.ms - current.ms;
    step.cpuMs += time.cpuMs - current.cpuMs;
    faultSwitch.hits.forEach((hits, fault) => {
      if (hits > 0) step.reached.push(fault);
      record.hits[fault] = (record.hits[fault] ?? 0) + hits;
    });
    faultSwitch.hits.fill(0);
    current = { id, name, ...time };
    const [cpuMs, ms] = known ? [5 * known.cpuMs + 10_000, 20 * known.ms + 60_000] : [600_000, 1_800_000];
    watchdog.postMessage({ cpuMs: time.cpuMs + cpuMs, ms: time.ms + ms, outcome: failure('timed out') });
  };
  begin('setup', 'setup');
  faultSwitch.hitsLeft = 1_000_000 + 100 * (baseline?.hits[order.active] ?? 0);
  faultSwitch.onEndlessLoop = () => end(failure('endless loop'));
  const sequence = { seed: 0, hooks: 'stack', setupFiles: 'list' };
  // Without timeouts there is no timer, so Node exits at once when a test waits for something that can never happen.
  const config = {
    root: order.bundle,
    setupFiles: [],
    sequence,
    maxConcurrency: 1,
    testTimeout: 0,
    hookTimeout: 0,
    tags: [],
  };
  await startTests([`${order.bundle}/${file}`], {
    config: /** @type {Parameters<typeof startTests>[1]['config']} */ (/** @type {unknown} */ (config)),
    importFile: async () => (await import(pathToFileURL(`${order.bundle}/loaders.mjs`).href)).default[file](),
    onBeforeRunTask(test) {
      if (only && !only.includes(test.id)) test.mode = 'skip';
    },
    onBeforeTryTask: (test) => begin(test.id, test.name),
    onAfterRunTask({ id, result }) {
      const error = result?.state === 'fail' ? result.errors?.[0]?.message?.split('\n')[0] || 'failed' : undefined;
      if (error && baseline && !baseline.steps[id]?.error) end(failure(error));
      begin('setup', 'setup', error);
    },
    onAfterRunSuite({ result }) {
      if (result?.errors?.[0]) end(failure(result.errors[0].message));
    },
    onCollected([collected]) {
      if (collected?.result?.errors?.[0]) end(failure(collected.result.errors[0].message));
    },
  });
  begin('setup', 'setup');
  return { ...record, joinsText: [...faultSwitch.joinsText] };
}

for (const part of order.parts) {
  const baseline = await runFile(part);
  if (!part.baseline) end({ baseline });
}
end({});
