// Summarises a pod or a workload: its state, what it needs, and the Services in front of it.
import type { CronJob } from '../../../api/batch/cron-job/types.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import type { Service } from '../../../api/core/service/types.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { matchesSelector } from '../../../api/shared/selectors/selector.ts';
import { workloadOf } from '../../../manifests/application/workload.ts';
import { createListIndex } from '../list-index.ts';
import { healthyState } from '../outcome.ts';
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
  const needs = source
    .application()
    .linksOf(object)
    .flatMap(({ role, targets }) => (role === 'needs' ? targets : []))
    .filter(({ kind }) => NEEDED_KINDS.includes(kind));
  const mounted = new Set(object.kind === 'StatefulSet' ? allPodsOf(source, object).flatMap(claimsOf) : []);
  const isSpare = ({ kind, metadata }: KubeObject): boolean =>
    object.kind === 'StatefulSet' && kind === 'PersistentVolumeClaim' && !mounted.has(metadata.name);
  const [used, spare] = [needs.filter((each) => !isSpare(each)), needs.filter(isSpare)];
  const images = (spec?.containers ?? []).flatMap(({ image }) => image ?? []);
  const content = object.kind === 'CronJob' ? `the schedule ${(object as CronJob).spec.schedule}` : named('image', images);
  return {
    state: healthyState(object, source) ?? `has ${content}`,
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
