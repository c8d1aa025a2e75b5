// Tests that one apply creates a definition and its objects in a whole cluster.
import { expect, test } from 'vitest';
import { ClusterApi } from './cluster-api.ts';
import { bootedCluster } from '../../testing/fixtures/boot.ts';
import { definitionManifest } from '../../testing/fixtures/definitions.ts';
import { applyManifests, deleteManifests } from '../../clients/kubectl/apply.ts';
import { RestMapper } from '../../clients/kubectl/resources.ts';

test('applies a definition before its objects, and deletes it after them', async () => {
  const api = new ClusterApi(bootedCluster());
  const mapper = new RestMapper(api);
  const options = { source: 'f', namespace: 'default' };
  const boat = { apiVersion: 'harbor.example/v1', kind: 'Boat', metadata: { name: 'ada' } };
  expect((await applyManifests(api, mapper, [boat], options))[0]?.lines[0]).toContain(
    'ensure CRDs are installed first',
  );
  expect(await applyManifests(api, mapper, [boat, definitionManifest('Boat')], options)).toMatchObject([
    { change: 'created', ref: { plural: 'customresourcedefinitions' } },
    { change: 'created', ref: { plural: 'boats.harbor.example', namespace: 'default', name: 'ada' } },
  ]);
  const deleted = await deleteManifests(api, mapper, [definitionManifest('Boat'), boat], options);
  expect(deleted.map(({ ref, change }) => `${ref?.name} ${change}`)).toEqual([
    'ada deleted',
    'boats.harbor.example deleted',
  ]);
});

test("names the cluster's release as the version of kubectl", async () => {
  const cluster = bootedCluster({ kubernetes: '1.36', workers: 0, addons: false });
  const api = new ClusterApi(cluster);
  const manifest = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'a' } };
  await applyManifests(api, new RestMapper(api), [manifest], { source: 'f', namespace: 'default' });
  expect(JSON.stringify(cluster.inputs.at(-1))).toContain('kubectl/v1.36.3 ');
});
