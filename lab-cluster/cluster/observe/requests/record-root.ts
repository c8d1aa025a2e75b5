// The ID under which the list of actions has the record of a request.
import type { SpanId } from '../../../base/sim/sim.ts';
import type { RequestRecord } from '../../../components/network/record/record-types.ts';
import type { ClusterParts } from '../../cluster-types.ts';

/** Steady traffic writes no spans. Its IDs lie beyond those that a trace reaches. */
const FIRST_WITHOUT_SPAN = 9_000_000_000;

export function rootOfRecord(
  { kernel: { trace } }: Pick<ClusterParts, 'kernel'>,
  { first: { walk }, connection }: RequestRecord,
): SpanId {
  if (walk.span === 0) return FIRST_WITHOUT_SPAN + connection;
  const span = trace.get(walk.span);
  // A session, such as a port-forward, stays an action of its own.
  const cause = span?.kind === 'packet' ? trace.get(span.cause) : undefined;
  return cause?.kind === 'input' ? cause.id : walk.span;
}

/**
 * The input that has led to a user's request, such as an exec. Undefined if the trace has dropped a step in between.
 */
export function inputOfRecord(
  { kernel: { trace } }: Pick<ClusterParts, 'kernel'>,
  { client, first }: RequestRecord,
): SpanId | undefined {
  let span = trace.get(client.session ?? first.walk.span);
  while (span !== undefined && span.kind !== 'input') span = span.cause === 0 ? undefined : trace.get(span.cause);
  return span?.id;
}
