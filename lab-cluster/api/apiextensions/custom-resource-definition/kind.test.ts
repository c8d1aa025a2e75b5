// Tests the rules of definitions that dry runs cannot show: updates, warnings, and protobuf.
import { expect, test } from 'vitest';
import { decodeProtobuf } from '../../../components/apiserver/protobuf/decode-protobuf.ts';
import { encodeProtobuf } from '../../../components/apiserver/protobuf/encode-protobuf.ts';
import { createApiLab } from '../../../testing/fixtures/api-lab.ts';
import { DEFINITIONS, definitionManifest } from '../../../testing/fixtures/definitions.ts';
import type { Status } from '../../shared/errors/status.ts';
import { valueAt } from '../../shared/schema/field-path.ts';

const fieldsOf = ({ body }: { readonly body?: unknown }) => (body as Status).details?.causes?.map(({ field }) => field);
const withField = (a: object) => definitionManifest('Boat', { schema: { type: 'object', properties: { a } } });

test('keeps scope, kind and the stored versions of an established definition', () => {
  const lab = createApiLab();
  lab.post(DEFINITIONS, definitionManifest('Boat'));
  lab.run(1000);
  const patch = (spec: unknown) => lab.patch(`${DEFINITIONS}/boats.harbor.example`, { spec }, 'merge');
  const versions = (...list: object[]) => valueAt(definitionManifest('Boat', { versions: list }), ['spec']);
  expect(fieldsOf(patch({ scope: 'Cluster', names: { kind: 'Ship' } }))).toEqual(['spec.scope', 'spec.names.kind']);
  expect(fieldsOf(patch(versions({ name: 'v2' })))).toEqual(['status.storedVersions[0]']);
  expect(patch(versions({ storage: false }, { name: 'v2' })).body).toMatchObject({
    status: { storedVersions: ['v1', 'v2'] },
  });
});

test('names a schema without its version if all versions share it', () => {
  const lab = createApiLab();
  const versions = [{}, { name: 'v2', storage: false, schema: { openAPIV3Schema: {} } }];
  expect(fieldsOf(lab.post(DEFINITIONS, withField({})))).toEqual([
    'spec.validation.openAPIV3Schema.properties[a].type',
  ]);
  expect(fieldsOf(lab.post(DEFINITIONS, definitionManifest('Boat', { versions })))).toEqual([
    'spec.versions[1].schema.openAPIV3Schema.type',
  ]);
});

test('warns about an unknown format, and drops an unknown field below `items` silently', () => {
  const definition = withField({ type: 'array', items: { type: 'string', format: 'zip', typo: 1 } });
  const { warnings, body } = createApiLab().post(DEFINITIONS, definition, { fieldValidation: 'Strict' });
  expect(warnings).toEqual(['unrecognized format "zip"']);
  expect(JSON.stringify(body)).not.toContain('typo');
});

test('keeps every form of a schema in protobuf, and rejects endless nesting', () => {
  const roundTrip = (value: object) => decodeProtobuf(encodeProtobuf(value) ?? new Uint8Array());
  const definition = withField({
    ...{
      items: { items: [{ minimum: 0 }] },
      additionalProperties: { additionalProperties: false },
      additionalItems: true,
    },
    ...{ default: { a: [1] }, enum: [null, ''], dependencies: { a: ['b'], b: { type: 'string' } } },
  });
  expect(roundTrip(definition)).toMatchObject({ ok: true, value: definition });
  const deep = Array.from({ length: 300 }).reduce<object>((items) => ({ items }), {});
  expect(roundTrip(withField(deep))).toEqual({ ok: false, problem: 'exceeded max depth' });
});
