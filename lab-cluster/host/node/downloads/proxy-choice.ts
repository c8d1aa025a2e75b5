// Chooses the user's proxy for a URL.
import { coversHost, hostOf } from '../../downloads/addresses.ts';
import type { ProxySettings } from '../../downloads/transport.ts';

/** The settings win over the environment. A proxy that cannot be used is an error, so that no request goes around it. */
export function proxyFor(url: URL, settings: ProxySettings, environment: NodeJS.ProcessEnv): URL | undefined {
  const variable = (name: string): string => environment[name] || environment[name.toUpperCase()] || '';
  const text = (settings.proxy || variable('https_proxy') || variable('all_proxy')).trim();
  const exceptions = (settings.noProxy || variable('no_proxy')).toLowerCase().match(/[^\s,]+/g) ?? [];
  if (text === '' || exceptions.some((entry) => isExempt(url, entry))) return undefined;
  const address = text.includes('://') ? text : `http://${text}`;
  if (!/^https?:/i.test(address) || !URL.canParse(address)) throw new Error('the address of your proxy must be an http:// or https:// URL');
  return new URL(address);
}

function isExempt(url: URL, entry: string): boolean {
  const [, name = entry, port] = /^(\[.*\]|[^:]*):(\d+)$/.exec(entry) ?? [];
  if (port !== undefined && port !== (url.port || '443')) return false;
  return name === '*' || coversHost(name, hostOf(url)) || `.${hostOf(url)}`.endsWith(name.replace(/^\*?\.?/, '.'));
}
