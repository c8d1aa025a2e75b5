// Finds the place of the value that counts, among files, flags, subcharts and globals.
import { describe, expect, it } from 'vitest';
import { type ChartValues, coalesceValues } from './coalesce.ts';
import { checkValues } from './schema/check-values.ts';
import type { ValuePath } from './set-flags.ts';
import { readUserValues, type ValueInputs } from './user-values.ts';
import { keyOfPath, placeOfValue } from './value-places.ts';
import { readValuesFile } from './values-file.ts';

const TEXTS: Readonly<Record<string, string>> = {
  '/top':
    'base: &base\n  port: 80\nweb:\n  <<: *base\n  tags: [a, b]\n  empty:\nglobal:\n  zone: top\ncache:\n  size: 2\n',
  '/cache': 'size: 1\nimage: redis\nglobal:\n  zone: own\n  only: own\n',
  '/user': 'web:\n  port: 81\n---\nweb:\n  port: 82\n  tags: [c]\n',
};

function chartOf(name: string, subcharts: readonly ChartValues[] = []): ChartValues {
  const valuesFile = { path: `/${name}`, text: TEXTS[`/${name}`] ?? '' };
  return { name, values: readValuesFile(valuesFile, name), valuesFile, subcharts };
}

const chart = chartOf('top', [chartOf('cache')]);
const files = [{ path: '/user', text: TEXTS['/user'] ?? '' }];

describe('the place of a value', () => {
  it.each<[string, ValuePath, ValueInputs, string | undefined]>([
    ['a scalar of the defaults', ['base', 'port'], {}, '/top 80'],
    ['the anchor of a merged key', ['web', 'port'], {}, '/top 80'],
    ['an item of a list', ['web', 'tags', 1], {}, '/top b'],
    ['the key of a list', ['web', 'tags'], {}, '/top tags'],
    ['the key of an empty value', ['web', 'empty'], {}, '/top empty'],
    ['nothing for a key that no file has', ['web', 'other'], {}, undefined],
    ['the last document of a file of the user', ['web', 'port'], { files }, '/user 82'],
    ['the list that replaces the one with the item', ['web', 'tags', 1], { files }, '/user tags'],
    ['nothing for a value of a flag', ['web', 'port'], { files, flags: { set: ['web.port=1'] } }, undefined],
    [
      'the file if a flag sets another key of the map',
      ['web', 'port'],
      { files, flags: { set: ['web.other=1'] } },
      '/user 82',
    ],
    ['the parent that overrides a subchart', ['cache', 'size'], {}, '/top 2'],
    ['the default of a subchart', ['cache', 'image'], {}, '/cache redis'],
    ['the global of the parent', ['cache', 'global', 'zone'], {}, '/top top'],
    ['a global that only the subchart has', ['cache', 'global', 'only'], {}, '/cache own'],
  ])('is %s', (_, path, inputs, expected) => {
    const place = placeOfValue(chart, readUserValues(inputs), path);
    expect(place && `${place.path} ${TEXTS[place.path]?.slice(place.start, place.end)}`).toBe(expected);
  });

  it('has the name that --set needs', () => {
    expect(keyOfPath(['labels', 'app.example/name', 0])).toBe('labels.app\\.example/name[0]');
  });
});

describe('the check of a schema', () => {
  const checked = (schema: object): ReturnType<typeof checkValues> => {
    const withSchema = {
      ...chart,
      subcharts: [{ ...chartOf('cache'), schemaFile: { path: '/schema', text: JSON.stringify(schema) } }],
    };
    return checkValues(withSchema, coalesceValues(withSchema, new Map()));
  };

  it('gives the path of each wrong value from the top chart', () => {
    const { problems } = checked({
      properties: { size: { type: 'string' }, global: true },
      additionalProperties: false,
    });
    expect(problems.map(({ path }) => keyOfPath(path))).toEqual(['cache.size', 'cache.image']);
  });

  it.each([
    { $ref: 'https://schemas.example/a.json#/b' },
    { $id: 'https://schemas.example/chart.json', $ref: 'a.json' },
  ])('names the reference to the internet in %j as unknown', (schema) => {
    const { message, unknown } = checked(schema);
    expect(message).toBeUndefined();
    expect(unknown.map(({ place }) => JSON.stringify(schema).slice(place.start, place.end))).toEqual([
      `"${schema.$ref}"`,
    ]);
  });
});
