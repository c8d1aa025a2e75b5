// Lists which metadata checks the update validation of each kind repeats, and in which order. The generic part has
// already made them, so errors are reported several times. Found by sending invalid metadata to a Kubernetes 1.34 API
// server.
import type { Release, Feature } from '../releases/release.ts';

/**
 * create: the rules for new objects. update: fields that must not change. Those named `generic` accept finalizers
 * without a domain.
 */
export type MetadataCheck = 'create' | 'update' | 'generic create' | 'generic update';

const USUAL: readonly MetadataCheck[] = ['update'];

const CHECKS = new Map<string, readonly MetadataCheck[]>([
  ...listed('roles rolebindings clusterroles clusterrolebindings', ['create', 'create', 'update']),
  ...listed('csinodes volumeattachments persistentvolumes', ['create', 'create']),
  ...listed('storageclasses csistoragecapacities networkpolicies replicationcontrollers jobs nodes namespaces', [
    'create',
    'update',
  ]),
  ...listed('volumeattributesclasses persistentvolumeclaims', ['create', 'update', 'create']),
  ...listed('configmaps secrets serviceaccounts endpoints pods ingresses ingressclasses controllerrevisions', [
    'update',
    'create',
  ]),
  ...listed('certificatesigningrequests', ['update', 'create']),
  ...listed('endpointslices limitranges flowschemas prioritylevelconfigurations', ['create']),
  ...listed('validatingwebhookconfigurations mutatingwebhookconfigurations', ['generic create']),
  ...listed('validatingadmissionpolicies validatingadmissionpolicybindings', ['generic create']),
  ...listed('mutatingadmissionpolicies mutatingadmissionpolicybindings', ['generic create']),
  ...listed('runtimeclasses', ['generic create', 'generic update']),
  ...listed('apiservices', ['generic update', 'generic create']),
  ...listed('leases customresourcedefinitions', ['generic update']),
  ...listed('poddisruptionbudgets events', []),
]);

/** The change with which a kind lost the first of its checks. */
const WITHOUT_FIRST = new Map<string, Feature>([
  ...listed('roles rolebindings clusterroles clusterrolebindings replicationcontrollers', 'FewerRepeatedUpdateErrors'),
  ...listed('persistentvolumeclaims volumeattachments volumeattributesclasses', 'FewerRepeatedUpdateErrors'),
  ...listed('networkpolicies csinodes', 'NoRepeatedPolicyAndCSINodeErrors'),
]);

function listed<const T>(plurals: string, value: T): readonly (readonly [string, T])[] {
  return plurals.split(' ').map((plural) => [plural, value]);
}

export function skipsFirstCheck({ plural }: { readonly plural: string }, release: Release): boolean {
  const change = WITHOUT_FIRST.get(plural);
  return change !== undefined && release.has(change);
}

export function updateChecksOf({ plural }: { readonly plural: string }): readonly MetadataCheck[] {
  return CHECKS.get(plural) ?? USUAL;
}

/** Whether finalizers need a domain. */
export function namesFinalizers(kind: { readonly plural: string }): boolean {
  return updateChecksOf(kind).some((check) => check === 'create' || check === 'update');
}

const CHECKED_ONCE_FOR_STATUS: ReadonlySet<string> = new Set(['cronjobs', 'validatingadmissionpolicies']);

/** Whether the validation of a status update repeats the metadata checks. */
export function repeatsChecksForStatus({ plural }: { readonly plural: string }): boolean {
  return !CHECKED_ONCE_FOR_STATUS.has(plural);
}

/** Whether fields that must not change are checked at the end, and not with the metadata. */
export function changesLast({ plural }: { readonly plural: string }): boolean {
  return plural === 'pods';
}

/** Whether upstream repeats the rules for new objects as part of the update. */
export function repeatsRules({ plural }: { readonly plural: string }): boolean {
  return plural === 'persistentvolumeclaims' || plural === 'volumeattachments';
}
