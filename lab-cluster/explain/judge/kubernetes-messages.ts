// Reads the facts that Kubernetes reports only in a message. A message can quote names and paths, so each pattern is a
// whole phrase.
import { compareQuantities, isQuantity } from '../../api/shared/quantities/quantity.ts';
import type { Path } from '../../api/shared/schema/field-path.ts';
import type { MistakeName, ObservedName } from '../../base/causes/catalogue.ts';

const SPECIAL_NODE =
  /Insufficient (?!cpu|memory)|cannot allocate all claims|0\/(\d+) .* \1 node\(s\) didn't match (?:Pod|PersistentVolume)'s node affinity/;
const SECURITY_PROFILE = /(?:seccomp|apparmor) profile[ :]|setup seccomp: /i;

const PHRASES = {
  /** A program has printed the API server's answer 403. */
  'access-denied': / is forbidden: User \\?"/,
  'account-missing': /service account/,
  'account-not-found': /serviceaccount "[^"]*" not found/,
  'attribute-missing': /no such key/,
  'certificate-pending': /credential bundle|PodCertificateRequest/,
  'deleted-pod': /^Deleted pod: (\S+)$/,
  'devices-elsewhere': /resourceclaim not available/,
  'devices-unallocated': /allocate (?:all claims|devices)|device class|resource pools|"DynamicResources" filter/,
  'disk-attached-elsewhere': /Multi-Attach error for volume /,
  'driver-unregistered': /^DRA driver (\S+) is not registered/,
  'env-file-invalid': /^couldn't parse env file|^environment variable key "(.*)" not found/,
  'host-path-missing': /hostPath type check failed/,
  /** A registry gives the same answer for a private image. */
  'image-absent': /does not exist|not found|manifest unknown|access to the resource is denied/,
  'image-sub-path': /image subpath "([^"]*)"/,
  'killed-by-liveness': / (\S+) failed liveness probe/,
  'killed-by-probe': /failed (?:liveness|startup) probe/,
  'killed-by-startup': /failed startup probe/,
  'killed-with-pod': /^Stopping container /,
  'killed-for-change': / definition changed/,
  'metrics-api-unknown': /could not find the requested resource \(get pods\.metrics\.k8s\.io\)/,
  'no-metrics-server': /unable to fetch metrics from resource metrics API/,
  'no-volume-plugin': /no volume plugin matched/,
  'non-root-unmet': /runAsNonRoot/,
  'pod-limit': /kubelab simulates at most/,
  'pod-security': /violates PodSecurity/,
  'pod-security-level': /violates PodSecurity "(\w+):/,
  'pod-without-request': /missing request for \S+ in container \S+ of Pod ([\w.-]+)/,
  'priority-class-missing': /no PriorityClass with name /,
  'probe-timed-out': /timed out|deadline exceeded/,
  'pull-failed': /Failed to pull(?: image "([^"]*)")?/,
  'quota-exceeded': /exceeded quota/,
  'quota-needs-resources': /failed quota/,
  'quota-request': /, requested: (\S+), used: /,
  'refusing-quota': /(?:exceeded|failed) quota: ([\w.-]+)[,:] /,
  'root-user-set': /breaks non-root policy/,
  'runtime-missing': /no runtime for "|failed to find runtime handler /,
  'sandbox-out-of-memory': /OOM-killed/,
  'storage-limit':
    /EmptyDir volume ".*" exceeds the limit|ephemeral local storage usage exceeds|local ephemeral storage limit/,
  'sub-path-is-file': /only directory/,
  'trust-bundle-missing': /ClusterTrustBundle/,
  'unknown-flag': /unknown flag: --([\w-]+)/,
  'write-conflict': /the object has been modified; please apply your changes/,
};

export function reports(message: string | undefined, fact: keyof typeof PHRASES): boolean {
  return PHRASES[fact].test(message ?? '');
}

/** For the facts whose phrase quotes a name. */
export function nameIn(message: string | undefined, fact: keyof typeof PHRASES): string | undefined {
  return PHRASES[fact].exec(message ?? '')?.[1];
}

/** More or larger nodes of the same kind would not help the scheduler. */
export function needsSpecialNode(message: string): boolean {
  return SPECIAL_NODE.test(message);
}

/** For the error with which the runtime refuses a container or a sandbox. */
export function runtimeCause(message: string): ObservedName {
  return SECURITY_PROFILE.test(message) ? 'node-lacks-feature' : 'container-not-started';
}

export function provisioningCause(message: string): ObservedName {
  return /access mode \w+ is not supported/.test(message) ? 'access-mode-unsupported' : 'claim-unbound';
}

/** For the error with which the API server refuses the pods of a controller. */
export function creationCause(message: string): ObservedName {
  return message.includes('must be no more than 63 ') ? 'name-too-long' : 'pods-refused';
}

/** The field of the container that an event `Unhealthy` is about. */
export function probeFieldIn(message: string): Path {
  const [, probe] = /^(Liveness|Readiness|Startup) probe /.exec(message) ?? [];
  return probe === undefined ? [] : [`${probe.toLowerCase()}Probe`];
}

/** The ConfigMap or Secret, or the key in it, that a container's variables or volumes lack. */
export function missingConfigIn(
  message: string,
): { readonly kind: string; readonly name: string; readonly key?: string } | undefined {
  const [, key, kind, name] =
    /^couldn't find key (\S+) in (ConfigMap|Secret) \S+\/(\S+)$/.exec(message) ??
    /(?:^|" : )()(configmap|secret) "(\S+)" not found$/.exec(message) ??
    [];
  return kind === undefined || name === undefined ? undefined : { kind, name, ...(key && { key }) };
}

const REPORTS: readonly (readonly [RegExp, ...MistakeName[]])[] = [
  [/Multi-Attach error/, 'disk-shared-by-replicas', 'disk-blocks-update'],
  [PHRASES['quota-exceeded'], 'quota-has-no-room', 'no-room-for-update'],
  [PHRASES['quota-needs-resources'], 'quota-needs-resources'],
  [PHRASES['pod-security'], 'pod-security-violated'],
  [/ (?:usage|ratio) per (?:Container|Pod) is /, 'limit-range-violated'],
  [/^\w+ probe failed: .*\$[({]?\w/, 'variable-not-expanded'],
];

/** The mistakes that can lead to this message. */
export function mistakesReportedIn(message: string): readonly MistakeName[] {
  return REPORTS.flatMap(([pattern, ...names]) => (pattern.test(message) ? names : []));
}

export function exceededQuotaIn(
  message: string,
): Readonly<Record<'name' | 'resource' | 'amounts', string>> | undefined {
  const [, name, resource = '', amounts = ''] =
    /exceeded quota: ([^,]+), requested: ([^=]+).*(used: .*)/.exec(message) ?? [];
  return name === undefined ? undefined : { name, resource, amounts };
}

/** The resource of which a refused object asks for more than the whole quota. */
export function beyondWholeQuota(message: string): string | undefined {
  const [, requested = '', limited = ''] = /requested: (\S+), used: \S+, limited: (\S+)/.exec(message) ?? [];
  // Both lists have the same resources in the same order.
  const limits = limited.split(',').map((pair) => pair.split('=')[1]);
  return requested
    .split(',')
    .map((pair) => pair.split('='))
    .find(([, amount = ''], index) => {
      const limit = limits[index] ?? '';
      return isQuantity(amount) && isQuantity(limit) && compareQuantities(amount, limit) > 0;
    })?.[0];
}
