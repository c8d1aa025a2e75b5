// Stories of the scheduler as a process: volumes, failed requests, preemption, and the changes that make it try again.
import { expect } from 'vitest';
import type { Pod } from '../../api/core/pod/types.ts';
import { requesting } from '../../testing/fixtures/plain-objects.ts';
import { ControlPlaneStory } from '../../testing/stories/control-plane-story.ts';
import { defineStories } from '../../testing/stories/story.ts';
import { WEB, webPod, workload } from '../../testing/stories/workloads.ts';
import { startScheduler } from './scheduler.ts';

const ZONE = 'topology.kubernetes.io/zone';
const HOST = 'kubernetes.io/hostname';
const accessModes = ['ReadWriteOnce'];
const DRIVER = 'disks.example.com';

/** Each story begins with node-1 in zone-1 and node-2 in zone-2. */
const story = defineStories(import.meta.dirname, () => {
  const s = new ControlPlaneStory((sim, transport) => startScheduler(sim, { transport }));
  s.given('two nodes', () =>
    [1, 2].forEach((number) =>
      s.addNode(`node-${number}`, { labels: { [ZONE]: `zone-${number}`, [HOST]: `node-${number}` } }),
    ),
  );
  return s;
});

const using = (...claims: string[]) =>
  webPod({}, { volumes: claims.map((name) => ({ name, persistentVolumeClaim: { claimName: name } })) });
const claim = (storage: string, spec: object = {}) => ({
  spec: { accessModes, resources: { requests: { storage } }, storageClassName: 'late', ...spec },
});
const onNode = (name: string) => ({
  required: { nodeSelectorTerms: [{ matchExpressions: [{ key: HOST, operator: 'In', values: [name] }] }] },
});
const lateClass = (provisioner: string, more: object = {}) => ({
  provisioner,
  volumeBindingMode: 'WaitForFirstConsumer',
  ...more,
});

/** Does what the volume controller does at the end of a binding. */
function bindClaim(s: ControlPlaneStory, name: string, volumeName: string): void {
  const change = { metadata: { annotations: { 'pv.kubernetes.io/bind-completed': 'yes' } }, spec: { volumeName } };
  s.step(`claim ${name} is bound to ${volumeName}`, () => s.patch(`pvc/${name}`, change));
}

function addVolume(s: ControlPlaneStory, name: string, storage: string, spec: object = {}, labels: object = {}): void {
  s.step(`volume ${name} with ${storage} is available`, () => {
    const source = { csi: { driver: DRIVER, volumeHandle: name } };
    s.create(`pv/${name}`, {
      metadata: { labels },
      spec: { accessModes, capacity: { storage }, storageClassName: 'late', ...source, ...spec },
    });
    s.setStatus(`pv/${name}`, { phase: 'Available' });
  });
}

story('claims', 'a pod waits until its claim exists, is bound, and has a volume in the zone of a node', (s) => {
  s.create('pods/p', using('c'));
  s.create('pvc/c', claim('1Gi'));
  s.wait(1);
  bindClaim(s, 'c', 'v');
  s.wait(3);
  addVolume(s, 'v', '1Gi', { nodeAffinity: onNode('node-1') }, { [ZONE]: 'zone-2__zone-3' });
  s.wait(7);
  s.patch('nodes/node-1', { metadata: { labels: { [ZONE]: 'zone-3' } } });
  s.wait(10);
  s.setStatus('pvc/c', { phase: 'Lost' });
  s.create('pods/late', using('c'));
});

story(
  'free-volumes',
  'the scheduler reserves a free volume for each claim, and binds the pod after its claims',
  (s) => {
    s.given('a class without a provisioner, two claims, and two volumes on node-2', () => {
      s.create('storageclasses/late', lateClass('kubernetes.io/no-provisioner'));
      for (const [name, storage] of Object.entries({ large: '2Gi', small: '1Gi', more: '1Gi' }))
        s.create(`pvc/${name}`, claim(storage));
      for (const size of ['2Gi', '1Gi']) addVolume(s, `v${size[0]}`, size, { nodeAffinity: onNode('node-2') });
    });
    s.reject(/PUT .*persistentvolumes/, 'Conflict');
    s.create('pods/p', using('large', 'small'));
    s.wait(2);
    s.create('pods/q', using('more'));
    s.delete('pods/q');
    bindClaim(s, 'small', 'v1');
    bindClaim(s, 'large', 'v2');
    s.wait(1);
  },
);

story(
  'provisioning',
  'the scheduler selects a node for a new volume, and begins again if the provisioner gives up',
  (s) => {
    const allowedTopologies = [{ matchLabelExpressions: [{ key: ZONE, values: ['zone-2'] }] }];
    s.create('storageclasses/late', lateClass(DRIVER, { allowedTopologies }));
    s.create('pvc/c', claim('1Gi'));
    s.create('pods/p', using('c'));
    s.patch('pvc/c', { metadata: { annotations: null } });
    s.wait(610);
    s.delete('pods/p');
    s.wait(2);
  },
);

story(
  'volume-limits',
  'a node takes no more volumes than its driver allows, and ReadWriteOncePod allows one pod',
  (s) => {
    s.given('three bound claims, and nodes that attach one volume each', () => {
      for (const name of ['a', 'b', 'c']) {
        addVolume(s, name, '1Gi', name === 'a' ? { nodeAffinity: onNode('node-1') } : {});
        s.create(`pvc/${name}`, claim('1Gi', name === 'a' ? { accessModes: ['ReadWriteOncePod'] } : {}));
        bindClaim(s, name, name);
      }
      for (const nodeID of ['node-1', 'node-2'])
        s.create(`csinodes/${nodeID}`, { spec: { drivers: [{ name: DRIVER, nodeID, allocatable: { count: 1 } }] } });
    });
    for (const name of ['a1', 'a2', 'b1', 'b2', 'c1']) s.create(`pods/${name}`, using(name.slice(0, 1)));
    s.delete('pods/a2');
    s.endPod('pods/a1', 0);
    s.wait(2);
  },
);

story('failed-bindings', 'a binding that fails is tried again, and a gated pod waits for its last gate', (s) => {
  const spec = { nodeSelector: { [HOST]: 'node-1' }, ...requesting({ cpu: '4' }) };
  s.create('pods/p', webPod({}, { ...spec, schedulingGates: [{ name: 'g' }] }));
  s.create('pods/foreign', webPod({}, { schedulerName: 'other' }));
  s.reject(/POST .*binding/);
  s.patch('pods/p', { spec: { schedulingGates: null } });
  s.wait(2);
  s.create('pods/q', webPod({}, spec));
  s.patch('pods/p', { spec: { containers: [{ name: 'c', resources: { requests: { cpu: '0.001' } } }] } }, 'resize');
  s.setStatus('nodes/node-1', { allocatable: { cpu: '5' } });
  s.wait(5);
});

story('preemption', 'a pod of higher priority takes over a nomination, and evicts again after a failure', (s) => {
  const pod = (priorityClassName: string, cpu: string) => webPod({}, { priorityClassName, ...requesting({ cpu }) });
  s.given('one node with two pods of low priority', () => {
    s.delete('nodes/node-2');
    for (const [value, name] of ['low', 'middle', 'high'].entries()) s.create(`priorityclasses/${name}`, { value });
    for (const name of ['a', 'b']) s.create(`pods/${name}`, pod('low', '2'));
  });
  s.reject(/DELETE/);
  s.create('pods/middle', pod('middle', '2'));
  s.wait(2);
  s.create('pods/high', pod('high', '4'));
  s.step('the victims stop', () => ['a', 'b'].forEach((name) => s.delete(`pods/${name}`, { gracePeriodSeconds: 0 })));
  s.wait(10);
  expect(s.list<Pod>('pods').map(({ metadata, spec }) => `${metadata.name} ${spec.nodeName}`)).toEqual([
    'high node-1',
    'middle undefined',
  ]);
});

story('affinity', 'new labels of a pod or of a node let a waiting pod in', (s) => {
  const term = (app: string, topologyKey: string) => ({
    requiredDuringSchedulingIgnoredDuringExecution: [
      { topologyKey, labelSelector: { matchLabels: { app } }, namespaceSelector: {} },
    ],
  });
  s.create('pods/db', webPod({ labels: {} }, { nodeName: 'node-2' }));
  s.create('pods/near', webPod({}, { affinity: { podAffinity: term('db', 'rack') } }));
  s.patch('pods/db', { metadata: { labels: { app: 'db' } } });
  s.patch('nodes/node-2', { metadata: { labels: { unrelated: 'x' } } });
  s.wait(5);
  s.patch('nodes/node-2', { metadata: { labels: { rack: 'r' } } });
  s.create('pods/far', webPod({}, { nodeSelector: { rack: 'r' }, affinity: { podAntiAffinity: term('db', HOST) } }));
  s.patch('pods/db', { metadata: { labels: { app: 'cache' } } });
});

for (const owner of ['replicasets/web', 'statefulsets/web', 'replicationcontrollers/web', 'services/web']) {
  const kind = owner.slice(0, owner.indexOf('/'));
  story(`spread-${kind}`, `pods of ${kind} avoid the node of their siblings, although it has more room`, (s) => {
    s.given('a sibling on node-1, and a larger pod on node-2', () => {
      const spec = {
        services: { ports: [{ port: 80 }], selector: WEB },
        replicationcontrollers: { template: webPod() },
      }[kind];
      s.create(owner, { spec: spec ?? workload().spec });
      s.create('pods/sibling', webPod({}, { nodeName: 'node-1' }));
      s.create(
        'pods/large',
        webPod({ labels: {} }, { nodeName: 'node-2', ...requesting({ cpu: '1', memory: '2Gi' }) }),
      );
    });
    s.create('pods/p', webPod(kind === 'services' ? {} : s.ownedBy(owner)));
    expect(s.get<Pod>('pods/p').spec.nodeName).toBe('node-2');
  });
}
