// Says what the user has yet to confirm about a need.
import { likenessOf } from '../../application/near-miss.ts';
import type { Need } from './need-types.ts';

/**
 * What `kubelab confirm` takes to settle the need, such as `Secret/shop/db:user,password`. `namespace` is for a need
 * that has none.
 */
export function confirmationOf(need: Need, namespace: string): string {
  const object = [need.kind, need.namespace ?? namespace, need.name].join('/');
  const keys = unconfirmedKeys(need);
  return keys.length === 0 ? object : `${object}:${keys.join(',')}`;
}

/** The keys that the files use, and that the config doesn't name. */
export function unconfirmedKeys({ keys = [], confirmed }: Need): readonly string[] {
  return keys.filter((key) => confirmed?.keys.includes(key) !== true);
}

/**
 * The unconfirmed keys that look like a typo of another key of the same object, together with those other keys. Nothing
 * says which spelling is the right one.
 */
export function lookalikeKeys(need: Need): readonly string[] {
  const all = [...(need.keys ?? []), ...(need.confirmed?.keys ?? [])];
  const pairs = unconfirmedKeys(need).flatMap((key) =>
    all.flatMap((other) => (likenessOf(key, other) === 'typo' ? [key, other] : [])),
  );
  return [...new Set(pairs)];
}
