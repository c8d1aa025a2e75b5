// The OpenAPI documents follow the CustomResourceDefinitions.
import { expect, test } from 'vitest';
import { createApiLab } from '../../../testing/fixtures/api-lab.ts';

const DEFINITIONS = '/apis/apiextensions.k8s.io/v1/customresourcedefinitions';
const PATH = 'apis/rain-gear.example/v1';
const NAME = 'example.rain-gear.v1.Pod';

const properties = {
  size: { 'x-kubernetes-int-or-string': true, default: 3 },
  note: { type: 'object', nullable: true, properties: { text: { type: 'string' } } },
};
const schema = { openAPIV3Schema: { type: 'object', required: ['note'], properties } };
const definition = {
  metadata: { name: 'pods.rain-gear.example' },
  // A custom kind may have the name of a built-in one.
  spec: {
    group: 'rain-gear.example',
    scope: 'Cluster',
    names: { plural: 'pods', kind: 'Pod' },
    versions: [{ name: 'v1', served: true, storage: true, schema }],
  },
};

test('a definition adds its schemas, changes their hashes when it changes, and takes them away', () => {
  const lab = createApiLab();
  const read = <T>(path: string): T => JSON.parse(JSON.stringify(lab.get(path).body)) as T;
  const address = (): string | undefined =>
    read<{ paths: Record<string, { serverRelativeURL: string }> }>('/openapi/v3').paths[PATH]?.serverRelativeURL;
  const tagOfV2 = (): string | undefined => lab.get('/openapi/v2').headers?.['etag'];
  const before = tagOfV2();

  lab.post(DEFINITIONS, definition);
  lab.run(1000);
  const [first, added] = [address(), tagOfV2()];
  const { components } = read<{ components: { schemas: Record<string, object> } }>(`/openapi/v3/${PATH}`);
  expect(components.schemas[NAME]).toMatchObject({
    required: ['note'],
    properties: { size: { default: 3, anyOf: [{ type: 'integer' }, { type: 'string' }] }, note: properties.note },
  });
  const inV2 = read<{ definitions: Record<string, { required?: string[]; properties: Record<string, object> }> }>(
    '/openapi/v2',
  ).definitions[NAME];
  expect([inV2?.required, inV2?.properties['size'], inV2?.properties['note']]).toEqual([
    undefined,
    { 'x-kubernetes-int-or-string': true },
    {},
  ]);

  const change = [{ op: 'add', path: '/spec/versions/0/schema/openAPIV3Schema/description', value: 'Keeps one dry.' }];
  lab.patch(`${DEFINITIONS}/${definition.metadata.name}`, change, 'json');
  lab.run(1000);
  expect(new Set([before, added, tagOfV2()]).size).toBe(3);
  const outdated = lab.get(`/openapi/v3/${PATH}`, { hash: first?.split('=')[1] ?? '' });
  expect(outdated).toMatchObject({ code: 301, headers: { location: address() } });

  lab.delete(`${DEFINITIONS}/${definition.metadata.name}`);
  lab.run(10_000);
  expect([address(), lab.get(`/openapi/v3/${PATH}`).code, tagOfV2()]).toEqual([undefined, 404, before]);
});
