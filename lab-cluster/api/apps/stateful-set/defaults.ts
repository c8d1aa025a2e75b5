// Default values for a StatefulSet and its claim templates. Models pkg/apis/apps/v1/defaults.go and the defaults for
// claims in core.
import { setTemplateDefaults } from '../../core/pod/template/defaults.ts';
import { setClaimSpecDefaults } from '../../core/pod/volume-defaults.ts';
import { type WithoutDefaults, type Writable, writable } from '../../shared/object/writable.ts';
import type { Release } from '../../shared/releases/release.ts';
import type { ClaimTemplate, StatefulSet } from './types.ts';

const REVISION_HISTORY_LIMIT = 10;

export function setStatefulSetDefaults(set: WithoutDefaults<StatefulSet>, release: Release): void {
  const spec = writable((set.spec ??= {}));
  const status = writable((set.status ??= { replicas: 0, availableReplicas: 0 }));
  status.replicas ??= 0;
  status.availableReplicas ??= 0;
  spec.podManagementPolicy ||= 'OrderedReady';
  spec.updateStrategy ??= {};
  if (!spec.updateStrategy.type) {
    spec.updateStrategy.type = 'RollingUpdate';
    spec.updateStrategy.rollingUpdate ??= {};
  }
  if (spec.updateStrategy.type === 'RollingUpdate' && spec.updateStrategy.rollingUpdate !== undefined)
    spec.updateStrategy.rollingUpdate.partition ??= 0;
  spec.persistentVolumeClaimRetentionPolicy ??= {};
  spec.persistentVolumeClaimRetentionPolicy.whenDeleted ||= 'Retain';
  spec.persistentVolumeClaimRetentionPolicy.whenScaled ||= 'Retain';
  spec.replicas ??= 1;
  spec.revisionHistoryLimit ??= REVISION_HISTORY_LIMIT;
  setTemplateDefaults(spec);
  for (const claim of spec.volumeClaimTemplates ?? []) setClaimDefaults(claim);
  set.spec = withMaxUnavailable(spec, release);
}

export function withMaxUnavailable<T extends Pick<StatefulSet['spec'], 'updateStrategy'>>(
  spec: T,
  release: Release,
): T {
  const { type, rollingUpdate } = spec.updateStrategy ?? {};
  const isMissing =
    type === 'RollingUpdate' && rollingUpdate !== undefined && rollingUpdate.maxUnavailable === undefined;
  if (!isMissing || !release.has('MaxUnavailableStatefulSet')) return spec;
  return { ...spec, updateStrategy: { type, rollingUpdate: { ...rollingUpdate, maxUnavailable: 1 } } };
}

/** Upstream also writes `kind` and `apiVersion` into each claim template. */
function setClaimDefaults(claim: Writable<ClaimTemplate>): void {
  claim.kind = 'PersistentVolumeClaim';
  claim.apiVersion = 'v1';
  claim.metadata ??= {};
  claim.spec ??= {};
  claim.spec.resources ??= {};
  setClaimSpecDefaults(claim.spec);
  claim.status ??= {};
  claim.status.phase ||= 'Pending';
}
