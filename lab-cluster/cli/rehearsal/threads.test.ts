// Tests how many threads a rehearsal gets, what they read, and what happens when one fails.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import type { RunOrder } from '../../features/rehearsal/run/play.ts';
import { type Reads, recordedFiles } from './recorded-files.ts';
import { helperCount, Threads } from './threads.ts';

const GIB = 2 ** 30;

test.each([
  [5, 16, [64 * GIB, undefined], 5],
  [5, 4, [64 * GIB, 0], 3],
  [2, 2, [64 * GIB], 0],
  [3, 2, [64 * GIB], 1],
  [1, 3, [64 * GIB], 1],
  [5, 1, [64 * GIB], 0],
  [5, 16, [64 * GIB, 3 * GIB], 1],
  [5, 16, [3 * GIB - 1], 0],
  [5, 16, [GIB], 0],
])('of %i further threads, %i cores and the memory %j allow %i', (wanted, cores, limits, expected) => {
  expect(helperCount({ worthwhile: wanted, usable: wanted }, cores, limits)).toBe(expected);
});

test('a small application gets threads only on spare cores', () => {
  expect([1, 2, 3, 4, 16].map((cores) => helperCount({ worthwhile: 0, usable: 5 }, cores, [64 * GIB]))).toEqual([
    0, 0, 1, 2, 5,
  ]);
});

test('a thread answers in order, and rejects all orders after its failure', async () => {
  const folder = mkdtempSync(path.join(tmpdir(), 'kubelab-thread-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const script = path.join(folder, 'thread.cjs');
  writeFileSync(
    script,
    `const { parentPort, workerData } = require('node:worker_threads');
parentPort.on('message', ({ series }) => { if (series === 0) throw new Error('broken'); parentPort.postMessage(workerData + series); });`,
  );
  const warnings: string[] = [];
  const threads = new Threads(script, (line) => warnings.push(line));
  const player = threads.add(10);
  const play = (series: number): Promise<unknown> =>
    player({ series } as RunOrder).catch(({ message }: Error) => message);
  expect([await Promise.all([play(1), play(2)]), await play(0), await play(3)]).toEqual([[11, 12], 'broken', 'broken']);
  await threads.stop();
  expect([threads.start({ worthwhile: 0, usable: 0 }, 0), warnings]).toEqual([
    [],
    ['warning: a thread has failed, so the rehearsal continues without it: broken'],
  ]);
});

test('a thread sees the files as the main thread has read them, and no others', () => {
  const reads: Reads = new Map();
  const pipe = ['once'];
  const own = recordedFiles(reads, {
    text: () => pipe.pop(),
    bytes: () => Uint8Array.of(1),
    names: () => undefined,
    realPath: () => '/b',
  });
  for (const files of [own, own, recordedFiles(reads)])
    expect([files.text('/a'), files.bytes('/a'), files.names('/a'), files.realPath?.('/a')]).toEqual([
      'once',
      Uint8Array.of(1),
      undefined,
      '/b',
    ]);
  expect(() => recordedFiles(reads).text('/b')).toThrow('has not read "/b"');
});
