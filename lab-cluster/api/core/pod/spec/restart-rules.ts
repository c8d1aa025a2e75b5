// Decides whether a container restarts: first by its rules, then by its own policy, then by that of its pod.
// Models ContainerShouldRestart of pkg/api/v1/pod/util.go.
import type { Container, RestartRule } from './container.ts';
import type { PodSpec, RestartPolicy } from './pod-spec.ts';

/** The reason in the status of a container that a rule with the action RestartAllContainers has removed. */
export const RESTARTING_ALL = 'RestartingAllContainers';

type PodPolicy = Pick<PodSpec, 'restartPolicy'>;

export function restartPolicyOf(pod: PodPolicy, container: Container | undefined): RestartPolicy {
  return container?.restartPolicy ?? pod.restartPolicy ?? 'Always';
}

export function matchingRule(container: Container | undefined, exitCode: number): RestartRule | undefined {
  return container?.restartPolicyRules?.find(
    ({ exitCodes: { operator, values = [] } = {} }) => operator === (values.includes(exitCode) ? 'In' : 'NotIn'),
  );
}

export function restartsAfter(pod: PodPolicy, container: Container | undefined, exitCode: number): boolean {
  const policy = restartPolicyOf(pod, container);
  return (
    policy === 'Always' || (policy === 'OnFailure' && exitCode !== 0) || matchingRule(container, exitCode) !== undefined
  );
}

/** Whether the end of one container can restart all containers of the pod. */
export function canRestartAll({ containers, initContainers }: PodSpec): boolean {
  return containers.some(hasRuleForAll) || initContainers?.some(hasRuleForAll) === true;
}

export function hasRuleForAll({ restartPolicyRules }: Container): boolean {
  return restartPolicyRules?.some(({ action }) => action === 'RestartAllContainers') === true;
}
