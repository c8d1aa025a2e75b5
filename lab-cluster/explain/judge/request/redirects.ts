// Explains why a request goes round in a circle: proxies pass it to each other, or redirects never lead to a page.
import { safe } from '../../../base/text/repair-harm.ts';
import type { RequestCause } from '../../../pictures/request/cause-types.ts';
import { say, strong } from '../../request-flow/wording.ts';
import { kindAndName } from './citations.ts';
import type { FailedCall } from './failed-call.ts';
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

/**
 * The Gateway or the Service lacks the port to which a redirect has sent the visitor. `routeKind` is that of the route
 * on the way.
 */
export function redirectToClosedPort(url: string, port: string, routeKind: string | undefined): Reason {
  const isGateway = routeKind === 'HTTPRoute';
  const owner = isGateway ? 'the Gateway has no listener on port' : 'nothing at that address serves port';
  return {
    type: 'redirect-to-closed-port',
    station: 'route',
    blames: 'application',
    label: `redirect to port ${port}`,
    because: say`visitors are redirected to ${url}, but ${strong(`${owner} ${port}`)}`,
    advice: safe(
      isGateway
        ? `Add a listener on port ${port}, or remove the redirect`
        : `Serve port ${port}, or correct the redirect`,
    ),
  };
}

/**
 * A server behind a proxy builds its redirects from the Host header, which the proxy has replaced with the name of a
 * Service.
 */
export function redirectToClusterName(url: string): Reason {
  return {
    type: 'redirect-to-cluster-name',
    station: 'route',
    blames: 'application',
    label: 'redirect to an internal name',
    because: say`visitors are redirected to ${url}, but ${strong('that address only works inside the cluster')}`,
    advice: safe("Redirect to a public address or a relative path, or let the proxy pass on the visitor's Host header"),
  };
}

export function isOfRedirect({ type }: RequestCause): boolean {
  return type === 'redirect-loop' || type === 'redirect-to-closed-port' || type === 'redirect-to-cluster-name';
}

/** A sound request can pass the same proxy a few times, each time with another host or path. */
const MAX_PASSES = 8;

/** `chain` leads from the client's call to the deepest failed one. Returns the call that first closes the circle. */
export function closingCall(chain: readonly FailedCall[]): FailedCall | undefined {
  // A server that reports its own reason has ended the chain by itself.
  if (chain.at(-1)?.request.fault !== undefined) return undefined;
  const tiers = chain.map(({ receiver, around }) => receiver && around.topOwner(receiver));
  const isCircled = (tier: (typeof tiers)[number]): boolean =>
    tier !== undefined && tiers.filter((each) => each === tier).length > MAX_PASSES;
  return chain[tiers.findIndex((tier, index) => tiers.indexOf(tier) < index && isCircled(tier))];
}

export function proxyLoop({ sender, service, around }: FailedCall): Reason {
  const proxy = sender ? around.topOwner(sender).metadata.name : 'a proxy';
  const detail = `${proxy} sends it back to ${service ? kindAndName(service) : 'a pod that it has passed'}`;
  return {
    type: 'proxy-loop',
    station: 'server',
    blames: 'application',
    object: sender,
    label: 'proxy loop',
    detail,
    because: say`the request ${strong('goes in a circle')}: ${detail}`,
    advice: safe(`Check the address to which ${proxy} passes requests`),
  };
}
