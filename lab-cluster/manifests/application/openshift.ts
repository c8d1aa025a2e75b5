// Recognises manifests for OpenShift. Its admission gives each pod a user and an fsGroup.
import type { Surroundings } from './surroundings.ts';

/** Old manifests have these kinds in `v1`, so they cannot be read. */
const KINDS = /^(?:Route|DeploymentConfig|ImageStream|BuildConfig|SecurityContextConstraints)$/;

export function isForOpenShift(around: Surroundings): boolean {
  return around.scope === 'files' && around.index(hasOpenShiftKinds);
}

function hasOpenShiftKinds({ objects, unreadable }: Surroundings): boolean {
  return (
    objects.some(({ apiVersion }) => apiVersion.includes('.openshift.io/')) ||
    unreadable.some(({ kind }) => KINDS.test(kind))
  );
}
