// The sentences for what background.ts finds.
import type { HorizontalPodAutoscaler } from '../../../api/autoscaling/horizontal-pod-autoscaler/types.ts';
import type { CronJob } from '../../../api/batch/cron-job/types.ts';
import type { Taint } from '../../../api/core/node/types.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { counted, listed } from '../../../base/text/phrases.ts';
import { defineCauses, wordsOf } from '../diagnosis.ts';
import type { SkippedNode } from '../facts/workloads/workload-incomplete.ts';
import type { Finding } from '../question.ts';
import type { ChangedMount } from '../stale-content.ts';
import { quoted } from '../words.ts';
import { taintsText } from './shared.ts';
import { disruptionText } from './terminating.ts';
import { type QuotedEvent, warningText } from './unexplained.ts';

export const backgroundNotes = defineCauses({
  warned: ({ subject, warning }: { subject: KubeObject; warning: QuotedEvent }) => ({
    because: `${subject.kind} ${subject.metadata.name} recently had the warning ${warningText(warning)}, and kubelab does not know more`,
  }),
  fileAsVariable: ({ kind, name, key }: { kind: string; name: string; key: string }) => ({
    because: `With envFrom, the whole file ${key} of ${kind} ${name} becomes one variable. kubectl makes a key of each line only with --from-env-file`,
  }),
  emptySubPath: ({ mountPath }: { mountPath: string }) => ({
    because: `The mount at ${mountPath} is a folder, because the kubelet creates a missing subPath as a folder, never as a file`,
  }),
  refusedSubject: ({ found }: { found: Finding }) => ({
    because: `A recent request was refused: ${wordsOf(found).because}`,
  }),
  needsNewPod: ({ losesData }: { losesData: boolean }) => ({
    because: `Most of a pod cannot be changed, so a correction of its spec usually means that it must be deleted and created again${losesData ? '. That destroys the data in its temporary volumes' : ''}`,
  }),
  autoscaled({
    autoscaler: { metadata, spec },
    last,
  }: {
    autoscaler: HorizontalPodAutoscaler;
    last: string | undefined;
  }) {
    const range = `HorizontalPodAutoscaler ${metadata.name} sets its replicas, from ${spec.minReplicas ?? 1} to ${spec.maxReplicas}`;
    const change = last === undefined ? '' : `. Its last change was ${quoted(last)}`;
    return { because: `${range}, and overrides the number from a manifest or kubectl scale${change}` };
  },
  changedFiles: ({ origin, container, mount }: ChangedMount) => ({
    because:
      `${origin.kind} ${origin.metadata.name} changed after container ${container} started. The files in ${mount.mountPath} follow after ` +
      'a minute or two, but nothing restarts the program or makes it read them again',
  }),
  defaultResources: ({ annotation }: { annotation: string }) => ({
    because: `A LimitRange has added resources that the manifest does not set: ${quoted(annotation)}`,
  }),
  disrupted: ({ pod }: { pod: Pod }) => ({ because: `Its earlier pod ${pod.metadata.name} ${disruptionText(pod)}` }),
  restarted: ({ podName, found }: { podName: string; found: Finding }) => ({
    because: `Pod ${podName} ${wordsOf(found).state}: ${wordsOf(found).because}`,
  }),
  released: () => ({
    because:
      'It has the labels of a workload, but no owner, as after a change of its labels or --cascade=orphan. Nothing updates or replaces it',
  }),
  tainted: ({ name, taints }: { name: string; taints: readonly Taint[] }) => ({
    because: `It does not tolerate the taint ${taintsText(taints)} of ${name}. That keeps the scheduler from choosing the node, but evicts no pod`,
  }),
  relabelled: ({ name }: { name: string }) => ({
    because: `It does not match the labels of ${name}. It keeps running, but fails when the kubelet there restarts`,
  }),
  paused: () => ({ because: 'Its rollout is paused, so a change to its template would not reach the pods' }),
  sharedNode: ({ name }: { name: string | undefined }) => ({
    because: `All its pods run on ${name}. Kubernetes places a pod once, and does not move it when another node has room`,
  }),
  ownedSet: ({ ownerName, isEmpty }: { ownerName: string; isEmpty: boolean }) => ({
    because: `Deployment ${ownerName} sets its replicas${isEmpty ? ', and keeps old ReplicaSets for rollbacks, up to revisionHistoryLimit' : ''}`,
  }),
  skipsNodes({ skipped }: { skipped: readonly SkippedNode[] }) {
    const named = skipped.map(
      ({ name, taint }) =>
        `${name} (${taint ? `no toleration for ${taintsText([taint])}` : 'its labels do not match'})`,
    );
    return { because: `It starts no pod on ${listed(named)}` };
  },
  retried: ({ failed }: { failed: number }) => ({
    because: `It also counts ${counted(failed, 'pod')} that failed or did not finish`,
  }),
  ignoredFailuresDelay: ({ active, wanted }: { active: number; wanted: number }) => ({
    because: `It has ${active} of ${wanted} pods. A failure that podFailurePolicy ignores still delays new pods: by 10 s, and twice as long after each further one`,
  }),
  ranOnce({ ttl }: { ttl: number | undefined }) {
    const end =
      ttl === undefined
        ? 'Without ttlSecondsAfterFinished, it stays with its pods'
        : `It is deleted ${ttl} s after its end`;
    return { because: `Applying it again does not run it again. ${end}` };
  },
  runHeldBack: () => ({
    because: 'A run was delayed or skipped: the previous Job was still active, and concurrencyPolicy was Forbid',
  }),
  startingDeadline: ({ seconds }: { seconds: number }) => ({
    because: `It skips a run that cannot start within ${seconds} s of its time (startingDeadlineSeconds)`,
  }),
  overlapping: ({ active }: { active: number }) => ({
    because: `${active} of its Jobs are active at once. With concurrencyPolicy Allow, a run does not wait for the previous one`,
  }),
  noTimeZone: () => ({
    because: 'It has no timeZone, so its hours are those of the controller manager, which uses UTC here',
  }),
  deletesJobs({ cronJob: { spec } }: { cronJob: CronJob }) {
    const { successfulJobsHistoryLimit = 3, failedJobsHistoryLimit = 1, concurrencyPolicy } = spec;
    const replacing =
      concurrencyPolicy === 'Replace'
        ? '. With concurrencyPolicy Replace, a new run also deletes an unfinished one'
        : '';
    return {
      because: `It has deleted older Jobs with their pods. Its history limits keep ${successfulJobsHistoryLimit} successful and ${failedJobsHistoryLimit} failed${replacing}`,
    };
  },
});
