// Splits a URL as command-line tools accept it: without a scheme, with a user, with a port.
import type { Bytes } from '../open-file.ts';

export interface Url {
  readonly scheme: Bytes;
  /** `name:password`, or empty. */
  readonly user: Bytes;
  readonly host: Bytes;
  readonly port: number;
  /** The host and the port as the user typed them. */
  readonly authority: Bytes;
  /** With the query, without the fragment. It begins with a slash. */
  readonly target: Bytes;
}

/** Undefined: the text has no host, or its port is not a number. */
export function parseUrl(text: Bytes): Url | undefined {
  const match =
    /^(?:([a-zA-Z][a-zA-Z0-9+.-]*):\/\/)?(?:([^/?#@]*)@)?(\[[^\]]*\]|[^/?#:]*)(?::(\d*))?([/?][^#]*)?(?:#.*)?$/s.exec(
      text,
    );
  const [, scheme = 'http', user = '', host = '', port = '', target = '/'] = match ?? [];
  if (host === '' || Number(port) > 65_535) return undefined;
  const lower = scheme.toLowerCase();
  return {
    authority: port === '' ? host : `${host}:${port}`,
    scheme: lower,
    user,
    host: host.toLowerCase(),
    port: port === '' ? (lower === 'https' ? 443 : 80) : Number(port),
    target: target.startsWith('/') ? target : `/${target}`,
  };
}

/** The address to which a `Location` header leads. */
export function resolveLocation(from: Url, location: Bytes): Bytes {
  if (/^[a-zA-Z][a-zA-Z0-9+.-]*:\/\//.test(location)) return location;
  if (location.startsWith('//')) return `${from.scheme}:${location}`;
  const origin = `${from.scheme}://${hostWithPort(from)}`;
  if (location.startsWith('/')) return origin + location;
  const path = from.target.replace(/\?.*/s, '');
  return `${origin}${path.slice(0, path.lastIndexOf('/') + 1)}${location}`;
}

/** For messages, because a URL can contain a password. */
export function withoutLogin(url: string): string {
  return url.replace(/\/\/[^/]*@/, '//');
}

/** As in the header `Host`. */
export function hostWithPort({ scheme, host, port }: Url): Bytes {
  return port === (scheme === 'https' ? 443 : 80) ? host : `${host}:${port}`;
}
