// Tests the volumes that the kubelet fills, whose files are written at their first use.
import { expect, test } from 'vitest';
import { createKernel } from '../../base/sim/kernel.ts';
import type { Payload } from '../../unix/files/atomic-writer.ts';
import { filesOf } from '../../unix/files/volume-files.ts';
import { Volume } from '../../unix/files/volume.ts';
import { MountTable } from '../../unix/system/mount-table.ts';
import { FilledVolume } from './pod-volumes.ts';

const HOUR_US = 3_600_000_000;

/** A volume that a container has mounted at the start of 1970. */
function mountedToken() {
  const kernel = createKernel({ seed: 1, calendarMs: 0 });
  const machine = kernel.machine('node-1', '10.0.0.21');
  const counts = { signed: 0 };
  const payloadWith = (token: string): Payload => {
    const file = {
      mode: 0o644,
      get content() {
        counts.signed++;
        return token;
      },
    };
    return new Map([['token', file]]);
  };
  const filled = new FilledVolume(() => kernel.onMachine(machine, 'volume'), payloadWith('first'), {
    isInMemory: true,
    group: 1000,
  });
  const { failed } = new MountTable(new Volume(), [{ path: '/run/secrets', volume: filled.volume }], 0);
  expect(failed).toEqual([]);
  kernel.advanceTo(HOUR_US);
  return { filled, counts, payloadWith, files: filesOf(filled.volume, { nowS: 0 }) };
}

test('a mounted token is signed only when a path leads into its volume', () => {
  const { counts, files } = mountedToken();
  expect(counts.signed).toBe(0);
  expect(files.readFile('/token')).toEqual({ ok: true, value: 'first' });
});

test('files that are first used later have the date of their mount, and the group of the pod', () => {
  const { files } = mountedToken();
  expect(files.linkFacts('/')).toMatchObject({ value: { modifiedAt: 0, links: 3, gid: 1000, mode: 0o3777 } });
  expect(files.readLink('/..data')).toMatchObject({ value: expect.stringContaining('..1970_01_01_00_00_00.') });
});

test('an unread volume reports the space of its files', () => {
  expect(mountedToken().filled.volume.usedBytes).toBe('first'.length);
  expect(mountedToken().filled.volume.files).toBe(5);
});

test('an update gives the same files whether or not the volume was read before', () => {
  const [unread, read] = [mountedToken(), mountedToken()];
  read.files.list('/');
  for (const { filled, payloadWith } of [unread, read]) filled.fill(payloadWith('second'));
  expect(unread.files.readFile('/token')).toEqual({ ok: true, value: 'second' });
  expect(unread.files.readLink('/..data')).toEqual(read.files.readLink('/..data'));
  expect(unread.files.linkFacts('/token')).toEqual(read.files.linkFacts('/token'));
});
