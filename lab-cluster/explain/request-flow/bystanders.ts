// A bystander had its problem before the action, and the action has not changed it. Components retry it at many events,
// which is no news.
import { hasFinding } from '../judge/why-types.ts';
import type { SpanRow } from '../view-model/picture-types.ts';
import { namedObjects, topOwner } from './owners.ts';
import { isWork, type SpanTree, type Write } from './span-tree.ts';

/** The judge is asked about so many objects at most. */
const MAX_ASKED = 50;

export function withoutBystanders(tree: SpanTree): SpanTree {
  const { source, startUs } = tree;
  const affected = new Set(namedObjects(tree));
  const owners = new Map<string, string | undefined>();
  const ownerOf = ({ object }: SpanRow): string | undefined => {
    if (!owners.has(object)) {
      const stored = object.startsWith('nodes/') ? undefined : source.objectAt(object, startUs);
      owners.set(object, stored && topOwner(source, object, stored, startUs));
    }
    return owners.get(object);
  };
  const retried = new Set<string>();
  for (const span of tree.spans.filter(isWork)) {
    const owner = ownerOf(span);
    if (owner === undefined || affected.has(owner)) continue;
    // A kubelet or kube-proxy works only on what has reached its node.
    if (span.kind === 'sync' || tree.writes(span).some(isProgress)) affected.add(owner);
    else retried.add(owner);
  }
  const lastUs = tree.spans.reduce((latest, { endUs }) => Math.max(latest, endUs), startUs);
  const candidates = [...retried].filter((owner) => !affected.has(owner)).slice(0, MAX_ASKED);
  const bystanders = new Set(
    candidates.filter((owner) => hadFinding(tree, owner) && source.why(owner, lastUs)?.verdict !== 'works'),
  );
  return bystanders.size === 0 ? tree : tree.without((span) => isWork(span) && bystanders.has(ownerOf(span) ?? ''));
}

function hadFinding(tree: SpanTree, object: string): boolean {
  const why = tree.whyBefore(object);
  return why !== undefined && hasFinding(why);
}

function isProgress({ request }: Write): boolean {
  return !request.object.endsWith('/status');
}
