// Tests which machines share a layout of installed files.
import { expect, test } from 'vitest';
import { layoutOf } from './installed-layout.ts';
import type { InstalledFiles } from './installed-types.ts';

const common: InstalledFiles = { '/etc/b/c': { content: '' }, '/lib': { link: '/usr/lib' } };

test('machines whose files differ only in content share a layout', () => {
  expect(layoutOf([common, { '/etc/a': { content: 'one' } }])).toBe(
    layoutOf([{ ...common }, { '/etc/a': { content: 'two' } }]),
  );
});

test('another path, mode, type or target gives another layout', () => {
  const parts: readonly InstalledFiles[] = [
    { '/etc/a': { content: '' } },
    { '/etc/z': { content: '' } },
    { '/etc/a': { content: '', mode: 0o600 } },
    { '/etc/a': { isFolder: true } },
    { '/etc/a': { link: 'b' } },
    { '/etc/a': { link: 'c' } },
  ];
  expect(new Set(parts.map((part) => layoutOf([common, part]))).size).toBe(parts.length);
});

test('a later part replaces a file, and folders list the files of all parts', () => {
  const layout = layoutOf([common, { '/etc/b/c': { content: 'new' }, '/etc/a': { content: '' } }]);
  expect([layout.partOf.get('/etc/b/c'), layout.partOf.get('/lib')]).toEqual([1, 0]);
  expect(layout.list('/etc')).toEqual(['a', 'b']);
  expect(['/etc/x', '/etc/a', '/etc/b', '/lib/x', '/etc/../x'].filter(layout.isPlainlyMissing)).toEqual(['/etc/x']);
});
