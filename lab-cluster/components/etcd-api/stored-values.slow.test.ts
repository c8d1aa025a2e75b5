// Tests that objects survive etcd's encoding, and that no damaged object which a client puts into etcd stops the
// cluster.
import { expect, test } from 'vitest';
import { ScriptRunner } from '../../features/computer/script-runner.ts';
import { holdsObject } from '../etcd/api.ts';
import { stateOf } from '../etcd/data.ts';
import { createRng } from '../../base/sim/rng.ts';
import { bootedCluster } from '../../testing/fixtures/boot.ts';
import {
  deploymentManifest,
  jobManifest,
  serviceManifest,
  workloadManifest,
} from '../../testing/fixtures/manifests.ts';
import { toBytes } from '../../unix/bytes.ts';
import { decodeStored, keyBytes, storedKey, storedValue, valueBytes } from './stored-values.ts';
import { encode } from './wire.ts';

const ROUNDS = Number(process.env['ETCD_DAMAGE_ROUNDS'] ?? 60);

const manifests = [
  deploymentManifest('web', 2),
  serviceManifest('web', 'LoadBalancer'),
  workloadManifest('StatefulSet', 'db', {
    volumeClaimTemplates: [
      {
        metadata: { name: 'd' },
        spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } },
      },
    ],
  }),
  jobManifest('once', 'true'),
];
const files = Object.fromEntries(manifests.map((manifest, at) => [`${at}.json`, JSON.stringify(manifest)]));

function busyCluster() {
  const cluster = bootedCluster({ workers: 2, addons: true });
  const setUp = new ScriptRunner(cluster, {
    files,
  }).run(`set -e; kubectl apply -f .; kubectl autoscale deployment web --max 3
    kubectl create cronjob c --image busybox --schedule '* * * * *' -- true; kubectl create pdb p --selector app=web --min-available 1
    kubectl create quota q --hard pods=99; kubectl create ingress i --rule '/=web:80'; kubectl create role größe --verb get --resource pods; sleep 30`);
  expect(setUp).toMatchObject({ exitCode: 0 });
  const versions = stateOf(cluster.parts.machines.etcd)?.store.newest().filter(holdsObject) ?? [];
  return { cluster, versions, rng: createRng(ROUNDS, 'damage') };
}

test('every object of a busy cluster is the same after etcd has encoded it, and a client may put it', () => {
  const { versions, rng } = busyCluster();
  expect(versions.length).toBeGreaterThan(300);
  for (const { key, value, modRevision } of versions) {
    const bytes = valueBytes(value);
    const object = decodeStored(storedKey(keyBytes(key)), bytes)?.object;
    const again = { ...object, metadata: { ...object?.metadata, resourceVersion: String(modRevision) } };
    expect.soft(again, key).toEqual(value);
    expect(typeof storedValue(key, bytes, { rng, clock: { timestamp: '' } }), key).toBe('object');
  }
});

/** Removes or empties one field at a random depth. */
function damage(value: Record<string, unknown>, rng: ReturnType<typeof createRng>): void {
  const names = Object.keys(value).filter((name) => !['kind', 'apiVersion', 'managedFields'].includes(name));
  const name = names[rng.below(Math.max(1, names.length))] ?? '';
  const part = value[name];
  if (typeof part === 'object' && part !== null && rng.below(4) > 0)
    return damage(part as Record<string, unknown>, rng);
  value[name] = [
    undefined,
    null,
    typeof part === 'number' ? -1 : typeof part === 'string' ? '?' : Array.isArray(part) ? [] : {},
  ][rng.below(3)];
}

test('objects with missing and wrong fields, and the loss of all objects, stop neither the cluster nor its picture', () => {
  const { cluster, versions, rng } = busyCluster();
  const run = (method: 'Put' | 'DeleteRange', request: string): void => {
    cluster.apply({ type: 'etcd', call: cluster.inputs.length + 1, start: { member: 'etcd-0', method, request } });
    cluster.runUntil(cluster.nowUs + 300_000);
  };
  const rare = versions.filter(
    ({ key }) => !/^\/registry\/(clusterrole|role|serviceaccounts|events|flowschemas|apiregistration)/.test(key),
  );
  for (let round = 0; round < ROUNDS; round++) {
    const { key = '', value } = rare[rng.below(rare.length)] ?? {};
    const object = JSON.parse(JSON.stringify(value)) as Record<string, unknown>;
    damage(object, rng);
    run('Put', encode('PutRequest', { key: keyBytes(key), value: toBytes(JSON.stringify(object)) }));
    cluster.picture();
    if (round % 3 > 0) run('Put', encode('PutRequest', { key: keyBytes(key), value: valueBytes(value) }));
  }
  run('DeleteRange', encode('DeleteRequest', { key: '\0', range_end: '\0' }));
  cluster.runUntil(cluster.nowUs + 120_000_000);
  expect(cluster.picture().pods).toEqual([]);
});

test.each([
  [undefined, 'Pending'],
  [{}, 'Pending'],
  [{ phase: 'Running' }, 'Running'],
])('a pod that a client puts with the status %j is %s, and gets a uid and a time', (status, phase) => {
  const spec = { containers: [{ name: 'c', image: 'nginx' }] };
  const pod = { apiVersion: 'v1', kind: 'Pod', metadata: { name: 'a', namespace: 'default' }, spec, status };
  const identity = { rng: { uuid: () => 'u' }, clock: { timestamp: '2026-01-01T00:00:00Z' } };
  expect(storedValue('/registry/pods/default/a', JSON.stringify(pod), identity)).toMatchObject({
    metadata: { uid: 'u', creationTimestamp: identity.clock.timestamp },
    status: { phase },
  });
});
