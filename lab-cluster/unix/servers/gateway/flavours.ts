// What tells the proxies of the implementations apart: their Server header, and the answers that they give themselves.
import type { Headers } from '../../http/message.ts';
import { type HttpResponse, textResponse } from '../../http/server.ts';
import { reasonOf } from '../../http/status.ts';
import { errorPage } from '../ingress/error-page.ts';

export interface Flavour {
  readonly headers: Headers;
  /**
   * 404: no route. 500: no valid backend. 502: the backend gave no answer. 503: it has no ready pod. 504: it took too
   * long.
   */
  error(status: number): HttpResponse;
}

const OWN_TEXTS: Readonly<Record<number, string>> = {
  404: 'no route matches this request',
  421: 'the connection was opened for another host',
  500: 'the route has no valid backend',
  502: 'the backend did not answer',
  503: 'the backend has no ready pod',
  504: 'the backend took too long',
};

const ENVOY_TEXTS: Readonly<Record<number, string>> = {
  502: 'upstream connect error or disconnect/reset before headers. reset reason: remote connection failure',
  503: 'no healthy upstream',
  504: 'upstream request timeout',
};

const TRAEFIK_TEXTS: Readonly<Record<number, string>> = { 404: '404 page not found\n', 503: 'no available server\n' };

function envoyError(status: number): HttpResponse {
  return textResponse(ENVOY_TEXTS[status] ?? '', status === 502 ? 503 : status, 'text/plain');
}

export function flavourOf(name: string | undefined): Flavour {
  switch (name) {
    case 'envoy':
      return { headers: [], error: envoyError };
    case 'istio':
      return { headers: [['server', 'istio-envoy']], error: envoyError };
    case 'nginx':
      return { headers: [['Server', 'nginx']], error: errorPage };
    case 'traefik':
      return { headers: [], error: (status) => textResponse(TRAEFIK_TEXTS[status] ?? reasonOf(status), status) };
    default:
      return {
        headers: [],
        error: (status) => textResponse(`${status} ${reasonOf(status)}: ${OWN_TEXTS[status] ?? ''}\n`, status),
      };
  }
}
