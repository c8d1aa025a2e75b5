// Keeps a graph of owners and dependents for all objects of the cluster, from watch events. It makes no decisions and
// no requests.
// Models pkg/controller/garbagecollector/graph_builder.go.
import { append } from '../../../api/shared/append.ts';
import { deepEqual } from '../../../api/shared/object/equal-and-clone.ts';
import type { KubeObject, OwnerReference } from '../../../api/shared/object/object.ts';

export const foregroundFinalizer = 'foregroundDeletion';
export const orphanFinalizer = 'orphan';

export interface GraphNode {
  readonly uid: string;
  readonly apiVersion: string;
  readonly kind: string;
  /** For a custom object that an informer has shown: the first part of its name in traces. */
  collection?: string;
  readonly namespace: string | undefined;
  readonly name: string;
  owners: readonly OwnerReference[];
  readonly dependents: Set<GraphNode>;
  /** The dependents that block a foreground delete of the object. */
  readonly blockers: Set<GraphNode>;
  beingDeleted: boolean;
  /** Whether the object is being deleted but waits until its dependents are deleted. */
  deletingDependents: boolean;
  /** Whether the object is being deleted but waits until its dependents have lost their owner reference. */
  orphaning: boolean;
  /** Whether the object is only known from a reference, and no informer has shown it yet. */
  virtual: boolean;
}

/** The nodes that must be checked after a change. */
export type Touched = readonly GraphNode[];

const absentMost = 500;

export class OwnerGraph {
  readonly #nodes = new Map<string, GraphNode>();
  /** The uids of owners that no longer exist, newest last. */
  readonly #absent = new Set<string>();

  /** The uids of owners whose kind the cluster did not have. A definition may add it later. */
  readonly ofUnknownKinds = new Set<string>();

  get(uid: string): GraphNode | undefined {
    return this.#nodes.get(uid);
  }

  isAbsent(uid: string): boolean {
    return this.#absent.has(uid);
  }

  /** Whether the owner exists, but in a namespace that is not the dependent's. */
  isElsewhere({ uid }: OwnerReference, dependent: GraphNode): boolean {
    const owner = this.#nodes.get(uid);
    return owner?.virtual === false && owner.namespace !== undefined && owner.namespace !== dependent.namespace;
  }

  /** Records that no object with this uid exists. */
  markAbsent(uid: string): void {
    this.#absent.add(uid);
    if (this.#absent.size <= absentMost) return;
    for (const oldest of this.#absent) {
      this.#absent.delete(oldest);
      return;
    }
  }

  /** Must be called when an object was added or changed. `previous` is optional and saves work. */
  see(object: KubeObject, previous?: KubeObject): Touched {
    if (previous !== undefined && sameLinks(object, previous)) return [];
    const present = this.#nodes.get(object.metadata.uid);
    const node = present === undefined || present.virtual ? this.#enter(object, present) : present;
    const touched: GraphNode[] = [];
    if (node === present) this.#relink(node, object.metadata.ownerReferences ?? [], touched);
    else this.#link(node, node.owners, touched);
    this.#recordDeletion(node, object, touched);
    return touched;
  }

  /** Must be called when an object was deleted. Returns its dependents, and owners that waited only for it. */
  forget(uid: string): Touched {
    const node = this.#nodes.get(uid);
    if (node === undefined) return [];
    this.#nodes.delete(uid);
    this.ofUnknownKinds.delete(uid);
    this.markAbsent(uid);
    const touched = [...node.dependents];
    for (const { uid: ownerUid } of node.owners) {
      const owner = this.#nodes.get(ownerUid);
      owner?.dependents.delete(node);
      unblock(owner, node, touched);
      if (owner?.virtual === true && owner.dependents.size === 0) this.#nodes.delete(ownerUid);
    }
    return touched;
  }

  #enter(object: KubeObject, virtual: GraphNode | undefined): GraphNode {
    const { uid, namespace, name, ownerReferences = [] } = object.metadata;
    const node: GraphNode = {
      uid,
      apiVersion: object.apiVersion,
      kind: object.kind,
      namespace,
      name,
      owners: ownerReferences,
      dependents: virtual?.dependents ?? new Set(),
      blockers: virtual?.blockers ?? new Set(),
      beingDeleted: false,
      deletingDependents: false,
      orphaning: false,
      virtual: false,
    };
    this.#nodes.set(uid, node);
    this.#absent.delete(uid);
    return node;
  }

  #link(node: GraphNode, owners: readonly OwnerReference[], touched: GraphNode[]): void {
    for (const reference of owners) {
      let owner = this.#nodes.get(reference.uid);
      if (owner === undefined) {
        owner = virtualOwner(reference, node.namespace);
        this.#nodes.set(reference.uid, owner);
        touched.push(owner);
      }
      owner.dependents.add(node);
      if (reference.blockOwnerDeletion === true) owner.blockers.add(node);
      if (owner.deletingDependents || this.isElsewhere(reference, node)) touched.push(node);
    }
  }

  #relink(node: GraphNode, owners: readonly OwnerReference[], touched: GraphNode[]): void {
    if (deepEqual(owners, node.owners)) return;
    const before = node.owners;
    node.owners = owners;
    for (const reference of before) {
      const still = owners.find((owner) => owner.uid === reference.uid);
      const owner = this.#nodes.get(reference.uid);
      if (still === undefined) owner?.dependents.delete(node);
      if (still?.blockOwnerDeletion !== true) unblock(owner, node, touched);
    }
    this.#link(node, owners, touched);
    touched.push(node);
  }

  /** Records whether the object is being deleted, and how. */
  #recordDeletion(node: GraphNode, object: KubeObject, touched: GraphNode[]): void {
    const { deletionTimestamp, finalizers = [] } = object.metadata;
    node.beingDeleted = deletionTimestamp !== undefined;
    const orphaning = node.beingDeleted && finalizers.includes(orphanFinalizer);
    if (orphaning && !node.orphaning) touched.push(node);
    node.orphaning = orphaning;
    const deletingDependents = node.beingDeleted && finalizers.includes(foregroundFinalizer);
    if (deletingDependents && !node.deletingDependents) append(touched, [...node.dependents, node]);
    node.deletingDependents = deletingDependents;
  }
}

/** Simplified: upstream checks the owner and all its blockers again after each one, which takes quadratic time. */
function unblock(owner: GraphNode | undefined, dependent: GraphNode, touched: GraphNode[]): void {
  if (owner?.blockers.delete(dependent) === true && owner.blockers.size === 0 && owner.deletingDependents)
    touched.push(owner);
}

function virtualOwner(reference: OwnerReference, namespace: string | undefined): GraphNode {
  const { uid, apiVersion, kind, name } = reference;
  return {
    uid,
    apiVersion,
    kind,
    namespace,
    name,
    owners: [],
    dependents: new Set(),
    blockers: new Set(),
    beingDeleted: false,
    deletingDependents: false,
    orphaning: false,
    virtual: true,
  };
}

function sameLinks({ metadata: one }: KubeObject, { metadata: other }: KubeObject): boolean {
  return (
    one.uid === other.uid &&
    one.deletionTimestamp === other.deletionTimestamp &&
    (one.ownerReferences === other.ownerReferences || deepEqual(one.ownerReferences, other.ownerReferences)) &&
    (one.finalizers === other.finalizers || deepEqual(one.finalizers, other.finalizers))
  );
}
