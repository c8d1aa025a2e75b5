// Tests supplying stand-ins to a running cluster, as the editor does.
import { expect, test } from 'vitest';
import { readObjects } from '../../clients/kubectl/read-objects.ts';
import { needsOf } from '../../manifests/project/needs/needs.ts';
import {
  flowClaim,
  flowIngress,
  flowManifest,
  flowService,
  flowWorkload,
} from '../../manifests/project/needs/testing.ts';
import { bootToIdle } from '../../cluster/boot-to-idle.ts';
import { createCluster } from '../../cluster/create-cluster.ts';
import { ClusterApi } from '../../cluster/inputs/cluster-api.ts';
import { missingNeeds, supplyNeeds } from './supply.ts';

test.each([
  ['kubeadm', ['node01']],
  ['cka', []],
] as const)('offers a stand-in for a node only if the cluster has node-1: preset %s', async (preset, expected) => {
  const cluster = createCluster({ preset, workers: 1, addons: false });
  bootToIdle(cluster);
  const needs = needsOf({
    manifests: readObjects(flowWorkload('web', { pod: 'nodeName: node01' })).objects,
    namespace: 'default',
  });
  expect((await missingNeeds(new ClusterApi(cluster), needs)).map(({ name }) => name)).toEqual(expected);
});

test('supplies only what the cluster lacks, and spreads labels over its zones', async () => {
  const cluster = createCluster({ workers: 6, addons: false });
  bootToIdle(cluster);
  const api = new ClusterApi(cluster);
  const texts = [
    flowWorkload('web', {
      pod: 'nodeSelector: { pool: a, kubernetes.io/hostname: nas }',
      container: 'resources: { limits: { acme.io/gpu: 1 } }',
    }),
    flowWorkload('api', {
      pod: 'nodeSelector: { pool: b }, serviceAccountName: api, imagePullSecrets: [{ name: Bad }]',
    }),
    flowService('web'),
    flowIngress('web', 'web'),
    flowClaim('files', 'storageClassName: standard'),
    flowManifest('acme.io/v1 Boat', 'ada'),
  ];
  const needs = needsOf({ manifests: readObjects(texts.join('\n---\n')).objects, namespace: 'shop' });
  expect(await missingNeeds(api, needs)).toEqual(needs.filter(({ name }) => name !== 'standard'));
  expect(await supplyNeeds(api, needs, cluster)).toEqual([expect.stringContaining('Secret "Bad" is invalid')]);
  expect((await missingNeeds(api, needs)).map(({ name }) => name)).toEqual(['Bad', 'kubernetes.io/hostname=nas']);
  const values = (key: string): string =>
    cluster.parts.store
      .listAt('nodes')
      .map(({ metadata }) => metadata.labels?.[key] ?? '')
      .join('');
  expect([values('pool'), values('stand-in.kubelab.example/hostname')]).toEqual(['aaabbb', 'nas']);
});

test('gives an Ingress without hints the controller that the cluster already runs', async () => {
  const cluster = createCluster({ workers: 1, addons: false });
  bootToIdle(cluster);
  const api = new ClusterApi(cluster);
  const needsOfIngress = (text: string) => needsOf({ manifests: readObjects(text).objects, namespace: 'default' });
  const addOns = async () =>
    (await missingNeeds(api, needsOfIngress(flowIngress('web', 'web')))).flatMap((need) => need.standIn.addOn ?? []);
  expect(await addOns()).toEqual(['Traefik']);
  await supplyNeeds(api, needsOfIngress(flowIngress('old', 'web', 'ingressClassName: nginx')), cluster);
  expect(await addOns()).toEqual(['ingress-nginx']);
});
