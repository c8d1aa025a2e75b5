// Returns the request flow of an episode, for the cluster view and the command.
import type { SpanId } from '../../base/sim/sim.ts';
import type { Flow } from '../../pictures/flow-types.ts';
import type { Cluster } from '../cluster-types.ts';
import { actionFlow } from '../../explain/request-flow/action-flow.ts';
import { flowSource } from './flow-source.ts';
import { shownRecord } from './observe-request.ts';
import { rootOfRecord } from './requests/record-root.ts';
import { actionName, userActionOf } from './action-names.ts';
import { unsentFlow } from './unsent-flow.ts';
import type { UserAction } from '../../explain/view-model/user-action.ts';

interface FlowOptions {
  readonly everyMessage?: boolean | undefined;
  /** The cluster will not run on, so the result is judged at once. */
  readonly hasEnded?: boolean;
  /**
   * Joins several inputs into one action. `roots` begins with the root. Default: the command or click that began there.
   */
  readonly file?: { readonly name: string; readonly roots: readonly SpanId[] };
}

export function flowOf(cluster: Cluster, root: SpanId, { everyMessage, file, hasEnded }: FlowOptions = {}): Flow {
  const unsent = cluster.withoutWrites.unsentAt(root);
  if (unsent !== undefined) return unsentFlow(unsent, cluster.parts.store.catalog);
  const { ofUsers, failed, lastFailed } = cluster.parts.packets.requests.records;
  const record = [...ofUsers, ...failed, lastFailed].find(
    (each) => each && root !== 0 && (each.first.walk.span === root || rootOfRecord(cluster.parts, each) === root),
  );
  const ofPacket = record && shownRecord(cluster, record).flow;
  const ownTitle = cluster.parts.ownWork.titleOf(root);
  if (ofPacket !== undefined) return { ...ofPacket, title: ownTitle ?? ofPacket.title };
  const action = file === undefined ? cluster.userAction(root) : applyOf(cluster, root, file);
  const { command, mark } = cluster.withoutWrites.reads.at(root) ?? {};
  // Stand-ins come first, and the flow begins with the user's own objects.
  const flow = actionFlow(flowSource(cluster), action?.roots[0] ?? root, { action, command, everyMessage, hasEnded });
  const readTitle = mark && actionName(cluster.parts, { root, roots: [root], mark });
  return { ...flow, root, title: ownTitle ?? readTitle ?? flow.title };
}

function applyOf(
  { parts }: Cluster,
  root: SpanId,
  { name, roots }: NonNullable<FlowOptions['file']>,
): UserAction | undefined {
  const action = userActionOf(parts, {
    root,
    roots: [...roots],
    mark: { id: name, command: 'kubectl apply', subject: name },
  });
  return action && { ...action, file: { name, objects: roots.length } };
}
