// A cluster for tests of webhooks. Functions of the test answer the calls to this computer, without sockets.
import type { WebhookDetail } from '../api/admissionregistration/webhook-detail.ts';
import type { Webhook } from '../api/admissionregistration/webhooks.ts';
import type { Status } from '../api/shared/errors/status.ts';
import type { KubeObject } from '../api/shared/object/object.ts';
import type { ApiRequest, ApiResponse } from '../api/shared/requests/request.ts';
import { encodeBase64 } from '../base/text/base64.ts';
import type { Cluster, DialAnswer, DialRequest } from '../index.ts';
import { invariant } from '../base/sim/invariant.ts';

export interface SentReview {
  readonly uid: string;
  readonly name?: string;
  readonly operation: string;
  readonly subResource?: string;
  readonly kind: { readonly version: string; readonly kind: string };
  readonly object: (KubeObject & Readonly<Record<string, unknown>>) | null;
  readonly oldObject: KubeObject | null;
  readonly options: Readonly<Record<string, unknown>> | null;
}

/** Returns the fields of the review's response, or the whole answer of the server. */
export type Responder = (review: SentReview, request: DialRequest) => Readonly<Record<string, unknown>> | DialAnswer;

export const CONFIG_MAPS = '/api/v1/namespaces/default/configmaps';
export const ALLOW = { allowed: true };

export function patching(...operations: readonly object[]): Readonly<Record<string, unknown>> {
  return { allowed: true, patchType: 'JSONPatch', patch: encodeBase64(JSON.stringify(operations)) };
}

export function configMap(name: string, data: Readonly<Record<string, string>> = {}): object {
  return { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name }, data };
}

export function rulesFor(...resources: string[]): NonNullable<Webhook['rules']> {
  return [{ operations: ['*'], apiGroups: ['*'], apiVersions: ['*'], resources }];
}

/** The request that registers webhooks. By default they are at `https://localhost:8443/NAME`, for ConfigMaps. */
export function registration(type: 'Mutating' | 'Validating', name: string, ...webhooks: readonly Partial<Webhook>[]): ApiRequest {
  const complete = ({ name: own = name, ...rest }: Partial<Webhook>): object => ({
    ...{ name: `${own}.example.com`, clientConfig: { url: `https://localhost:8443/${own}` }, rules: rulesFor('configmaps') },
    ...{ sideEffects: 'None', admissionReviewVersions: ['v1'], ...rest },
  });
  const kind = `${type}WebhookConfiguration`;
  const body = { apiVersion: 'admissionregistration.k8s.io/v1', kind, metadata: { name }, webhooks: webhooks.map(complete) };
  return { method: 'POST', path: `/apis/admissionregistration.k8s.io/v1/${kind.toLowerCase()}s`, body };
}

export function messageOf({ body }: ApiResponse): string {
  return (body as Status).message ?? '';
}

export class WebhookLab {
  readonly cluster: Cluster;
  /** By the path of the webhook's URL, without its slash. */
  readonly responders = new Map<string, Responder>();
  readonly calls: { readonly name: string; readonly review: SentReview }[] = [];
  readonly #replies: (() => void)[] = [];

  constructor(cluster: Cluster) {
    this.cluster = cluster;
    cluster.computerCalls.caller = (call, request) =>
      this.#replies.push(() => cluster.apply({ type: 'reply', call, answer: this.#answer(request) })) > 0;
  }

  /** The details of all calls in the trace, oldest first. */
  get details(): readonly WebhookDetail[] {
    const spans = [...this.cluster.parts.kernel.trace.between(0, this.cluster.nowUs, false)];
    return spans.filter(({ kind }) => kind === 'webhook').map(({ end }) => end.detail as WebhookDetail);
  }

  ask(request: ApiRequest): ApiResponse {
    let response: ApiResponse | undefined;
    this.cluster.apply({ type: 'api', request }, (output) => output.type === 'api' && (response = output.response));
    while (response === undefined) this.#step();
    return response;
  }

  post(path: string, body: unknown): ApiResponse {
    return this.ask({ method: 'POST', path, body });
  }

  patch(path: string, body: unknown): ApiResponse {
    return this.ask({ method: 'PATCH', path, headers: { 'content-type': 'application/merge-patch+json' }, body });
  }

  register(...what: Parameters<typeof registration>): void {
    const answer = this.ask(registration(...what));
    invariant(answer.code === 201, () => messageOf(answer));
  }

  /** Removes all webhooks, and forgets their calls. */
  reset(): void {
    for (const type of ['Mutating', 'Validating'] as const) this.ask({ method: 'DELETE', path: registration(type, '').path });
    this.calls.length = 0;
  }

  run(seconds: number): void {
    const endUs = this.cluster.nowUs + seconds * 1_000_000;
    while (this.cluster.nowUs < endUs) this.#step();
  }

  #step(): void {
    this.cluster.step();
    this.#replies.shift()?.();
  }

  #answer(request: DialRequest): DialAnswer {
    const name = request.target.replace(/^\/|\?.*/g, '');
    const { apiVersion, kind, request: review } = JSON.parse(request.body) as { apiVersion: string; kind: string; request: SentReview };
    this.calls.push({ name, review });
    const response = this.responders.get(name)?.(review, request) ?? ALLOW;
    if ('ok' in response) return response as DialAnswer;
    const body = JSON.stringify({ apiVersion, kind, response: { uid: review.uid, ...response } });
    return { ok: true, code: 200, headers: [['Content-Type', 'application/json']], body, tookMs: 1 };
  }
}
