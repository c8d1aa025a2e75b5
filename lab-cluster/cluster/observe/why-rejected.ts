// Why is an object missing, or not as its file says? The API server has rejected the last write of the user.
import type { Kernel } from '../../base/sim/kernel.ts';
import type { SpanRecord } from '../../base/sim/span-ring.ts';
import type { Why } from '../view/why/why.ts';
import { sentence } from '../view/why/words.ts';
import { refusalMessage, requestRefused } from '../../components/apiserver/decisions.ts';
import { isImmutable } from '../../components/apiserver/status-messages.ts';

const LOOK_BACK_SPANS = 20_000;
/** A bad request, a denial and an invalid object. A conflict passes with the next try. */
const REJECTIONS = [400, 403, 422];

/** `object`: `plural/namespace/name` or `plural/name`. Undefined if no recent write of a user is known, or the last one succeeded. */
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
    if (span.object === object) return isRejected ? answerOf(span, `${verb === 'create' ? 'create' : 'change'} it`) : undefined;
    // The span of a create from an outside client has no name, but most errors quote it.
    if (state === 'stored' || !isRejected) continue;
    if (messageOf(end)?.includes(`"${name}"`) === true) return answerOf(span, 'create it');
    if (messageOf(end)?.includes(' cannot be handled as ') === true) nameless ??= answerOf(span, 'create an object of this kind');
  }
  return nameless;
}

function answerOf({ object, verb, end }: SpanRecord, action: string): Why {
  // The message can quote a value. Its further lines are a diff.
  const message = /^secrets(?:\/|$)/.test(object) ? undefined : messageOf(end)?.split('\n')[0];
  // The API server prints a whole pod template before the cause.
  const because = message?.replace(/(Invalid value: )\{.{200,}?\}(?=: [a-z])/g, '$1{…}') ?? `status ${end.code}`;
  const text = sentence(`The API server rejected the last request to ${action}: ${because}`);
  const next = verb !== 'create' && isImmutable({ message: because }) ? 'Keep the old value, or delete the object and create it again' : '';
  return { verdict: 'broken', assumed: [], isProblem: true, text, because, steps: [], next };
}

function messageOf(end: SpanRecord['end']): string | undefined {
  const refusal = requestRefused.factsOf(end);
  return refusal && refusalMessage(refusal);
}
