// Describes the kinds that create pods.
import type { Release } from '../../../api/shared/releases/release.ts';
import { humanDuration } from '../../../api/shared/time/age.ts';
import { parseDateMs } from '../../../base/sim/parse-date.ts';
import { isEqual } from '../values.ts';
import { type Describer, type Lines, type Reading, readList } from './describer.ts';
import type { Fields } from './fields.ts';
import {
  column,
  conditionReasons,
  controlledBy,
  controller,
  created,
  dateText,
  head,
  indented,
  labelsAndAnnotations,
  names,
  optional,
  pairs,
  section,
  selectorOf,
} from './lines.ts';
import { podTemplateLines } from './pod.ts';

export const workloadDescribers: readonly Describer[] = [
  {
    kind: 'Deployment',
    *lines(deployment, _, release) {
      const [spec, status] = [deployment.at('spec'), deployment.at('status')];
      const sets = yield* owned('replicasets', deployment);
      const current = sets.find((set) => hasTemplate(set, spec.at('template')));
      const rolling = spec.at('strategy.rollingUpdate');
      return [
        ...names(deployment),
        created(deployment),
        ...labelsAndAnnotations(deployment),
        `Selector:\t${selectorOf(spec, 'selector')}`,
        `Replicas:\t${spec.number('replicas')} desired | ${status.number('updatedReplicas')} updated | ${status.number('replicas')} total | ` +
          `${status.number('availableReplicas')} available | ${status.number('unavailableReplicas')} unavailable`,
        `StrategyType:\t${spec.text('strategy.type')}`,
        `MinReadySeconds:\t${spec.number('minReadySeconds')}`,
        ...(rolling.value === undefined
          ? []
          : [
              `RollingUpdateStrategy:\t${rolling.text('maxUnavailable')} max unavailable, ${rolling.text('maxSurge')} max surge`,
            ]),
        ...podTemplateLines(spec.at('template'), release),
        ...conditionReasons(deployment),
        ...(sets.length === 0
          ? []
          : [
              `OldReplicaSets:\t${setNames(sets.filter((set) => set !== current))}`,
              `NewReplicaSet:\t${setNames(current ? [current] : [])}`,
            ]),
      ];
    },
  },
  {
    kind: 'ReplicaSet',
    lines: (set, _, release) => replicaLines(set, release, selectorOf(set, 'spec.selector'), controlledBy(set)),
  },
  {
    kind: 'ReplicationController',
    lines: (set, _, release) => replicaLines(set, release, pairs(set, 'spec.selector').join(',') || '<none>', []),
  },
  {
    kind: 'StatefulSet',
    *lines(set, _, release) {
      const claims = set.list('spec.volumeClaimTemplates').flatMap(claimTemplateLines);
      const policy = (title: string, path: string): Lines =>
        release.has('DescribeStatefulSetPolicies') ? optional(title, set.text(`spec.${path}`)) : [];
      return [
        ...names(set),
        created(set),
        `Selector:\t${selectorOf(set, 'spec.selector')}`,
        ...labelsAndAnnotations(set),
        ...policy('Service Name', 'serviceName'),
        ...policy('Pod Management Policy', 'podManagementPolicy'),
        `Replicas:\t${set.number('spec.replicas')} desired | ${set.number('status.replicas')} total`,
        `Update Strategy:\t${set.text('spec.updateStrategy.type')}`,
        ...optional('  Partition', set.text('spec.updateStrategy.rollingUpdate.partition')),
        ...optional('  MaxUnavailable', set.text('spec.updateStrategy.rollingUpdate.maxUnavailable')),
        ...section('Persistent Volume Claim Retention Policy', [
          ...policy('WhenDeleted', 'persistentVolumeClaimRetentionPolicy.whenDeleted'),
          ...policy('WhenScaled', 'persistentVolumeClaimRetentionPolicy.whenScaled'),
        ]),
        yield* podPhases(set),
        ...podTemplateLines(set.at('spec.template'), release),
        ...(claims.length === 0 ? ['Volume Claims:\t<none>'] : ['Volume Claims:', ...indented(claims)]),
      ];
    },
  },
  {
    kind: 'DaemonSet',
    *lines(set, _, release) {
      return [
        ...names(set),
        `Selector:\t${selectorOf(set, 'spec.selector')}`,
        `Node-Selector:\t${pairs(set, 'spec.template.spec.nodeSelector').join(',') || '<none>'}`,
        ...labelsAndAnnotations(set),
        `Desired Number of Nodes Scheduled: ${set.number('status.desiredNumberScheduled')}`,
        `Current Number of Nodes Scheduled: ${set.number('status.currentNumberScheduled')}`,
        `Number of Nodes Scheduled with Up-to-date Pods: ${set.number('status.updatedNumberScheduled')}`,
        `Number of Nodes Scheduled with Available Pods: ${set.number('status.numberAvailable')}`,
        `Number of Nodes Misscheduled: ${set.number('status.numberMisscheduled')}`,
        yield* podPhases(set),
        ...podTemplateLines(set.at('spec.template'), release),
      ];
    },
  },
  {
    kind: 'Job',
    lines(job, _, release) {
      const [spec, status] = [job.at('spec'), job.at('status')];
      const [start, end] = [status.text('startTime'), status.text('completionTime')];
      const ready = status.has('ready') ? ` (${status.number('ready')} Ready)` : '';
      return [
        ...names(job),
        `Selector:\t${selectorOf(spec, 'selector')}`,
        ...labelsAndAnnotations(job),
        ...controlledBy(job),
        ...optional('Parallelism', spec.text('parallelism')),
        `Completions:\t${spec.text('completions', '<unset>')}`,
        ...optional('Completion Mode', spec.text('completionMode')),
        ...optional('Suspend', spec.text('suspend')),
        ...optional('Backoff Limit', spec.text('backoffLimit')),
        ...optional('TTL Seconds After Finished', spec.text('ttlSecondsAfterFinished')),
        ...optional('Start Time', start && dateText(start)),
        ...optional('Completed At', end && dateText(end)),
        ...optional('Duration', start && end && humanDuration((parseDateMs(end) - parseDateMs(start)) * 1000)),
        ...optional('Active Deadline Seconds', seconds(spec, 'activeDeadlineSeconds')),
        `Pods Statuses:\t${status.number('active')} Active${ready} / ${status.number('succeeded')} Succeeded / ${status.number('failed')} Failed`,
        ...(spec.text('completionMode') === 'Indexed'
          ? [`Completed Indexes:\t${status.text('completedIndexes', '<none>')}`]
          : []),
        ...podTemplateLines(spec.at('template'), release),
      ];
    },
  },
  {
    kind: 'CronJob',
    lines(cronJob, _, release) {
      const [spec, job] = [cronJob.at('spec'), cronJob.at('spec.jobTemplate.spec')];
      const last = cronJob.text('status.lastScheduleTime');
      return [
        ...head(cronJob),
        `Schedule:\t${spec.text('schedule')}`,
        `Concurrency Policy:\t${spec.text('concurrencyPolicy')}`,
        `Suspend:\t${spec.flag('suspend') ? 'True' : 'False'}`,
        ...(release.has('DescribeMoreFields') ? [`Time Zone:\t${spec.text('timeZone', '<unset>')}`] : []),
        `Successful Job History Limit:\t${spec.text('successfulJobsHistoryLimit', '<unset>')}`,
        `Failed Job History Limit:\t${spec.text('failedJobsHistoryLimit', '<unset>')}`,
        `Starting Deadline Seconds:\t${seconds(spec, 'startingDeadlineSeconds') || '<unset>'}`,
        `Selector:\t${job.has('selector') ? selectorOf(job, 'selector') : '<unset>'}`,
        `Parallelism:\t${job.text('parallelism', '<unset>')}`,
        `Completions:\t${job.text('completions', '<unset>')}`,
        ...optional('Active Deadline Seconds', seconds(job, 'activeDeadlineSeconds')),
        ...podTemplateLines(job.at('template'), release),
        `Last Schedule Time:\t${last === '' ? '<unset>' : dateText(last)}`,
        `Active Jobs:\t${
          cronJob
            .list('status.active')
            .map((active) => active.text('name'))
            .join(', ') || '<none>'
        }`,
      ];
    },
  },
];

function* replicaLines(set: Fields, release: Release, selector: string, owner: Lines): Reading<Lines> {
  return [
    ...names(set),
    `Selector:\t${selector}`,
    ...labelsAndAnnotations(set),
    ...owner,
    `Replicas:\t${set.number('status.replicas')} current / ${set.number('spec.replicas')} desired`,
    yield* podPhases(set),
    ...podTemplateLines(set.at('spec.template'), release),
    ...conditionReasons(set),
  ];
}

function* owned(plural: string, owner: Fields): Reading<readonly Fields[]> {
  return (yield* readList(plural, owner.namespace)).filter(
    (object) => controller(object)?.text('uid') === owner.text('metadata.uid'),
  );
}

function* podPhases(owner: Fields): Reading<string> {
  const pods = yield* owned('pods', owner);
  const count = (phase: string): number => pods.filter((pod) => pod.text('status.phase') === phase).length;
  return `Pods Status:\t${count('Running')} Running / ${count('Pending')} Waiting / ${count('Succeeded')} Succeeded / ${count('Failed')} Failed`;
}

/** The ReplicaSet's template has one more label, its hash. */
function hasTemplate(set: Fields, template: Fields): boolean {
  const comparable = (one: Fields): unknown =>
    JSON.parse(
      JSON.stringify([
        one.at('spec').value,
        one.entries('metadata.annotations'),
        one.entries('metadata.labels').filter(([key]) => key !== 'pod-template-hash'),
      ]),
    );
  return isEqual(comparable(set.at('spec.template')), comparable(template));
}

function setNames(sets: readonly Fields[]): string {
  return (
    sets
      .map((set) => `${set.name} (${set.number('status.replicas')}/${set.number('spec.replicas')} replicas created)`)
      .join(', ') || '<none>'
  );
}

function seconds(spec: Fields, path: string): string {
  return spec.has(path) ? `${spec.text(path)}s` : '';
}

function claimTemplateLines(claim: Fields): Lines {
  return [
    `Name:\t${claim.name}`,
    `StorageClass:\t${claim.text('spec.storageClassName')}`,
    ...column('Labels', pairs(claim, 'metadata.labels')),
    ...column('Annotations', pairs(claim, 'metadata.annotations')),
    `Capacity:\t${claim.text('spec.resources.requests.storage', '<default>')}`,
    `Access Modes:\t${claim.text('spec.accessModes', '[]')}`,
  ];
}
