// Stories of the Job controller, and of the controller that deletes finished Jobs.
import type { Pod } from '../../../api/core/pod/types.ts';
import { type ControlPlaneStory, controllerStories } from '../../../testing/stories/control-plane-story.ts';
import { podSpec, WEB, webPod } from '../../../testing/stories/workloads.ts';
import { TRACKING_FINALIZER } from './job-pods.ts';
import { jobController } from './job.ts';
import { ttlAfterFinishedController } from './ttl-after-finished.ts';

const story = controllerStories(import.meta.dirname, jobController, ttlAfterFinishedController);
const JOB = 'jobs/web';
const job = (spec: object = {}, pod: object = {}) => ({
  spec: { template: { spec: podSpec({ restartPolicy: 'Never', ...pod }) }, ...spec },
});
const isActive = ({ status, metadata }: Pod): boolean =>
  status.phase !== 'Failed' && status.phase !== 'Succeeded' && !metadata.deletionTimestamp;
const indexed = (s: ControlPlaneStory, index: number): string =>
  s.pod((pod) => isActive(pod) && pod.spec.hostname === `web-${index}`);
const exits = (action: string, code: number): object => ({ action, onExitCodes: { operator: 'In', values: [code] } });

function running(s: ControlPlaneStory, spec: object, pod: object = {}): void {
  s.given(`a Job with ${JSON.stringify(spec)} and ready pods`, () => {
    s.create(JOB, job(spec, pod));
    s.runPods();
    s.wait(3);
  });
}

story('complete', 'a Job lists, releases and then counts its pod, and is deleted when its TTL is over', (s) => {
  s.reject(/POST .*pods/, 'Forbidden', 2);
  s.create(JOB, job({ ttlSecondsAfterFinished: 5 }));
  s.wait(4);
  s.reject(/PUT .*status/);
  s.reject(/PATCH .*pods/);
  s.endPod(s.pod(), 0);
  s.reject(/GET .*jobs\/web/);
  s.reject(/DELETE .*jobs/);
  s.wait(15);
});

story('back-off', 'a Job waits 10 s after a failure, and fails beyond its backoffLimit', (s) => {
  running(s, { backoffLimit: 1 });
  s.delete(s.pod());
  s.wait(12);
  s.endPod(s.pod(isActive), 1);
  s.wait(2);
  s.runPods();
  s.wait(2);
});

story(
  'work-queue',
  'a Job without completions starts no pod after the first success, and ends with the last pod',
  (s) => {
    running(s, { parallelism: 2 });
    for (const exitCode of [0, 1]) {
      s.endPod(s.pod(isActive), exitCode);
      s.wait(2);
    }
  },
);

story('suspend', 'a suspended Job deletes its pods without counting them, and its deadline starts again', (s) => {
  running(s, { activeDeadlineSeconds: 12 });
  s.reject(/PATCH .*pods/);
  s.reject(/DELETE .*pods/);
  s.patch(JOB, { spec: { suspend: true } });
  s.wait(2);
  s.runPods();
  s.patch(JOB, { spec: { suspend: false } });
  s.wait(14);
});

story('restarts', 'with the restart policy OnFailure, restarts of containers count for the backoffLimit', (s) => {
  running(s, { backoffLimit: 2 }, { restartPolicy: 'OnFailure' });
  for (const restartCount of [1, 2]) {
    s.setStatus(s.pod(), { containerStatuses: [{ name: 'c', restartCount }] });
    s.wait(2);
  }
});

story('per-index', 'each index has its own failures, which an ignored exit code does not increase', (s) => {
  const podFailurePolicy = { rules: [exits('Ignore', 3), exits('FailIndex', 4)] };
  s.create(
    JOB,
    job({ completionMode: 'Indexed', completions: 3, parallelism: 2, backoffLimitPerIndex: 1, podFailurePolicy }),
  );
  for (const [index, exitCode, seconds] of [
    [1, 4, 2],
    [2, 0, 2],
    [0, 3, 13],
    [0, 1, 23],
    [0, 1, 3],
  ] as const) {
    s.endPod(indexed(s, index), exitCode);
    s.wait(seconds);
  }
});

story('max-failed-indexes', 'a Job fails as soon as it has more failed indexes than it allows', (s) => {
  running(s, {
    completionMode: 'Indexed',
    completions: 2,
    parallelism: 2,
    backoffLimitPerIndex: 0,
    maxFailedIndexes: 0,
  });
  s.endPod(indexed(s, 1), 1);
  s.wait(2);
});

story(
  'replacement',
  'with the replacement policy Failed, a terminating pod holds its index until it has ended',
  (s) => {
    running(s, { completionMode: 'Indexed', completions: 2, parallelism: 2, podReplacementPolicy: 'Failed' });
    const pod = indexed(s, 0);
    s.delete(pod);
    s.wait(15);
    s.endPod(pod, 0);
    s.wait(2);
  },
);

story(
  'adoption',
  'a Job adopts pods, deletes those with a repeated or invalid index, and releases the pods that it loses',
  (s) => {
    const manual = {
      manualSelector: true,
      selector: { matchLabels: WEB },
      template: webPod({}, { restartPolicy: 'Never' }),
    };
    running(s, { ...manual, completionMode: 'Indexed', completions: 1 });
    for (const index of ['0', '7']) {
      s.create(`pods/stray-${index}`, webPod({ annotations: { 'batch.kubernetes.io/job-completion-index': index } }));
      s.wait(2);
    }
    s.patch(s.pod(), { metadata: { labels: { app: 'other' } } });
    s.wait(2);
    s.delete(JOB);
    s.reject(/PATCH .*pods/);
    s.create('pods/lost', webPod({ finalizers: [TRACKING_FINALIZER] }));
    s.create('configmaps/other');
    s.create('pods/foreign', webPod({ finalizers: [TRACKING_FINALIZER], ...s.ownedBy('configmaps/other') }));
    s.delete('pods/foreign');
  },
);
