// Measures the history of a cluster: looking at old revisions, their memory, replays, and the start of a saved cluster.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { bundleForNode } from '../lib/bundle.mjs';
import { mustRun } from '../lib/exec.mjs';
import { dist } from '../lib/paths.mjs';
import { median } from './median.mjs';

const OBJECTS = 10_000;
const STARTS = 5;

export async function measureTime({ quick, say }) {
  const program = await bundleForNode('lab-cluster/testing/bench/time.ts');
  const measure = (...args) => resultOf(program, ...args);
  const count = quick ? 30_000 : 100_000;
  say(`${count} writes, and their replay …`);
  const long = await measure('revisions', String(count));
  say('an idle hour …');
  const hour = await measure('hour');
  say('ten times as many writes as the budget holds …');
  const budget = await measure('budget', quick ? '8000' : '25000');
  say(`starts with ${OBJECTS} objects …`);
  const starts = await measureStarts();
  say('Undo after a minute and after an hour …');
  const undoRows = await measureUndo();
  const perSecond = (ms) => `${Math.round(long.eventCount / ms)},000 events/s`;
  return [
    ...undoRows,
    {
      what: `opening any of ${long.revision} revisions, slowest of 200`,
      measured: ms(long.slowestLookMs),
      against: `median: ${ms(long.medianLookMs)}`,
      aim: '≤ 100 ms',
      met: long.slowestLookMs <= 100,
    },
    {
      what: 'memory for a revision of a 250-byte ConfigMap, with its logged request',
      measured: `${long.bytesPerRevision.toFixed(0)} bytes`,
      against: `the budget counts ${long.estimatedBytes.toFixed(0)} for the revision alone`,
    },
    {
      what: 'replay of these writes',
      measured: perSecond(long.replayMs),
      against: `the first run: ${perSecond(long.runMs)}`,
      ratio: (long.runMs / long.replayMs).toFixed(2),
    },
    { what: 'restore of one of these revisions', measured: ms(long.restoreMs) },
    {
      what: 'replay of an idle hour with 30 pods',
      measured: ms(hour.replayMs),
      against: `its revisions: ${mb(hour.archiveBytes / 1e6)}`,
    },
    {
      what: `memory after ${budget.revision} revisions, with a budget of 16 MiB and ${budget.keyframes} keyframes`,
      measured: mb(budget.laterMb),
      against: `after a tenth of them: ${mb(budget.firstMb)}`,
      ratio: (budget.laterMb / budget.firstMb).toFixed(2),
    },
    {
      what: `start of kubelab serve with ${OBJECTS} saved objects, median`,
      measured: ms(starts.fullMs),
      against: `without them: ${ms(starts.emptyMs)}`,
      ratio: (starts.fullMs / starts.emptyMs).toFixed(2),
      aim: '≤ 500 ms',
      met: starts.fullMs <= 500,
    },
  ];
}

async function measureUndo() {
  const program = await bundleForNode('lab-cluster/testing/bench/undo.ts');
  const minute = await resultOf(program, '1', 'spares');
  const hour = await resultOf(program, '60', 'spares');
  const without = await resultOf(program, '60', 'none');
  const row = (what, key) => ({
    what: `${what} after an hour with 30 pods`,
    measured: ms(hour[key]),
    against: `after a minute: ${ms(minute[key])}; without spare clusters: ${ms(without[key])}`,
    ratio: (hour[key] / minute[key]).toFixed(2),
  });
  return [
    { ...row('Undo', 'undoMs'), aim: '≤ 300 ms', met: hour.undoMs <= 300 },
    row('a second Undo at once', 'secondUndoMs'),
    row('"Try on a copy"', 'whatIfMs'),
    row('a rewind by a minute', 'rewindMs'),
    {
      what: 'heap of that lesson with its spare clusters',
      measured: mb(hour.heapMb),
      against: `without them: ${mb(without.heapMb)}`,
    },
  ];
}

async function resultOf(program, ...args) {
  return JSON.parse(
    (await mustRun(process.execPath, ['--expose-gc', program, ...args])).output.trimEnd().split('\n').at(-1),
  );
}

async function measureStarts() {
  const dir = mkdtempSync(path.join(tmpdir(), 'kubelab-bench-'));
  try {
    const [full, empty, objects] = ['full', 'empty', 'objects.json'].map((name) => path.join(dir, name));
    const items = Array.from({ length: OBJECTS }, (_, at) => ({
      metadata: { name: `c-${at}` },
      data: { text: `${at} `.repeat(40) },
    }));
    writeFileSync(objects, JSON.stringify({ apiVersion: 'v1', kind: 'ConfigMapList', items }));
    await timeToReady('--data', full, '--import', objects);
    await timeToReady('--data', empty);
    const times = [];
    for (let start = 0; start < STARTS; start++)
      times.push([await timeToReady('--data', full), await timeToReady('--data', empty)]);
    return { fullMs: median(times.map(([time]) => time)), emptyMs: median(times.map(([, time]) => time)) };
  } finally {
    rmSync(dir, { recursive: true, force: true });
  }
}

async function timeToReady(...flags) {
  const started = performance.now();
  const child = spawn(process.execPath, [path.join(dist, 'serve/kubelab.cjs'), 'serve', ...flags], {
    stdio: ['ignore', 'pipe', 'ignore'],
  });
  const exit = once(child, 'exit');
  const [line] = await Promise.race([once(child.stdout, 'data'), exit]);
  const readyMs = performance.now() - started;
  child.kill();
  await exit;
  if (!String(line).includes('"ready":true')) throw new Error(`kubelab serve ${flags.join(' ')} did not start`);
  return readyMs;
}

const ms = (value) => `${value < 10 ? value.toFixed(1) : value.toFixed(0)} ms`;
const mb = (value) => `${value.toFixed(1)} MB`;
