// What a learner can do to a workload from its card. Each is an ordinary input.
import { ACTION_NAMES } from '../../../base/text/object-actions.ts';
import { keyOf } from '../../../api/shared/object/object.ts';
import type { CardAction } from '../../../pictures/inside/box-types.ts';
import { strategyHold } from '../../judge/revisions/pod-revision.ts';
import { restartHarm } from '../../view-model/deletion-harm.ts';
import { workloadCounts } from '../../view-model/workload-counts.ts';
import { deleteAction } from '../pod/point/situation.ts';
import { isCounted, type Situation } from './situation.ts';

const CHANGE_CAUSE = 'kubernetes.io/change-cause';

export function patchAction(
  { workload: { apiVersion, kind, metadata } }: Situation,
  label: string,
  effect: string,
  body: unknown,
): CardAction {
  const path = `/apis/${apiVersion}/namespaces/${metadata.namespace}/${kind.toLowerCase()}s/${metadata.name}`;
  return { label, effect, icon: 'run', requests: [{ method: 'PATCH', path, body }] };
}

/** It takes a pod that holds up an update, if there is one. */
export function deletionAction({ pods, workload }: Situation): CardAction | undefined {
  const active = pods.filter(isCounted);
  const old = active.filter(({ member }) => member.isOld);
  const held =
    old.find(({ member }) => member.state === 'failing' || member.state === 'waiting') ??
    (strategyHold(workload) === 'on-delete' ? old.at(-1) : undefined);
  const pod = (held ?? active.at(-1))?.pod;
  if (pod === undefined) return undefined;
  const cardAction = deleteAction({ pod, owner: workload });
  const effect =
    workload.kind === 'Job'
      ? 'Delete the pod. Its work is lost, and the Job may count it as a failure.'
      : cardAction.effect;
  return { ...cardAction, label: 'Delete a pod', effect: `${pod.metadata.name}: ${effect}` };
}

/** To the revision that the judge knows to have worked, or else to the one before. */
export function undoAction(situation: Situation): CardAction | undefined {
  const { revisions, why, workload } = situation;
  const [step] = why?.remedy?.steps ?? [];
  const goal = step?.do === 'roll-back' ? revisions.find(({ number }) => number === step.revision) : revisions[1];
  if (goal === undefined || strategyHold(workload) === 'paused' || why?.cause?.name === 'pod-outdated')
    return undefined;
  const cardAction = patchAction(
    situation,
    ACTION_NAMES.undoRollout,
    `Returns to the template of revision ${goal.number}, like kubectl rollout undo. Your file stays as it is.`,
    {
      metadata: { annotations: { [CHANGE_CAUSE]: goal.record.metadata.annotations?.[CHANGE_CAUSE] ?? null } },
      spec: { template: { ...goal.template, $patch: 'replace' } },
    },
  );
  return { ...cardAction, icon: 'undo' };
}

export function restartAction(situation: Situation): CardAction | undefined {
  const { source, workload, pods } = situation;
  if (pods.length === 0 || strategyHold(workload) !== undefined) return undefined;
  const annotations = { 'kubectl.kubernetes.io/restartedAt': source.calendar.timestamp(source.nowUs) };
  const harm = restartHarm(workload) === 'downtime' ? ' This causes downtime.' : '';
  return patchAction(
    situation,
    ACTION_NAMES.restartWorkload,
    `Replaces all pods, like kubectl rollout restart.${harm}`,
    {
      spec: { template: { metadata: { annotations } } },
    },
  );
}

export function scaleAction(situation: Situation): CardAction {
  const replicas = workloadCounts(situation.workload).wanted + 1;
  return {
    ...patchAction(situation, `Scale to ${replicas}`, `Sets spec.replicas to ${replicas}.`, { spec: { replicas } }),
    icon: 'plus',
  };
}

export function suspensionAction(situation: Situation, label: 'Suspend' | 'Resume'): CardAction {
  const suspend = label === 'Suspend';
  return {
    ...patchAction(situation, label, `Sets spec.suspend to ${suspend}.`, { spec: { suspend } }),
    icon: suspend ? 'pause' : 'run',
  };
}

export function trafficAction({ source, service }: Situation): CardAction | undefined {
  if (service?.spec.ports?.some(({ protocol = 'TCP' }) => protocol === 'TCP') !== true) return undefined;
  const target = `services/${keyOf(service)}`;
  if (source.hasTraffic(target)) return { label: ACTION_NAMES.stopTraffic, traffic: { action: 'stop', target } };
  const effect = `Sends steady requests to Service ${service.metadata.name}. If it has no outside address, a new Deployment sends them.`;
  return { label: ACTION_NAMES.sendTraffic, effect, traffic: { action: 'start', target } };
}
