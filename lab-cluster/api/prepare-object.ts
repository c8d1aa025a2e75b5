// Prepares a decoded object before validation: first the steps of all kinds with pod templates, then those of its own
// kind.
// Models the PrepareForCreate and PrepareForUpdate of pkg/registry.
import { dropDisabledFields } from './core/pod/disabled-fields.ts';
import type { Kind } from './kind.ts';
import type { KubeObject } from './shared/object/object.ts';
import type { Release } from './shared/releases/release.ts';
import type { UserInfo } from './shared/requests/request.ts';
import { fillStatus } from './shared/schema/fill-status.ts';

/** Can change `object`. */
export function prepareForCreate(kind: Kind, object: KubeObject, release: Release, requester?: UserInfo): void {
  if (kind.custom === undefined) dropDisabledFields(object, undefined, release);
  kind.prepareForCreate?.(object, release, requester);
}

/** Can change `next`. `now` is the current time as a timestamp. */
export function prepareForUpdate(
  kind: Kind,
  next: KubeObject,
  previous: KubeObject,
  subresource: string | undefined,
  now: string,
  release: Release,
): void {
  if (subresource === 'status') {
    kind.prepareForStatusUpdate?.(next, previous, now, release);
    return fillStatus(kind, next);
  }
  if (kind.custom === undefined) dropDisabledFields(next, previous, release);
  if (subresource === undefined || subresource === 'scale') kind.prepareForUpdate?.(next, previous, release);
  else kind.subresourceRules?.[subresource]?.prepare(next, previous, now, release);
}
