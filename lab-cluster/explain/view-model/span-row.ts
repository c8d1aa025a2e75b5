// Converts a step of the trace to plain data for the view, without its detail.
import type { WebhookDetail } from '../../api/admissionregistration/webhook-detail.ts';
import type { SpanEnd, SpanId } from '../../base/sim/sim.ts';
import type { SpanRecord } from '../../base/sim/span-ring.ts';
import { spanTexts } from '../../base/sim/span-texts.ts';
import { isLeftSession } from '../../components/node/runtime/decisions.ts';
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

/** A session that the user has left is no failure, whatever its exit code. */
function shownCode(end: SpanEnd): number {
  return isLeftSession(end) ? 0 : (end.code ?? 0);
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
    code: shownCode(end),
    background: id % 2 === 1,
    did,
    saw,
    decided,
    wrote,
    ...(kind === 'webhook' && end.detail !== undefined && { webhook: end.detail as WebhookDetail }),
  };
}

/**
 * A row for code that reads many spans and shows few. It makes its words only when they are read, so a copy of it has
 * none.
 */
export class LazyRow implements SpanRow {
  readonly id: SpanId;
  readonly cause: SpanId;
  readonly kind: SpanRow['kind'];
  readonly component: string;
  readonly host: string;
  readonly verb: string;
  readonly object: string;
  readonly startUs: number;
  readonly endUs: number;
  readonly revision: number;
  readonly code: number;
  readonly background: boolean;
  readonly webhook?: WebhookDetail;
  readonly #end: SpanEnd;
  #texts: ReturnType<typeof spanTexts> | undefined;

  constructor(span: Omit<SpanRecord, 'end'>, end: SpanEnd, cause = span.cause) {
    this.id = span.id;
    this.kind = span.kind;
    this.component = span.component;
    this.host = span.host;
    this.verb = span.verb;
    this.object = span.object;
    this.startUs = span.startUs;
    this.endUs = span.endUs;
    this.cause = cause;
    this.revision = end.revision ?? 0;
    this.code = shownCode(end);
    this.background = span.id % 2 === 1;
    if (span.kind === 'webhook' && end.detail !== undefined) this.webhook = end.detail as WebhookDetail;
    this.#end = end;
  }

  get did(): string {
    return (this.#texts ??= spanTexts(this.#end)).did;
  }

  get saw(): string {
    return (this.#texts ??= spanTexts(this.#end)).saw;
  }

  get decided(): string {
    return (this.#texts ??= spanTexts(this.#end)).decided;
  }

  get wrote(): string {
    return (this.#texts ??= spanTexts(this.#end)).wrote;
  }
}
