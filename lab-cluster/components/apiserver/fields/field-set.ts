// Sets of fields in the format FieldsV1: trees whose keys are path elements. A set is the JSON value that is stored. It
// is shared and must not be changed. Models structured-merge-diff/fieldpath Set.
import { compareElements } from './path-element.ts';

/**
 * A leaf is a member of the set. A node with children is a member only if it has the key `.`. The root stands for no
 * field, and an empty set is `undefined`.
 */
export interface FieldSet {
  readonly [element: string]: FieldSet;
}

export const LEAF: FieldSet = Object.freeze({});
export const SELF = '.';

export function isLeaf(set: FieldSet): boolean {
  for (const _ in set) return false;
  return true;
}

export function isMember(set: FieldSet): boolean {
  return set[SELF] !== undefined || isLeaf(set);
}

/** Returns the node with these children, which may be in any order. */
export function nodeOf(children: Readonly<Record<string, FieldSet>>): FieldSet {
  const keys = Object.keys(children);
  let mayRecur = true;
  let keysLength = 0;
  for (const key in children) {
    keysLength += key.length;
    if (children[key] !== LEAF && isNew(children[key])) mayRecur = false;
  }
  const known = mayRecur ? findShared(children, keysLength, keys.length) : undefined;
  if (known !== undefined) {
    if (isNew(known)) newNodes[newNodes.indexOf(known)] = undefined;
    return known;
  }
  const node = isSorted(keys) ? children : inOrder(children, keys);
  newNodes[nextNew] = node;
  nextNew = (nextNew + 1) % newNodes.length;
  if (mayRecur) share(node, keysLength, keys.length);
  return node;
}

function inOrder(children: Readonly<Record<string, FieldSet>>, keys: string[]): FieldSet {
  const node: Record<string, FieldSet> = {};
  for (const key of keys.sort(compareElements)) node[key] = children[key] as FieldSet;
  return node;
}

/**
 * The last nodes, by their number of keys, newest first. Thousands of objects have the same few shapes, so their nodes
 * are found here again. Nodes are compared by the identity of their children, which were shared before.
 */
const sharedNodes: { readonly node: FieldSet; readonly keysLength: number }[][] = [];
const SHARED_LIMIT = 20;
/** Nodes with more keys, or longer ones in total, are not shared. This limits the memory. */
const SHARED_KEYS = 64;
const SHARED_WEIGHT = 8_000;

/**
 * The last nodes that have occurred only once. Many never occur again, such as the one with the address of a pod. So
 * the nodes that contain them are neither searched for nor shared.
 */
const newNodes = new Array<FieldSet | undefined>(8).fill(undefined);
let nextNew = 0;

export function isNew(set: FieldSet | undefined): boolean {
  return newNodes.includes(set);
}

/**
 * The total length of the keys rules out most candidates. Reading their properties is slow, because each has another
 * layout.
 */
function findShared(node: FieldSet, keysLength: number, count: number): FieldSet | undefined {
  const candidates = sharedNodes[count];
  if (candidates === undefined) return undefined;
  next: for (let place = 0; place < candidates.length; place++) {
    const candidate = candidates[place];
    if (candidate?.keysLength !== keysLength) continue;
    for (const key in node) if (candidate.node[key] !== node[key]) continue next;
    if (place > 0) {
      candidates.splice(place, 1);
      candidates.unshift(candidate);
    }
    return candidate.node;
  }
  return undefined;
}

function share(node: FieldSet, keysLength: number, count: number): void {
  if (count > SHARED_KEYS || weightOf(node, SHARED_WEIGHT) > SHARED_WEIGHT) return;
  const candidates = (sharedNodes[count] ??= []);
  if (candidates.unshift({ node, keysLength }) > SHARED_LIMIT) candidates.pop();
}

/** The length of all keys in a node. Stops counting beyond `most`. */
function weightOf(node: FieldSet, most: number): number {
  let weight = 0;
  for (const key in node) {
    weight += key.length;
    const child = node[key] as FieldSet;
    if (child !== LEAF && weight <= most) weight += weightOf(child, most - weight);
    if (weight > most) break;
  }
  return weight;
}

function isSorted(keys: readonly string[]): boolean {
  for (let index = 1; index < keys.length; index++)
    if (compareElements(keys[index - 1] as string, keys[index] as string) > 0) return false;
  return true;
}

export function union(one: FieldSet | undefined, other: FieldSet | undefined): FieldSet | undefined {
  if (one === undefined || one === other) return other;
  return other === undefined ? one : unionOf(one, other);
}

function unionOf(one: FieldSet, other: FieldSet): FieldSet {
  if (one === other) return one;
  if (isLeaf(one)) return asMember(other);
  if (isLeaf(other)) return asMember(one);
  let result: Record<string, FieldSet> | undefined;
  for (const key in other) {
    const added = other[key] as FieldSet;
    const present = one[key];
    const merged = present === undefined ? added : unionOf(present, added);
    if (merged !== present) (result ??= { ...one })[key] = merged;
  }
  return result === undefined ? one : nodeOf(result);
}

function asMember(set: FieldSet): FieldSet {
  return isMember(set) ? set : nodeOf({ [SELF]: LEAF, ...set });
}

/** The members of `one` that are not in `other`. Removing a parent keeps its children, and the other way round. */
export function difference(one: FieldSet | undefined, other: FieldSet | undefined): FieldSet | undefined {
  return one === undefined || other === undefined ? one : differenceOf(one, other);
}

function differenceOf(one: FieldSet, other: FieldSet): FieldSet | undefined {
  if (isLeaf(one)) return isMember(other) ? undefined : one;
  const selfGoes = one[SELF] !== undefined && isMember(other);
  let changed = selfGoes;
  const rest: Record<string, FieldSet> = {};
  // Builds a new object, because objects with deleted properties use much memory.
  for (const key in one) {
    const present = one[key] as FieldSet;
    if (key === SELF) {
      if (!selfGoes) rest[key] = present;
      continue;
    }
    const counterpart = other[key];
    const left = counterpart === undefined ? present : differenceOf(present, counterpart);
    if (left !== present) changed = true;
    if (left !== undefined) rest[key] = left;
  }
  return changed ? settled(rest) : one;
}

/** Returns undefined if no children are left, and a leaf if only the node itself is. */
function settled(children: Readonly<Record<string, FieldSet>>): FieldSet | undefined {
  let only = true;
  let count = 0;
  for (const key in children) {
    count++;
    if (key !== SELF) only = false;
  }
  return count === 0 ? undefined : only ? LEAF : nodeOf(children);
}

/** Removes the members of `other` and everything below them. */
export function exclude(one: FieldSet | undefined, other: FieldSet): FieldSet | undefined {
  if (one === undefined) return undefined;
  let changed = false;
  const rest: Record<string, FieldSet> = {};
  for (const key in one) {
    const present = one[key] as FieldSet;
    const pattern = key === SELF ? undefined : other[key];
    const left = pattern === undefined ? present : isMember(pattern) ? undefined : exclude(present, pattern);
    if (left !== present) changed = true;
    if (left !== undefined) rest[key] = left;
  }
  return changed ? settled(rest) : one;
}

export function intersection(one: FieldSet | undefined, other: FieldSet | undefined): FieldSet | undefined {
  if (one === undefined || other === undefined) return undefined;
  if (one === other) return one;
  if (isLeaf(one)) return isMember(other) ? LEAF : undefined;
  if (isLeaf(other)) return isMember(one) ? LEAF : undefined;
  const result: Record<string, FieldSet> = {};
  for (const key in one) {
    const counterpart = other[key];
    const shared = counterpart === undefined ? undefined : key === SELF ? LEAF : intersection(one[key], counterpart);
    if (shared !== undefined) result[key] = shared;
  }
  return settled(result);
}
