// The rows that the architecture diagram is drawn from. The view keeps them current with deltas, and the command makes
// them from one picture.
import type { ClusterPicture, PodRow } from '../picture-types.ts';
import { groupedByNode } from '../row-order.ts';

type Always = 'timeUs' | 'components' | 'etcd' | 'etcdStatus' | 'namespaces' | 'nodes' | 'loops' | 'services';
type Sometimes = {
  readonly [Name in 'faults' | 'machines' | 'due' | 'construction']?: ClusterPicture[Name] | undefined;
};

export interface DrawnRows extends Pick<ClusterPicture, Always>, Sometimes {
  /** Sorted as they are drawn. The key '' has the pods without a node. */
  readonly podsByNode: ReadonlyMap<string, readonly PodRow[]>;
}

export function drawnRows(picture: ClusterPicture): DrawnRows {
  return { ...picture, podsByNode: groupedByNode(picture.pods, new Set(picture.pods.map(({ node }) => node))) };
}
