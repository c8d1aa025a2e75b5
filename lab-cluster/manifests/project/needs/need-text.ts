// Puts a need and its stand-in into words.
import { listed } from '../../../base/text/phrases.ts';
import { shownName } from '../values/stand-in-values.ts';
import { unconfirmedKeys } from './confirmation.ts';
import type { Need } from './need-types.ts';

type Named = Pick<Need, 'kind' | 'name' | 'keys' | 'madeFrom'>;

/** `Secret db`, `the node label disk=ssd` or `a default StorageClass`. */
export function needTitle({ kind, name }: Named): string {
  // Some controllers serve an Ingress without a class, also if no class is the default.
  if (kind === 'IngressClass' && name === '') return 'a controller for Ingresses without a class';
  return name === ''
    ? `a default ${kind}`
    : `${/^[A-Z]\w+$|^shared/.test(kind) ? '' : 'the '}${kind} ${shownName(name)}`;
}

/** `Secret db with the key password`, or `Secret db (from ExternalSecret db)`. */
export function needText(need: Named): string {
  return needTitle(need) + needDetail(need);
}

/** What follows the name. */
export function needDetail({ name, keys = [], madeFrom }: Named, mostKeys?: number): string {
  if (madeFrom !== undefined)
    return ` (from ${madeFrom.name === name ? `its ${madeFrom.kind}` : `${madeFrom.kind} ${madeFrom.name}`})`;
  return keys.length === 0 ? '' : ` with the ${keys.length === 1 ? 'key' : 'keys'} ${listed(keys, mostKeys)}`;
}

/** A sentence without an end. */
export function assumptionText(need: Need): string {
  const { behaviour } = need.standIn;
  return `kubelab assumes that the cluster has ${needTitle(need)}, and simulates one${behaviour === undefined ? '' : ` ${behaviour}`}`;
}

/** A sentence without an end, if the config confirms an object with keys, but doesn't name them all. */
export function uncheckedKeysText(need: Need): string | undefined {
  const { confirmed } = need;
  const keys = unconfirmedKeys(need);
  if (confirmed?.coversOtherKeys !== true || keys.length === 0) return undefined;
  const named = confirmed.keys.length === 0 ? 'no keys' : 'only some keys';
  return `The config names ${named} of ${needTitle(need)}, so kubelab assumes that it has ${listed(keys)}`;
}

/** Why the name is probably wrong, as a clause. */
export function doubtText({ name, doubt }: Need): string | undefined {
  return doubt && `the files have no Service ${name}, only ${listed(doubt.services)}`;
}
