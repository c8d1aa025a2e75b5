// Builds the nodes of field sets so that equal nodes are the same object. Objects from one template have equal fields,
// and a cluster contains thousands of them. A new node is searched for among the last few of the same type.
import { type FieldSet, isNew, LEAF, nodeOf, SELF } from './field-set.ts';

/** The last nodes of one type, newest first. */
export type RecentNodes = RecentNode[];

interface RecentNode {
  readonly elements: readonly string[];
  readonly sets: readonly FieldSet[];
  readonly isMember: boolean;
  readonly node: FieldSet;
}

const RECENT_LIMIT = 8;
/** After a larger object the stack is emptied, so that it keeps nothing of it in memory. */
const STACK_LIMIT = 1024;

/** The elements of the nodes that are being built, the innermost last. All nodes use the same array as a stack. */
const elements: string[] = [];
const sets: FieldSet[] = [];
let top = 0;

export function beginNode(): number {
  return top;
}

export function addChild(element: string, set: FieldSet): void {
  elements[top] = element;
  sets[top] = set;
  top++;
}

/**
 * Returns the node of everything that was added since `start`. Undefined if that is nothing and the node itself is no
 * member.
 */
export function endNode(start: number, isMember: boolean, recent: RecentNodes): FieldSet | undefined {
  if (top === start) return isMember ? LEAF : undefined;
  const node = findRecent(start, isMember, recent) ?? makeNode(start, isMember, recent);
  top = start;
  if (top === 0 && elements.length > STACK_LIMIT) elements.length = sets.length = 0;
  return node;
}

function findRecent(start: number, isMember: boolean, recent: RecentNodes): FieldSet | undefined {
  const count = top - start;
  candidates: for (let place = 0; place < recent.length; place++) {
    const candidate = recent[place] as RecentNode;
    if (candidate.isMember !== isMember || candidate.elements.length !== count) continue;
    for (let index = 0; index < count; index++) {
      if (candidate.sets[index] !== sets[start + index] || candidate.elements[index] !== elements[start + index])
        continue candidates;
    }
    if (place > 0) {
      recent.splice(place, 1);
      recent.unshift(candidate);
    }
    return candidate.node;
  }
  return undefined;
}

function makeNode(start: number, isMember: boolean, recent: RecentNodes): FieldSet {
  const children: Record<string, FieldSet> = {};
  if (isMember) children[SELF] = LEAF;
  for (let index = start; index < top; index++) children[elements[index] as string] = sets[index] as FieldSet;
  const node = nodeOf(children);
  if (isNew(node)) return node;
  recent.unshift({ elements: elements.slice(start, top), sets: sets.slice(start, top), isMember, node });
  if (recent.length > RECENT_LIMIT) recent.pop();
  return node;
}
