// Tests that a converted JSON Schema accepts and rejects what the original does.
import { expect, test } from 'vitest';
import { catalogOf } from '../catalog.ts';
import { checkManifest } from '../check-manifest.ts';
import { schemaOfJson } from './json-schema.ts';
import { definitionOfKind } from './projects.ts';

const CLOSED = { type: 'object', properties: { a: { type: 'integer' } }, additionalProperties: false };

test.each<[object, unknown, unknown]>([
  [CLOSED, { a: 1 }, { b: 1 }],
  [{ ...CLOSED, additionalProperties: true }, { b: { c: 1 } }, { a: 'x' }],
  [{ ...CLOSED, patternProperties: {} }, { b: 1 }, { a: 'x' }],
  [{ ...CLOSED, 'x-kubernetes-preserve-unknown-fields': true }, { b: 1 }, { a: 'x' }],
  [{ required: ['a', 'b'], properties: { b: { default: 1 } } }, { a: 1 }, {}],
  [{ additionalProperties: CLOSED }, { x: { a: 1 } }, { x: { b: 1 } }],
  [{ type: 'array', items: CLOSED }, [{ a: 1 }], [{ b: 1 }]],
  [{ items: { type: ['string', 'null'] } }, [null, 'a'], [1]],
  [{ items: { type: 'string' } }, ['a'], [null]],
  [{ type: ['string', 'integer'] }, 1, true],
  [{ oneOf: [{ type: 'string' }, { type: 'integer' }] }, 'a', true],
  [{ not: { enum: ['a'] } }, 'b', 'a'],
  [{ const: 'a' }, 'a', 'b'],
  [{ pattern: '^a', format: 'uuid' }, 'ab', 'b'],
  [{ minimum: 1, exclusiveMinimum: true }, 2, 1],
  [{ $ref: '#/definitions/tree' }, { next: { b: 1 } }, { b: 1 }],
  [{ ...CLOSED, properties: { a: { $ref: 'other.json' } } }, { a: { b: 1 } }, { b: 1 }],
  [{ type: 'object', required: [1], enum: 'a', pattern: 1, properties: 1, anyOf: 1 }, {}, 1],
])('%j accepts %j and rejects %j', (spec, valid, invalid) => {
  const tree = { ...CLOSED, properties: { next: { $ref: '#/definitions/tree' } } };
  const schema = schemaOfJson({ properties: { spec }, definitions: { tree } });
  const catalog = catalogOf([], [definitionOfKind('a.example', 'Boat', ['v1'], () => schema)]);
  const isValid = (value: unknown): boolean =>
    checkManifest({ apiVersion: 'a.example/v1', kind: 'Boat', metadata: { name: 'a' }, spec: value }, () => catalog)
      .length === 0;
  expect([valid, invalid].map(isValid)).toEqual([true, false]);
});

test('rejects a schema that is too deep or too large', () => {
  const deep = Array.from({ length: 102 }).reduce<Record<string, unknown>>((items) => ({ items }), {});
  expect(() => schemaOfJson(deep)).toThrow('too many parts');
  expect(() => schemaOfJson({ allOf: Array.from({ length: 200_000 }) })).toThrow('too many parts');
});
