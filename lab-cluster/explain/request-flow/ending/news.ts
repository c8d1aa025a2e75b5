// Tells a verdict that an action has changed from one that an object had before.
import { hasFinding, type Why } from '../../judge/why-types.ts';
import { isWorkload, pathOf } from '../owners.ts';
import type { SpanTree } from '../span-tree.ts';
import type { Judged } from './verdict.ts';
import { isPodReady } from '../../../api/core/pod/readiness.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import { workloadCounts } from '../../view-model/workload-counts.ts';

/** The object has a problem, a risk or an assumption that is older than the action. */
export function isOldNews(tree: SpanTree, { object, why }: Judged): boolean {
  if (why === undefined || (why.verdict === 'works' && !why.hasRisk)) return false;
  const before = tree.whyBefore(object);
  if (before === undefined) return false;
  // A crash loop runs for a moment now and then.
  const isBetweenCrashes = why.standing === 'past' && before.cause?.origin === 'program';
  if (before.verdict === 'broken' && hasFinding(why) && isBetweenCrashes) return true;
  return hasFinding(before) === hasFinding(why) && causeKey(before) === causeKey(why);
}

/**
 * It had no ready pod, and the action has only moved or replaced its pods. Its cause may differ, but it has lost
 * nothing.
 */
export function staysDown(tree: SpanTree, { object, why }: Judged): boolean {
  const isDisruption = tree
    .userWrites()
    .every(
      (write) => write.object.startsWith('nodes/') || (write.object.startsWith('pods/') && write.verb === 'delete'),
    );
  const old =
    isDisruption && isWorkload(object) && why?.isProblem ? tree.source.objectAt(object, tree.startUs) : undefined;
  if (old === undefined || (old.kind === 'Pod' ? isPodReady(old as Pod) : workloadCounts(old).ready > 0)) return false;
  const { verdict, cause } = tree.whyBefore(object) ?? {};
  // A pod that had waited for a node or a component shows its own problem for the first time.
  const pod =
    cause?.object.kind === 'Pod'
      ? tree.source.objectAt<Pod>(pathOf(tree.source, cause.object), tree.startUs)
      : undefined;
  const wasPending = cause?.object.kind === 'Node' || (pod !== undefined && !pod.spec.nodeName);
  const wasDown = verdict === 'broken' || cause?.name === 'terminating';
  return wasDown && !wasPending && cause?.name !== 'no-node' && cause?.name !== 'component-down';
}

/** The user has written what the object lacks, but that has not helped. */
export function isUnrepaired({ source }: SpanTree, { stored, atUs }: Judged, named: ReadonlySet<string>): boolean {
  const links = source.application(atUs).linksOf(stored);
  return links.some(({ state, wants }) => state === 'broken' && named.has(pathOf(source, wants)));
}

function causeKey({ cause }: Why): string {
  return `${cause?.name} ${cause?.mistake?.name}`;
}
