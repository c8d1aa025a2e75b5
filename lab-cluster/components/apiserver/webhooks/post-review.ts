// Sends a review to a webhook as upstream's REST client does: with a time limit, redirects and retries, and with its
// errors.
// Models client-go/rest/request.go, net/http Client, and apiserver/pkg/util/webhook/client.go.
import type { ClientConfig } from '../../../api/admissionregistration/webhooks.ts';
import { goQuote } from '../../../api/shared/errors/field-errors.ts';
import { latinOfBase64 } from '../../../base/text/base64.ts';
import { utf8ByteText, utf8Text } from '../../../base/text/utf8.ts';
import type { Context, Task } from '../../../base/sim/sim.ts';
import { sleep } from '../../../base/sim/task.ts';
import type { Server } from '../server-state.ts';
import type { Headers } from '../subresources/outbound.ts';
import { callOut, hostOf, type OutAnswer, type OutPlace, type OutRequest, placeOfHost } from './call-out.ts';
import { TIMED_OUT } from './dial.ts';
import { statusProblem } from './read-review.ts';

/** Where a review went, for the trace. */
export interface Way {
  readonly url: string;
  readonly place: OutPlace;
  /** The HTTP status of the last answer, or 0. */
  readonly code: number;
  readonly tookMs: number;
}

/** The text of a successful answer, or Go's error. `isUnsent`: the configuration is not usable. */
export type Posted = Way & ({ readonly text: string } | { readonly problem: string; readonly isUnsent?: true });

type Step = Pick<OutRequest, 'to' | 'method' | 'target' | 'headers' | 'body'>;
type Answered = Extract<OutAnswer, { ok: true }>;

const HEADERS: Headers = [
  ['User-Agent', 'kube-apiserver-admission'],
  ['Accept', 'application/json, */*'],
  ['Content-Type', 'application/json'],
];
const MAX_RETRIES = 10;
const MAX_REQUESTS = 10;
const REDIRECTS = [301, 302, 303, 307, 308];

export function* postReview(
  server: Server,
  config: ClientConfig,
  review: string,
  timeoutMs: number,
  ctx: Context,
): Task<Posted> {
  const { to, path } = addressOf(config);
  const { caBundle = '' } = config;
  const target = `${path}?timeout=${Math.ceil(timeoutMs / 1000)}s`;
  const first: Step = { to, method: 'POST', target, headers: HEADERS, body: utf8ByteText(review) };
  const url = `https://${hostOf(to)}${path}`;
  const place = typeof to === 'string' ? placeOfHost(to) : ({ type: 'service' } as const);
  if (
    place.type === 'computer' &&
    caBundle !== '' &&
    !latinOfBase64(caBundle).includes('-----BEGIN CERTIFICATE-----')
  ) {
    const problem = 'unable to load root certificates: unable to parse bytes as PEM block';
    return { url, place, code: 0, tookMs: 0, problem, isUnsent: true };
  }
  for (let step = first, tookMs = 0, retries = 0, requests = 1; ;) {
    const answer = yield* callOut(server, { ...step, caBundle, timeoutMs: timeoutMs - tookMs, canStream: false }, ctx);
    tookMs += answer.tookMs;
    const way = { url, place: answer.place, code: answer.ok ? answer.code : 0 };
    if (!answer.ok) return { ...way, tookMs, problem: requestProblem(step, answer.problem) };
    const location = REDIRECTS.includes(answer.code) ? headerOf(answer, 'location') : '';
    const pauseMs = retries < MAX_RETRIES ? retryPauseMs(answer) : undefined;
    if (location !== '') {
      const next =
        requests++ < MAX_REQUESTS ? redirected(step, answer.code, location) : `stopped after ${MAX_REQUESTS} redirects`;
      if (typeof next === 'string') return { ...way, tookMs, problem: `Post ${goQuote(location)}: ${next}` };
      step = next;
    } else if (pauseMs === undefined) return { ...way, tookMs, ...outcomeOf(answer) };
    else {
      const waitMs = Math.max(0, Math.min(pauseMs, timeoutMs - tookMs));
      yield* sleep(server.sim, waitMs, ctx.background);
      [step, tookMs, retries, requests] = [first, tookMs + waitMs, retries + 1, 1];
    }
    if (tookMs >= timeoutMs) return { ...way, tookMs, problem: requestProblem(step, TIMED_OUT) };
  }
}

function addressOf({ url = '', service }: ClientConfig): { readonly to: OutRequest['to']; readonly path: string } {
  if (service === undefined) {
    const [, host = '', path = ''] = /^https:\/\/([^/?#]*)([^?#]*)/i.exec(url) ?? [];
    return { to: host, path: cleanPath(path) };
  }
  const { namespace = '', name = '', port = 443, path = '' } = service;
  return { to: { namespace, name, port }, path: cleanPath(path) };
}

/** Models path.Join, which also drops a slash at the end. */
function cleanPath(path: string): string {
  const parts: string[] = [];
  for (const part of path.split('/')) {
    if (part === '..') parts.pop();
    else if (part !== '' && part !== '.') parts.push(part);
  }
  return escaped(`/${parts.join('/')}`);
}

function escaped(target: string): string {
  return utf8ByteText(target).replace(
    /[^!-~]|["<>\\^`{|}]/g,
    (byte) => `%${byte.charCodeAt(0).toString(16).toUpperCase().padStart(2, '0')}`,
  );
}

function headerOf({ headers }: Answered, name: string): string {
  return headers.find(([each]) => each.toLowerCase() === name)?.[1] ?? '';
}

function urlOf({ to, target }: Step): string {
  return `https://${hostOf(to)}${target}`;
}

function requestProblem(step: Step, problem: string): string {
  if (problem === 'unexpected EOF')
    return `unexpected error when reading response body. Please retry. Original error: ${problem}`;
  return `Post ${goQuote(urlOf(step))}: ${problem}`;
}

/** Undefined if the answer asks for no retry. */
function retryPauseMs(answer: Answered): number | undefined {
  const seconds = headerOf(answer, 'retry-after');
  return (answer.code === 429 || answer.code >= 500) && /^\d+$/.test(seconds) ? Number(seconds) * 1000 : undefined;
}

/** Simplified: a redirect is followed only to the same server, or from one port of the user's computer to another. */
function redirected(step: Step, code: number, location: string): Step | string {
  const [, scheme = 'https', host, rest = ''] =
    /^(?:([a-z][a-z0-9+.-]*):)?(?:\/\/([^/?#]*))?([^#]*)/i.exec(location) ?? [];
  const isComputer = (to: OutRequest['to']): boolean => typeof to === 'string' && placeOfHost(to).type === 'computer';
  const isSame = host === undefined || host === hostOf(step.to) || `${host}:443` === hostOf(step.to);
  if (scheme.toLowerCase() !== 'https' || !(isSame || (isComputer(step.to) && isComputer(host))))
    return 'kubelab does not follow a redirect to another server';
  const folder = host === undefined ? step.target.replace(/[^/]*(?:\?.*)?$/, '') : '/';
  const target = escaped(utf8Text(rest.startsWith('/') ? rest : folder + rest));
  const headers: Headers = [...HEADERS, ['Referer', urlOf(step)]];
  return { ...step, to: isSame ? step.to : host, target, headers, ...(code < 307 && { method: 'GET', body: '' }) };
}

function outcomeOf(answer: Answered): { readonly text: string } | { readonly problem: string } {
  const { code } = answer;
  const [text, contentType] = [utf8Text(answer.body), headerOf(answer, 'content-type')];
  if (code < 200 || code > 206) return { problem: statusProblem(code, contentType, text) };
  if (text !== '') return { text };
  return {
    problem: `0-length response with status code: ${code} and content type: ${contentType === '' ? 'application/json' : contentType}`,
  };
}
