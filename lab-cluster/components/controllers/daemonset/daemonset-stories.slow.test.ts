// Stories of the DaemonSet controller.
import type { ControllerRevision } from '../../../api/apps/controller-revision/kind.ts';
import { type ControlPlaneStory, controllerStories } from '../../../testing/stories/control-plane-story.ts';
import { WEB, webPod, withImage, workload } from '../../../testing/stories/workloads.ts';
import { targetNodeOf } from './daemonset-nodes.ts';
import { daemonSetController } from './daemonset.ts';

const story = controllerStories(import.meta.dirname, daemonSetController);
const SET = 'daemonsets/web';
const podOn = (s: ControlPlaneStory, node: string): string => s.pod((pod) => targetNodeOf(pod) === node);
const taint = (effect: string): object => ({ spec: { taints: [{ key: 'k', effect }] } });
const unready = { conditions: [{ type: 'Ready', status: 'False' }] };
const update = (rollingUpdate: object): object => ({ updateStrategy: { type: 'RollingUpdate', rollingUpdate } });

function running(s: ControlPlaneStory, nodes: number, spec: object = {}): void {
  s.given(`a DaemonSet on ${nodes} nodes with ${JSON.stringify(spec)}`, () => {
    for (let number = 1; number <= nodes; number++) s.addNode(`node-${number}`);
    s.create(SET, workload(spec));
    s.runPods();
  });
}

story(
  'placement',
  'a daemon pod stays under a NoSchedule taint, and leaves under NoExecute or without its node',
  (s) => {
    s.addNode('node-1', { labels: WEB });
    s.addNode('node-2');
    const tolerations = [
      { key: 'node.kubernetes.io/not-ready', operator: 'Exists', effect: 'NoExecute', tolerationSeconds: 5 },
    ];
    s.reject(/POST .*pods/);
    s.create(SET, workload({}, { nodeSelector: WEB, hostNetwork: true, tolerations }));
    s.runPods();
    for (const effect of ['PreferNoSchedule', 'NoSchedule']) s.patch('nodes/node-1', taint(effect));
    s.reject(/DELETE/);
    s.patch('nodes/node-1', taint('NoExecute'));
    s.patch('nodes/node-2', { metadata: { labels: WEB } });
    s.whileDown('node-2 is deleted', () => s.delete('nodes/node-2'));
    s.delete(SET);
  },
);

story('ended-pods', 'a daemon pod that ends is replaced, after a back-off if it failed again', (s) => {
  running(s, 1);
  s.endPod(s.pod(), 0);
  s.reject(/PUT .*status/, 'Conflict', 2);
  s.endPod(s.pod(), 1);
  s.endPod(s.pod(), 1);
  s.endPod(s.pod(), 1);
  s.wait(3);
  s.create('pods/extra', webPod({}, { nodeName: 'node-1' }));
});

story('rolling-update', 'a rolling update replaces unready daemons at once, and others within maxUnavailable', (s) => {
  running(s, 3, { revisionHistoryLimit: 0, ...update({ maxUnavailable: '34%' }) });
  s.setStatus(podOn(s, 'node-3'), unready);
  s.patch(SET, withImage('httpd'));
  s.runPods();
  s.runPods();
  s.reject(/DELETE .*controllerrevisions/);
  s.runPods();
});

story('surge', 'an update with a surge keeps each old daemon until its replacement is available', (s) => {
  running(s, 3, update({ maxSurge: 1, maxUnavailable: 0 }));
  s.patch(SET, withImage('httpd'));
  s.runPods();
  s.setStatus(podOn(s, 'node-3'), unready);
  s.runPods();
});

story(
  'surge-off-node',
  'during a surge, an old daemon on a node that gets no new one stays until the others are available',
  (s) => {
    running(s, 2, update({ maxSurge: 1, maxUnavailable: 0 }));
    s.setStatus(podOn(s, 'node-1'), unready);
    s.patch('nodes/node-2', taint('NoSchedule'));
    s.patch(SET, withImage('httpd'));
    s.runPods();
  },
);

story('revisions', 'a DaemonSet merges equal revisions, reuses old ones and counts collisions of names', (s) => {
  running(s, 1, { updateStrategy: { type: 'OnDelete' } });
  const [first] = s.list<ControllerRevision>('controllerrevisions');
  s.reject(/PUT .*controllerrevisions/);
  s.create('controllerrevisions/copy', { metadata: { labels: WEB }, data: first?.data, revision: 5 });
  s.patch(SET, withImage('httpd'));
  s.patch(SET, withImage('nginx'));
  const name = s.names('controllerrevisions').at(-1) ?? '';
  s.step('another object takes the name of the revision for httpd', () => {
    s.delete(name);
    s.create(name, { data: {}, revision: 1 });
  });
  s.patch(SET, withImage('httpd'));
});
