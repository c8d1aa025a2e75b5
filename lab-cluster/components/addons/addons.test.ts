// Tests that the API server accepts the objects of the add-ons, and that they fit together.
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { pathOf } from '../../api/kind.ts';
import { kindOf } from '../../api/registry.ts';
import { BASE_RELEASE } from '../../api/shared/releases/release.ts';
import { createApiLab } from '../../testing/fixtures/api-lab.ts';
import { imagesOf } from './addon.ts';
import { addons } from './registry.ts';

test('a strict API server accepts every object', () => {
  const lab = createApiLab();
  const rejected = addons(BASE_RELEASE)
    .flatMap(({ objects }) => objects)
    .map((object) => {
      const kind = kindOf(object.apiVersion, object.kind);
      return kind && lab.post(pathOf(kind, object.metadata.namespace), object, { fieldValidation: 'Strict' });
    })
    .filter((response) => response?.code !== 201);
  expect(rejected).toEqual([]);
});

test('the objects are those that users see in a new cluster', async () => {
  const textOf = (object: object): string => JSON.stringify(object).replace('//10.0.0.10:', '//<API server>:');
  const lines = addons(BASE_RELEASE).flatMap(({ name, objects }) => [`# ${name}`, ...objects.map(textOf)]);
  await expect(`${[...lines, '# images', ...imagesOf(addons(BASE_RELEASE))].join('\n')}\n`).toMatchFileSnapshot(
    join(import.meta.dirname, 'testdata/objects.txt'),
  );
});
