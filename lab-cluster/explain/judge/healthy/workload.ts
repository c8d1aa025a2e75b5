// Summarises a pod or a workload: its state, what it needs, and the Services in front of it.
import type { CronJob } from '../../../api/batch/cron-job/types.ts';
import { trueCondition } from '../../../api/batch/job/finished.ts';
import type { Job } from '../../../api/batch/job/types.ts';
import { isPodReady } from '../../../api/core/pod/readiness.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import type { Service } from '../../../api/core/service/types.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { matchesSelector } from '../../../api/shared/selectors/selector.ts';
import { counted } from '../../../base/text/phrases.ts';
import { workloadOf } from '../../../manifests/application/workload.ts';
import { workloadCounts } from '../../view-model/workload-counts.ts';
import { absentKubelet } from '../facts/absent-component.ts';
import { createListIndex } from '../list-index.ts';
import { linkedObjects } from '../mistakes.ts';
import { allPodsOf } from '../owned-pods.ts';
import type { WhySource } from '../question.ts';
import { named, type Summary, titles } from './summary.ts';

const NEEDED_KINDS = ['ConfigMap', 'Secret', 'PersistentVolumeClaim'];

const withFirstLabel = createListIndex<Service>(({ spec }) => Object.entries(spec.selector ?? {})[0]?.join('='));

export function workloadSummary(object: KubeObject, source: WhySource): Summary {
  const { labels = {}, spec } = workloadOf(object) ?? {};
  const services = Object.entries(labels)
    .flatMap((label) => withFirstLabel(source.list('services', object.metadata.namespace), label.join('=')))
    .filter((service) => matchesSelector({ matchLabels: service.spec.selector ?? {} }, labels));
  const needs = linkedObjects(object, 'needs', source.application()).filter(({ kind }) => NEEDED_KINDS.includes(kind));
  const mounted = new Set(object.kind === 'StatefulSet' ? allPodsOf(source, object).flatMap(claimsOf) : []);
  const isSpare = ({ kind, metadata }: KubeObject): boolean =>
    object.kind === 'StatefulSet' && kind === 'PersistentVolumeClaim' && !mounted.has(metadata.name);
  const [used, spare] = [needs.filter((each) => !isSpare(each)), needs.filter(isSpare)];
  const images = (spec?.containers ?? []).flatMap(({ image }) => image ?? []);
  const content =
    object.kind === 'CronJob' ? `the schedule ${(object as CronJob).spec.schedule}` : named('image', images);
  return {
    state: stateOf(object, source) ?? `has ${content}`,
    facts: [
      used.length > 0 && `It uses ${titles(used)}`,
      spare.length > 0 &&
        `None of its pods mounts ${titles(spare)}. By default a claim outlasts its pod, and a later pod finds the old data`,
      services.length > 0 && `It is selected by ${titles(services)}`,
    ],
  };
}

function claimsOf({ spec }: Pod): readonly string[] {
  return (spec.volumes ?? []).flatMap(({ persistentVolumeClaim }) => persistentVolumeClaim?.claimName ?? []);
}

/** Undefined if its status tells nothing. */
function stateOf(object: KubeObject, source: WhySource): string | undefined {
  if (object.kind === 'Pod') return podState(object as Pod, source);
  if (object.kind === 'Job') return jobState(object as Job);
  if (object.kind === 'CronJob') {
    const { spec, status } = object as CronJob;
    return status.lastSuccessfulTime === undefined
      ? undefined
      : `has run successfully, and its schedule is ${spec.schedule}`;
  }
  const { wanted, ready } = workloadCounts(object);
  return wanted === 0 ? 'is scaled to 0 pods' : `has ${ready} of ${counted(wanted, 'pod')} ready`;
}

function podState(pod: Pod, source: WhySource): string | undefined {
  if (pod.status.phase === 'Succeeded') return 'has completed';
  if (!isPodReady(pod)) return undefined;
  return absentKubelet(source, pod.spec.nodeName ?? '') === undefined
    ? 'is running and ready'
    : 'was ready when its kubelet last reported';
}

function jobState(job: Job): string | undefined {
  const { succeeded = 0, active = 0 } = job.status;
  if (trueCondition(job, 'Complete') === undefined)
    return active === 0 ? undefined : `is running ${counted(active, 'pod')}`;
  return succeeded === 0 ? 'is complete' : `is complete: ${counted(succeeded, 'pod')} succeeded`;
}
