// Collects the warnings about an object that the API server accepts.
import type { Kind } from './kind.ts';
import { warningsIn } from './shared/errors/release-wording.ts';
import type { KubeObject } from './shared/object/object.ts';
import type { Release } from './shared/releases/release.ts';

/** The texts for the Warning header. Needs the prepared object. `previous` is the object that it replaces. */
export function warningsOf(
  kind: Kind,
  object: KubeObject,
  previous: KubeObject | undefined,
  subresource: string | undefined,
  release: Release,
): readonly string[] {
  if (subresource === 'status') return warningsIn(release, kind.statusWarnings?.(object, release) ?? []);
  // An update through `scale` gives the warnings of the whole object.
  if (subresource !== undefined && subresource !== 'scale') return [];
  return warningsIn(release, kind.warnings?.(object, previous, release) ?? []);
}

/** The warning in every response about a deprecated kind, for example `v1 Endpoints is deprecated in v1.33+; use …`. */
export function deprecationOf({ apiVersion, kind, deprecated, custom }: Kind): readonly string[] {
  return deprecated === undefined
    ? []
    : [custom?.version.deprecationWarning ?? `${apiVersion} ${kind} is ${deprecated}`];
}
