// Types of the checks for the Pod Security Standards, and the wording that their messages share.
// Models k8s.io/pod-security-admission/policy checks.go, helpers.go and visitor.go.
import type { Container } from '../spec/container.ts';
import type { PodSpec } from '../spec/pod-spec.ts';

export interface Finding {
  readonly reason: string;
  readonly detail: string;
}

export type CheckPod = (spec: PodSpec, annotations: Readonly<Record<string, string>>) => Finding | undefined;

export interface Check {
  /** The checks of one level run in the order of their ids. */
  readonly id: string;
  /** The versions of the check, oldest first, each with the minor Kubernetes version from which it applies. */
  readonly since: readonly (readonly [number, CheckPod])[];
  /** The id of the baseline check that this restricted check replaces. */
  readonly overrides?: string;
}

/** Init containers first, then containers, then ephemeral ones. */
export function containersOf(spec: PodSpec): readonly Container[] {
  return [...(spec.initContainers ?? []), ...spec.containers, ...(spec.ephemeralContainers ?? [])];
}

export function namesWhere(spec: PodSpec, isBad: (container: Container) => boolean): readonly string[] {
  return containersOf(spec)
    .filter(isBad)
    .map((container) => container.name);
}

export function quoted(items: Iterable<string>): string {
  return [...items].map((item) => `"${item}"`).join(', ');
}

/** In the order in which Go's string sets list their items. */
export function sorted(items: ReadonlySet<string>): readonly string[] {
  return [...items].sort();
}

export function plural(count: number, one: string, many: string): string {
  return count === 1 ? one : many;
}

/** `container "a"`, `containers "a", "b"`. */
export function containersNamed(names: readonly string[]): string {
  return `${plural(names.length, 'container', 'containers')} ${quoted(names)}`;
}

/** `pod and containers "a", "b"`: the subject of a message about a forbidden setting. */
export function setters(pod: boolean, containers: readonly string[]): string {
  const parts = [...(pod ? ['pod'] : []), ...(containers.length > 0 ? [containersNamed(containers)] : [])];
  return parts.join(' and ');
}

export function isWindows(spec: PodSpec): boolean {
  return spec.os?.name === 'windows';
}

/** Root in a user namespace has no privileges on the node. */
export function unlessUserNamespace(check: CheckPod): CheckPod {
  return (spec, annotations) => (spec.hostUsers === false ? undefined : check(spec, annotations));
}
