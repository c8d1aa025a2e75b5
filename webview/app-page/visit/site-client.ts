// Does what a browser adds to single requests: headers, cookies and redirects. The cluster sends each request.
import type { PacketOrder } from '../../../lab-cluster/index.ts';
import type { Entrance } from '../../../lab-cluster/pictures/request/entrance-types.ts';
import { headerValues } from '../content/body.ts';
import { webAddress } from '../content/page-tree.ts';
import { MAX_PAGE_MB, type PageAnswer } from '../protocol.ts';
import { CookieJar } from './cookie-jar.ts';

const MAX_REDIRECTS = 10;
const REDIRECTS: ReadonlySet<number> = new Set([301, 302, 303, 307, 308]);
const ACCEPTED = { page: 'text/html,*/*;q=0.8', resource: 'text/css,image/*,*/*;q=0.8' } as const;

export interface Navigation {
  /** Absent for the first request to the entrance, whose address only the cluster knows. */
  readonly url?: string | undefined;
  readonly method?: string | undefined;
  readonly content?: { readonly type: string; readonly body: string };
}

export interface Arrival extends PageAnswer {
  /** The last request, which Reload repeats. */
  readonly navigation: Navigation;
  readonly redirects: number;
  /** Why its redirect was not followed. */
  readonly unfollowed?: string;
}

export type SendOrder = (order: PacketOrder) => Promise<PageAnswer>;

export class SiteClient {
  readonly #send: SendOrder;
  readonly #entrance: Entrance;
  readonly #cookies = new CookieJar();
  #origin: string | undefined;
  /** The cluster's date at the last answer. */
  #dateMs = 0;

  constructor(send: SendOrder, entrance: Entrance) {
    this.#send = send;
    this.#entrance = entrance;
  }

  /** Undefined for an address of another site. */
  entranceAt(url: string): Entrance | undefined {
    return webAddress(url)?.origin === this.#origin ? this.#entrance : undefined;
  }

  async load(first: Navigation, browser: 'page' | 'resource'): Promise<Arrival> {
    let navigation = first;
    for (let redirects = 0; ; redirects++) {
      const answer = await this.#ask(navigation, browser);
      const { response, url } = answer;
      // Without an answer, the entrance may get another address before the next try.
      const arrival = {
        ...answer,
        redirects,
        navigation: response === undefined ? navigation : { ...navigation, url },
      };
      const [location] =
        response !== undefined && REDIRECTS.has(response.status) ? headerValues(response, 'location') : [];
      if (response === undefined || location === undefined) return arrival;
      const next = webAddress(location, url)?.href;
      if (next === undefined) return { ...arrival, unfollowed: `It leads to ${location}, which is not a web address.` };
      if (redirects === MAX_REDIRECTS)
        return { ...arrival, unfollowed: `After ${MAX_REDIRECTS} redirects, it still leads to ${next}.` };
      const keepsMethod = response.status >= 307;
      navigation = keepsMethod ? { ...navigation, url: next } : { url: next };
    }
  }

  async #ask(navigation: Navigation, browser: 'page' | 'resource'): Promise<PageAnswer> {
    const answer = await this.#send(this.#orderFor(navigation, browser));
    const url = webAddress(navigation.url ?? answer.url);
    this.#dateMs = answer.dateMs;
    if (navigation.url === undefined) this.#origin = url?.origin;
    if (url !== undefined && answer.response !== undefined)
      for (const header of headerValues(answer.response, 'set-cookie')) this.#cookies.store(url, header, answer.dateMs);
    return { ...answer, url: url?.href ?? answer.url };
  }

  #orderFor({ url, method, content }: Navigation, browser: 'page' | 'resource'): PacketOrder {
    const entrance = url === undefined ? this.#entrance : this.entranceAt(url);
    const address = webAddress(url ?? '');
    const usual = {
      Accept: ACCEPTED[browser],
      Cookie: address === undefined ? '' : this.#cookies.headerFor(address, this.#dateMs),
      'Content-Type': content?.type ?? '',
    };
    const { port, headers = [] } = entrance?.request ?? {};
    return {
      ...(entrance && { entrance: entrance.object }),
      ...(port !== undefined && { port }),
      ...(url === undefined ? entrance?.request : { url: url.replace(/#.*/, '') }),
      ...(method !== undefined && { method }),
      ...(content && { body: content.body }),
      headers: [...headers, ...Object.entries(usual).filter(([, value]) => value !== '')],
      browser,
      maxBytes: MAX_PAGE_MB * 1e6,
    };
  }
}
