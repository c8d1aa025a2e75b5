// The headers with which ingress-nginx lets pages of other origins call a backend.
import { headerOf, type Headers } from '../../http/message.ts';
import type { HttpRequest } from '../../http/server.ts';
import { type Annotations, annotationOf, flagOf, itemsOf } from './rules/annotations.ts';

const METHODS = 'GET, PUT, POST, DELETE, PATCH, OPTIONS';
const HEADERS =
  'DNT,Keep-Alive,User-Agent,X-Requested-With,If-Modified-Since,Cache-Control,Content-Type,Range,Authorization';
const MAX_AGE_S = '1728000';

export function isPreflight(annotations: Annotations, request: HttpRequest): boolean {
  return request.method === 'OPTIONS' && allowedOrigin(annotations, request) !== undefined;
}

export function corsHeaders(annotations: Annotations, request: HttpRequest): Headers {
  const origin = allowedOrigin(annotations, request);
  if (origin === undefined) return [];
  const exposed = annotationOf(annotations, 'cors-expose-headers');
  return [
    ['Access-Control-Allow-Origin', origin],
    ...(flagOf(annotations, 'cors-allow-credentials') === false
      ? []
      : [['Access-Control-Allow-Credentials', 'true'] as const]),
    ['Access-Control-Allow-Methods', annotationOf(annotations, 'cors-allow-methods') ?? METHODS],
    ['Access-Control-Allow-Headers', annotationOf(annotations, 'cors-allow-headers') ?? HEADERS],
    ...(exposed === undefined ? [] : [['Access-Control-Expose-Headers', exposed] as const]),
    ['Access-Control-Max-Age', annotationOf(annotations, 'cors-max-age') ?? MAX_AGE_S],
  ];
}

function allowedOrigin(annotations: Annotations, { headers }: HttpRequest): string | undefined {
  if (flagOf(annotations, 'enable-cors') !== true) return undefined;
  const allowed = itemsOf((annotationOf(annotations, 'cors-allow-origin') ?? '*').toLowerCase());
  if (allowed.includes('*')) return '*';
  const origin = headerOf(headers, 'origin');
  const names = origin === undefined ? [] : [origin, origin.replace(/\/\/[^.]+/, '//*')];
  return names.some((name) => allowed.includes(name.toLowerCase())) ? origin : undefined;
}
