// Asks one admission webhook, and applies its failure policy. Models callHook and callAttrMutatingHook of
// apiserver/pkg/admission/plugin/webhook.
import { goQuote } from '../../../api/shared/errors/field-errors.ts';
import { internalError } from '../../../api/shared/errors/status-errors.ts';
import type { Status } from '../../../api/shared/errors/status.ts';
import { qualifiedName } from '../../../api/shared/names/names.ts';
import type { Context, Task } from '../../../base/sim/sim.ts';
import { timedOut } from '../request/request-timeout.ts';
import { type AdmissionResponse, denial, responseIn, reviewText } from './admission-review.ts';
import { type CallFacts, endCallSpan } from './call-span.ts';
import type { Hook } from './hook-index.ts';
import { postReview, type Way } from './post-review.ts';
import { beginCall, timeLeftMs } from './request-time.ts';
import type { Shown, Subject } from './subject.ts';

export interface Invocation {
  readonly hook: Hook;
  readonly subject: Subject;
  readonly shown: Shown;
  readonly isReinvocation: boolean;
  /** The number of the webhook in audit annotations. */
  readonly index: number;
}

/** A call whose span is still open. One of the functions `end…` must follow. */
export interface OpenCall extends Invocation {
  readonly span: Context;
  readonly way: Way;
  readonly warnings: readonly string[];
}

/** A call that the webhook has answered with `allowed: true`. */
export interface Allowed extends OpenCall {
  readonly response: AdmissionResponse;
}

const DEFAULT_TIMEOUT_SECONDS = 10;

/** A Status rejects the request. Undefined: the call has failed, and the request goes on. */
export function* ask(invocation: Invocation): Task<Allowed | Status | undefined> {
  const { hook, subject, shown } = invocation;
  const { call, server, request } = subject;
  const {
    name,
    clientConfig = {},
    admissionReviewVersions = [],
    timeoutSeconds = DEFAULT_TIMEOUT_SECONDS,
  } = hook.webhook;
  if (server.skipWebhook !== undefined) {
    server.skipWebhook(name);
    return undefined;
  }
  const leftMs = timeLeftMs(call);
  if (leftMs <= 0) return timedOut(call.route);
  const version = admissionReviewVersions.find((each) => each === 'v1' || each === 'v1beta1') ?? 'v1';
  const question = { uid: server.sim.rng.uuid(), version };
  const object = objectOf(subject);
  const span = server.sim.trace.start('webhook', call.ctx, {
    verb: hook.type === 'mutating' ? 'mutate' : 'validate',
    object,
  });
  const endCall = beginCall(call, object);
  const review = reviewText(question, request, hook.seenAs, shown);
  const way = yield* postReview(server, clientConfig, review, Math.min(timeoutSeconds * 1000, leftMs), span);
  endCall(way.tookMs);
  const open = { ...invocation, span, way, warnings: [] };
  if ('problem' in way)
    return endFailed(open, `${way.isUnsent ? 'could not get REST client' : 'failed to call webhook'}: ${way.problem}`);
  const response = responseIn(way.text, question, hook.type);
  if (typeof response === 'string') return endFailed(open, response);
  for (const [key, value] of Object.entries(response.auditAnnotations ?? {}))
    annotate(subject, `${name}/${key}`, value);
  const warnings = (response.warnings ?? []).filter((text) => text !== undefined);
  for (const text of warnings) request.warn(text);
  if (response.allowed === true) return { ...open, warnings, response };
  end(
    { ...open, warnings },
    { verdict: 'denied', message: response.status?.message || (response.status?.reason ?? '') },
  );
  return denial(name, response);
}

export function end(open: OpenCall, facts: Pick<CallFacts, 'verdict' | 'message' | 'patch'>): undefined {
  const { hook, subject, span, way, warnings, isReinvocation } = open;
  const { type, configuration, webhook } = hook;
  const all = { ...facts, webhook: webhook.name, configuration, type, warnings, isReinvocation };
  endCallSpan(subject.server.sim, span, webhook.clientConfig ?? {}, way, all);
}

/** Returns the error for the client, unless the failure policy ignores it. */
export function endFailed(open: OpenCall, message: string): Status | undefined {
  const { hook, subject } = open;
  const { name, failurePolicy } = hook.webhook;
  const isLate = timeLeftMs(subject.call) <= 0;
  end(open, { verdict: failurePolicy === 'Ignore' && !isLate ? 'ignored' : 'failed', message });
  if (isLate) return timedOut(subject.call.route);
  if (failurePolicy !== 'Ignore') return internalError(`failed calling webhook ${goQuote(name)}: ${message}`);
  annotate(subject, annotationKey(`failed-open.${hook.type === 'mutating' ? 'mutation' : 'validating'}`, open), name);
  return undefined;
}

export function annotationKey(prefix: string, { isReinvocation, index }: Invocation): string {
  return `${prefix}.webhook.admission.k8s.io/round_${isReinvocation ? 1 : 0}_index_${index}`;
}

/** The first value of a key stays. */
export function annotate({ call }: Subject, key: string, value: string): void {
  if (qualifiedName(key).length === 0 && call.detail.auditAnnotations?.[key] === undefined)
    call.detail.annotate(key, value);
}

function objectOf({ request }: Subject): string {
  const { kind, namespace, requestName, object } = request;
  const name = requestName || object.metadata.name || `${object.metadata.generateName ?? ''}*`;
  return `${kind.collection}/${namespace === undefined ? '' : `${namespace}/`}${name}`;
}
