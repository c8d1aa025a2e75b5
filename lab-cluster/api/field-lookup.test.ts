// Tests the facts that the editor shows about the fields of built-in and custom kinds.
import { expect, test } from 'vitest';
import { fromYaml } from '../testing/fixtures/from-yaml.ts';
import { describeField } from './describe-field.ts';
import { fieldAt, fieldsAt, formAt, type Typed } from './field-lookup.ts';
import { parsePath } from './shared/schema/field-path.ts';

const pod = { apiVersion: 'v1', kind: 'Pod' };
const boat =
  fromYaml<Typed>(`apiVersion: harbor.example/v1, kind: Boat, custom: {schema: {type: object, description: A boat.,
  required: [size, port], properties: {
    size: {type: integer, description: Its size., minimum: 0, exclusiveMinimum: true, maximum: 9, x-kubernetes-validations: [{rule: self != 4}]},
    port: {x-kubernetes-int-or-string: true, default: 1},
    flags: {type: array, maxItems: 2, items: {type: string, description: A flag., maxLength: 3, enum: [red, null]}},
    crew: {type: object, additionalProperties: {type: object, properties: {age: {}}}},
    cargo: {type: object, x-kubernetes-embedded-resource: true}}}}`);

test.each([
  ['size', 'size', 'integer', 'scalar'],
  ['port', 'port', 'integer or string', 'scalar'],
  ['flags', 'flags', '[]string', 'list'],
  ['flags[0]', 'flags', '[]string', 'scalar'],
  ['crew', 'crew', 'map[string]object', 'map'],
  ['crew.ann', 'crew', 'map[string]object', 'struct'],
  ['crew.ann.age', 'age', 'any', 'scalar'],
  ['cargo.metadata.labels', 'labels', 'map[string]string', 'map'],
  ['metadata.name', 'name', 'string', 'scalar'],
  ['crew.ann.metadata', undefined, undefined, undefined],
  ['flags.a', undefined, undefined, undefined],
])('%s of a custom kind belongs to the field %s of type %s', (text, ...expected) => {
  const field = fieldAt(boat, parsePath(text));
  expect([field?.name, field?.type, formAt(boat, parsePath(text))]).toEqual(expected);
});

test('describes a custom field with its limits and those of its items', () => {
  expect([describeField(boat, ['size']), describeField(boat, ['flags'])]).toEqual([
    {
      name: 'size',
      owner: 'Boat',
      type: 'integer',
      required: true,
      values: [],
      isList: false,
      hasFields: false,
      description: 'Its size.',
      limits: [
        ['exclusive minimum', '0'],
        ['maximum', '9'],
        ['rule', 'self != 4'],
      ],
    },
    {
      name: 'flags',
      owner: 'Boat',
      type: '[]string',
      required: false,
      values: ['red'],
      isList: true,
      hasFields: false,
      description: 'A flag.',
      limits: [
        ['most items', '2'],
        ['maximum length of each', '3'],
      ],
    },
  ]);
  expect(describeField(boat, [])).toEqual({
    name: 'Boat',
    owner: '',
    type: 'Boat',
    required: true,
    values: [],
    isList: false,
    hasFields: true,
    description: 'A boat.',
  });
});

test('lists required fields first, and counts a field with a default as optional', () => {
  const names = (path: readonly string[]): string =>
    fieldsAt(boat, path)
      .map(({ name }) => name)
      .join(' ');
  expect([[], ['crew', 'ann'], ['cargo'], ['nosuch']].map(names)).toEqual([
    'size apiVersion cargo crew flags kind metadata port',
    'age',
    'apiVersion kind metadata',
    '',
  ]);
  expect(fieldsAt(boat, ['metadata'])).toEqual(fieldsAt(pod, ['metadata']));
});

test("describes built-in kinds and fields with upstream's texts", () => {
  expect(describeField(pod, [])?.description).toMatch(/^Pod is a collection/);
  expect(describeField(pod, ['spec', 'nodeName'])?.description).toMatch(/^NodeName indicates/);
  expect([
    describeField(pod, ['nosuch']),
    describeField({ ...pod, kind: 'Nosuch' }, []),
    formAt(pod, ['spec', 'containers']),
  ]).toEqual([undefined, undefined, 'list']);
});
