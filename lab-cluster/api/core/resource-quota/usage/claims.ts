// Computes what a claim uses of a quota: the number of claims and the storage, in total and for its storage class.
// Models pkg/quota/v1/evaluator/core/persistent_volume_claims.go.
import type { KubeObject } from '../../../shared/object/object.ts';
import type { ResourceList, ResourceRequirements } from '../../../shared/quantities/resource-list.ts';
import type { ScopeRequirement } from '../kind.ts';
import { matchesName } from './pods.ts';
import type { QuotaEvaluator } from './quota-evaluator.ts';

const NAMES = new Set(['count/persistentvolumeclaims', 'persistentvolumeclaims', 'requests.storage']);
const CLASS_SUFFIX = '.storageclass.storage.k8s.io/';
const CLASS_ANNOTATION = 'volume.beta.kubernetes.io/storage-class';

interface Claim extends KubeObject {
  readonly spec: {
    readonly resources?: ResourceRequirements;
    readonly storageClassName?: string;
    readonly volumeAttributesClassName?: string;
  };
}

export const claimEvaluator: QuotaEvaluator<Claim> = {
  counts: (name) =>
    NAMES.has(name) ||
    name.endsWith(`${CLASS_SUFFIX}requests.storage`) ||
    name.endsWith(`${CLASS_SUFFIX}persistentvolumeclaims`),
  usage: usageOf,
  charges: (operation, subresource) => subresource === undefined && (operation === 'CREATE' || operation === 'UPDATE'),
  isInScope: ({ spec }, scope: ScopeRequirement) =>
    scope.scopeName === 'VolumeAttributesClass' && matchesName(spec.volumeAttributesClassName ?? '', scope),
  releases: (next, previous) => next.spec.volumeAttributesClassName !== previous.spec.volumeAttributesClassName,
};

function usageOf({ metadata, spec }: Claim): ResourceList {
  const usage: Record<string, string> = { 'count/persistentvolumeclaims': '1', persistentvolumeclaims: '1' };
  const className = metadata.annotations?.[CLASS_ANNOTATION] ?? spec.storageClassName ?? '';
  if (className !== '') usage[`${className}${CLASS_SUFFIX}persistentvolumeclaims`] = '1';
  const space = spec.resources?.requests?.['storage'];
  if (space === undefined) return usage;
  usage['requests.storage'] = space;
  if (className !== '') usage[`${className}${CLASS_SUFFIX}requests.storage`] = space;
  return usage;
}
