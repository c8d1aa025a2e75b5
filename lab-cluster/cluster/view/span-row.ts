// Converts a step of the trace to plain data for the view, without its detail.
import type { WebhookDetail } from '../../api/admissionregistration/webhook-detail.ts';
import type { SpanId } from '../../base/sim/sim.ts';
import type { SpanRecord } from '../../base/sim/span-ring.ts';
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

export function spanRow({ end, ...fields }: SpanRecord): SpanRow {
  return {
    ...fields,
    revision: end.revision ?? 0,
    code: end.code ?? 0,
    background: fields.id % 2 === 1,
    did: end.did ?? '',
    saw: end.saw ?? '',
    decided: end.decided ?? '',
    wrote: end.wrote ?? '',
    ...(fields.kind === 'webhook' && end.detail !== undefined && { webhook: end.detail as WebhookDetail }),
  };
}
