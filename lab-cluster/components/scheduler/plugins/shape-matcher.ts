// Counts a node's pods that belong to a group. It matches each shape of pods only once in a decision.
import { isInGroup, type PodGroup } from '../../../api/core/pod/placement.ts';
import type { Labels } from '../../../api/shared/selectors/selector.ts';
import type { NodeInfo, ShapeCount } from '../node-info.ts';
import type { PodShape } from '../pod-info.ts';

export interface ShapeMatcher {
  /** Labels that every matching pod has. */
  readonly labels: Labels | undefined;
  matches(shape: PodShape): boolean;
  /** The number of the node's pods that match. */
  countOn(node: NodeInfo): number;
}

export function createShapeMatcher(group: PodGroup, terminating: 'counted' | 'ignored'): ShapeMatcher {
  const matcher: ShapeMatcher = {
    labels: group.selector?.matchLabels,
    matches(shape) {
      const { lastMatch } = shape;
      if (lastMatch.matcher !== matcher) {
        lastMatch.matches = (terminating === 'counted' || !shape.terminating) && isInGroup(group, shape);
        lastMatch.matcher = matcher;
      }
      return lastMatch.matches;
    },
    countOn(node) {
      let count = 0;
      const { shapes } = node;
      for (let i = 0; i < shapes.length; i++) {
        const each = shapes[i] as ShapeCount;
        if (matcher.matches(each.shape)) count += each.count;
      }
      return count;
    },
  };
  return matcher;
}
