// Gives a stored value the defaults that the release which wrote it did not know. Upstream sets all defaults whenever
// it decodes.
import type { Kind } from '../../../api/kind.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { perRelease } from '../../../api/shared/releases/per-release.ts';
import type { Release } from '../../../api/shared/releases/release.ts';
import type { KeyValue } from '../../etcd/api.ts';
import { sealed, sealOf } from '../../etcd/seals.ts';
import { holdsObject } from '../../etcd/api.ts';

/** Storage compares objects by identity, so each stored value has one copy for each release. */
const copiesOf = perRelease(() => new WeakMap<KubeObject, KubeObject>());

export function withReadDefaults(kind: Kind, version: KeyValue, release: Release): KeyValue {
  if (kind.withNewDefaults === undefined || !holdsObject(version)) return version;
  const stored = version.value as KubeObject;
  const value = copiesOf(release).get(stored) ?? kind.withNewDefaults(stored, release);
  if (value === stored) return version;
  copiesOf(release).set(stored, sealed(value, sealOf(stored)));
  return { ...version, value };
}
