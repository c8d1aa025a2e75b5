// Reads and writes the fragment of the page's address.
import { playgroundQueryOf } from '../../../lab-cluster/base/text/playground-query.ts';
import { hashOf, isHomePage, readRoute } from '../../../webview/home/routes.ts';
import { isEmbedded } from '../embed/embedded.ts';

export const HOME = '#/';
export const PLAYGROUND = '#/playground';
/** The playground with Get Started. */
export const GET_STARTED = '#/start';
/** The cluster of a link that this tab has opened. */
export const OPENED_LINK = '#/link';

export function readAddress(): string {
  const route = readRoute(location.hash || HOME);
  return route === undefined ? location.hash : hashOf(route);
}

/** An embedded page leaves the history of its article alone, and starts from the same address after a reload. */
export function writeAddress(address: string, how: 'push' | 'replace'): void {
  if (isEmbedded() || address === (location.hash || HOME) || hasLink()) return;
  if (how === 'push') history.pushState(null, '', address);
  else history.replaceState(history.state, '', address);
}

/** Home's pages and the manual cover the workbench. */
export function isOfHome(address: string): boolean {
  const route = readRoute(address);
  return route !== undefined && (isHomePage(route) || route.page === 'manual');
}

/** Undefined unless the address is one of the manual. */
export function manualPlaceOf(address: string): string | undefined {
  const route = readRoute(address);
  return route?.page === 'manual' ? (route.place ?? '') : undefined;
}

export function hasLink(): boolean {
  return /^#link(?:=|%3D)/.test(location.hash) || playgroundQueryOf(location.hash) !== undefined;
}

/** The page's own address. The path of a local file tells the user's name, and is of no use on another computer. */
export function servedAddress(): string | undefined {
  return location.protocol.startsWith('http') ? location.href.replace(/[?#].*/s, '') : undefined;
}
