// Decides which credentials of a real browser may enter the cluster, whose history ends up in session files and links.
// Cookies ignore ports, so a browser also sends those of every other program on 127.0.0.1. Only what a simulated
// application has set or asked for passes.
import { headerOf, type Headers } from '../../unix/http/message.ts';

/** A browser keeps fewer cookies than this for one host. */
const MAX_ENTRIES = 500;
/** The longest cookie that browsers accept. */
export const MAX_COOKIE_BYTES = 4096;
/**
 * A browser repeats these logins for whichever program has the same port later. Other schemes come from a page's
 * script.
 */
const REMEMBERED_LOGIN = /^(?:basic|digest|negotiate|ntlm)\b/i;
/** The API server's proxy joins several cookies with commas, which dates have too. */
const NEXT_COOKIE = /,\s*(?=[^\s;,=]+=)/;
const COOKIE_IN_SCRIPT =
  /(?:document\.cookie\s*=|(?:cookieStore|Cookies)\.set\((?:\s*\{\s*name:)?)\s*["'`]([\w.-]{1,100})[="'`]/g;

/** What the applications have set or asked for. It has nothing that came from a browser. */
export interface SavedCredentials {
  /** `name=value` */
  readonly cookies: readonly string[];
  /** The names of the cookies that the scripts of served pages write. */
  readonly scriptCookies: readonly string[];
  /** The sites that have asked for a password. */
  readonly logins: readonly string[];
}

export class BrowserCredentials {
  readonly #cookies = new Set<string>();
  readonly #scriptCookies = new Set<string>();
  readonly #logins = new Set<string>();
  /** Cookies that a browser had before any script could write them. They stay in memory, and are never saved. */
  readonly #foreign = new Set<string>();
  readonly #onChange: () => void;

  /** `onChange` is called when there is more to save. */
  constructor(onChange: () => void) {
    this.#onChange = onChange;
  }

  /**
   * The headers of a request to `site` that may be recorded. Other clients send only what the user has told them to, so
   * they keep all.
   */
  admitted(site: string, headers: Headers): Headers {
    if (!isFromBrowser(headers)) return headers;
    return headers.flatMap(([name, value]) => {
      const kept = this.#admittedValue(site, name.toLowerCase(), value);
      return kept === undefined ? [] : [[name, kept] as const];
    });
  }

  /** Call this with each answer of `site`, before the browser gets it. */
  noteAnswer(site: string, headers: Headers, body: string): void {
    for (const [name, value] of headers) {
      if (/^www-authenticate$/i.test(name)) this.#learn(this.#logins, site);
      if (/^set-cookie$/i.test(name))
        for (const cookie of value.split(NEXT_COOKIE)) this.#learn(this.#cookies, pairOf(cookie));
    }
    // Simplified: no script runs here, so a cookie whose name the script computes counts as another program's.
    for (const [, name = ''] of body.matchAll(COOKIE_IN_SCRIPT)) this.#learn(this.#scriptCookies, name);
  }

  save(): SavedCredentials {
    return { cookies: [...this.#cookies], scriptCookies: [...this.#scriptCookies], logins: [...this.#logins] };
  }

  restore({ cookies, scriptCookies, logins }: SavedCredentials): void {
    for (const cookie of cookies) remember(this.#cookies, cookie);
    for (const name of scriptCookies) remember(this.#scriptCookies, name);
    for (const site of logins) remember(this.#logins, site);
  }

  #admittedValue(site: string, name: string, value: string): string | undefined {
    if (name === 'proxy-authorization') return undefined;
    if (name === 'authorization') return REMEMBERED_LOGIN.test(value) && !this.#logins.has(site) ? undefined : value;
    if (name !== 'cookie') return value;
    const own = value
      .split(';')
      .map(pairOf)
      .filter((pair) => this.#admitsCookie(pair));
    return own.length === 0 ? undefined : own.join('; ');
  }

  #admitsCookie(pair: string): boolean {
    if (this.#cookies.has(pair)) return true;
    if (this.#scriptCookies.has(pair.split('=', 1)[0] ?? '') && !this.#foreign.has(pair)) return true;
    remember(this.#foreign, pair);
    return false;
  }

  #learn(known: Set<string>, entry: string): void {
    const isNew = !known.has(entry);
    remember(known, entry);
    if (isNew) this.#onChange();
  }
}

/**
 * Every browser calls itself Mozilla. If the name is missing or changed, other headers that only browsers send give it
 * away.
 */
export function isFromBrowser(headers: Headers): boolean {
  const has = (name: string): boolean => headerOf(headers, name) !== undefined;
  const agent = headerOf(headers, 'user-agent');
  if (agent === undefined) return ['sec-fetch-site', 'sec-fetch-mode', 'accept-language'].some(has);
  return agent.startsWith('Mozilla/') || has('sec-fetch-site');
}

/** `name=value`, as a browser sends it back. */
function pairOf(cookie: string): string {
  const [name = '', ...value] = (cookie.split(';', 1)[0] ?? '').slice(0, MAX_COOKIE_BYTES + 1).split('=');
  return value.length === 0 ? name.trim() : `${name.trim()}=${value.join('=').trim()}`;
}

/** Forgets the entry that has been unused for the longest time. */
function remember(known: Set<string>, entry: string): void {
  known.delete(entry);
  known.add(entry);
  const [oldest = ''] = known;
  if (known.size > MAX_ENTRIES) known.delete(oldest);
}
