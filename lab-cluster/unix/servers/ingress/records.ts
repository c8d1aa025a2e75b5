// What ingress-nginx records about the Ingresses that it has read.
import type { IngressRecord } from '../../unsimulated.ts';
import type { IngressObject, IngressState } from './objects.ts';
import { unfollowedByNginx } from './rules/annotations.ts';
import { authSecretOf, hashKindOf, usersOf } from './rules/passwords.ts';

export function recordOf({ secrets, unreadSettings }: IngressState, { metadata }: IngressObject): IngressRecord {
  const { annotations, namespace, resourceVersion } = metadata;
  const auth = authSecretOf(annotations);
  const secret = auth && secrets.get(`${auth.namespace ?? namespace}/${auth.name}`);
  const hashes = [...(usersOf(annotations, secret?.data)?.values() ?? [])];
  return {
    version: resourceVersion,
    annotations: unfollowedByNginx(annotations),
    uncheckedSecret: hashes.some((hash) => hashKindOf(hash) === 'unverified') ? auth?.name : undefined,
    settings: unreadSettings,
  };
}
