// Stories of the Deployment controller. The test writes the status of the ReplicaSets.
import type { ReplicaSet } from '../../../api/apps/replica-set/kind.ts';
import { type ControlPlaneStory, controllerStories } from '../../../testing/stories/control-plane-story.ts';
import { WEB, webPod, withImage, workload } from '../../../testing/stories/workloads.ts';
import { deploymentController } from './deployment.ts';

const story = controllerStories(import.meta.dirname, deploymentController);
const DEPLOYMENT = 'deployments/web';
const rolling = (maxSurge: unknown, maxUnavailable: unknown): object => ({
  strategy: { rollingUpdate: { maxSurge, maxUnavailable } },
});

/** Each ReplicaSet gets the pods that it wants. Those of the image `broken` never become ready. */
function followSets(s: ControlPlaneStory, rounds = 1): void {
  for (let round = 0; round < rounds; round++) {
    s.step('the ReplicaSets get their pods', () => {
      for (const { metadata, spec } of s.list<ReplicaSet>('replicasets')) {
        const ready = spec.template.spec.containers[0]?.image === 'broken' ? 0 : spec.replicas;
        const status = {
          replicas: spec.replicas,
          readyReplicas: ready,
          availableReplicas: ready,
          observedGeneration: metadata.generation,
        };
        s.setStatus(`replicasets/${metadata.name}`, status);
      }
    });
  }
}

function running(s: ControlPlaneStory, spec: object, ...updates: string[]): void {
  s.given(`a Deployment with ${JSON.stringify(spec)}, updated to [${updates.join()}]`, () => {
    s.create(DEPLOYMENT, workload(spec));
    followSets(s);
    for (const image of updates) {
      s.patch(DEPLOYMENT, withImage(image));
      followSets(s, 3);
    }
  });
}

story(
  'rolling-update',
  'a rolling update adds a pod, removes an old one when it is available, and deletes the old revision',
  (s) => {
    const metadata = { annotations: { note: 'first', 'kubectl.kubernetes.io/last-applied-configuration': '{}' } };
    s.create(DEPLOYMENT, { metadata, ...workload({ replicas: 2, revisionHistoryLimit: 0, minReadySeconds: 3 }) });
    followSets(s);
    s.patch(DEPLOYMENT, withImage('httpd'));
    followSets(s, 2);
    s.reject(/DELETE/);
    followSets(s);
    s.patch(DEPLOYMENT, { spec: { minReadySeconds: 0 } });
  },
);

story('deadline', 'a rollout times out after its deadline, and a rollback removes the unavailable pods first', (s) => {
  running(s, { replicas: 4, progressDeadlineSeconds: 10, ...rolling(1, 1) });
  s.patch(DEPLOYMENT, withImage('broken'));
  followSets(s);
  s.wait(15);
  s.patch(DEPLOYMENT, { spec: { paused: true } });
  s.reject(/PUT .*replicasets/, 'Conflict');
  s.patch(DEPLOYMENT, withImage('nginx', { paused: false }));
});

story('proportions', 'a Deployment that is scaled during a rollout changes its ReplicaSets in proportion', (s) => {
  running(s, { replicas: 10, ...rolling(3, 2) }, 'broken');
  s.reject(/PUT .*replicasets/);
  for (const replicas of [15, 5, 0, 1]) s.patch(DEPLOYMENT, { spec: { replicas } });
});

story('paused', 'a paused Deployment scales its old ReplicaSet and creates no new one', (s) => {
  running(s, { replicas: 1 }, 'httpd');
  s.reject(/PUT .*status/);
  s.patch(DEPLOYMENT, withImage('redis', { paused: true, replicas: 0 }));
  s.reject(/PUT .*replicasets/);
  s.patch(DEPLOYMENT, { spec: { replicas: 2, revisionHistoryLimit: 1 } });
  s.patch(DEPLOYMENT, withImage('httpd', { paused: false }));
});

story('recreate', 'with the strategy Recreate, the new ReplicaSet waits until the last old pod is gone', (s) => {
  running(s, { replicas: 2, strategy: { type: 'Recreate' } });
  s.create('pods/old', webPod(s.ownedBy(s.names('replicasets')[0] ?? '')));
  s.reject(/PUT .*replicasets/);
  s.patch(DEPLOYMENT, withImage('httpd'));
  followSets(s);
  s.delete('pods/old');
  s.patch(DEPLOYMENT, withImage('nginx'));
  followSets(s);
});

story(
  'failures',
  'a Deployment reports a ReplicaSet that cannot be created, and the failures of its ReplicaSet',
  (s) => {
    s.reject(/POST .*replicasets/, 'Forbidden');
    s.reject(/POST .*replicasets/, 'AlreadyExists');
    s.create(DEPLOYMENT, workload());
    const [set = ''] = s.names('replicasets');
    const failure = {
      type: 'ReplicaFailure',
      status: 'True',
      reason: 'FailedCreate',
      message: 'quota',
      lastTransitionTime: s.timestamp,
    };
    s.setStatus(set, { conditions: [failure] });
    s.setStatus(set, { conditions: null });
    s.patch(DEPLOYMENT, { spec: { progressDeadlineSeconds: 2_147_483_647 } });
  },
);

story(
  'adoption',
  'a Deployment adopts a ReplicaSet with its template, and only counts once it is being deleted',
  (s) => {
    s.create('replicasets/manual', { metadata: { labels: WEB }, ...workload({ replicas: 3 }) });
    s.create(DEPLOYMENT, { metadata: { finalizers: ['example.com/keep'] }, ...workload() });
    s.create('replicasets/late', { metadata: { labels: WEB }, ...workload({ replicas: 0 }, { hostname: 'late' }) });
    s.delete(DEPLOYMENT);
    s.delete('replicasets/manual');
  },
);
