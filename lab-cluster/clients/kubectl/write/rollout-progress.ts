// Says how far the rollout of a Deployment, DaemonSet or StatefulSet is, in the sentences of `kubectl rollout status`.
// Models pkg/polymorphichelpers/rollout_status.go.
import type { DaemonSet } from '../../../api/apps/daemon-set/types.ts';
import type { Deployment } from '../../../api/apps/deployment/types.ts';
import type { StatefulSet } from '../../../api/apps/stateful-set/types.ts';

export type Workload = Deployment | DaemonSet | StatefulSet;

export interface Progress {
  readonly state: 'waiting' | 'done' | 'failed';
  readonly text: string;
}

const REVISION = 'deployment.kubernetes.io/revision';

const waiting = (text: string): Progress => ({ state: 'waiting', text: `${text}...` });
const failed = (text: string): Progress => ({ state: 'failed', text });
const ONLY_ROLLING = failed('rollout status is only available for RollingUpdate strategy type');

/** `revision` is the revision that a Deployment must have, or 0 for any. */
export function progressOf(workload: Workload, revision = 0): Progress {
  const isObserved = (workload.metadata.generation ?? 0) <= (workload.status.observedGeneration ?? 0);
  if (workload.kind === 'Deployment') {
    const running = Number(workload.metadata.annotations?.[REVISION] ?? 0);
    if (revision > 0 && revision !== running)
      return failed(`desired revision (${revision}) is different from the running revision (${running})`);
    return isObserved ? ofDeployment(workload) : waiting('Waiting for deployment spec update to be observed');
  }
  if (workload.spec.updateStrategy?.type !== 'RollingUpdate') return ONLY_ROLLING;
  if (workload.kind === 'DaemonSet')
    return isObserved ? ofDaemonSet(workload) : waiting('Waiting for daemon set spec update to be observed');
  return isObserved ? ofStatefulSet(workload) : waiting('Waiting for statefulset spec update to be observed');
}

function ofDeployment({ metadata, spec, status }: Deployment): Progress {
  const { updatedReplicas: updated = 0, replicas = 0, availableReplicas: available = 0, conditions = [] } = status;
  const subject = `deployment "${metadata.name}"`;
  const start = `Waiting for ${subject} rollout to finish:`;
  if (conditions.some(({ reason }) => reason === 'ProgressDeadlineExceeded'))
    return failed(`${subject} exceeded its progress deadline`);
  if (updated < (spec.replicas ?? 1))
    return waiting(`${start} ${updated} out of ${spec.replicas} new replicas have been updated`);
  if (replicas > updated) return waiting(`${start} ${replicas - updated} old replicas are pending termination`);
  if (available < updated) return waiting(`${start} ${available} of ${updated} updated replicas are available`);
  return { state: 'done', text: `${subject} successfully rolled out` };
}

function ofDaemonSet({ metadata, status }: DaemonSet): Progress {
  const {
    updatedNumberScheduled: updated = 0,
    desiredNumberScheduled: desired,
    numberAvailable: available = 0,
  } = status;
  const subject = `daemon set "${metadata.name}"`;
  const start = `Waiting for ${subject} rollout to finish:`;
  if (updated < desired) return waiting(`${start} ${updated} out of ${desired} new pods have been updated`);
  if (available < desired) return waiting(`${start} ${available} of ${desired} updated pods are available`);
  return { state: 'done', text: `${subject} successfully rolled out` };
}

function ofStatefulSet({ spec, status }: StatefulSet): Progress {
  const {
    readyReplicas: ready = 0,
    updatedReplicas: updated = 0,
    currentReplicas = 0,
    currentRevision,
    updateRevision,
  } = status;
  const replicas = spec.replicas ?? 1;
  if (ready < replicas) return waiting(`Waiting for ${replicas - ready} pods to be ready`);
  const rolling = spec.updateStrategy?.rollingUpdate;
  if (rolling !== undefined) {
    const wanted = replicas - (rolling.partition ?? replicas);
    if (updated < wanted)
      return waiting(
        `Waiting for partitioned roll out to finish: ${updated} out of ${wanted} new pods have been updated`,
      );
    return { state: 'done', text: `partitioned roll out complete: ${updated} new pods have been updated...` };
  }
  if (updateRevision !== currentRevision)
    return waiting(`waiting for statefulset rolling update to complete ${updated} pods at revision ${updateRevision}`);
  return {
    state: 'done',
    text: `statefulset rolling update complete ${currentReplicas} pods at revision ${currentRevision}...`,
  };
}
