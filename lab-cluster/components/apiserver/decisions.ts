// How the API server ended a request. `serve-detail.ts` has what each stage decided before.
import type { WebhookDetail } from '../../api/admissionregistration/webhook-detail.ts';
import type { Status } from '../../api/shared/errors/status.ts';
import { type Decision, defineDecision, type Words } from '../../base/sim/decision.ts';
import type { SpanEnd } from '../../base/sim/sim.ts';

export function serveEnd(
  { detail }: Pick<SpanEnd, 'detail'>,
  { rule, facts }: Decision,
  code: number,
  revision = 0,
): SpanEnd {
  return { rule, facts, code, revision, detail };
}

/** A label that a workload's selector demands, and its template lacks. */
export interface LabelMismatch {
  readonly key: string;
  readonly wanted: string;
  readonly found: string | undefined;
}

export function mismatchText({ key, wanted, found }: LabelMismatch): string {
  return `the selector says ${key}=${wanted}, ${found === undefined ? `and there is no label ${key}` : `the label says ${key}=${found}`}`;
}

export interface Refusal {
  readonly status: Status;
  readonly mismatch?: LabelMismatch | undefined;
}

export function refusalMessage({ status, mismatch }: Refusal): string {
  return `${status.message ?? ''}${mismatch ? `: ${mismatchText(mismatch)}` : ''}`;
}

export const requestRefused = defineDecision<Refusal>({
  name: 'apiserver.refuse',
  outcome: () => 'failed',
  words: (refusal) => ({ decided: `Refused: ${refusalMessage(refusal)}` }),
});

/** `error` is that of Go's TLS library. */
interface CertificateProblem {
  readonly of: 'client' | 'server';
  readonly error: string;
}

export const certificateRejected = defineDecision<CertificateProblem>({
  name: 'apiserver.certificate',
  outcome: () => 'failed',
  words: ({ of, error }) => ({
    decided: `${of === 'client' ? 'Unable to authenticate the request' : 'The client ended the handshake'}: ${error}`,
  }),
});

export const levelFull = defineDecision<{ readonly level: string; readonly flowSchema: string | undefined }>({
  name: 'apiserver.overload',
  outcome: () => 'failed',
  words: ({ level, flowSchema }) => ({ decided: `The priority level ${level} is full (FlowSchema ${flowSchema})` }),
});

const WRITES = {
  created: { decided: 'Complete and valid.', wrote: 'A new object.' },
  changed: { wrote: 'A new version.' },
  unchanged: { wrote: 'Nothing: the object did not change.' },
  dryRun: { wrote: 'Nothing: this was a dry run.' },
  deleted: { wrote: 'The deletion.' },
  marked: { wrote: 'A deletion time. The object stays until its finalizers and its grace period have ended.' },
  released: { wrote: 'The deletion, because the last finalizer was removed.' },
  evicted: { wrote: 'A deletion time for the pod.' },
} satisfies Record<string, Words>;

export const objectWritten = defineDecision<keyof typeof WRITES>({
  name: 'apiserver.write',
  outcome: (result) => (result === 'unchanged' || result === 'dryRun' ? 'unchanged' : 'acted'),
  words: (result) => WRITES[result],
});

export const fieldWritten = defineDecision<{
  readonly field: string;
  readonly value: string | number;
  readonly kind: string;
  readonly name: string;
  readonly revision: number;
}>({
  name: 'apiserver.field',
  outcome: () => 'acted',
  words: ({ field, value, kind, name, revision }) => ({
    wrote: `${field} ${value} into ${kind} ${name}, revision ${revision}.`,
  }),
});

export const objectsListed = defineDecision<{
  readonly count: number;
  readonly plural: string;
  readonly areDeleted: boolean;
  readonly selector: string | undefined;
}>({
  name: 'apiserver.list',
  outcome: ({ areDeleted }) => (areDeleted ? 'acted' : 'unchanged'),
  words: ({ count, plural, areDeleted }) => ({
    saw: `${count} ${plural}.`,
    wrote: areDeleted ? `The deletion of ${count} ${plural}.` : undefined,
  }),
});

export const usageRead = defineDecision<{ readonly count: number; readonly plural: string }>({
  name: 'apiserver.metrics',
  outcome: () => 'unchanged',
  words: ({ count, plural }) => ({ saw: `${count} ${plural} measured.` }),
});

export const logRead = defineDecision<{
  readonly node: string;
  readonly container: string;
  readonly characters: number;
  readonly isFollowed: boolean;
  readonly isPrevious: boolean;
}>({
  name: 'apiserver.log',
  outcome: () => 'unchanged',
  words: ({ characters, isFollowed }) =>
    isFollowed
      ? { decided: 'A log that is followed: more output will come.' }
      : { saw: `${characters} characters of log.` },
});

export const watchOpened = defineDecision<{ readonly error?: string }>({
  name: 'apiserver.watch',
  outcome: ({ error }) => (error === undefined ? 'unchanged' : 'failed'),
  words: ({ error }) => ({
    decided: error === undefined ? 'A watch: changes will follow.' : `A watch that fails: ${error}`,
  }),
});

export const sessionOpened = defineDecision<{ readonly node?: string; readonly error?: string | undefined }>({
  name: 'apiserver.session',
  outcome: ({ error }) => (error === undefined ? 'acted' : 'failed'),
  words: ({ node, error }) => ({
    decided: error ?? `Connected with the kubelet${node === undefined ? '' : ` of ${node}`}.`,
  }),
});

export const kubeletRefused = defineDecision<{ readonly node?: string; readonly error: string }>({
  name: 'apiserver.kubelet',
  outcome: () => 'failed',
  words: ({ error }) => ({ decided: `The kubelet refused: ${error}` }),
});

/** Without `bytes`, the connection stays open. */
export const requestProxied = defineDecision<{ readonly place: string; readonly bytes?: number }>({
  name: 'apiserver.proxy',
  outcome: () => 'acted',
  words: ({ place, bytes }) =>
    bytes === undefined
      ? { decided: `Connected with ${place}.` }
      : { did: `passed the request on to ${place}`, saw: `${bytes} bytes from ${place}` },
});

export const requestAggregated = defineDecision<{
  readonly apiService: string;
  readonly place: string;
  readonly pod: string | undefined;
  readonly isOnComputer: boolean;
}>({
  name: 'apiserver.aggregate',
  outcome: () => 'acted',
  words: ({ apiService, place, pod, isOnComputer }) => ({
    did: `passed the request on to ${pod === undefined ? place : `pod ${pod}`}${isOnComputer ? ' on your computer' : ''}, the server of APIService ${apiService}`,
  }),
});

export const requestRedirected = defineDecision<{ readonly location: string }>({
  name: 'apiserver.redirect',
  outcome: () => 'unchanged',
  words: ({ location }) => ({ decided: `Redirected to ${location}` }),
});

export const tokenIssued = defineDecision<{
  readonly account: string;
  readonly boundTo: { readonly kind?: string; readonly name?: string } | undefined;
  readonly until: string;
}>({
  name: 'apiserver.token',
  outcome: () => 'acted',
  words: ({ account, boundTo, until }) => ({
    decided: `A token for ${account}${boundTo ? `, bound to ${boundTo.kind} ${boundTo.name}` : ''} until ${until}; nothing is stored.`,
  }),
});

export const healthReported = defineDecision<{ readonly body: string }>({
  name: 'apiserver.health',
  outcome: () => 'unchanged',
  words: ({ body }) => ({ saw: body }),
});

export const reviewAnswered = defineDecision<{ readonly kind: string }>({
  name: 'apiserver.review',
  outcome: () => 'unchanged',
  words: () => ({ decided: 'Answered the question. Such a request stores nothing.' }),
});

export const serverReady = defineDecision<undefined>({
  name: 'apiserver.ready',
  outcome: () => 'acted',
  words: () => ({ decided: 'Ready: the watch cache follows etcd and the initial objects exist.' }),
})(undefined);

const VERDICTS: Readonly<Record<WebhookDetail['verdict'], string>> = {
  allowed: 'The webhook allowed the request',
  patched: 'The webhook changed the object',
  denied: 'The webhook denied the request',
  failed: 'The call failed',
  ignored: 'The call failed, and failurePolicy Ignore lets the request go on',
  converted: 'The webhook converted the objects',
};

export const webhookCalled = defineDecision<{ readonly call: WebhookDetail; readonly code: number }>({
  name: 'apiserver.webhook',
  outcome: ({ call: { verdict } }) => (verdict === 'denied' || verdict === 'failed' ? 'failed' : 'acted'),
  words({ call: { type, webhook, where, pod, url, isReinvocation, durationMs, verdict, message }, code }) {
    const place = where === 'pod' ? `in pod ${pod}` : where === 'computer' ? 'on this computer' : `at ${url}`;
    return {
      did: `called the ${type} webhook ${webhook} ${place}${isReinvocation ? ' again' : ''}`,
      saw: code === 0 ? `No answer from ${url}.` : `HTTP ${code} from ${url} after ${durationMs} ms.`,
      decided: `${VERDICTS[verdict]}${message === '' ? '.' : `: ${message}`}`,
    };
  },
});
