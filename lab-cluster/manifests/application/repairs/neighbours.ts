// Finds the objects that a change of another one can affect. Rules ask while the links are still unknown, so it
// compares names and labels.
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { grouped, type Surroundings } from '../surroundings.ts';
import { workloadOf } from '../workload.ts';

/** Simplified: a word that many objects share leads only to the first of them. */
const MAX_PER_WORD = 12;
const MAX_TEXT_LENGTH = 200;
const WITHOUT_LINKS = /^(?:apiVersion|kind|metadata|status|image)$/;

/** The objects that mention this one, and those that it mentions. */
export function neighboursOf(object: KubeObject, around: Surroundings): readonly KubeObject[] {
  const named = wordsIn(object).flatMap((word) => around.index(bySign).get(word)?.slice(0, MAX_PER_WORD) ?? []);
  return [...named, ...signsOf(object).flatMap((sign) => objectsMentioning(sign, around))];
}

export function objectsMentioning(word: string, around: Surroundings): readonly KubeObject[] {
  return around.index(byWord).get(word)?.slice(0, MAX_PER_WORD) ?? [];
}

function bySign(around: Surroundings): ReadonlyMap<string, readonly KubeObject[]> {
  return grouped(writtenIn(around), signsOf);
}

function byWord(around: Surroundings): ReadonlyMap<string, readonly KubeObject[]> {
  return grouped(writtenIn(around), wordsIn);
}

function writtenIn(around: Surroundings): readonly KubeObject[] {
  return around.objects.filter((object) => around.topOwner(object) === object);
}

function signsOf(object: KubeObject): readonly string[] {
  return [...new Set([object.metadata.name, ...Object.values(workloadOf(object)?.labels ?? {})])];
}

/** After a keystroke, all objects but one are the same. */
const knownWords = new WeakMap<KubeObject, readonly string[]>();

function wordsIn(object: KubeObject): readonly string[] {
  const words = knownWords.get(object) ?? [...new Set(wordsBelow(object))];
  knownWords.set(object, words);
  return words;
}

function wordsBelow(value: unknown): readonly string[] {
  if (typeof value === 'string')
    return value.length > MAX_TEXT_LENGTH ? [] : [value, ...(value.match(/[\w-]+/g) ?? [])];
  if (typeof value !== 'object' || value === null) return [];
  return Object.entries(value).flatMap(([key, inner]) => (WITHOUT_LINKS.test(key) ? [] : wordsBelow(inner)));
}
