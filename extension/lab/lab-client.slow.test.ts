// Tests the connection to the worker: it assigns answers to callers and events to watches, and reports crashes.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import type { WatchEvent } from '../../lab-cluster/index.ts';
import { LabClient, NoCluster } from './lab-client.ts';
import { clockText, labClock } from '../../webview/protocol.ts';
import { LabKubeApi } from './lab-kube-api.ts';
import { parseClock } from './virtual-time.ts';

const folder = mkdtempSync(path.join(tmpdir(), 'kubelab-lab-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

/** A worker without a cluster that answers each method. `watch` sends its first frames before the answer. */
const worker = `
const { parentPort } = require('node:worker_threads');
const state = { phase: 'running', paused: false, speed: 1, idle: true, timeUs: 5, revision: 1, newest: 0, waiting: [], failure: '', boot: [] };
parentPort.on('message', ({ id, method, params }) => {
  if (method === 'kill') process.exit(3);
  if (method === 'restart') return parentPort.postMessage({ id, error: 'no stopped process is named x' });
  if (method === 'watch') {
    parentPort.postMessage({ event: 'watch', watch: params.watch, frames: [{ type: 'ADDED', object: { path: params.path } }], closed: false });
    return parentPort.postMessage({ id, result: null });
  }
  parentPort.postMessage({ id, result: method === 'unwatch' ? null : state });
});`;

function lab(): LabClient {
  const file = path.join(folder, 'worker.cjs');
  writeFileSync(file, worker);
  return new LabClient(file);
}

describe('lab', () => {
  test('rejects calls before a cluster was started', async () => {
    await expect(lab().call('pause', null)).rejects.toBeInstanceOf(NoCluster);
  });

  test('starts once, reports its state, and passes errors on', async () => {
    const one = lab();
    await Promise.all([one.start({}), one.start({})]);
    expect(one.isRunning).toBe(true);
    expect(one.state?.timeUs).toBe(5);
    await expect(one.call('restart', { process: 'x' })).rejects.toThrow('no stopped process is named x');
    await one.stop();
    expect(one.state).toBeNull();
  });

  test('delivers frames that arrive before the answer to `watch`', async () => {
    const one = lab();
    await one.start({});
    const seen: (readonly WatchEvent[])[] = [];
    const close = await one.watch('/api/v1/pods', { frames: (frames) => seen.push(frames), closed: () => undefined });
    expect(seen).toHaveLength(1);
    close();
    await one.stop();
  });

  test('a stop while a watch opens closes it once, and later watches get their first frames', async () => {
    const one = lab();
    const seen: string[] = [];
    await one.start({});
    new LabKubeApi(one).watch('/api/v1/pods', { frames: () => undefined, closed: () => seen.push('closed') });
    await one.stop();
    await one.start({});
    await one.watch('/api/v1/namespaces', { frames: () => seen.push('frames'), closed: () => undefined });
    await one.stop();
    expect(seen).toEqual(['closed', 'frames']);
  });

  test('a crash ends calls and watches and is reported once, and another start works', async () => {
    const one = lab();
    await one.start({});
    const crashes: string[] = [];
    one.onCrash((reason) => crashes.push(reason));
    let closed = 0;
    await one.watch('/api/v1/pods', { frames: () => undefined, closed: () => (closed += 1) });
    await expect(one.call('kill', { process: 'x' })).rejects.toThrow('ended with code 3');
    expect(crashes).toEqual(['The cluster ended with code 3.']);
    expect(closed).toBe(1);
    expect(one.state).toBeNull();
    await one.start({});
    expect(one.isRunning).toBe(true);
    await one.stop();
  });
});

describe('virtual time', () => {
  test('is formatted as a clock, and parsed from several formats', () => {
    expect(clockText(266_667_000)).toBe('00:04:26');
    expect(clockText(266_667_000, true)).toBe('00:04:26.667');
    const timeUs = 266_667_000;
    const shown = [{}, { speed: 'max' }, { speed: 0.1 }, { paused: true }].map((part) =>
      labClock({ timeUs, paused: false, speed: 1, ...part } as never),
    );
    expect(shown).toEqual(['00:04:26', '00:04:26', '00:04:26.667', '00:04:26.667']);
    expect(['90', '90s', '1:30', '0:01:30.5', '2m', 'soon'].map(parseClock)).toEqual([
      90e6,
      90e6,
      90e6,
      90.5e6,
      120e6,
      undefined,
    ]);
  });
});
