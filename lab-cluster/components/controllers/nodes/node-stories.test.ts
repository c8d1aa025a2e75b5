// Stories of the controllers that watch nodes. The test sends the heartbeats.
import { type ControlPlaneStory, controllerStories } from '../../../testing/stories/control-plane-story.ts';
import { webPod } from '../../../testing/stories/workloads.ts';
import { nodeIpamController } from './node-ipam.ts';
import { nodeLifecycleController } from './node-lifecycle.ts';
import { taintEvictionController } from './taint-eviction.ts';
import { ttlController } from './ttl.ts';

const story = controllerStories(import.meta.dirname, nodeLifecycleController);
const condition = (s: ControlPlaneStory, type: string, status: string) => ({
  conditions: [{ type, status, lastHeartbeatTime: s.timestamp }],
});

story(
  'silent-node',
  'a node is unreachable 50 s after its last heartbeat, and loses its taints when it reports again',
  (s) => {
    s.addNode('node-1');
    s.addNode('node-2');
    s.given('a ready pod on node-1', () => {
      s.create('pods/p', webPod());
      s.runPods();
    });
    s.wait(30);
    s.create('leases/kube-node-lease/node-2', { spec: {} });
    s.create('leases/node-1', { spec: {} });
    s.reject(/PUT .*nodes/, 'Conflict');
    s.reject(/PUT .*pods/, 'Conflict');
    s.reject(/PATCH .*nodes/, 'Conflict');
    s.wait(20);
    s.setStatus('nodes/node-1', condition(s, 'Ready', 'True'));
    s.wait(5);
    s.delete('nodes/node-1');
    s.wait(5);
  },
);

story(
  'conditions',
  'conditions and a cordon become taints, and no pod is evicted while all nodes are not ready',
  (s) => {
    s.given('two nodes', () =>
      ['node-1', 'node-2'].forEach((name) => s.addNode(name, { taints: [{ key: 'own', effect: 'NoExecute' }] })),
    );
    s.setStatus('nodes/node-1', condition(s, 'DiskPressure', 'True'));
    s.patch('nodes/node-1', { spec: { unschedulable: true } });
    s.setStatus('nodes/node-2', condition(s, 'Ready', 'False'));
    s.wait(5);
    s.setStatus('nodes/node-1', condition(s, 'Ready', 'False'));
    s.wait(5);
    s.delete('nodes/node-1');
  },
);

controllerStories(import.meta.dirname, taintEvictionController)(
  'taints',
  'a pod leaves a tainted node after its shortest toleration',
  (s) => {
    const taints = (...keys: string[]) => ({ spec: { taints: keys.map((key) => ({ key, effect: 'NoExecute' })) } });
    const tolerating = (seconds: Record<string, number | undefined>) =>
      webPod(
        {},
        {
          nodeName: 'node-1',
          tolerations: Object.entries(seconds).map(([key, tolerationSeconds]) => ({
            key,
            effect: 'NoExecute',
            tolerationSeconds,
          })),
        },
      );
    s.addNode('node-1');
    s.create('pods/forever', tolerating({ a: undefined, b: undefined }));
    s.create('pods/brief', tolerating({ a: 60, b: 10 }));
    s.create('pods/only-a', tolerating({ a: 60 }));
    s.patch('nodes/node-1', taints('a'));
    s.patch('nodes/node-1', taints());
    s.patch('nodes/node-1', taints('a'));
    s.reject(/PATCH .*pods/);
    s.reject(/DELETE/);
    s.patch('nodes/node-1', taints('a', 'b'));
    s.wait(10);
    s.create('pods/late', tolerating({}));
  },
);

const rangeStory = controllerStories(import.meta.dirname, nodeIpamController, ttlController);

rangeStory('ranges', 'a node gets the first free range of pod addresses, and the time for its cache', (s) => {
  s.create('nodes/own', { spec: { podCIDR: '10.244.1.0/24' } });
  s.reject(/PATCH/, 'InternalError', 2);
  for (const name of ['a', 'b']) s.create(`nodes/${name}`);
  s.delete('nodes/a');
  s.create('nodes/c');
  s.patch('nodes/c', { metadata: { annotations: null } });
});
