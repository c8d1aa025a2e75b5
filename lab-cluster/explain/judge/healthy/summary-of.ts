// Says what an object without a problem holds, and who uses it.
import type { KubeObject } from '../../../api/shared/object/object.ts';
import type { Summary } from './summary.ts';
import type { WhySource } from '../question.ts';
import { kindKeyOf } from '../../../manifests/application/surroundings.ts';
import { workloadOf } from '../../../manifests/application/workload.ts';
import { accountSummary, bindingSummary, roleSummary } from './access.ts';
import {
  admissionBindingSummary,
  admissionPolicySummary,
  classSummary,
  definitionSummary,
  deviceClaimSummary,
  deviceSliceSummary,
  leaseSummary,
  namespaceSummary,
  nodeSummary,
  prioritySummary,
  signingRequestSummary,
  webhooksSummary,
} from './cluster-parts.ts';
import { configSummary } from './config.ts';
import { autoscalerSummary, budgetSummary, limitRangeSummary, quotaSummary } from './limits.ts';
import { policySummary } from './network-policy.ts';
import { otherSummary } from './other-kinds.ts';
import { endpointsSummary, gatewaySummary, ingressSummary, routeSummary, serviceSummary, sliceSummary } from './routing.ts';
import { claimSummary, storageClassSummary, volumeSummary } from './storage.ts';
import { workloadSummary } from './workload.ts';

const SUMMARIES: Readonly<Record<string, (object: never, source: WhySource) => Summary>> = {
  ConfigMap: configSummary,
  Secret: configSummary,
  PersistentVolumeClaim: claimSummary,
  PersistentVolume: volumeSummary,
  StorageClass: storageClassSummary,
  Role: roleSummary,
  ClusterRole: roleSummary,
  RoleBinding: bindingSummary,
  ClusterRoleBinding: bindingSummary,
  ServiceAccount: accountSummary,
  NetworkPolicy: policySummary,
  Service: serviceSummary,
  EndpointSlice: sliceSummary,
  Endpoints: endpointsSummary,
  Ingress: ingressSummary,
  HTTPRoute: routeSummary,
  Gateway: gatewaySummary,
  ResourceQuota: quotaSummary,
  LimitRange: limitRangeSummary,
  PodDisruptionBudget: budgetSummary,
  HorizontalPodAutoscaler: autoscalerSummary,
  Node: nodeSummary,
  Namespace: namespaceSummary,
  PriorityClass: prioritySummary,
  RuntimeClass: classSummary(['handler'], 'Pod', 'runtimeClassName'),
  IngressClass: classSummary(['spec', 'controller'], 'Ingress', 'ingressClassName'),
  GatewayClass: classSummary(['spec', 'controllerName'], 'Gateway', 'gatewayClassName'),
  ResourceClaim: deviceClaimSummary,
  ResourceSlice: deviceSliceSummary,
  CustomResourceDefinition: definitionSummary,
  MutatingWebhookConfiguration: webhooksSummary,
  ValidatingWebhookConfiguration: webhooksSummary,
  MutatingAdmissionPolicy: admissionPolicySummary,
  ValidatingAdmissionPolicy: admissionPolicySummary,
  MutatingAdmissionPolicyBinding: admissionBindingSummary,
  ValidatingAdmissionPolicyBinding: admissionBindingSummary,
  Lease: leaseSummary,
  CertificateSigningRequest: signingRequestSummary,
};

export function summaryOf(object: KubeObject, source: WhySource): Summary {
  if (object.metadata.deletionTimestamp !== undefined) return { state: 'is being deleted' };
  if (workloadOf(object) !== undefined) return workloadSummary(object, source);
  return SUMMARIES[kindKeyOf(object)]?.(object as never, source) ?? otherSummary(object, source);
}
