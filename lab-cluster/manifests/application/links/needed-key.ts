// Checks that a ConfigMap or Secret has a key.
import type { KubeObject } from '../../../api/shared/object/object.ts';
import type { Path } from '../../../api/shared/schema/field-path.ts';
import { listed } from '../../../base/text/phrases.ts';
import { safe } from '../../../base/text/repair-harm.ts';
import { defineWording } from '../finding.ts';
import { alternativesOf, isUnreadable, secretMakers } from '../look-up.ts';
import { keysMadeBy } from '../made-secrets.ts';
import type { Finding, Link, ObjectName, Repair } from '../model-types.ts';
import { brokenLink, replacement, unknownLink } from '../named-link.ts';
import { nearMisses } from '../near-miss.ts';
import { nearestOrAll, rows } from '../note-rows.ts';
import { dataOf } from '../object-data.ts';
import { bestName } from '../repairs/best-repair.ts';
import { grouped, isInNamespace, type Surroundings } from '../surroundings.ts';

const causes = defineWording({
  keyMissing: (evidence: {
    key: string;
    wants: ObjectName;
    keys: readonly string[];
    near: string | undefined;
    path: Path | undefined;
  }) => {
    const { key, wants, keys, near, path } = evidence;
    return {
      because: `it needs the key ${key}, which ${wants.kind} ${wants.name} does not have${keys.length === 0 ? '; it is empty' : alternativesOf(key, keys, near)}`,
      repair:
        near === undefined || path === undefined
          ? {
              ...safe(`Add the key to the ${wants.kind}${path === undefined ? '' : ', or correct it here'}`),
              ...(path && { choices: keyChoices(key, keys, path) }),
            }
          : replacement({ path }, near, safe(`Correct the key to ${near}`)),
      note: {
        title: `${wants.kind} ${wants.name} lacks this key.`,
        ...rows(['Wants', key], ['Has', near === undefined ? nearestOrAll(key, keys) : [near]]),
      },
    };
  },
  keyInSecret: ({ key, wants, holders }: { key: string; wants: ObjectName; holders: readonly string[] }) => ({
    because: `it needs the key ${key}, which ConfigMap ${wants.name} does not have; it is in ${listed(holders.map((name) => `Secret ${name}`))}`,
    repair: safe('If you mean that value, name its Secret in secretKeyRef instead of configMapKeyRef'),
  }),
});

/**
 * Breaks a whole link if no version of its target has the key. `path` is the field with the key, if the user chooses
 * it.
 */
export function withKey(
  link: Link,
  { key, path }: { readonly key: string; readonly path?: Path },
  effect: Pick<Finding, 'state' | 'stopsPod' | 'outcome'> | 'optional',
  around: Surroundings,
): Link {
  const { targets, wants } = link;
  const made = link.state === 'unknown' ? madeKeysOf(link, around) : undefined;
  if (link.state !== 'whole' && made === undefined) return link;
  const ends = { ...link, part: key };
  if (made?.includes(key)) return link;
  if (targets.some((object) => dataOf(object).has(key))) return ends;
  const keys = made ?? firstKeys(link);
  const named = `${wants.kind} ${wants.name}`;
  if (effect === 'optional') return unknownLink(ends, `${named} does not have the optional key ${key}`, targets);
  if (isUnreadable(wants, around)) return unknownLink(ends, `a manifest of ${named} cannot be read`, targets);
  if (around.scope === 'files' && keys.length === 0)
    return unknownLink(ends, `${named} is empty, so a program may fill it`, targets);
  // A key with further words may hold something else, so only the user may choose it.
  const typos = nearMisses(key, keys).flatMap(({ name, likeness }) => (likeness === 'typo' ? [name] : []));
  const near = path && bestName({ from: link.from, path }, key, typos, around);
  const holders = near === undefined && path?.includes('configMapKeyRef') ? secretsWith(key, wants, around) : [];
  const cause = {
    ...causes.keyMissing({ key, wants, keys, near, path }),
    ...(holders.length > 0 && causes.keyInSecret({ key, wants, holders })),
  };
  const about = [wants.kind, wants.namespace, wants.name, key];
  return brokenLink(ends, { name: 'missing-key', about, ...effect, path: path ?? link.path, ...cause }, targets);
}

const MAX_CHOICES = 4;

function keyChoices(key: string, keys: readonly string[], path: Path): Repair['choices'] {
  const likely = nearestOrAll(key, keys);
  if (likely.length > MAX_CHOICES) return [];
  return likely.map((value) => ({ text: `Use the key ${value}`, edits: [{ op: 'set', path, value }] }));
}

function secretsWith(key: string, { namespace }: ObjectName, around: Surroundings): readonly string[] {
  const secrets = (around.index(secretsByKey).get(key) ?? []).filter((secret) => isInNamespace(secret, namespace));
  return [...new Set(secrets.map(({ metadata }) => metadata.name))];
}

function secretsByKey(around: Surroundings): ReadonlyMap<string, readonly KubeObject[]> {
  return grouped(around.ofKind('Secret'), (secret) => [...dataOf(secret).keys()]);
}

/** Whether a ConfigMap or Secret has the key, or a custom resource may make a Secret with it. */
export function mayHaveKey(object: KubeObject, key: string): boolean {
  return object.apiVersion === 'v1' ? dataOf(object).has(key) : (keysMadeBy(object)?.includes(key) ?? true);
}

export function mayHaveCertificate(object: KubeObject): boolean {
  return mayHaveKey(object, 'tls.crt');
}

/** The keys that an absent Secret will get from its operator, if they are all known. */
export function madeKeysOf({ wants }: Link, around: Surroundings): readonly string[] | undefined {
  const makers = wants.kind === 'Secret' ? around.index(secretMakers).get(wants.name) : undefined;
  const lists = (makers ?? []).filter((maker) => isInNamespace(maker, wants.namespace)).map(keysMadeBy);
  return lists.length === 0 || lists.includes(undefined) ? undefined : lists.flatMap((keys) => keys ?? []);
}

/** Simplified: a near miss is found only among the first keys. */
const MAX_KEYS = 200;

function firstKeys({ targets }: Link): readonly string[] {
  const keys = new Set<string>();
  for (const object of targets) {
    for (const key of dataOf(object).keys()) if (keys.add(key).size >= MAX_KEYS) return [...keys];
  }
  return [...keys];
}
