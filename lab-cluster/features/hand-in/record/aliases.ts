// Describes generated names and addresses by the objects that have them, and finds their counterparts in another history.
import type { KubeObject } from '../../../api/shared/object/object.ts';
import type { Cluster } from '../../../cluster/cluster-types.ts';
import type { Alias } from '../work.ts';

/** Simplified: other generated values, such as tokens and node ports, get no alias. */
const FIELDS: readonly (readonly [plural: string, field: string])[] = [
  ...['pods', 'replicasets', 'jobs', 'endpointslices', 'persistentvolumes'].map((plural) => [plural, 'metadata.name'] as const),
  ['pods', 'status.podIP'],
  ['services', 'spec.clusterIP'],
];
/** A random suffix, the hash of a template, or the minute of a CronJob. */
const SUFFIX = /(?:-[bcdfghjklmnpqrstvwxz\d]{5,10}){1,2}$/;
const ADDRESS_OR_VOLUME = /^(?:\d+\.\d+\.\d+\.\d+$|pvc-)/;
/** An escape of JSON is a word of its own, so that it does not join the name after it. */
const WORD = /\\.|%[\dA-F]{2}|\d{1,3}(?:\.\d{1,3}){3}|[a-z\d-]+/g;
const MAX_NAME = 253;

/** `known`: the words that need no alias any more. It gets those of `text`. */
export function aliasesIn(text: string, cluster: Cluster, atUs: number, known: Set<string>): readonly Alias[] {
  const isGenerated = (word: string): boolean => word.length <= MAX_NAME && (SUFFIX.test(word) || ADDRESS_OR_VOLUME.test(word));
  const words = new Set((text.match(WORD) ?? []).filter((word) => !known.has(word) && isGenerated(word)));
  if (words.size === 0) return [];
  for (const word of words) known.add(word);
  return FIELDS.flatMap(([plural, field]) => {
    const objects = cluster.parts.store.listAt(plural, atUs < cluster.nowUs ? atUs : undefined);
    return objects.flatMap((object): readonly Alias[] => {
      const word = textAt(object, field);
      if (!words.delete(word)) return [];
      const family = familyOf(object);
      return [{ type: 'alias', text: word, plural, field, family, rank: membersOf(family, objects).indexOf(object) }];
    });
  });
}

/** Undefined if the cluster has no such object now. */
export function counterpartOf({ plural, field, family, rank }: Alias, cluster: Cluster): string | undefined {
  if (!FIELDS.some((each) => each[0] === plural && each[1] === field)) return undefined;
  const object = membersOf(family, cluster.parts.store.listAt(plural))[rank];
  return (object && textAt(object, field)) || undefined;
}

export function withCounterparts(text: string, counterparts: ReadonlyMap<string, string>): string {
  return counterparts.size === 0 ? text : text.replaceAll(WORD, (word) => counterparts.get(word) ?? word);
}

function familyOf(object: KubeObject): string {
  const { namespace = textAt(object, 'spec.claimRef.namespace'), name, ownerReferences, generateName } = object.metadata;
  const isGenerated = ownerReferences !== undefined || generateName !== undefined;
  return `${namespace}/${textAt(object, 'spec.claimRef.name') || (isGenerated ? name.replace(SUFFIX, '') : name)}`;
}

function membersOf(family: string, objects: readonly KubeObject[]): readonly KubeObject[] {
  const order = ['metadata.deletionTimestamp', 'metadata.creationTimestamp', 'spec.nodeName', 'metadata.name'];
  const keyOf = (object: KubeObject): string => order.map((field) => textAt(object, field)).join(' ');
  return objects.filter((object) => familyOf(object) === family).sort((a, b) => (keyOf(a) < keyOf(b) ? -1 : 1));
}

function textAt(object: KubeObject, field: string): string {
  const value = field.split('.').reduce<unknown>((inner, key) => (inner as Readonly<Record<string, unknown>> | undefined)?.[key], object);
  return typeof value === 'string' ? value : '';
}
