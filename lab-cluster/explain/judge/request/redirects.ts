// Explains why a visitor who follows redirects never gets a page.
import { safe } from '../../../base/text/repair-harm.ts';
import type { RequestCause } from '../../../pictures/request/cause-types.ts';
import { say, strong } from '../../request-flow/wording.ts';
import type { Reason } from './reason.ts';

const MAX_SHOWN_URLS = 3;

/** `urls` are those that the visitor asked for, in order. */
export function redirectLoop(urls: readonly string[]): Reason {
  const shown = urls.length > MAX_SHOWN_URLS ? [...urls.slice(0, MAX_SHOWN_URLS), '…'] : urls;
  return {
    type: 'redirect-loop',
    station: 'route',
    blames: 'application',
    label: 'redirect loop',
    because: say`the redirects ${strong('never end')}: ${shown.join(' → ')}`,
    advice: safe('Remove the redirect, or point it to an address that serves the page'),
  };
}

/** The Gateway or the Service lacks the port to which a redirect has sent the visitor. `routeKind` is that of the route on the way. */
export function redirectToClosedPort(url: string, port: number, routeKind: string | undefined): Reason {
  const isGateway = routeKind === 'HTTPRoute';
  const owner = isGateway ? 'the Gateway has no listener on port' : 'nothing at that address serves port';
  return {
    type: 'redirect-to-closed-port',
    station: 'route',
    blames: 'application',
    label: `redirect to port ${port}`,
    because: say`visitors are redirected to ${url}, but ${strong(`${owner} ${port}`)}`,
    advice: safe(isGateway ? `Add a listener on port ${port}, or remove the redirect` : `Serve port ${port}, or correct the redirect`),
  };
}

export function isOfRedirect({ type }: RequestCause): boolean {
  return type === 'redirect-loop' || type === 'redirect-to-closed-port';
}
