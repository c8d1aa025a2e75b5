// Stories of the StatefulSet controller.
import { type ControlPlaneStory, controllerStories } from '../../../testing/stories/control-plane-story.ts';
import { webPod, withImage, workload } from '../../../testing/stories/workloads.ts';
import { statefulSetController } from './statefulset.ts';

const story = controllerStories(import.meta.dirname, statefulSetController);
const SET = 'statefulsets/web';
const unready = { conditions: [{ type: 'Ready', status: 'False' }] };
const claimSpec = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } };
const volumeClaimTemplates = [{ metadata: { name: 'data' }, spec: claimSpec }];
const retention = (whenDeleted: string, whenScaled: string): object => ({
  persistentVolumeClaimRetentionPolicy: { whenDeleted, whenScaled },
});

function running(s: ControlPlaneStory, replicas: number, spec: object = {}): void {
  s.given(`a StatefulSet of ${replicas} ready pods with ${Object.keys(spec).join()}`, () => {
    s.create(SET, workload({ replicas, ...spec }));
    for (let pod = 0; pod < replicas; pod++) s.runPods();
  });
}

story('order', 'a StatefulSet creates a pod when the one before is available, and replaces pods that ended', (s) => {
  s.reject(/POST .*pods/, 'Forbidden');
  s.create(SET, workload({ replicas: 2, serviceName: 'web', minReadySeconds: 2, ordinals: { start: 5 } }));
  s.runPods();
  s.wait(3);
  s.patch('pods/web-5', { metadata: { labels: { 'statefulset.kubernetes.io/pod-name': null } } });
  s.reject(/DELETE/);
  s.endPod('pods/web-5', 1);
  s.endPod('pods/web-5', 0);
  s.create('pods/web-other', webPod());
  s.delete(SET, { propagationPolicy: 'Orphan' });
});

story('shrink', 'a StatefulSet shrinks from the top, but keeps an unready pod while a lower one is unready', (s) => {
  running(s, 3);
  s.step('web-1 and web-2 become unready', () =>
    ['pods/web-1', 'pods/web-2'].forEach((pod) => s.setStatus(pod, unready)),
  );
  s.patch(SET, { spec: { replicas: 1 } });
  s.reject(/PUT .*status/, 'Conflict', 6);
  s.startPod('pods/web-1');
  s.runPods();
  s.delete('pods/web-0');
});

story('parallel', 'with the policy Parallel, pods are created and deleted together, but updated one by one', (s) => {
  s.reject(/POST .*pods/, 'AlreadyExists');
  s.create(SET, workload({ replicas: 4, podManagementPolicy: 'Parallel' }));
  s.given('all are ready', () => s.runPods());
  s.patch(SET, withImage('httpd', { replicas: 2 }));
  s.runPods();
  s.runPods();
});

story(
  'partition',
  'pods below the partition keep the old template, and the old revision goes after the update',
  (s) => {
    running(s, 2, { revisionHistoryLimit: 0, updateStrategy: { rollingUpdate: { partition: 1 } } });
    s.reject(/POST .*controllerrevisions/);
    s.patch(SET, withImage('httpd'));
    s.given('web-1 is replaced', () => [1, 2].forEach(() => s.runPods()));
    s.delete('pods/web-0', { gracePeriodSeconds: 0 });
    s.patch(SET, { spec: { updateStrategy: { rollingUpdate: { partition: 0 } } } });
    s.runPods();
    s.runPods();
    s.reject(/DELETE .*controllerrevisions/);
    s.runPods();
  },
);

story('collision', 'a StatefulSet whose revision name is taken counts a collision', (s) => {
  running(s, 0);
  const [name = ''] = s.names('controllerrevisions');
  s.whileDown('another object takes the name of the revision', () => {
    s.delete(name);
    s.create(name, { data: {}, revision: 1 });
  });
});

story('claims', 'claims are created before their pod, and get the owner that the retention policy names', (s) => {
  s.reject(/POST .*claims/, 'Forbidden');
  const volumes = ['data', 'cache'].map((name) => ({ name, emptyDir: {} }));
  s.create(SET, workload({ volumeClaimTemplates }, { volumes }));
  s.given('the pod is ready', () => s.runPods());
  s.reject(/PUT .*claims/, 'Conflict', 6);
  s.patch(SET, { spec: retention('Delete', 'Delete') });
  s.reject(/PUT .*claims/);
  s.patch(SET, { spec: { replicas: 0 } });
  s.runPods();
  s.patch(SET, { spec: { replicas: 1 } });
});

story(
  'foreign-claim',
  'a StatefulSet leaves a claim to its other controller, and waits for one that is being deleted',
  (s) => {
    s.create('configmaps/keeper');
    s.create('persistentvolumeclaims/data-web-0', { metadata: s.ownedBy('configmaps/keeper'), spec: claimSpec });
    s.create(SET, workload({ volumeClaimTemplates, ...retention('Delete', 'Retain') }));
    s.delete('persistentvolumeclaims/data-web-0');
    s.delete('pods/web-0');
    s.patch('persistentvolumeclaims/data-web-0', { metadata: { finalizers: null } });
    s.wait(2);
  },
);
