// Tests custom resources and the life of their definitions, with an API server alone.
import { describe, expect, test } from 'vitest';
import { objectText } from '../../../api/shared/go/json-text.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { type ApiLab, createApiLab } from '../../../testing/fixtures/api-lab.ts';
import { DEFINITIONS, definitionManifest } from '../../../testing/fixtures/definitions.ts';

const BOATS = '/apis/harbor.example/v1/namespaces/default/boats';
const BOATS_V2 = BOATS.replace('v1', 'v2');
const DEFINITION = `${DEFINITIONS}/boats.harbor.example`;
const TABLE = { accept: 'application/json;as=Table;g=meta.k8s.io;v=v1' };

function schemaWith(properties: object): object {
  const status = { type: 'object', properties: { crew: { type: 'integer' } } };
  return { type: 'object', properties: { spec: { type: 'object', properties }, status } };
}

const schema = schemaWith({ crew: { type: 'integer', default: 2 }, colour: { type: 'string' } });
const subresources = { status: {}, scale: { specReplicasPath: '.spec.crew', statusReplicasPath: '.status.crew' } };

function labWith(...definitions: readonly object[]): ApiLab {
  const lab = createApiLab();
  for (const definition of definitions) expect(lab.post(DEFINITIONS, definition).code).toBe(201);
  lab.settle();
  return lab;
}

function boat(name: string, spec: object = {}, metadata: object = {}): object {
  return { apiVersion: 'harbor.example/v1', kind: 'Boat', metadata: { name, ...metadata }, spec };
}

function reasons(lab: ApiLab, name: string): readonly string[] {
  const { status } = lab.get(`${DEFINITIONS}/${name}`).body as unknown as {
    status: { conditions: { reason: string }[] };
  };
  return status.conditions.map(({ reason }) => reason);
}

describe('a custom object', () => {
  const columns = [{ name: 'Colour', type: 'string', jsonPath: '.spec.colour' }];
  const version = { subresources, additionalPrinterColumns: columns, selectableFields: [{ jsonPath: '.spec.colour' }] };
  const lab = labWith(definitionManifest('Boat', { schema, versions: [version] }));

  test('is pruned and defaulted, and written with sorted keys', () => {
    const { body, warnings } = lab.post(BOATS, boat('ada', { sails: 2, colour: 'red' }));
    expect(warnings).toEqual(['unknown field "spec.sails"']);
    expect(objectText(body ?? {})).toMatch(
      /^{"apiVersion":.*"metadata":{"creationTimestamp":.*"spec":{"colour":"red","crew":2}}$/,
    );
  });

  test('counts changes of its spec, also through its scale, but not of its status', () => {
    lab.post(BOATS, boat('bea'));
    const reported = lab.patch(`${BOATS}/bea/status`, { spec: { crew: 9 }, status: { crew: 1 } }, 'merge');
    expect(reported.body).toMatchObject({ metadata: { generation: 1 }, spec: { crew: 2 }, status: { crew: 1 } });
    expect(lab.patch(`${BOATS}/bea/scale`, { spec: { replicas: 5 } }, 'merge').body).toMatchObject({
      status: { replicas: 1 },
    });
    expect(lab.get(`${BOATS}/bea`).body).toMatchObject({ metadata: { generation: 2 }, spec: { crew: 5 } });
  });

  test('has no strategic merge patch and no protobuf', () => {
    expect(lab.patch(`${BOATS}/ada`, {}, 'strategic').code).toBe(415);
    expect(
      lab.ask({ method: 'GET', path: BOATS, headers: { accept: 'application/vnd.kubernetes.protobuf' } }).code,
    ).toBe(406);
  });

  test('is listed in pages and tables, and selected by its fields', () => {
    expect(lab.get(BOATS, { limit: '1' }).body).toMatchObject({
      kind: 'BoatList',
      metadata: { remainingItemCount: 1 },
    });
    expect(lab.get(BOATS, { fieldSelector: 'spec.colour=' }).body).toMatchObject({
      items: [{ metadata: { name: 'bea' } }],
    });
    expect(lab.get(BOATS, { fieldSelector: 'spec.crew=2' }).code).toBe(400);
    const { body } = lab.ask({ method: 'GET', path: BOATS, headers: TABLE });
    expect(body).toMatchObject({ rows: [{ cells: ['ada', 'red'] }, { cells: ['bea', null] }] });
  });

  test('enters and leaves a watch with a selector', () => {
    const { events } = lab.watch(BOATS, { fieldSelector: 'spec.colour=blue' });
    for (const spec of [{ colour: 'blue' }, { crew: 3 }, { colour: 'red' }, { crew: 4 }])
      lab.patch(`${BOATS}/ada`, { spec }, 'merge');
    lab.settle();
    expect(events.map(({ type }) => type)).toEqual(['ADDED', 'MODIFIED', 'DELETED']);
  });
});

test('a custom kind with the plural of a built-in one has its own keys and none of its plugins', () => {
  const lab = labWith(definitionManifest('Pod'));
  const created = lab.post('/apis/harbor.example/v1/namespaces/default/pods', { ...boat('ada'), kind: 'Pod' });
  expect(created.code).toBe(201);
  expect((created.body as KubeObject & { spec: object }).spec).toEqual({});
  expect(lab.get('/api/v1/pods').body).toMatchObject({ items: [] });
});

describe('a definition', () => {
  test('that changes gives stored objects its defaults, and ends their watches', () => {
    const lab = labWith(definitionManifest('Boat', { schema }));
    lab.post(BOATS, boat('ada', { colour: 'red' }));
    const watch = lab.watch(BOATS);
    const value = schemaWith({ flag: { type: 'string', default: 'none' } });
    lab.patch(DEFINITION, [{ op: 'replace', path: '/spec/versions/0/schema/openAPIV3Schema', value }], 'json');
    lab.settle();
    expect(watch.closed).toBe(true);
    expect((lab.get(`${BOATS}/ada`).body as KubeObject & { spec: object }).spec).toEqual({ flag: 'none' });
  });

  test('with another storage version moves an object there at its next update', () => {
    const lab = labWith(
      definitionManifest('Boat', { schema, versions: [{ deprecated: true }, { name: 'v2', storage: false }] }),
    );
    expect(lab.post(BOATS, boat('ada')).warnings).toEqual([
      'harbor.example/v1 Boat is deprecated; use harbor.example/v2 Boat',
    ]);
    const moved = [false, true].map((value, at) => ({ op: 'replace', path: `/spec/versions/${at}/storage`, value }));
    expect(lab.patch(DEFINITION, moved, 'json').body).toMatchObject({ status: { storedVersions: ['v1', 'v2'] } });
    lab.settle();
    const read = lab.get(`${BOATS_V2}/ada`).body as KubeObject;
    const written = lab.put(`${BOATS_V2}/ada`, read).body as KubeObject;
    expect(written.metadata.resourceVersion).not.toBe(read.metadata.resourceVersion);
    expect(lab.put(`${BOATS_V2}/ada`, written).body).toEqual(written);
    expect(lab.server.cache.ofCustom('boats.harbor.example')?.list(undefined, () => true)).toMatchObject([
      { apiVersion: 'harbor.example/v2' },
    ]);
  });

  test('waits for names that another one holds', () => {
    const lab = labWith(
      definitionManifest('Boat'),
      definitionManifest('Ship', { spec: { names: { plural: 'ships', singular: 'ship', kind: 'Boat' } } }),
    );
    expect(reasons(lab, 'ships.harbor.example')).toEqual(['ListKindConflict', 'NotAccepted']);
    expect(lab.get('/apis/harbor.example/v1/ships').code).toBe(404);
    lab.delete(DEFINITION);
    lab.settle();
    expect(reasons(lab, 'ships.harbor.example')).toEqual(['NoConflicts', 'InitialNamesAccepted']);
  });

  test('is established only when the CA bundle of its conversion webhook is valid', () => {
    const webhook = {
      conversionReviewVersions: ['v1'],
      clientConfig: { service: { namespace: 'default', name: 'convert' }, caBundle: 'Cg==' },
    };
    const lab = labWith(definitionManifest('Boat', { schema, spec: { conversion: { strategy: 'Webhook', webhook } } }));
    expect(reasons(lab, 'boats.harbor.example')).toEqual(['NoConflicts', 'InvalidCABundle']);
    lab.patch(DEFINITION, { spec: { conversion: { webhook: { clientConfig: { caBundle: null } } } } }, 'merge');
    lab.settle();
    expect(reasons(lab, 'boats.harbor.example')).toEqual(['NoConflicts', 'InitialNamesAccepted']);
  });

  test('that is deleted rejects new objects, waits for the last one, and leaves discovery', () => {
    const lab = labWith(definitionManifest('Boat'));
    const paths = [
      DEFINITION,
      BOATS,
      '/apis/harbor.example',
      '/apis/apiregistration.k8s.io/v1/apiservices/v1.harbor.example',
    ];
    lab.post(BOATS, boat('held', {}, { finalizers: ['harbor.example/hold'] }));
    lab.delete(DEFINITION);
    lab.run(10_000);
    expect(paths.map((path) => lab.get(path).code)).toEqual([200, 200, 200, 200]);
    expect(lab.post(BOATS, boat('late')).code).toBe(403);
    lab.patch(`${BOATS}/held`, { metadata: { finalizers: null } }, 'merge');
    lab.run(6000);
    expect(paths.map((path) => lab.get(path).code)).toEqual([404, 404, 404, 404]);
  });
});
