// Stories of the ReplicaSet controller.
import { controllerStories } from '../../../testing/stories/control-plane-story.ts';
import { webPod, workload } from '../../../testing/stories/workloads.ts';
import { replicaSetController } from './replicaset.ts';

const story = controllerStories(import.meta.dirname, replicaSetController);
const SET = 'replicasets/web';

story(
  'scale',
  'a ReplicaSet creates missing pods, replaces failed ones and deletes those that are not ready first',
  (s) => {
    s.create(SET, workload({ replicas: 2 }));
    s.startPod(s.pod());
    s.patch(SET, { spec: { replicas: 1 } });
    s.endPod(s.pod(), 1);
    s.delete(SET);
  },
);

story('adoption', 'a ReplicaSet adopts orphans that match, and releases pods that no longer match', (s) => {
  s.create('pods/orphan', webPod());
  s.create('pods/other', webPod({ labels: { app: 'other' } }));
  s.reject(/GET .*replicasets\/web/);
  s.reject(/PATCH .*pods/);
  s.create(SET, workload({ template: webPod({ labels: { app: 'web', tier: 'front' } }) }));
  s.reject(/PATCH .*pods/);
  s.patch('pods/orphan', { metadata: { labels: { app: 'debug' } } });
  s.startPod(s.pod(({ metadata }) => metadata.name.startsWith('web')));
  s.patch('pods/other', { metadata: { labels: { app: 'web' } } });
  s.create('pods/late', webPod());
  s.patch(
    s.pod(({ metadata }) => metadata.name.startsWith('web')),
    { metadata: { ownerReferences: null } },
  );
});

story('failures', 'a ReplicaSet reports failed writes as a condition until they succeed', (s) => {
  s.reject(/POST .*pods/, 'Forbidden');
  s.create(SET, workload({ replicas: 2 }));
  s.reject(/DELETE .*pods/);
  s.reject(/PUT .*status/, 'Conflict', 2);
  s.patch(SET, { spec: { replicas: 1 } });
  s.reject(/DELETE .*pods/, 'NotFound');
  s.reject(/PUT .*status/, 'Conflict');
  s.reject(/GET .*replicasets\/web/);
  s.patch(SET, { spec: { replicas: 0 } });
});

story('min-ready', 'a pod of a ReplicaSet is available minReadySeconds after it became ready', (s) => {
  s.given('two pods', () => s.create(SET, workload({ replicas: 2, minReadySeconds: 5 })));
  s.startPod(s.pod());
  s.wait(1);
  s.runPods();
  s.wait(10);
});

story('being-deleted', 'a ReplicaSet that is being deleted neither creates nor adopts pods', (s) => {
  s.given('one pod', () => s.create(SET, { metadata: { finalizers: ['example.com/keep'] }, ...workload() }));
  s.delete(SET);
  s.delete(s.pod());
  s.create('pods/orphan', webPod());
});
