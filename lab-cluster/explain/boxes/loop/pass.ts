// One pass as the trace has it at a moment: the events that it answered, its decision, and its writes with their
// answers.
import type { Status } from '../../../api/shared/errors/status.ts';
import type { Decision } from '../../../base/sim/decision.ts';
import type { SpanRecord } from '../../../base/sim/span-ring.ts';
import type { Objection } from '../../../components/apiserver/admission/decisions.ts';
import { requestRefused } from '../../../components/apiserver/decisions.ts';
import { refusalFact } from '../../../components/apiserver/refusal-words.ts';
import type { ServeDetail } from '../../../components/apiserver/serve-detail.ts';
import { attempted } from '../../../components/client/pass-decisions.ts';
import type { Turn } from '../../../components/client/queue-records.ts';
import { requestFailed } from '../../../components/client/request-decisions.ts';
import { podPlaced } from '../../../components/scheduler/decisions.ts';
import { parseObject } from '../../view-model/titles.ts';
import { hasEnded } from '../machine-source.ts';
import type { LoopSource } from './loop-source.ts';

export interface Write {
  readonly span: SpanRecord;
  /** Without a subresource. */
  readonly object: string;
  /** 0 if no server answered. Undefined while the request is under way. */
  readonly code: number | undefined;
  readonly refusal:
    | { readonly status: Status; readonly objection: Objection | undefined; readonly fact: string | undefined }
    | undefined;
}

export interface Pass {
  readonly turn: Turn;
  readonly span: SpanRecord;
  readonly isOver: boolean;
  /** Empty until the pass has ended. */
  readonly decision: Partial<Decision>;
  readonly changes: number;
  readonly writes: readonly Write[];
  readonly failed: Write | undefined;
  /** A write from an outdated copy. `cached` is unknown if the request named no revision. */
  readonly conflict:
    | { readonly write: Write; readonly cached: number | undefined; readonly stored: number }
    | undefined;
}

/** The scheduler writes after its decision: at once, or when a volume is ready. */
const MAX_BINDING_US = 600_000_000;
const MAX_REPORT_US = 30_000_000;

/** The watch events that named the key, oldest first. */
export function eventsOf(
  source: LoopSource,
  { cause, further = [] }: Turn,
  untilUs = source.atUs,
): readonly SpanRecord[] {
  return [cause, ...further]
    .flatMap((id) => source.span(id) ?? [])
    .filter(({ kind, startUs }) => kind === 'watch' && startUs <= untilUs);
}

/** When etcd stored the change that an event reports. */
export function storedUsOf(source: LoopSource, event: SpanRecord): number {
  let span = event.verb === 'list' ? undefined : source.span(event.cause);
  while (span?.kind === 'watch') span = source.span(span.cause);
  return span?.kind === 'commit' ? Math.min(event.startUs, Math.max(span.startUs, span.endUs)) : event.startUs;
}

/** Undefined if the trace has dropped it. */
export function passOf(source: LoopSource, turn: Turn): Pass | undefined {
  const span = source.span(turn.pass);
  if (span === undefined) return undefined;
  const isOver = hasEnded(span, source.atUs);
  const writes = writesOf(source, span);
  const write = writes.find(({ refusal }) => refusal?.status.reason === 'Conflict');
  const cached = requestFailed.factsOf(write?.span.end)?.basedOn;
  return {
    turn,
    span,
    isOver,
    decision: isOver ? decisionOf(span) : {},
    changes: eventsOf(source, turn).length + turn.unlisted,
    writes,
    failed: writes.find(({ code = 200 }) => code === 0 || code >= 400),
    conflict: write && { write, cached, stored: source.revisionOf(write.object, write.span.endUs) },
  };
}

export function decisionOf({ end }: SpanRecord): Partial<Decision> {
  return attempted.factsOf(end) ?? end;
}

function writesOf(source: LoopSource, pass: SpanRecord): readonly Write[] {
  const { atUs } = source;
  const laterUs = pass.kind !== 'decide' ? 0 : podPlaced.factsOf(pass.end) ? MAX_BINDING_US : MAX_REPORT_US;
  let untilUs = hasEnded(pass, atUs) ? Math.min(atUs, pass.endUs + laterUs) : atUs;
  const writes = new Map<number, Write>();
  for (const span of source.spansAfter(pass, untilUs)) {
    if (span.startUs > untilUs) break;
    if (span.cause === pass.id && span.kind === 'request' && span.verb !== 'get' && span.verb !== 'list') {
      const { plural, namespace, name, subresource } = parseObject(span.object, source.catalog);
      if (source.catalog.kindOfCollection(plural)?.kind === 'Event') continue;
      const code = hasEnded(span, atUs) ? (span.end.code ?? 0) : undefined;
      writes.set(span.id, {
        span,
        object: [plural, namespace, name].filter(Boolean).join('/'),
        code,
        refusal: undefined,
      });
      if (subresource === 'binding' && code !== undefined) untilUs = span.endUs;
    }
    const write = span.kind === 'serve' ? writes.get(span.cause) : undefined;
    const refused = write?.code ? requestRefused.factsOf(span.end) : undefined;
    if (write === undefined || refused === undefined) continue;
    const detail = (span.end.detail ?? {}) as Partial<ServeDetail>;
    writes.set(span.cause, {
      ...write,
      refusal: { status: refused.status, objection: detail.objection, fact: refusalFact(refused, detail) },
    });
  }
  return [...writes.values()];
}
