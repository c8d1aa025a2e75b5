// Tests server-side apply and field owners of custom objects. A real API server 1.34 gives the same answers.
import { beforeEach, describe, expect, test } from 'vitest';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import type { ApiResponse } from '../../../api/shared/requests/request.ts';
import { createApiLab } from '../../../testing/fixtures/api-lab.ts';
import { DEFINITIONS, definitionManifest } from '../../../testing/fixtures/definitions.ts';

const TEXT = { type: 'string' };
const lab = createApiLab();

function define(ropes: string): void {
  const port = {
    type: 'object',
    required: ['name'],
    properties: { name: TEXT, side: { ...TEXT, default: 'left' }, note: TEXT },
  };
  const properties = {
    ropes: { type: 'array', items: TEXT, 'x-kubernetes-list-type': ropes },
    ports: {
      type: 'array',
      items: port,
      'x-kubernetes-list-type': 'map',
      'x-kubernetes-list-map-keys': ['name', 'side'],
    },
    hull: { type: 'object', properties: { a: TEXT, b: TEXT }, 'x-kubernetes-map-type': 'atomic' },
    cargo: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true },
    constructor: TEXT,
  };
  const schemaWith = (more: object): object => ({
    type: 'object',
    properties: { spec: { type: 'object', properties: { ...properties, ...more } } },
  });
  const newer = { name: 'v2', storage: false, schema: { openAPIV3Schema: schemaWith({ radar: TEXT }) } };
  const manifest = definitionManifest('Boat', { schema: schemaWith({}), versions: [{}, newer] });
  expect(send(`${DEFINITIONS}/boats.harbor.example`, 'yard', manifest).code).toBeLessThan(300);
  lab.settle();
}

function send(path: string, fieldManager: string, body: object): ApiResponse {
  return lab.ask({
    method: 'PATCH',
    path,
    query: { fieldManager },
    headers: { 'content-type': 'application/apply-patch+yaml' },
    body,
  });
}

const pathOf = (name: string, version = 'v1'): string =>
  `/apis/harbor.example/${version}/namespaces/default/boats/${name}`;

function apply(name: string, manager: string, spec: object, version = 'v1'): ApiResponse {
  return send(pathOf(name, version), manager, {
    apiVersion: `harbor.example/${version}`,
    kind: 'Boat',
    metadata: { name },
    spec,
  });
}

function owned({ body }: ApiResponse): unknown {
  return Object.fromEntries(
    (body as KubeObject).metadata.managedFields?.map(({ manager, fieldsV1 }) => [manager, fieldsV1?.['f:spec']]) ?? [],
  );
}

describe('an apply to a custom object', () => {
  beforeEach(() => define('set'));

  test('merges sets, items with defaulted keys, and unknown fields', () => {
    apply('ada', 'one', { ropes: ['a'], ports: [{ name: 'p' }], cargo: { x: 1 }, constructor: 'c' });
    const merged = apply('ada', 'two', {
      ropes: ['b'],
      ports: [{ name: 'p', side: 'left', note: 'n' }],
      cargo: { y: [1] },
    });
    expect(merged.body).toMatchObject({ spec: { ropes: ['a', 'b'], ports: [{ note: 'n' }], cargo: { x: 1, y: [1] } } });
    const { spec } = apply('ada', 'one', { ropes: ['c'] }).body as unknown as { spec: object };
    expect(spec).toEqual({ ropes: ['b', 'c'], ports: [{ name: 'p', side: 'left', note: 'n' }], cargo: { y: [1] } });
  });

  test('conflicts on an atomic object, also with a manager of another version', () => {
    apply('bea', 'one', { hull: { a: 'x' } });
    expect(apply('bea', 'two', { hull: { b: 'y' } }, 'v2').body).toMatchObject({
      message: 'Apply failed with 1 conflict: conflict with "one": .spec.hull',
    });
  });

  test('is rejected if it has a null', () => {
    expect(apply('cleo', 'one', { hull: null }).body).toMatchObject({
      code: 422,
      details: { causes: [{ field: 'spec.hull' }] },
    });
  });

  test("fails for a field that another manager's version lacks, where an update drops all owners", () => {
    apply('dora', 'one', { ropes: ['a'] });
    expect(apply('dora', 'two', { radar: 'on' }, 'v2').body).toMatchObject({
      message: 'failed to convert new object: .spec.radar: field not declared in schema',
    });
    expect(owned(lab.patch(pathOf('dora', 'v2'), { spec: { radar: 'on' } }, 'merge'))).toEqual({});
  });

  test('gives the owner of an item the whole list once that is atomic', () => {
    expect(owned(apply('edda', 'one', { ropes: ['a'] }))).toEqual({ one: { 'f:ropes': { 'v:"a"': {} } } });
    define('atomic');
    expect(owned(apply('edda', 'two', { constructor: 'c' }))).toEqual({
      one: { 'f:ropes': {} },
      two: { 'f:constructor': {} },
    });
  });
});
