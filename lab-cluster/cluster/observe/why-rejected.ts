// Why is an object missing, or not as its file says? The API server has rejected the last write of the user.
import type { Kernel } from '../../base/sim/kernel.ts';
import type { SpanRecord } from '../../base/sim/span-ring.ts';
import type { Why } from '../../explain/judge/why.ts';
import { sentence } from '../../explain/judge/words.ts';
import { refusalMessage, requestRefused } from '../../components/apiserver/decisions.ts';
import { firstLine, isUndecodable, quotesName } from '../../components/apiserver/status-messages.ts';
import { isImmutable } from '../../base/text/immutable-field.ts';
import { wordsOf } from '../../explain/judge/diagnosis.ts';
import { type RejectedWrite, rejectionCauses } from '../../explain/judge/wording/rejected.ts';

const LOOK_BACK_SPANS = 20_000;
/** A bad request, a denial and an invalid object. A conflict passes with the next try. */
const REJECTIONS = [400, 403, 422];

/**
 * `object`: `plural/namespace/name` or `plural/name`. Undefined if no recent write of a user is known, or the last one
 * succeeded.
 */
export function whyRejected({ trace }: Kernel, object: string, state: 'stored' | 'absent'): Why | undefined {
  const collection = object.slice(0, object.lastIndexOf('/'));
  const name = object.slice(collection.length + 1);
  let looked = 0;
  let nameless: Why | undefined;
  for (const span of trace.newestFirst()) {
    if (++looked > LOOK_BACK_SPANS) break;
    const { kind, verb, end } = span;
    if (kind !== 'serve' || (span.object !== object && span.object !== collection)) continue;
    if (verb === 'deletecollection' || (verb === 'delete' && end.code !== 404)) break;
    const { user = '' } = (end.detail ?? {}) as { readonly user?: string };
    if (user.startsWith('system:') || !['create', 'update', 'patch'].includes(verb)) continue;
    const isRejected = REJECTIONS.includes(end.code ?? 0);
    if (span.object === object) return isRejected ? answerOf(span, verb === 'create' ? 'create' : 'change') : undefined;
    // The span of a create from an outside client has no name, but most errors quote it.
    if (state === 'stored' || !isRejected) continue;
    const message = messageOf(end) ?? '';
    if (quotesName(message, name)) return answerOf(span, 'create');
    if (isUndecodable(message)) nameless ??= answerOf(span, 'nameless');
  }
  return nameless;
}

function answerOf({ object, end }: SpanRecord, action: RejectedWrite['action']): Why {
  const [collection = ''] = object.split('/');
  // The message can quote a value.
  const whole = collection === 'secrets' ? undefined : messageOf(end);
  const message = whole && firstLine(whole);
  const changesImmutable = action === 'change' && isImmutable({ message: message ?? '' });
  const { state, because, next } = wordsOf(
    rejectionCauses.rejected({ action, collection, code: end.code, message, changesImmutable }),
  );
  const text = sentence(`${state}: ${because}`);
  return {
    verdict: 'broken',
    assumed: [],
    isProblem: true,
    text,
    because,
    steps: [],
    next: next.text,
    ...(changesImmutable && { repair: next }),
  };
}

function messageOf(end: SpanRecord['end']): string | undefined {
  const refusal = requestRefused.factsOf(end);
  return refusal && refusalMessage(refusal);
}
