// Tests which storage folder a new extension host gets while earlier ones still run.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { offerStorage, otherHosts, reclaimStorage } from './storage-handover.node.ts';

let root = '';
beforeEach(() => {
  root = mkdtempSync(path.join(tmpdir(), 'handover-'));
  vi.useFakeTimers();
});
afterEach(() => {
  vi.useRealTimers();
  rmSync(root, { recursive: true });
});

const folder = (suffix: string): string => path.join(root, `-5${suffix}`, 'kubelab');

function startHost(
  given: string,
  { used = given, answersAfterMs = 3_600_000 } = {},
): { stop: () => Promise<void>; end: () => void } {
  const stop = vi.fn(() => Promise.resolve());
  const pingWindow = (): Promise<void> => new Promise((resolve) => setTimeout(resolve, answersAfterMs));
  return { stop, end: offerStorage({ given: folder(given), used: folder(used), stop, pingWindow }) };
}

async function reclaimed(given: string): Promise<string> {
  const result = reclaimStorage(folder(given));
  await vi.advanceTimersByTimeAsync(40_000);
  return result;
}

it('stops a host without a window once, and uses its folder after each reload', async () => {
  const { stop } = startHost('');
  expect([await reclaimed('-1'), await reclaimed('-1')]).toEqual([folder(''), folder('')]);
  expect(stop).toHaveBeenCalledTimes(1);
});

it('leaves a slow window its folder', async () => {
  const { stop } = startHost('', { answersAfterMs: 5000 });
  expect(await reclaimed('-1')).toBe(folder('-1'));
  expect(stop).not.toHaveBeenCalled();
});

it('gives a second window its own folder back', async () => {
  startHost('', { answersAfterMs: 0 });
  startHost('-1');
  expect(await reclaimed('-2')).toBe(folder('-1'));
});

it('keeps its own folder if another window has taken over the released one', async () => {
  startHost('');
  startHost('-2', { used: '', answersAfterMs: 0 });
  expect(await reclaimed('-1')).toBe(folder('-1'));
});

it('stops a host that has taken over the first folder, and then lost its window', async () => {
  const { stop } = startHost('-1', { used: '' });
  expect(await reclaimed('')).toBe(folder(''));
  expect(stop).toHaveBeenCalledTimes(1);
});

it('uses the folder of a host that ends while it is asked', async () => {
  setTimeout(startHost('').end, 100);
  expect(await reclaimed('-1')).toBe(folder(''));
  expect(otherHosts(folder('-1'))).toEqual([]);
});

it('keeps its own folder if the other host never finishes saving', async () => {
  vi.mocked(startHost('').stop).mockReturnValue(new Promise(() => {}));
  expect(await reclaimed('-1')).toBe(folder('-1'));
});
