// The history of one object as reasons: the steps of the flow that led to it, without the work on other objects.
import type { SpanId } from '../../base/sim/sim.ts';
import type { SpanRecord } from '../../base/sim/span-ring.ts';
import { sentenceText } from '../../pictures/sequence/texts.ts';
import type { Cluster } from '../cluster-types.ts';
import { actionFlow } from '../../explain/request-flow/action-flow.ts';
import type { FlowSource } from '../../explain/request-flow/flow-source.ts';
import type { Reason, SpanRow } from '../../explain/view-model/picture-types.ts';
import { LazyRow } from '../../explain/view-model/span-row.ts';
import { flowSource } from './flow-source.ts';

const MAX_CAUSES = 2000;
/** They belong to the work that caused them. */
const PARTS_OF_WORK: ReadonlySet<SpanRecord['kind']> = new Set(['request', 'serve', 'commit', 'runtime', 'webhook']);

/** Nearest first. `newest` is the newest work on the object until `timeUs`. */
export function storyOf(cluster: Cluster, object: string, newest: SpanRow, timeUs = cluster.nowUs): readonly Reason[] {
  const { trace } = cluster.parts.kernel;
  const ids = new Set<SpanId>([newest.id]);
  let first: Pick<SpanRecord, 'id' | 'cause' | 'kind' | 'startUs'> = newest;
  for (let cause = trace.get(first.cause); cause && ids.size < MAX_CAUSES; cause = trace.get(cause.cause))
    ids.add((first = cause).id);
  const untilUs = newest.endUs < 0 ? timeUs : Math.min(timeUs, newest.endUs + 1_000_000);
  const rows = { foreground: [] as SpanRow[], background: [] as SpanRow[] };
  for (const ring of ['foreground', 'background'] as const) {
    for (const span of trace.between(first.startUs, untilUs, ring === 'background')) {
      if (!ids.has(span.id) && !(ids.has(span.cause) && (PARTS_OF_WORK.has(span.kind) || span.object === object)))
        continue;
      ids.add(span.id);
      rows[ring].push(new LazyRow(span, span.end));
    }
  }
  const source: FlowSource = {
    ...flowSource(cluster),
    nowUs: untilUs,
    spansFrom: (fromUs, ring) => rows[ring].filter(({ startUs }) => startUs >= fromUs),
  };
  const { steps } = actionFlow(source, first.kind === 'input' && !newest.background ? first.id : newest.id, {});
  // The explanation begins with the verdict.
  const told = steps.filter(({ number, isRoutine, isVerdict }) => !isVerdict && (number === 1 || !isRoutine));
  return told.map(({ sentence, span }) => ({ text: sentenceText(sentence).replace(/\.$/, ''), span })).reverse();
}
