// A hash of the version in which a kind is stored. Discovery shows it, so that migration tools notice when the version
// changes.
// Models apiserver/pkg/endpoints/discovery/storageversionhash.go.
import type { Kind } from '../../../api/kind.ts';
import type { Feature, Release } from '../../../api/shared/releases/release.ts';
import { base64Of } from '../../../base/text/base64.ts';
import { storedKindOf } from '../../../api/stored-version.ts';
import { sha256 } from '../../../base/text/digest.ts';

/**
 * The resources or groups that upstream stores in a version that the lab does not have, and the change that ends that.
 */
const STORED_AS: Readonly<Record<string, readonly [version: string, until?: Feature]>> = {
  'apiextensions.k8s.io': ['v1beta1'],
  'resource.k8s.io': ['v1beta2', 'DevicesStoredAsV1'],
  volumeattributesclasses: ['v1beta1', 'AttributesClassesStoredAsV1'],
  mutatingadmissionpolicies: ['v1beta1', 'MutatingPoliciesStoredAsV1'],
  mutatingadmissionpolicybindings: ['v1beta1', 'MutatingPoliciesStoredAsV1'],
};

const HASHED_BYTES = 8;

/** Undefined for kinds that are never stored, and for custom kinds whose storage version is not served. */
export function storageVersionHash(served: Kind, release: Release): string | undefined {
  if (served.computed === true) return undefined;
  const stored = storedKindOf(served);
  const { group, kind, custom } = stored;
  const version =
    custom === undefined
      ? builtInVersion(stored, release)
      : custom.spec.versions.find((one) => one.storage && one.served)?.name;
  return version && base64Of(sha256(`${group}/${version}/${kind}`).subarray(0, HASHED_BYTES));
}

function builtInVersion({ group, version, plural }: Kind, release: Release): string {
  const [older = version, until] = STORED_AS[plural] ?? STORED_AS[group] ?? [];
  return until !== undefined && release.has(until) ? version : older;
}
