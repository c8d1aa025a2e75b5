// Chooses the user's proxy for a URL: by the editor's settings, then the environment, then the operating system.
import { coversHost, hostOf } from '../../downloads/addresses.ts';
import type { NetworkSettings } from '../../downloads/transport.ts';
import type { Surroundings } from './surroundings.ts';
import { readSystemProxy, type SystemProxy } from './system-proxy.ts';

/** Browsers never send these to the system's proxy. */
const LOOPBACK = ['localhost', '127.0.0.0/8', '::1'];

/** The CLI has no `settings`. A proxy that cannot be used is an error, so that no request goes around it. */
export function createProxyChoice(
  settings: NetworkSettings | undefined,
  surroundings: Surroundings,
): (url: URL) => Promise<URL | undefined> {
  const { environment } = surroundings;
  const variable = (name: string): string => environment[name] || environment[name.toUpperCase()] || '';
  const isOff = settings?.isProxySupportOff === true;
  const own = ((!isOff && settings?.proxy) || variable('https_proxy') || variable('all_proxy')).trim();
  const noProxy = (settings?.noProxy || variable('no_proxy')).match(/[^\s,]+/g) ?? [];
  let system: Promise<SystemProxy> | undefined;
  return async (url) => {
    if (noProxy.some((entry) => isExempt(url, entry, isInDomain))) return undefined;
    const unusable = (problem: string): Error => new Error(`${problem}; ${adviceFor(url, settings)}`);
    let text = own;
    if (text === '') {
      if (isOff) return undefined;
      const { proxy, exceptions, problem } = await (system ??= readSystemProxy(surroundings));
      if ([...LOOPBACK, ...exceptions].some((entry) => isExempt(url, entry, matchesWildcards))) return undefined;
      if (problem !== undefined) throw unusable(problem);
      if (proxy === '') return undefined;
      text = proxy;
    }
    const address = text.includes('://') ? text : `http://${text}`;
    if (/^socks\w*:\/\//i.test(address)) throw unusable('kubelab cannot use a SOCKS proxy');
    if (!/^https?:/i.test(address) || !URL.canParse(address))
      throw unusable("your proxy's address is not an http:// or https:// URL");
    return new URL(address);
  };
}

function adviceFor(url: URL, settings: NetworkSettings | undefined): string {
  return settings === undefined
    ? "start kubelab with HTTPS_PROXY=http://HOST:PORT, or with NO_PROXY='*' to connect directly"
    : `name an HTTP proxy in the user setting http.proxy, or add ${hostOf(url)} to http.noProxy to connect directly`;
}

function isExempt(url: URL, entry: string, matches: (host: string, pattern: string) => boolean): boolean {
  const [, name = entry, port] = /^(\[.*\]|[^:]*):(\d+)$/.exec(entry) ?? [];
  if (port !== undefined && port !== (url.port || '443')) return false;
  return name === '*' || coversHost(name, hostOf(url)) || matches(hostOf(url), name.toLowerCase());
}

function isInDomain(host: string, domain: string): boolean {
  return `.${host}`.endsWith(domain.replace(/^\*?\.?/, '.'));
}

function matchesWildcards(host: string, pattern: string): boolean {
  if (pattern === '<local>') return !/[.:]/.test(host);
  return new RegExp(
    `^${pattern.replace(/^\./, '*.').replace(/\*+|\W/g, (sign) => (sign.startsWith('*') ? '.*' : `\\${sign}`))}$`,
  ).test(host);
}
