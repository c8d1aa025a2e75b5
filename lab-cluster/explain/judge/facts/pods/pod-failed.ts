// Why has a pod failed for good? It was evicted or too slow, or its containers ended with an error and may not restart.
import type { Pod } from '../../../../api/core/pod/types.ts';
import type { ObservedName } from '../../../../base/causes/catalogue.ts';
import { isSidecarOf } from '../../owned-pods.ts';
import { defineQuestion } from '../../question.ts';
import { failedPodCauses } from '../../wording/container-end.ts';
import { inState } from '../../wording/shared.ts';
import { lastReport } from '../unexplained.ts';
import { containerEnd } from './container-end.ts';

const CAUSES: Readonly<Record<string, ObservedName>> = {
  AppArmor: 'node-lacks-feature',
  DeadlineExceeded: 'deadline-exceeded',
  NodeAffinity: 'no-node',
  NodePorts: 'no-node',
  SysctlForbidden: 'node-lacks-feature',
};

export const podFailed = defineQuestion<Pod>({
  kinds: ['Pod'],
  cause: 'pod-failed',
  answer(pod, source) {
    const { status, metadata } = pod;
    if (status.phase !== 'Failed' || metadata.deletionTimestamp !== undefined) return undefined;
    if (status.reason) {
      const isReplaced =
        status.reason === 'Evicted' && metadata.ownerReferences?.some(({ controller }) => controller === true) === true;
      return {
        ...failedPodCauses.endedByKubelet({ reason: status.reason, isReplaced, message: status.message }),
        cause: CAUSES[status.reason] ?? 'pod-failed',
      };
    }
    // The kubelet stops the sidecars itself, and their exit codes never fail a pod.
    const statuses = [...(status.initContainerStatuses ?? []), ...(status.containerStatuses ?? [])];
    const failed = statuses.find(
      (each) => !isSidecarOf(pod, each.name) && (each.state?.terminated?.exitCode ?? 0) !== 0,
    );
    const end = failed?.state?.terminated;
    if (failed === undefined || end === undefined)
      return status.message
        ? failedPodCauses.reported({ message: status.message })
        : inState('failed', lastReport(pod, source));
    return inState('failed', containerEnd(pod, failed, end, source));
  },
});
