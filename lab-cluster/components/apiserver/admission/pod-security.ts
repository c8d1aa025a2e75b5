// PodSecurity: rejects pods that violate the security level of their namespace, and warns about workloads that would
// create such pods.
// Models k8s.io/pod-security-admission/admission and plugin/pkg/admission/security/podsecurity.
import { forbiddenStatus, invalidStatus } from '../../../api/shared/errors/status-errors.ts';
import { printFieldErrors } from '../../../api/shared/errors/field-errors.ts';
import { namespaces } from '../../../api/core/namespace/kind.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import { pods } from '../../../api/core/pod/kind.ts';
import { controllerOf, type KubeObject } from '../../../api/shared/object/object.ts';
import type { PodSpec, PodTemplateSpec } from '../../../api/core/pod/spec/pod-spec.ts';
import type { Status } from '../../../api/shared/errors/status.ts';
import { everything } from '../storage/matcher.ts';
import { registryKey } from '../storage/registry-key.ts';
import type { PodSecuritySettings } from './pod-security/configuration.ts';
import { evaluatePod, printFindings, printReasons } from '../../../api/core/pod/security-standards/evaluate.ts';
import {
  annotationKey,
  isSame,
  isStricter,
  type LevelVersion,
  type Policy,
  policyOf,
  printLevel,
} from '../../../api/core/pod/security-standards/policy.ts';
import { type AdmissionEnv, type AdmissionPlugin, type AdmissionRequest, isAbout } from './plugin.ts';

/** When a namespace becomes stricter, at most this many of its pods are checked. */
const MAX_PODS = 3000;
const IGNORED_SUBRESOURCES = new Set([
  'exec',
  'attach',
  'binding',
  'eviction',
  'log',
  'portforward',
  'proxy',
  'status',
]);
const CONTROLLERS = new Set([
  'replicationcontrollers',
  'podtemplates',
  'replicasets.apps',
  'deployments.apps',
  'statefulsets.apps',
  'daemonsets.apps',
  'jobs.batch',
  'cronjobs.batch',
]);

export const podSecurity: AdmissionPlugin = {
  name: 'PodSecurity',
  handles: ({ operation, kind: { resource }, subresource }) => {
    if (operation !== 'CREATE' && operation !== 'UPDATE') return false;
    if (resource === 'pods') return subresource === undefined || !IGNORED_SUBRESOURCES.has(subresource);
    return subresource === undefined && (resource === 'namespaces' || CONTROLLERS.has(resource));
  },
  validate: (request, env) => {
    if (request.kind.resource === 'namespaces') return validateNamespace(request, env);
    const { cache, podSecurity: settings } = env;
    const labels = cache.get(namespaces, registryKey(namespaces, undefined, request.namespace ?? ''))?.metadata.labels;
    const { policy, errors } = policyOf(labels, settings.defaults);
    const exemption = exemptionOf(request, settings);
    if (exemption !== undefined) {
      request.annotate(annotationKey('exempt'), exemption);
      return undefined;
    }
    const { enforce, audit, warn } = policy;
    const isPod = isAbout(request, pods);
    const open =
      audit.level === 'privileged' && warn.level === 'privileged' && (!isPod || enforce.level === 'privileged');
    if (errors.length === 0 && open) {
      if (isPod) request.annotate(annotationKey('enforce-policy'), 'privileged:latest');
      return undefined;
    }
    const checked = isPod ? request.object : templateOf(request.object);
    if (checked === undefined) return undefined;
    if (isPod && request.oldObject !== undefined && !isSignificant(request.object, request.oldObject)) return undefined;
    if (errors.length > 0)
      request.annotate(annotationKey('error'), `Failed to parse policy: ${printFieldErrors(errors)}`);
    return checkPod(request, checked, isPod ? enforce : undefined, policy, env);
  },
};

function exemptionOf(request: AdmissionRequest, { exemptions }: PodSecuritySettings): string | undefined {
  if (exemptions.namespaces.includes(request.namespace)) return 'namespace';
  if (exemptions.usernames.includes(request.user.name)) return 'user';
  if (exemptions.runtimeClasses.length === 0) return undefined;
  const pod = isAbout(request, pods) ? request.object : templateOf(request.object);
  return exemptions.runtimeClasses.includes(pod?.spec.runtimeClassName) ? 'runtimeClass' : undefined;
}

type PodParts = Pick<PodTemplateSpec, 'metadata' | 'spec'>;

function checkPod(
  request: AdmissionRequest,
  { metadata, spec }: PodParts,
  enforce: LevelVersion | undefined,
  { audit, warn }: Policy,
  { release }: AdmissionEnv,
): Status | undefined {
  const found = (level: LevelVersion): string =>
    printFindings(evaluatePod(level, spec, metadata?.annotations, release));
  const audited = found(audit);
  if (audited !== '')
    request.annotate(annotationKey('audit-violations'), `would violate PodSecurity "${printLevel(audit)}": ${audited}`);
  if (enforce !== undefined) {
    request.annotate(annotationKey('enforce-policy'), printLevel(enforce));
    const broken = found(enforce);
    if (broken !== '') {
      request.detail.objection = { type: 'podSecurity', level: enforce.level, namespace: request.namespace ?? '' };
      return forbiddenStatus(request.kind, request.name, `violates PodSecurity "${printLevel(enforce)}": ${broken}`);
    }
    if (enforce.level !== 'privileged') request.detail.noteAct({ type: 'secure', level: enforce.level });
  }
  const warned = found(warn);
  if (warned === '') return undefined;
  request.warn(`would violate PodSecurity "${printLevel(warn)}": ${warned}`);
  request.detail.noteAct({ type: 'insecure', level: warn.level });
  return undefined;
}

interface Workload extends KubeObject {
  readonly template?: PodTemplateSpec;
  readonly spec?: {
    readonly template?: PodTemplateSpec;
    readonly jobTemplate?: { readonly spec?: { readonly template?: PodTemplateSpec } };
  };
}

/** Returns the template of the pods that a workload will create. */
function templateOf(object: KubeObject): PodParts | undefined {
  const { spec, template }: Workload = object;
  const found = template ?? spec?.template ?? spec?.jobTemplate?.spec?.template;
  return found?.spec === undefined ? undefined : found;
}

/**
 * An update of a pod matters only if it changes an image or adds an ephemeral container. Other relevant fields cannot
 * change.
 */
function isSignificant(pod: Pod, old: Pod): boolean {
  const images = ({ containers, initContainers }: PodSpec): readonly string[] =>
    [...containers, ...(initContainers ?? [])].map((container) => container.image ?? '');
  const next = images(pod.spec);
  const before = images(old.spec);
  if (next.length !== before.length || next.some((image, index) => image !== before[index])) return true;
  const known = new Map((old.spec.ephemeralContainers ?? []).map((container) => [container.name, container.image]));
  return (pod.spec.ephemeralContainers ?? []).some((container) => known.get(container.name) !== container.image);
}

function validateNamespace(request: AdmissionRequest, env: AdmissionEnv): Status | undefined {
  const { defaults, exemptions } = env.podSecurity;
  const { policy, errors } = policyOf(request.object.metadata.labels, defaults);
  const refused = errors.length === 0 ? undefined : invalidStatus(request.kind, request.name, errors);
  if (request.operation === 'CREATE') return refused;
  const before = policyOf(request.oldObject?.metadata.labels, defaults);
  // Labels that were already invalid before the update are accepted.
  if (refused !== undefined && printFieldErrors(errors) !== printFieldErrors(before.errors)) return refused;
  const { enforce } = policy;
  const old = before.policy.enforce;
  if (isSame(enforce, old) || enforce.level === 'privileged' || exemptions.namespaces.includes(request.name))
    return undefined;
  if (enforce.version === old.version && !isStricter(enforce.level, old.level)) return undefined;
  for (const warning of warningsOfPods(request.name, enforce, env)) request.warn(warning);
  return undefined;
}

/** Returns warnings about existing pods that the new level would reject. Models EvaluatePodsInNamespace. */
function warningsOfPods(namespace: string, enforce: LevelVersion, { cache, release }: AdmissionEnv): readonly string[] {
  const present = replicasLast(cache.of(pods).list(namespace, everything));
  const checked = present.slice(0, MAX_PODS);
  const found = new Map<string, string[]>();
  for (const { metadata, spec } of checked) {
    const reasons = printReasons(evaluatePod(enforce, spec, metadata.annotations, release));
    if (reasons !== '') found.set(reasons, [...(found.get(reasons) ?? []), metadata.name]);
  }
  const warnings: string[] = [];
  if (checked.length < present.length) {
    warnings.push(
      `new PodSecurity enforce level only checked against the first ${checked.length} of ${present.length} existing pods`,
    );
  }
  if (found.size === 0) return warnings;
  warnings.push(
    `existing pods in namespace "${namespace}" violate the new PodSecurity enforce level "${printLevel(enforce)}"`,
  );
  const lines = [...found].map(([reasons, names]) => {
    const [first] = [...names].sort();
    const others = names.length - 1;
    return others === 0
      ? `${first}: ${reasons}`
      : `${first} (and ${others} other ${others === 1 ? 'pod' : 'pods'}): ${reasons}`;
  });
  return [...warnings, ...lines.sort()];
}

/** Replicas of one controller are alike, so the first pod of each controller comes first. */
function replicasLast(all: readonly Pod[]): readonly Pod[] {
  const seen = new Set<string>();
  const later: Pod[] = [];
  const first = all.filter((pod) => {
    const owner = controllerOf(pod)?.uid;
    if (owner === undefined || !seen.has(owner)) {
      if (owner !== undefined) seen.add(owner);
      return true;
    }
    later.push(pod);
    return false;
  });
  return [...first, ...later];
}
