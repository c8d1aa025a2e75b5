// The answers that Traefik gives before it looks at any router: its own pages, and the redirect of an entry point.
import { type HttpRequest, type HttpResponse, textResponse } from '../../http/server.ts';
import { reasonOf } from '../../http/status.ts';
import { limitText } from '../../unsimulated.ts';
import type { Arrival } from './routers.ts';
import type { Redirect, TraefikOptions } from './rules/options.ts';

const USUAL_PORTS: Readonly<Record<string, number>> = { http: 80, https: 443 };

export function ownAnswer({ pages }: TraefikOptions, request: HttpRequest, arrival: Arrival): HttpResponse | undefined {
  const { entryPoint, path, isTls } = arrival;
  const { name, redirect } = entryPoint;
  if (name === pages.ping && path === '/ping') return textResponse('OK');
  if (name === pages.metrics && path === '/metrics') return textResponse(`# ${limitText('these metrics')}\n`);
  if (name === pages.dashboard && /^\/(?:$|dashboard|api)/.test(path))
    return textResponse(`${limitText('the dashboard of Traefik')}\n`);
  return redirect === undefined || isTls !== entryPoint.hasTls ? undefined : redirected(redirect, request, arrival);
}

/** Only a GET may change its method, so the other methods get 307 or 308. */
function redirected(
  { scheme, port, isPermanent }: Redirect,
  { method, query }: HttpRequest,
  { host, path }: Arrival,
): HttpResponse {
  const [permanent, temporary] = method === 'GET' ? [301, 302] : [308, 307];
  const status = isPermanent ? permanent : temporary;
  const location = `${scheme}://${host}${port === USUAL_PORTS[scheme] ? '' : `:${port}`}${path}${query && `?${query}`}`;
  return { status, headers: [['Location', location]], body: reasonOf(status) };
}
