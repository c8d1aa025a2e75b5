// Tests how the content of ConfigMap and Secret volumes appears and changes.
import { expect, test } from 'vitest';
import { createRng } from '../../base/sim/rng.ts';
import { type Payload, writeAtomically } from './atomic-writer.ts';
import { Volume } from './volume.ts';
import { filesOf } from './volume-files.ts';

const clock = { nowS: Date.UTC(2026, 0, 31, 12) / 1000, rng: createRng(1, 'kubelet') };

function payload(files: Readonly<Record<string, string>>): Payload {
  return new Map(Object.entries(files).map(([path, content]) => [path, { content, mode: 0o644 }]));
}

test('a payload appears through links, and an update replaces all files at once', () => {
  const volume = new Volume();
  const files = filesOf(volume, clock);
  expect(writeAtomically(volume, payload({ 'a.conf': '1', 'tls/ca.crt': '1' }), clock)).toEqual({
    ok: true,
    value: true,
  });
  expect(files.readLink('/a.conf')).toEqual({ ok: true, value: '..data/a.conf' });
  expect(files.readFile('/tls/ca.crt')).toEqual({ ok: true, value: '1' });
  const first = files.readLink('/..data');
  expect(first.ok && first.value).toMatch(/^\.\.2026_01_31_12_00_00\.\d+$/);

  expect(writeAtomically(volume, payload({ 'a.conf': '2', 'b.conf': '2' }), clock)).toEqual({ ok: true, value: true });
  const names = files.list('/');
  expect(names.ok && names.value.filter((name) => !/^\.\.\d/.test(name))).toEqual(['..data', 'a.conf', 'b.conf']);
  expect(names.ok && names.value.length).toBe(4);
  expect(files.readFile('/a.conf')).toEqual({ ok: true, value: '2' });
});

test('an equal payload changes nothing', () => {
  const volume = new Volume();
  writeAtomically(volume, payload({ 'a.conf': '1' }), clock);
  expect(writeAtomically(volume, payload({ 'a.conf': '1' }), clock)).toEqual({ ok: true, value: false });
});
