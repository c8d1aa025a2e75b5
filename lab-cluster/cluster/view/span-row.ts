// Converts a step of the trace to plain data for the view, without its detail.
import type { WebhookDetail } from '../../api/admissionregistration/webhook-detail.ts';
import type { SpanId } from '../../base/sim/sim.ts';
import type { SpanRecord } from '../../base/sim/span-ring.ts';
import { spanTexts } from '../../base/sim/span-texts.ts';
import type { SpanRow } from './picture-types.ts';

export interface TraceReader {
  get(span: SpanId): SpanRecord | undefined;
  newestFirst(background: boolean): Iterable<SpanRecord>;
}

/** Undefined if the trace has dropped the step. */
export function storedRow(trace: TraceReader, id: SpanId): SpanRow | undefined {
  const record = trace.get(id);
  return record && spanRow(record);
}

/** It names each field: with a spread, V8 gives every row a shape of its own, which costs much time and memory. */
export function spanRow({ id, cause, kind, component, host, verb, object, startUs, endUs, end }: SpanRecord): SpanRow {
  const { did, saw, decided, wrote } = spanTexts(end);
  return {
    id,
    cause,
    kind,
    component,
    host,
    verb,
    object,
    startUs,
    endUs,
    revision: end.revision ?? 0,
    code: end.code ?? 0,
    background: id % 2 === 1,
    did,
    saw,
    decided,
    wrote,
    ...(kind === 'webhook' && end.detail !== undefined && { webhook: end.detail as WebhookDetail }),
  };
}
