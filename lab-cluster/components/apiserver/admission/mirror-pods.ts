// Rules for mirror pods, with which a kubelet reports the static pods of its own files. They may use no service account
// and no secrets.
// Models the mirror pod rules of plugin/pkg/admission/serviceaccount.
import type { Pod } from '../../../api/core/pod/types.ts';
import { MIRROR } from '../../../api/core/pod/validate/annotations.ts';
import { visitReferences } from '../authz/pod-references.ts';

export function isMirror(pod: Pod): boolean {
  return pod.metadata.annotations?.[MIRROR] !== undefined;
}

export function mirrorProblem(pod: Pod): string | undefined {
  const { spec } = pod;
  if ((spec.serviceAccountName ?? '') !== '') return 'a mirror pod may not reference service accounts';
  let holdsSecrets = false;
  visitReferences(pod, (resource) => (holdsSecrets ||= resource === 'secrets'));
  if (holdsSecrets) return 'a mirror pod may not reference secrets';
  const tokens = (spec.volumes ?? []).some((volume) =>
    (volume.projected?.sources ?? []).some(
      (source) => 'serviceAccountToken' in source && source.serviceAccountToken !== undefined,
    ),
  );
  return tokens ? 'a mirror pod may not use ServiceAccountToken volume projections' : undefined;
}
