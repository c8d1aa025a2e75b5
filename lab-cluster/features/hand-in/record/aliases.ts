// Describes generated names and addresses by the objects that have them, and finds their counterparts in another
// history.
import type { KubeObject } from '../../../api/shared/object/object.ts';
import type { Cluster } from '../../../cluster/cluster-types.ts';
import type { Alias } from '../work.ts';

/**
 * Simplified: other generated values, such as tokens, node ports and the ids of a pod's fourth container, get no alias.
 */
const FIELDS: readonly (readonly [plural: string, field: string])[] = [
  ...['pods', 'replicasets', 'jobs', 'endpointslices', 'persistentvolumes'].map(
    (plural) => [plural, 'metadata.name'] as const,
  ),
  ['pods', 'status.podIP'],
  ['services', 'spec.clusterIP'],
  ...[0, 1, 2].map((index) => ['pods', `status.containerStatuses.${index}.containerID`] as const),
];
/** A random suffix, the hash of a template, or the minute of a CronJob. */
const SUFFIX = /(?:-[bcdfghjklmnpqrstvwxz\d]{5,10}){1,2}$/;
const ADDRESS_OR_VOLUME = /^(?:\d+\.\d+\.\d+\.\d+$|pvc-)/;
/** crictl and docker print its first 12 or 13 digits. */
const CONTAINER_ID = /^[\da-f]{12,64}$/;
/** An escape of JSON is a word of its own, so that it does not join the name after it. */
const WORD = /\\.|%[\dA-F]{2}|\d{1,3}(?:\.\d{1,3}){3}|[a-z\d-]+/g;
const MAX_NAME = 253;

/** `known`: the words that need no alias any more. It gets those of `text`. */
export function aliasesIn(text: string, cluster: Cluster, atUs: number, known: Set<string>): readonly Alias[] {
  const isGenerated = (word: string): boolean =>
    word.length <= MAX_NAME && [SUFFIX, ADDRESS_OR_VOLUME, CONTAINER_ID].some((pattern) => pattern.test(word));
  const words = new Set((text.match(WORD) ?? []).filter((word) => !known.has(word) && isGenerated(word)));
  if (words.size === 0) return [];
  for (const word of words) known.add(word);
  const ids = [...words].filter((word) => CONTAINER_ID.test(word));
  return FIELDS.flatMap(([plural, field]) => {
    const objects = cluster.parts.store.listAt(plural, atUs < cluster.nowUs ? atUs : undefined);
    return objects.flatMap((object): readonly Alias[] => {
      const value = valueOf(object, field);
      const named = isContainerId(field) ? ids.filter((id) => value.startsWith(id)) : [value];
      return named
        .filter((word) => words.delete(word))
        .map((word) => {
          const family = familyOf(object);
          return { type: 'alias', text: word, plural, field, family, rank: membersOf(family, objects).indexOf(object) };
        });
    });
  });
}

/** Undefined if the cluster has no such object now. */
export function counterpartOf({ text, plural, field, family, rank }: Alias, cluster: Cluster): string | undefined {
  if (!FIELDS.some((each) => each[0] === plural && each[1] === field)) return undefined;
  const object = membersOf(family, cluster.parts.store.listAt(plural))[rank];
  const value = object === undefined ? '' : valueOf(object, field);
  return (isContainerId(field) ? value.slice(0, text.length) : value) || undefined;
}

export function withCounterparts(text: string, counterparts: ReadonlyMap<string, string>): string {
  return counterparts.size === 0 ? text : text.replaceAll(WORD, (word) => counterparts.get(word) ?? word);
}

function familyOf(object: KubeObject): string {
  const {
    namespace = textAt(object, 'spec.claimRef.namespace'),
    name,
    ownerReferences,
    generateName,
  } = object.metadata;
  const isGenerated = ownerReferences !== undefined || generateName !== undefined;
  return `${namespace}/${textAt(object, 'spec.claimRef.name') || (isGenerated ? name.replace(SUFFIX, '') : name)}`;
}

function membersOf(family: string, objects: readonly KubeObject[]): readonly KubeObject[] {
  const order = ['metadata.deletionTimestamp', 'metadata.creationTimestamp', 'spec.nodeName', 'metadata.name'];
  const keyOf = (object: KubeObject): string => order.map((field) => textAt(object, field)).join(' ');
  return objects.filter((object) => familyOf(object) === family).sort((a, b) => (keyOf(a) < keyOf(b) ? -1 : 1));
}

function isContainerId(field: string): boolean {
  return field.endsWith('.containerID');
}

/** A container's id is written without the name of its runtime. */
function valueOf(object: KubeObject, field: string): string {
  return textAt(object, field).replace(/^[\w-]+:\/\//, '');
}

function textAt(object: KubeObject, field: string): string {
  const value = field
    .split('.')
    .reduce<unknown>((inner, key) => (inner as Readonly<Record<string, unknown>> | undefined)?.[key], object);
  return typeof value === 'string' ? value : '';
}
