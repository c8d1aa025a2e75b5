// Authenticates bootstrap tokens, with which new machines join the cluster. Each is a Secret in kube-system, like those
// that `kubeadm token create` makes. Models plugin/pkg/auth/authenticator/token/bootstrap and
// k8s.io/cluster-bootstrap/token.
import { TOKEN, TOKEN_GROUP, TOKEN_TYPE, tokenField } from '../../../api/core/secret/bootstrap-token.ts';
import { secrets } from '../../../api/core/secret/kind.ts';
import type { UserInfo } from '../../../api/shared/requests/request.ts';
import type { Now } from '../../../base/sim/sim.ts';
import type { Server } from '../server-state.ts';
import { registryKey } from '../storage/registry-key.ts';

const NAMESPACE = 'kube-system';
const DEFAULT_GROUP = 'system:bootstrappers';
const INSTANT = /^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(?:\.\d+)?(?:Z|[+-]\d\d:\d\d)$/;

/**
 * Returns the token's user. Undefined if the token is unknown, expired or not for authentication; the client does not
 * learn which.
 */
export function bootstrapUser({ cache, sim }: Server, token: string): UserInfo | undefined {
  const [, id = '', proof = ''] = TOKEN.exec(token) ?? [];
  if (id === '') return undefined;
  const secret = cache.get(secrets, registryKey(secrets, NAMESPACE, `bootstrap-token-${id}`));
  if (secret === undefined || secret.metadata.deletionTimestamp !== undefined || secret.type !== TOKEN_TYPE)
    return undefined;
  const valueOf = (field: string): string => tokenField(secret, field);
  const isGood =
    valueOf('token-secret') === proof &&
    valueOf('token-id') === id &&
    valueOf('usage-bootstrap-authentication') === 'true';
  if (!isGood || hasExpired(valueOf('expiration'), sim.clock)) return undefined;
  const groups = groupsOf(valueOf('auth-extra-groups'));
  return groups && { name: `system:bootstrap:${id}`, groups };
}

/** An unreadable expiry counts as expired. */
function hasExpired(expiration: string, { nowUs, calendar }: Now): boolean {
  if (expiration === '') return false;
  return !INSTANT.test(expiration) || !(calendar.instantOf(expiration) > nowUs);
}

function groupsOf(extra: string): readonly string[] | undefined {
  const more = extra === '' ? [] : extra.split(',');
  return more.every((group) => TOKEN_GROUP.test(group)) ? [...new Set([DEFAULT_GROUP, ...more])].sort() : undefined;
}
