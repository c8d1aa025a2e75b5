// Tests that files are closed when the thread that flushes them is terminated.
import { once } from 'node:events';
import { mkdtempSync, readdirSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { Worker } from 'node:worker_threads';
import { build } from 'esbuild';
import { expect, onTestFinished, test } from 'vitest';
import { needs } from '../../../testing/skip.ts';

const FLUSHING = `import { workerData } from 'node:worker_threads';
import { flushInBackground } from './durable-files.ts';
flushInBackground(workerData, []);
process.exit();`;

test(
  'a thread that ends during a flush leaves no file open',
  needs({ Linux: process.platform === 'linux' }),
  async () => {
    const dir = mkdtempSync(path.join(tmpdir(), 'kubelab-flush-'));
    onTestFinished(() => rmSync(dir, { recursive: true }));
    const stdin = { contents: FLUSHING, resolveDir: import.meta.dirname };
    const { outputFiles } = await build({ stdin, bundle: true, platform: 'node', write: false });
    expect(await once(new Worker(outputFiles[0]?.text ?? '', { eval: true, workerData: dir }), 'exit')).toEqual([0]);
    const opened = readdirSync('/proc/self/fd').map((number) =>
      statSync(`/proc/self/fd/${number}`, { throwIfNoEntry: false }),
    );
    const { dev, ino } = statSync(dir);
    expect(opened.filter((file) => file?.dev === dev && file.ino === ino)).toHaveLength(0);
  },
);
