// Tests that two versions share a rendering only if all its inputs are equal.
import { expect, test } from 'vitest';
import { checkManifest } from '../../api/check-manifest.ts';
import { chartFiles, configMapText } from '../../testing/fixtures/project-files.ts';
import { filesInMemory } from '../../clients/rendering/files-in-memory.ts';
import { SharedRenderings } from './shared-renderings.ts';
import { SourceReader } from './source-reader.ts';
import type { RenderOptions, Source } from './source-types.ts';

const texts = {
  ...chartFiles('/chart', configMapText('{{ .Values.site }}'), 'site: a'),
  '/app/kustomization.yaml': 'resources: [a.yaml]',
  '/app/a.yaml': configMapText('a'),
};
const chart: Source = { type: 'chart', path: '/chart', valueFiles: [] };
const overlay: Source = { type: 'overlay', path: '/app' };
const additions = { fields: { namePrefix: 'x-' }, text: '', placeOf: () => ({ path: '/flux.yaml', start: 0, end: 0 }) };

test.each<[string, boolean, Source, Record<string, string>, RenderOptions?]>([
  ['a file beside a chart', true, chart, { '/app/a.yaml': '' }],
  ['a file beside an overlay', true, overlay, { '/chart/values.yaml': '' }],
  ['a value', false, chart, { '/chart/values.yaml': 'site: b' }],
  ['a new template', false, chart, { '/chart/templates/b.yaml': configMapText('b') }],
  ['--set', false, chart, {}, { set: ['site=b'] }],
  ['a resource', false, overlay, { '/app/a.yaml': configMapText('b') }],
  ["the owner's fields", false, overlay, {}, { build: { additions } }],
])('a change of %s: shared is %s', (_, isShared, source, edits, options) => {
  const shared = new SharedRenderings();
  const first = new SourceReader(checkManifest, undefined, shared).render(source, filesInMemory(texts));
  const files = filesInMemory({ ...texts, ...edits });
  const second = new SourceReader(checkManifest, undefined, shared).render(source, files, options);
  const alone = new SourceReader(checkManifest).render(source, files, options);
  expect(second.rendering === first.rendering).toBe(isShared);
  expect([second.text(), second.paths]).toEqual([alone.text(), alone.paths]);
});

test('an archive is compared by its bytes', () => {
  const shared = new SharedRenderings();
  const read = (last: number): unknown =>
    shared.get('chart', { files: { ...filesInMemory({}), bytes: () => Uint8Array.of(1, last) } }, ({ files }) =>
      files.bytes('/a.tgz'),
    );
  expect(read(2)).toBe(read(2));
  expect(read(3)).toEqual(Uint8Array.of(1, 3));
});
