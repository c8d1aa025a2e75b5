// Applies a Job's podFailurePolicy to a failed pod. Models pkg/controller/job/pod_failure_policy.go.
import type { Job, PodFailurePolicyRule } from '../../../api/batch/job/types.ts';
import type { ContainerStatus, Pod } from '../../../api/core/pod/types.ts';

export interface FailureVerdict {
  /** Whether the failure counts towards the back-off limits. */
  readonly counts: boolean;
  readonly failsIndex?: boolean;
  /** Why the whole Job fails, if it does. */
  readonly jobFailure?: string;
}

const counted: FailureVerdict = { counts: true };

/** The first rule that matches decides. Without one, the failure counts. */
export function judgeFailure({ spec }: Job, pod: Pod): FailureVerdict {
  for (const [position, rule] of (spec.podFailurePolicy?.rules ?? []).entries()) {
    const match = matchOf(rule, pod);
    if (match === undefined) continue;
    if (rule.action === 'Ignore') return { counts: false };
    if (rule.action === 'FailIndex') return { counts: true, failsIndex: true };
    if (rule.action === 'FailJob')
      return { counts: true, jobFailure: `${match} matching FailJob rule at index ${position}` };
    return counted;
  }
  return counted;
}

/** What matched, as the first half of a message. */
function matchOf(
  { onExitCodes, onPodConditions }: PodFailurePolicyRule,
  { metadata, status }: Pod,
): string | undefined {
  const name = `${metadata.namespace}/${metadata.name}`;
  if (onExitCodes !== undefined) {
    const { containerName, operator, values = [] } = onExitCodes;
    const matches = (container: ContainerStatus): boolean => {
      const code = container.state?.terminated?.exitCode ?? 0;
      if (code === 0 || (containerName !== undefined && containerName !== container.name)) return false;
      return values.includes(code) === (operator === 'In');
    };
    const found = status.containerStatuses?.find(matches) ?? status.initContainerStatuses?.find(matches);
    return (
      found && `Container ${found.name} for pod ${name} failed with exit code ${found.state?.terminated?.exitCode}`
    );
  }
  const condition = status.conditions?.find((one) =>
    onPodConditions?.some((pattern) => pattern.type === one.type && pattern.status === one.status),
  );
  return condition && `Pod ${name} has condition ${condition.type}`;
}
