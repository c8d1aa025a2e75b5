// A hash of the version in which a kind is stored. Discovery shows it, so that migration tools notice when the version changes.
// Models apiserver/pkg/endpoints/discovery/storageversionhash.go.
import type { Kind } from '../../../api/kind.ts';
import { base64Of } from '../../../base/text/base64.ts';
import { storedKindOf } from '../../../api/stored-version.ts';
import { sha256 } from '../../../base/text/digest.ts';

/** Kinds that upstream stores in a version that the lab does not have. */
const STORED_AS: Readonly<Record<string, string>> = {
  'storage.k8s.io/v1/VolumeAttributesClass': 'storage.k8s.io/v1beta1/VolumeAttributesClass',
  'apiextensions.k8s.io/v1/CustomResourceDefinition': 'apiextensions.k8s.io/v1beta1/CustomResourceDefinition',
};

const HASHED_BYTES = 8;

/** Undefined for kinds that are never stored, and for custom kinds whose storage version is not served. */
export function storageVersionHash(served: Kind): string | undefined {
  if (served.computed === true) return undefined;
  const { group, version: own, kind, custom } = storedKindOf(served);
  const version = custom === undefined ? own : custom.spec.versions.find((one) => one.storage && one.served)?.name;
  if (version === undefined) return undefined;
  const name = `${group}/${version}/${kind}`;
  return base64Of(sha256(STORED_AS[name] ?? name).subarray(0, HASHED_BYTES));
}
