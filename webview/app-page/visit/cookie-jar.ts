// The cookies of one visit. They expire by the cluster's clock. Simplified: SameSite and public suffixes are ignored.

const MAX_COOKIES = 100;
const MAX_COOKIE_BYTES = 4096;

interface Cookie {
  /** `name=value` */
  readonly pair: string;
  readonly domain: string;
  readonly coversSubdomains: boolean;
  readonly path: string;
  readonly isSecure: boolean;
  readonly expiresMs: number;
}

export class CookieJar {
  readonly #cookies = new Map<string, Cookie>();

  /** `header`: the value of one Set-Cookie. */
  store(url: URL, header: string, nowMs: number): void {
    const [pair = '', ...rest] = header.split(';').map((part) => part.trim());
    const attributes = new Map(rest.map((part) => [nameIn(part).toLowerCase(), part.slice(nameIn(part).length + 1)]));
    const domain = attributes.get('domain')?.replace(/^\./, '').toLowerCase() ?? '';
    const path = attributes.get('path') ?? '';
    const maxAge = Number.parseInt(attributes.get('max-age') ?? '', 10);
    const expiresMs = Number.isNaN(maxAge) ? Date.parse(attributes.get('expires') ?? '') : nowMs + maxAge * 1000;
    const cookie: Cookie = {
      pair,
      domain: domain || url.hostname,
      coversSubdomains: domain !== '',
      path: path.startsWith('/') ? path : url.pathname.slice(0, url.pathname.lastIndexOf('/')) || '/',
      isSecure: attributes.has('secure'),
      expiresMs: Number.isNaN(expiresMs) ? Number.POSITIVE_INFINITY : expiresMs,
    };
    if (pair === '' || header.length > MAX_COOKIE_BYTES || !fitsSite(cookie, url)) return;
    this.#cookies.set([nameIn(pair), cookie.domain, cookie.path].join(';'), cookie);
    for (const oldest of [...this.#cookies.keys()].slice(0, -MAX_COOKIES)) this.#cookies.delete(oldest);
  }

  /** The value of the header Cookie, or an empty text. */
  headerFor(url: URL, nowMs: number): string {
    const fitsPath = ({ path }: Cookie): boolean =>
      url.pathname === path || url.pathname.startsWith(path.replace(/\/?$/, '/'));
    return [...this.#cookies.values()]
      .filter((cookie) => cookie.expiresMs > nowMs && fitsSite(cookie, url) && fitsPath(cookie))
      .toSorted((a, b) => b.path.length - a.path.length)
      .map(({ pair }) => pair)
      .join('; ');
  }
}

function nameIn(pair: string): string {
  return pair.split('=', 1)[0] ?? '';
}

function fitsSite({ domain, coversSubdomains, isSecure }: Cookie, { hostname, protocol }: URL): boolean {
  if (isSecure && protocol !== 'https:') return false;
  return hostname === domain || (coversSubdomains && hostname.endsWith(`.${domain}`));
}
