// Tests pruning, defaults, validation and ratcheting of custom objects. The expected texts are those of a real 1.34
// server.
import { describe, expect, test } from 'vitest';
import type { JSONSchemaProps } from '../../apiextensions/custom-resource-definition/types.ts';
import { fieldErrorBody } from '../../shared/errors/field-errors.ts';
import type { KubeObject } from '../../shared/object/object.ts';
import { coerceObject } from './coerce.ts';
import { applyDefaults, asRead } from './defaults.ts';
import { formatOf } from './formats.ts';
import { validateCustomObject } from './validate-object.ts';

const TEXT = { type: 'string' };
const KEEPS = { 'x-kubernetes-preserve-unknown-fields': true };
const objectOf = (properties: Record<string, JSONSchemaProps>, more = {}): JSONSchemaProps => ({
  type: 'object',
  properties,
  ...more,
});
const resource = (a: unknown) =>
  ({ apiVersion: 'a.b/v1', kind: 'A', metadata: { name: 'a' }, a }) as unknown as KubeObject & { a: unknown };

function errorsOf(schema: JSONSchemaProps, value: unknown, old?: unknown): readonly string[] {
  const errors = validateCustomObject(
    objectOf({ a: schema }),
    resource(value),
    old === undefined ? undefined : resource(old),
  );
  return errors.map((error) => `${error.field}: ${fieldErrorBody(error)}`);
}

describe('decoding', () => {
  const embedded = { type: 'object', 'x-kubernetes-embedded-resource': true, ...KEEPS };
  test.each<[string, JSONSchemaProps, unknown, unknown, string[]]>([
    [
      'prunes unknown fields',
      objectOf({ b: TEXT }),
      { z: 1, b: 'x', constructor: 1 },
      { b: 'x' },
      ['a.constructor', 'a.z'],
    ],
    [
      'prunes again below a known field',
      objectOf({ b: objectOf({}) }, KEEPS),
      { z: 1, b: { z: 1 } },
      { z: 1, b: {} },
      ['a.b.z'],
    ],
    [
      'prunes the values of a map without a schema',
      { type: 'object', additionalProperties: true },
      { b: { c: 1 } },
      { b: {} },
      ['a.b.c'],
    ],
    [
      'drops a null unless it is allowed',
      objectOf({ b: TEXT, c: { ...TEXT, nullable: true } }),
      { b: null, c: null },
      { c: null },
      [],
    ],
    [
      'replaces a null by the default',
      { type: 'array', items: { ...TEXT, default: 'd' } },
      [null, 'x'],
      ['d', 'x'],
      [],
    ],
    [
      'fills defaults inside defaults',
      objectOf({ b: objectOf({ c: { ...TEXT, default: 'd' } }, { default: {} }) }),
      {},
      { b: { c: 'd' } },
      [],
    ],
    [
      'prunes embedded metadata',
      embedded,
      { metadata: { z: 1, name: 'n' } },
      { metadata: { name: 'n' } },
      ['a.metadata.z'],
    ],
  ])('%s', (_, part, value, expected, unknown) => {
    const schema = objectOf({ a: part });
    const stored = resource(structuredClone(value));
    const object = resource(structuredClone(value));
    expect(coerceObject(schema, object).map(({ field }) => field)).toEqual(unknown);
    applyDefaults(schema, object);
    expect([object.a, asRead(schema, stored).a, stored.a]).toEqual([expected, expected, value]);
    expect(asRead(schema, object)).toBe(object);
  });

  test('stops adding defaults that multiply beyond the size of any object', () => {
    const many = Array.from({ length: 100 }, () => ({}));
    const schema = Array.from({ length: 8 }).reduce<JSONSchemaProps>(
      (a) => objectOf({ a: { type: 'array', default: many, items: a } }),
      objectOf({}),
    );
    const object = {};
    applyDefaults(schema, object);
    expect(JSON.stringify(object).length).toBeLessThan(10_000_000);
  });
});

describe('validation', () => {
  test.each<[JSONSchemaProps, unknown, ...string[]]>([
    [
      { 'x-kubernetes-int-or-string': true },
      true,
      'a: Invalid value: "boolean": a in body must be of type integer,string: "boolean"',
    ],
    [{ type: 'string', format: 'date' }, 1, 'a: Invalid value: "int64": a in body must be of type date: "int64"'],
    [{ type: 'string', maxLength: 1, pattern: '^a' }, 'é😀', 'a: Too long: may not be more than 1 byte'],
    [{ type: 'string', maxLength: 2, pattern: '^\\pL' }, 'é😀'],
    [
      { type: 'number', maximum: 1e6 },
      2_500_000.5,
      'a: Invalid value: 2.5000005e+06: a in body should be less than or equal to 1e+06',
    ],
    [
      { type: 'number', multipleOf: 0.5 },
      1,
      'a: Invalid value: 0: factor MultipleOf declared for a must be positive: 0',
    ],
    [{ ...TEXT, nullable: true, enum: ['x'] }, null, 'a: Unsupported value: null: supported values: "x"'],
    [objectOf({}, { required: ['constructor'] }), {}, 'a.constructor: Required value'],
    [{ type: 'array', items: TEXT, 'x-kubernetes-list-type': 'set' }, ['x', 'x', 'x'], 'a[1]: Duplicate value: "x"'],
    [{ type: 'object', 'x-kubernetes-embedded-resource': true }, { apiVersion: 'v1' }, 'a.kind: Required value'],
    [
      objectOf({ b: TEXT }, { anyOf: [{ required: ['c'] }, { properties: { b: { minLength: 2 } } }] }),
      { b: 'x' },
      '<nil>: Invalid value: "": "a" must validate at least one schema (anyOf)',
      'a.b: Invalid value: "x": a.b in body should be at least 2 chars long',
    ],
  ])('of %j with %j', (schema, value, ...errors) => {
    expect(errorsOf(schema, value)).toEqual(errors);
  });

  test.each([
    ['uri', 'http://a/b#c', 'a/b'],
    ['email', 'A <a@b.c>', 'a..b@c'],
    ['hostname', 'a-b', 'ab-c'],
    ['ipv4', '01.2.3.4', '1.2.3'],
    ['ipv6', '::ffff:1.2.3.4', '1::2::3'],
    ['mac', 'aabb.ccdd.eeff', 'aa:bb-cc:dd:ee:ff'],
    ['uuid4', '123e4567-e89b-42d3-a456-426614174000', '123e4567-e89b-42d3-1456-426614174000'],
    ['isbn', '978-0321751041', '0321751044'],
    ['creditcard', '4111 1111 1111 1111', '4111111111111112'],
    ['byte', 'YQ==', ''],
    ['duration', '3 weeks', '1.5'],
    ['date-time', '2024-02-29t00:00:00.5+01:00', '2023-02-29T00:00:00Z'],
  ])('of the format %s accepts %j and rejects %j', (name, good, bad) => {
    expect([good, bad, `${'1'.repeat(100_000)}!`].map((text) => formatOf(name)?.(text))).toEqual([true, false, false]);
  });
});

describe('an update', () => {
  const item = objectOf({ key: TEXT, text: { ...TEXT, maxLength: 1 } });
  const [bad, good] = [{ key: 'a', text: 'long' }, { key: 'b' }];

  test('may keep an invalid item of a list with keys, at any position', () => {
    const list = { type: 'array', items: item, 'x-kubernetes-list-type': 'map', 'x-kubernetes-list-map-keys': ['key'] };
    expect(errorsOf(list, [good, bad], [bad])).toEqual([]);
    expect(errorsOf(list, [{ ...bad, text: 'longer' }], [bad])).toHaveLength(1);
  });

  test('may keep an invalid item of another list only if the whole list stays', () => {
    expect(errorsOf({ type: 'array', items: item }, [bad], [bad])).toEqual([]);
    expect(errorsOf({ type: 'array', items: item }, [bad, good], [bad])).toHaveLength(1);
  });
});
