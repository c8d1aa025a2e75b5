// What the simulated ingress-nginx ignores when it serves an Ingress.
import type { IgnoredSettings } from '../../../unsimulated.ts';
import { type Annotations, annotationRules, isSimulated, PREFIX } from './annotations.ts';
import { hashKindOf, usersOf } from './passwords.ts';
import { simulatedKeys } from './settings.ts';

/** A Secret or a ConfigMap. */
export interface DataObject {
  readonly metadata: { readonly name: string };
  readonly data?: Readonly<Record<string, string>> | undefined;
}

/** `secret` has the users of the Ingress, and `configMap` is the controller's own. */
export function ignoredByNginx(
  annotations: Annotations,
  secret: DataObject | undefined,
  configMap: DataObject | undefined,
): IgnoredSettings {
  const hashes = [...(usersOf(annotations, secret?.data)?.values() ?? [])];
  const keys = ignoredKeys(configMap);
  return {
    annotations: Object.entries(annotations ?? {}).flatMap(([key, value]) => (isIgnored(key, value) ? [key] : [])),
    uncheckedSecret: hashes.some((hash) => hashKindOf(hash) === 'unverified') ? secret?.metadata.name : undefined,
    configMap: configMap !== undefined && keys.length > 0 ? { name: configMap.metadata.name, keys } : undefined,
  };
}

export function ignoredKeys(configMap: DataObject | undefined): readonly string[] {
  return Object.keys(configMap?.data ?? {}).filter((key) => !simulatedKeys.has(key));
}

/** The real controller also ignores a name that it doesn't have, so that one doesn't count. */
function isIgnored(key: string, value: string): boolean {
  if (!key.startsWith(PREFIX)) return true;
  const name = key.slice(PREFIX.length);
  return annotationRules.has(name) && !isSimulated(name, value);
}
