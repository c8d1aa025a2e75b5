// Tests Jobs in a whole cluster: how they count, retry, end, suspend, and survive restarts of the controller manager.
import { beforeAll, describe, expect, test } from 'vitest';
import type { Pod } from '../../../api/core/pod/types.ts';
import { controllerLab, type ControllerLab, jobsPath } from '../../../testing/fixtures/controller-lab.ts';

const completed = ['SuccessCriteriaMet CompletionsReached', 'Complete CompletionsReached'];
const failedWith = (reason: string): readonly string[] => [`FailureTarget ${reason}`, `Failed ${reason}`];

/** Seconds between the creations of a Job's pods. */
function gaps(pods: readonly Pod[]): readonly number[] {
  const times = pods.map((pod) => Date.parse(pod.metadata.creationTimestamp) / 1000).sort((one, other) => one - other);
  return times.slice(1).map((time, index) => time - (times[index] ?? 0));
}

describe('a Job', () => {
  let lab: ControllerLab;
  beforeAll(() => {
    lab = controllerLab();
    lab.createJob('work', { completions: 3, parallelism: 2 }, 'sleep 2');
    lab.createJob('fails', { backoffLimit: 2 }, 'exit 3');
    lab.createJob('slow', { activeDeadlineSeconds: 6 }, 'sleep 600');
    lab.createJob(
      'indexed',
      { completionMode: 'Indexed', completions: 4, parallelism: 3 },
      'echo index $JOB_COMPLETION_INDEX; sleep 2',
    );
    const perIndex = { completionMode: 'Indexed', completions: 3, parallelism: 3, backoffLimitPerIndex: 1 } as const;
    lab.createJob('one-bad', perIndex, 'test $JOB_COMPLETION_INDEX != 1');
    const rule = { action: 'FailJob', onExitCodes: { containerName: 'c', operator: 'In', values: [42] } };
    lab.createJob('policy', { podFailurePolicy: { rules: [rule] } }, 'exit 42');
    const first = { rules: [{ succeededIndexes: '0' }] };
    const leader = { completionMode: 'Indexed', completions: 3, parallelism: 3, successPolicy: first } as const;
    lab.createJob('leader', leader, 'case $JOB_COMPLETION_INDEX in 0) sleep 3;; *) sleep 300;; esac');
    lab.createJob('paused', { suspend: true }, 'sleep 2');
    lab.createJob('foreign', { managedBy: 'example.com/queue' }, 'sleep 2');
    lab.run(100);
  });

  test('runs pods until enough have succeeded, and then completes', () => {
    expect(lab.status('work')).toMatchObject({ succeeded: 3, ready: 0, terminating: 0, uncountedTerminatedPods: {} });
    expect(lab.conditions('work')).toEqual(completed);
    expect(lab.pods('work')).toHaveLength(3);
    expect(lab.events('work')).toEqual(['SuccessfulCreate', 'SuccessfulCreate', 'SuccessfulCreate', 'Completed']);
  });

  test('replaces failed pods after 10 s and 20 s, until it reaches its back-off limit', () => {
    expect(lab.status('fails')).toMatchObject({ failed: 3 });
    expect(lab.conditions('fails')).toEqual(failedWith('BackoffLimitExceeded'));
    const [first = 0, second = 0, ...others] = gaps(lab.pods('fails'));
    expect(others).toEqual([]);
    expect(first).toBeGreaterThanOrEqual(10);
    expect(first).toBeLessThan(16);
    expect(second).toBeGreaterThanOrEqual(20);
    expect(second).toBeLessThan(26);
  });

  test('deletes its pods and fails when it is active for too long', () => {
    expect(lab.conditions('slow')).toEqual(failedWith('DeadlineExceeded'));
    expect(lab.pods('slow')).toHaveLength(0);
    expect(lab.events('slow')).toEqual(['SuccessfulCreate', 'SuccessfulDelete', 'DeadlineExceeded']);
  });

  test('gives each pod its index, if it is indexed', () => {
    expect(lab.status('indexed')).toMatchObject({ succeeded: 4, completedIndexes: '0-3' });
    for (const { metadata, spec } of lab.pods('indexed')) {
      const index = metadata.annotations?.['batch.kubernetes.io/job-completion-index'];
      expect(metadata.labels?.['batch.kubernetes.io/job-completion-index']).toBe(index);
      expect(metadata.name).toMatch(new RegExp(`^indexed-${index}-[a-z0-9]{5}$`));
      expect(spec.hostname).toBe(`indexed-${index}`);
    }
  });

  test('fails with its failed indexes after all others have succeeded', () => {
    expect(lab.status('one-bad')).toMatchObject({
      completedIndexes: '0,2',
      failedIndexes: '1',
      succeeded: 2,
      failed: 2,
    });
    expect(lab.conditions('one-bad')).toEqual(failedWith('FailedIndexes'));
  });

  test('fails at once if a rule of its failure policy says so', () => {
    expect(lab.conditions('policy')).toEqual(failedWith('PodFailurePolicy'));
    const [pod] = lab.pods('policy');
    const message = `Container c for pod default/${pod?.metadata.name} failed with exit code 42 matching FailJob rule at index 0`;
    expect(lab.status('policy')?.conditions?.at(-1)?.message).toBe(message);
  });

  test('ends its other pods as soon as its success policy is met', () => {
    expect(lab.status('leader')).toMatchObject({ succeeded: 1, completedIndexes: '0' });
    expect(lab.conditions('leader')).toEqual(['SuccessCriteriaMet SuccessPolicy', 'Complete SuccessPolicy']);
    expect(lab.pods('leader')).toHaveLength(1);
  });

  test('is left alone if another controller manages it', () => {
    expect(lab.status('foreign')).toEqual({});
    expect(lab.pods('foreign')).toHaveLength(0);
  });

  test('creates no pods while it is suspended, and starts again when it is resumed', () => {
    expect(lab.conditions('paused')).toEqual(['Suspended JobSuspended']);
    expect(lab.status('paused')?.startTime).toBeUndefined();
    const suspend = (value: boolean): void => lab.ask('PATCH', `${jobsPath}/paused`, { spec: { suspend: value } });
    suspend(false);
    lab.run(1);
    const started = lab.status('paused')?.startTime;
    expect(lab.pods('paused')).toHaveLength(1);
    suspend(true);
    lab.run(8);
    expect(lab.status('paused')).toMatchObject({ terminating: 0, ready: 0 });
    expect(lab.pods('paused')).toHaveLength(0);
    suspend(false);
    lab.run(20);
    expect(lab.conditions('paused')).toEqual(completed);
    expect(lab.status('paused')?.startTime).not.toBe(started);
    expect(lab.status('paused')?.failed).toBeUndefined();
    expect(lab.events('paused')).toEqual(
      expect.arrayContaining(['Suspended', 'Resumed', 'SuccessfulDelete', 'Completed']),
    );
  });

  test('grows and shrinks, if it is indexed', () => {
    lab.createJob('elastic', { completionMode: 'Indexed', completions: 2, parallelism: 2 }, 'sleep 15');
    lab.run(5);
    lab.ask('PATCH', `${jobsPath}/elastic`, { spec: { completions: 4, parallelism: 4 } });
    lab.run(5);
    expect(lab.status('elastic')).toMatchObject({ active: 4 });
    lab.ask('PATCH', `${jobsPath}/elastic`, { spec: { completions: 1, parallelism: 1 } });
    lab.run(30);
    expect(lab.status('elastic')).toMatchObject({ succeeded: 1, completedIndexes: '0' });
    expect(lab.conditions('elastic')).toEqual(completed);
  });

  test('leaves pods without a finalizer behind when it is deleted with the policy Orphan', () => {
    lab.createJob('orphaning', { parallelism: 2 }, 'sleep 20');
    lab.run(4);
    lab.ask('DELETE', `${jobsPath}/orphaning`, { propagationPolicy: 'Orphan' });
    lab.run(4);
    expect(lab.status('orphaning')).toBeUndefined();
    expect(lab.pods('orphaning').map(({ metadata }) => metadata.finalizers ?? [])).toEqual([[], []]);
  });

  test('takes its pods with it when it is deleted in the background', () => {
    lab.createJob('deleted', { parallelism: 2 }, 'sleep 20');
    lab.run(4);
    lab.ask('DELETE', `${jobsPath}/deleted`, { propagationPolicy: 'Background' });
    lab.run(10);
    expect(lab.pods('deleted')).toHaveLength(0);
  });

  test('counts each pod once, whenever the controller manager is restarted', () => {
    lab.createJob('steady', { completions: 12, parallelism: 4 }, 'sleep 3');
    for (const pauseMs of [130, 900, 1400, 2050, 2700, 1010, 40, 1990]) {
      lab.run(pauseMs / 1000);
      lab.cluster.apply({ type: 'kill', process: 'kube-controller-manager' });
      lab.cluster.apply({ type: 'restart', process: 'kube-controller-manager' });
    }
    lab.run(60);
    expect(lab.status('steady')).toMatchObject({ succeeded: 12, uncountedTerminatedPods: {} });
    expect(lab.pods('steady')).toHaveLength(12);
    expect(lab.conditions('steady')).toEqual(completed);
  });
});

test('a Job lets the cluster be idle while it waits to replace a failed pod', () => {
  const lab = controllerLab();
  lab.createJob('retried', { backoffLimit: 1 }, 'exit 1');
  const startUs = lab.cluster.nowUs;
  expect(lab.cluster.runToIdle(9_000_000)).toBe(true);
  expect(lab.cluster.nowUs - startUs).toBeLessThan(9_000_000);
  expect(lab.pods('retried')).toHaveLength(1);
  lab.run(12);
  expect(lab.pods('retried')).toHaveLength(2);
});
