// Tests that a start of `kubelab serve` that fails ends with an error, and leaves nothing that keeps the process alive.
import fs, { existsSync, mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { nodePlatform } from '../host/node/platform.ts';
import { ServedCommand } from '../testing/fixtures/served-command.ts';

let dir = '';
/** The timers of the cluster that have neither fired nor been cancelled. */
const timers = new Set<object>();

beforeEach(() => {
  dir = mkdtempSync(path.join(tmpdir(), 'kubelab-failed-'));
  const after = nodePlatform.after.bind(undefined);
  vi.spyOn(nodePlatform, 'after').mockImplementation((ms, act) => {
    const cancel = after(ms, () => {
      timers.delete(cancel);
      act();
    });
    timers.add(cancel);
    return () => {
      timers.delete(cancel);
      cancel();
    };
  });
});
afterEach(() => {
  vi.restoreAllMocks();
  syncBuiltinESMExports();
  rmSync(dir, { recursive: true, force: true });
});

/** Returns the last line of the error output. */
async function failedStart(): Promise<string | undefined> {
  const kubeconfig = path.join(dir, 'config');
  const command = new ServedCommand('--nodes', '1', '--data', dir, '--kubeconfig', kubeconfig);
  expect([await command.code, command.out, timers.size]).toEqual([1, [], 0]);
  expect([kubeconfig, path.join(dir, 'holder.pid')].filter((file) => existsSync(file))).toEqual([]);
  await expect.poll(() => process.getActiveResourcesInfo(), { timeout: 60_000 }).not.toContain('TCPServerWrap');
  return command.err.at(-1);
}

test('ends if the disk refuses to flush the certificates', async () => {
  vi.spyOn(fs, 'fsync').mockImplementation((_, done) => done(new Error('EPERM: operation not permitted, fsync')));
  syncBuiltinESMExports();
  expect(await failedStart()).toMatch(
    /^error: the certificates cannot be saved in .*: EPERM.* Choose another directory/,
  );
});

test('ends if the first state cannot be written', async () => {
  mkdirSync(path.join(dir, 'state.jsonl.tmp', 'in the way'), { recursive: true });
  expect(await failedStart()).toMatch(/^error: the server did not start, because it cannot write .*state\.jsonl: /);
});
