// Lists every kind that the API server knows. A new kind needs its file, <group>/<kind>/kind.ts, and one line here;
// tests say what else is missing.
import { mutatingAdmissionPolicyBindings } from './admissionregistration/mutating-admission-policy-binding/kind.ts';
import { mutatingAdmissionPolicies } from './admissionregistration/mutating-admission-policy/kind.ts';
import { mutatingWebhookConfigurations } from './admissionregistration/mutating-webhook-configuration/kind.ts';
import { validatingAdmissionPolicyBindings } from './admissionregistration/validating-admission-policy-binding/kind.ts';
import { validatingAdmissionPolicies } from './admissionregistration/validating-admission-policy/kind.ts';
import { validatingWebhookConfigurations } from './admissionregistration/validating-webhook-configuration/kind.ts';
import { customResourceDefinitions } from './apiextensions/custom-resource-definition/kind.ts';
import { apiServices } from './apiregistration/api-service/kind.ts';
import { controllerRevisions } from './apps/controller-revision/kind.ts';
import { daemonSets } from './apps/daemon-set/kind.ts';
import { deployments } from './apps/deployment/kind.ts';
import { replicaSets } from './apps/replica-set/kind.ts';
import { statefulSets } from './apps/stateful-set/kind.ts';
import { selfSubjectReviews } from './authentication/self-subject-review/kind.ts';
import { tokenReviews } from './authentication/token-review/kind.ts';
import { localSubjectAccessReviews } from './authorization/local-subject-access-review/kind.ts';
import { selfSubjectAccessReviews } from './authorization/self-subject-access-review/kind.ts';
import { selfSubjectRulesReviews } from './authorization/self-subject-rules-review/kind.ts';
import { subjectAccessReviews } from './authorization/subject-access-review/kind.ts';
import { horizontalPodAutoscalersV1 } from './autoscaling/horizontal-pod-autoscaler/kind-v1.ts';
import { horizontalPodAutoscalers } from './autoscaling/horizontal-pod-autoscaler/kind.ts';
import { cronJobs } from './batch/cron-job/kind.ts';
import { jobs } from './batch/job/kind.ts';
import { certificateSigningRequests } from './certificates/certificate-signing-request/kind.ts';
import { clusterTrustBundles } from './certificates/cluster-trust-bundle/kind.ts';
import { podCertificateRequests } from './certificates/pod-certificate-request/kind.ts';
import { leases } from './coordination/lease/kind.ts';
import { bindings } from './core/binding/kind.ts';
import { componentStatuses } from './core/component-status/kind.ts';
import { configMaps } from './core/config-map/kind.ts';
import { endpoints } from './core/endpoints/kind.ts';
import { events } from './core/event/kind.ts';
import { limitRanges } from './core/limit-range/kind.ts';
import { namespaces } from './core/namespace/kind.ts';
import { nodes } from './core/node/kind.ts';
import { persistentVolumeClaims } from './core/persistent-volume-claim/kind.ts';
import { persistentVolumes } from './core/persistent-volume/kind.ts';
import { podTemplates } from './core/pod-template/kind.ts';
import { pods } from './core/pod/kind.ts';
import { replicationControllers } from './core/replication-controller/kind.ts';
import { resourceQuotas } from './core/resource-quota/kind.ts';
import { secrets } from './core/secret/kind.ts';
import { serviceAccounts } from './core/service-account/kind.ts';
import { services } from './core/service/kind.ts';
import { endpointSlices } from './discovery/endpoint-slice/kind.ts';
import { eventsV1 } from './events/event/kind.ts';
import { flowSchemas } from './flowcontrol/flow-schema/kind.ts';
import { priorityLevelConfigurations } from './flowcontrol/priority-level-configuration/kind.ts';
import type { Kind } from './kind.ts';
import { nodeMetrics, nodeMetricsV1 } from './metrics/node-metrics/kind.ts';
import { podMetrics, podMetricsV1 } from './metrics/pod-metrics/kind.ts';
import { ingressClasses } from './networking/ingress-class/kind.ts';
import { ingresses } from './networking/ingress/kind.ts';
import { ipAddresses } from './networking/ip-address/kind.ts';
import { networkPolicies } from './networking/network-policy/kind.ts';
import { serviceCidrs } from './networking/service-cidr/kind.ts';
import { runtimeClasses } from './node/runtime-class/kind.ts';
import { podDisruptionBudgets } from './policy/pod-disruption-budget/kind.ts';
import { clusterRoleBindings } from './rbac/cluster-role-binding/kind.ts';
import { clusterRoles } from './rbac/cluster-role/kind.ts';
import { roleBindings } from './rbac/role-binding/kind.ts';
import { roles } from './rbac/role/kind.ts';
import { deviceClasses } from './resource/device-class/kind.ts';
import { deviceTaintRules } from './resource/device-taint-rule/kind.ts';
import { resourceClaimTemplates } from './resource/resource-claim-template/kind.ts';
import { resourceClaims } from './resource/resource-claim/kind.ts';
import { resourceSlices } from './resource/resource-slice/kind.ts';
import { priorityClasses } from './scheduling/priority-class/kind.ts';
import { csiDrivers } from './storage/csi-driver/kind.ts';
import { csiNodes } from './storage/csi-node/kind.ts';
import { csiStorageCapacities } from './storage/csi-storage-capacity/kind.ts';
import { storageClasses } from './storage/storage-class/kind.ts';
import { volumeAttachments } from './storage/volume-attachment/kind.ts';
import { volumeAttributesClasses } from './storage/volume-attributes-class/kind.ts';
import { storageVersionMigrations } from './storagemigration/storage-version-migration/kind.ts';

export const kinds: readonly Kind[] = [
  bindings,
  configMaps,
  endpoints,
  events,
  limitRanges,
  namespaces,
  nodes,
  pods,
  podTemplates,
  replicationControllers,
  resourceQuotas,
  secrets,
  serviceAccounts,
  services,
  deployments,
  replicaSets,
  statefulSets,
  daemonSets,
  controllerRevisions,
  horizontalPodAutoscalers,
  horizontalPodAutoscalersV1,
  jobs,
  cronJobs,
  leases,
  podDisruptionBudgets,
  runtimeClasses,
  priorityClasses,
  mutatingAdmissionPolicies,
  mutatingAdmissionPolicyBindings,
  mutatingWebhookConfigurations,
  validatingAdmissionPolicies,
  validatingAdmissionPolicyBindings,
  validatingWebhookConfigurations,
  certificateSigningRequests,
  clusterTrustBundles,
  podCertificateRequests,
  storageVersionMigrations,
  endpointSlices,
  clusterRoleBindings,
  clusterRoles,
  roleBindings,
  roles,
  eventsV1,
  persistentVolumes,
  persistentVolumeClaims,
  storageClasses,
  volumeAttachments,
  csiDrivers,
  csiNodes,
  csiStorageCapacities,
  volumeAttributesClasses,
  ingresses,
  ingressClasses,
  networkPolicies,
  serviceCidrs,
  ipAddresses,
  deviceClasses,
  deviceTaintRules,
  resourceClaims,
  resourceClaimTemplates,
  resourceSlices,
  apiServices,
  customResourceDefinitions,
  flowSchemas,
  priorityLevelConfigurations,
  componentStatuses,
  nodeMetrics,
  nodeMetricsV1,
  podMetrics,
  podMetricsV1,
  tokenReviews,
  selfSubjectReviews,
  subjectAccessReviews,
  localSubjectAccessReviews,
  selfSubjectAccessReviews,
  selfSubjectRulesReviews,
];

const byResource = new Map(kinds.map((kind) => [`${kind.group}/${kind.version}/${kind.plural}`, kind]));
const byName = new Map(kinds.map((kind) => [`${kind.apiVersion}/${kind.kind}`, kind]));
const groups = new Set(kinds.map((kind) => kind.group));
const groupVersions = new Set(kinds.map((kind) => kind.apiVersion));

/** Finds a kind by the names in a URL: `kindOfResource('apps', 'v1', 'deployments')`. */
export function kindOfResource(group: string, version: string, plural: string): Kind | undefined {
  return byResource.get(`${group}/${version}/${plural}`);
}

/** Finds a kind by the names in a manifest: `kindOf('apps/v1', 'Deployment')`. */
export function kindOf(apiVersion: string, kind: string): Kind | undefined {
  return byName.get(`${apiVersion}/${kind}`);
}

/** Whether the group and version have any kind. */
export function isServed(apiVersion: string): boolean {
  return groupVersions.has(apiVersion);
}

/** Whether the group has any kind, in any version. */
export function isServedGroup(group: string): boolean {
  return groups.has(group);
}

/**
 * Finds a kind by the names that kubectl accepts, in any case: plural, singular, short name, `plural.group` or the kind
 * itself.
 */
export function findKind(word: string): Kind | undefined {
  return findAmong(kinds, word);
}

export function findAmong(candidates: readonly Kind[], word: string): Kind | undefined {
  const wanted = word.toLowerCase();
  // Some kinds have an empty singular name, which must not match.
  if (wanted === '') return undefined;
  return candidates.find(
    (kind) =>
      kind.plural === wanted ||
      kind.singular === wanted ||
      kind.resource === wanted ||
      kind.kind.toLowerCase() === wanted ||
      kind.shortNames.includes(wanted),
  );
}
