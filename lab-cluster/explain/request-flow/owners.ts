// Finds the workload to which an object belongs. Objects are named `plural/namespace/name`.
import type { KubeObject } from '../../api/shared/object/object.ts';
import type { Micros } from '../../base/sim/sim.ts';
import type { FlowSource } from './flow-source.ts';
import type { SpanTree } from './span-tree.ts';
import { distinct } from './wording.ts';

const MAX_OWNERS = 5;
const WORKLOADS = /^(?:pods|deployments|replicasets|replicationcontrollers|statefulsets|daemonsets|jobs|cronjobs)\//;

interface Named {
  readonly kind: string;
  readonly namespace?: string | undefined;
  readonly name: string;
}

export function isWorkload(object: string): boolean {
  return WORKLOADS.test(object);
}

export function isSystemObject(object: string): boolean {
  return object.includes('/kube-system/');
}

/** What the user wrote, or its workload. A drain names a node, and not the pods that it evicts. */
export function namedObjects(tree: SpanTree): readonly string[] {
  const writes = tree.userWrites().filter(({ serve }) => !serve.object.endsWith('/eviction'));
  return distinct(writes.map(({ object, commit }) => ownerAfter(tree.source, object, commit.revision, commit.endUs)));
}

export function ownerAfter(source: FlowSource, object: string, revision: number, timeUs: Micros): string {
  const { before, after } = source.versions(object, revision);
  return topOwner(source, object, (after ?? before) as KubeObject | undefined, timeUs);
}

/** A mirror pod belongs to its Node, but is a workload of its own. */
export function topOwner(
  source: FlowSource,
  object: string,
  stored: KubeObject | undefined,
  timeUs: Micros,
  depth = 0,
): string {
  const reference = stored?.metadata.ownerReferences?.find(
    ({ controller, kind }) => controller === true && kind !== 'Node',
  );
  if (reference === undefined || depth > MAX_OWNERS) return object;
  const name = pathOf(source, { ...reference, namespace: stored?.metadata.namespace });
  const owner = source.objectAt(name, timeUs);
  return owner?.metadata.uid === reference.uid ? topOwner(source, name, owner, timeUs, depth + 1) : object;
}

export function pathOf({ catalog }: FlowSource, { kind, namespace, name }: Named): string {
  const found = catalog.kinds.find((each) => each.kind === kind);
  return found?.namespaced ? `${found.collection}/${namespace}/${name}` : `${found?.collection ?? kind}/${name}`;
}
