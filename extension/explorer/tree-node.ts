// Defines the rows of the explorer and their ids. An id is a text, so that a row can be refreshed without the object
// that created it. Pure.
import type { LiveState } from '../../lab-cluster/pictures/legend/states.ts';
import type { Folder } from './tree-groups.ts';
import type { Health } from '../kube/summary.ts';
import { type ObjectRef, parseRef, refText } from '../../lab-cluster/clients/kubectl/resources.ts';

export interface TreeNode {
  readonly label: string;
  /** The text for screen readers, if the label is shortened. */
  readonly spoken?: string;
  /** Absent for a row that only groups others. */
  readonly kind?: string;
  readonly description: string;
  readonly tooltip: string;
  /** Name of a product icon. */
  readonly icon: string;
  readonly health: Health;
  /** Its state in the legend, where that tells more than its health. */
  readonly state?: LiveState | undefined;
  readonly open: 'none' | 'closed' | 'open';
  /** For `when` clauses of menus: words separated by dots, for example `object.pods`. */
  readonly context: string;
  readonly ref?: ObjectRef;
  readonly component?: string;
  /** `node` is empty for a pod without a node, and below its node. */
  readonly pod?: { readonly node: string; readonly age: string; readonly restarts: number };
}

/** The parts of a row's id. */
export type NodeId =
  | { readonly type: 'section'; readonly section: 'control-plane' | 'nodes' | 'cluster-wide' | 'faults' }
  | { readonly type: 'fault'; readonly name: string }
  | { readonly type: 'component'; readonly name: string }
  | { readonly type: 'node'; readonly name: string }
  | { readonly type: 'namespace'; readonly name: string }
  | { readonly type: 'kind'; readonly plural: string }
  | { readonly type: 'group'; readonly namespace: string; readonly group: Folder }
  | { readonly type: 'object'; readonly ref: ObjectRef; readonly below: string }
  | { readonly type: 'more'; readonly below: string };

/** The invisible parent of the top rows. */
export const rootId = 'root';
export const faultsId = 'section:faults';
export const controlPlaneId = 'section:control-plane';
export const nodesId = 'section:nodes';
export const clusterWideId = 'section:cluster-wide';

/** The row above all objects of a cluster-wide kind. */
export function kindId(plural: string): string {
  return `kind:${plural}`;
}

export function componentId(name: string): string {
  return `component:${name}`;
}

export function faultId(number: number): string {
  return `fault:${number}`;
}

export function nodeId(name: string): string {
  return `node:${name}`;
}

export function namespaceId(name: string): string {
  return `namespace:${name}`;
}

export function groupId(namespace: string, group: Folder): string {
  return `group:${namespace}/${group}`;
}

/**
 * The id of an object's row. A pod has two rows: one below its owner, and one below its node, with the node's name in
 * `below`.
 */
export function objectId(ref: ObjectRef, below = ''): string {
  return `object:${below}:${refText(ref)}`;
}

export function moreId(below: string): string {
  return `more:${below}`;
}

export function parseNodeId(id: string): NodeId | undefined {
  const [type = '', rest = ''] = splitOnce(id, ':');
  switch (type) {
    case 'section':
      return { type, section: rest as 'control-plane' };
    case 'fault':
    case 'component':
    case 'node':
    case 'namespace':
      return { type, name: rest };
    case 'kind':
      return { type, plural: rest };
    case 'group': {
      const [namespace = '', group = ''] = splitOnce(rest, '/');
      return { type, namespace, group: group as Folder };
    }
    case 'object': {
      const [below = '', ref = ''] = splitOnce(rest, ':');
      const parsed = parseRef(ref);
      return parsed && { type, ref: parsed, below };
    }
    case 'more':
      return { type, below: rest };
    default:
      return undefined;
  }
}

function splitOnce(text: string, separator: string): readonly string[] {
  const at = text.indexOf(separator);
  return at < 0 ? [text] : [text.slice(0, at), text.slice(at + 1)];
}
