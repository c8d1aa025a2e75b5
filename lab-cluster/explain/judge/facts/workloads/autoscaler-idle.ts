// Why does an autoscaler not scale? Its metrics are missing, or it has reached its limit.
import type { Deployment } from '../../../../api/apps/deployment/types.ts';
import type { HorizontalPodAutoscaler } from '../../../../api/autoscaling/horizontal-pod-autoscaler/types.ts';
import { findKind } from '../../../../api/registry.ts';
import type { Condition, KubeObject } from '../../../../api/shared/object/object.ts';
import { nameIn, reports } from '../../kubernetes-messages.ts';
import { REPLICATED_KINDS } from '../../owned-pods.ts';
import { defineQuestion, type Finding, type WhySource } from '../../question.ts';
import { citing } from '../../request/reason.ts';
import { autoscalerCauses } from '../../wording/autoscaler-idle.ts';
import { inState, passedOn } from '../../wording/shared.ts';

export const autoscalerIdle = defineQuestion<HorizontalPodAutoscaler>({
  kinds: ['HorizontalPodAutoscaler'],
  cause: 'autoscaler-idle',
  answer(autoscaler, source) {
    const { spec, status } = autoscaler;
    // After a conflict, the next pass writes again.
    const failed = status.conditions?.find(
      ({ type, status: value, message = '' }) =>
        (type === 'AbleToScale' || type === 'ScalingActive') &&
        value === 'False' &&
        !reports(message, 'write-conflict'),
    );
    const { kind, name } = spec.scaleTargetRef;
    const targets = source.list<Deployment>(findKind(kind.toLowerCase())?.plural ?? '', autoscaler.metadata.namespace);
    const target = targets.find(({ metadata }) => metadata.name === name);
    if (target?.spec.replicas === 0 && !wakesTarget(autoscaler))
      return { ...autoscalerCauses.targetAtZero({ kind, name }), ...citing(target, ['spec', 'replicas']) };
    if (failed === undefined) return limited(autoscaler);
    if (reports(failed.message, 'no-metrics-server'))
      return { ...withoutMetrics(failed, target, source), cause: 'no-controller' };
    return withoutMetrics(failed, target, source);
  },
});

/** The autoscaler itself has removed all pods, and adds some when a metric rises. */
function wakesTarget({ spec, status: { conditions = [] } }: HorizontalPodAutoscaler): boolean {
  if (conditions.some(({ reason }) => reason === 'ScalingDisabled')) return false;
  const scaled = conditions.find(({ type }) => type === 'ScaledToZero');
  return scaled === undefined ? spec.minReplicas === 0 : scaled.status === 'True';
}

/** The model reports a template without the request, and a second autoscaler. An earlier question has asked it. */
function withoutMetrics(
  { reason = '', message: whole = reason }: Condition,
  target: Deployment | undefined,
  source: WhySource,
): Finding {
  const message = whole.replace(/^the HPA was unable to compute the replica count: /, '');
  if (reports(message, 'metrics-api-unknown')) return autoscalerCauses.noMetricsServer();
  const { around } = source.application();
  const name = nameIn(message, 'pod-without-request') ?? '';
  const [pod] = target === undefined ? [] : around.named({ kind: 'Pod', name, namespace: target.metadata.namespace });
  if (target === undefined || pod === undefined) return autoscalerCauses.reported({ reason, message });
  const owner = around.topOwner(pod);
  const isOwn = owner.metadata.uid === around.topOwner(target).metadata.uid;
  return isOwn
    ? autoscalerCauses.ownPodWithoutRequest({ message, target })
    : autoscalerCauses.foreignPod({ message, target, owner });
}

function limited(autoscaler: HorizontalPodAutoscaler): Finding | undefined {
  const limit = autoscaler.status.conditions?.find(({ type }) => type === 'ScalingLimited');
  if (limit?.status !== 'True' || limit.reason !== 'TooManyReplicas') return undefined;
  return { ...autoscalerCauses.atMaximum(autoscaler.spec), ...citing(autoscaler, ['spec', 'maxReplicas']) };
}

/** A workload with all its pods still does not follow its load if its autoscaler has a problem. */
export const workloadUnscaled = defineQuestion({
  kinds: REPLICATED_KINDS,
  cause: 'autoscaler-idle',
  answer(workload, source, ask) {
    const own = autoscalerOf(workload, source);
    const found = own && ask(own);
    return own && found && inState('unscaled', passedOn(found, own));
  },
});

export function autoscalerOf({ kind, metadata }: KubeObject, source: WhySource): HorizontalPodAutoscaler | undefined {
  const autoscalers = source.list<HorizontalPodAutoscaler>('horizontalpodautoscalers', metadata.namespace);
  return autoscalers.find(
    ({ spec }) => spec.scaleTargetRef.kind === kind && spec.scaleTargetRef.name === metadata.name,
  );
}
