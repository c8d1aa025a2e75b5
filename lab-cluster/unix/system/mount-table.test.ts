// Tests volumes that are mounted into a container.
import { expect, test } from 'vitest';
import { createRng } from '../../base/sim/rng.ts';
import { writeAtomically } from '../files/atomic-writer.ts';
import { Volume } from '../files/volume.ts';
import { filesOf } from '../files/volume-files.ts';
import { createTestSystem, runCommand } from '../testing.ts';

const clock = { nowS: 0, rng: createRng(1, 'kubelet') };

function configMap(content: string): Volume {
  const volume = new Volume();
  writeAtomically(volume, new Map([['key', { content, mode: 0o644 }]]), clock);
  return volume;
}

test('a mounted ConfigMap shows an update, a subPath of it does not', () => {
  const volume = configMap('old\n');
  const { system } = createTestSystem({
    system: {
      mounts: [
        { path: '/etc/config', volume, isReadOnly: true },
        { path: '/etc/app/key', volume, subPath: 'key', isReadOnly: true },
      ],
    },
  });
  expect(system.failedMounts).toEqual([]);
  writeAtomically(volume, new Map([['key', { content: 'new\n', mode: 0o644 }]]), clock);
  const started = system.launch({ argv: ['cat'] });
  if (!started.ok) throw new Error(started.error);
  expect(started.value.files.readFile('/etc/config/key')).toEqual({ ok: true, value: 'new\n' });
  expect(started.value.files.readFile('/etc/app/key')).toEqual({ ok: true, value: 'old\n' });
  expect(started.value.files.writeFile('/etc/config/more', '')).toEqual({ ok: false, error: 'EROFS' });
  expect(started.value.files.rename('/etc/app', '/app')).toEqual({ ok: true, value: undefined });
});

test('two containers share a volume', () => {
  const volume = new Volume();
  filesOf(volume, clock).writeFile('/message', 'hello\n');
  const system = { mounts: [{ path: '/shared', volume }] };
  expect(runCommand(['cat', '/shared/message'], { system }).stdout).toBe('hello\n');
});

test('a read-only root still gets the folders of its mounts', () => {
  const { system } = createTestSystem({
    system: { isRootReadOnly: true, mounts: [{ path: '/new/folder', volume: new Volume() }] },
  });
  expect(system.failedMounts).toEqual([]);
});
