// One visit to an application: the pages that the user has seen, and the one that is loading.
import type { Entrance } from '../../../lab-cluster/pictures/request/entrance-types.ts';
import { type Content, contentOf, message } from '../content/content.ts';
import { webAddress } from '../content/page-tree.ts';
import { type LoadResource, Resources } from '../content/resources.ts';
import { MAX_PAGE_MB } from '../protocol.ts';
import { type Arrival, type Navigation, type SendOrder, SiteClient } from './site-client.ts';

const MAX_PAGES = 20;

export interface VisitedPage {
  readonly url: string;
  readonly navigation: Navigation;
  /** Absent if the cluster did not finish the request. */
  readonly arrival?: Arrival;
  /** Absent if no server answered. */
  readonly content?: Content;
  /** The styles and images that are not shown, each with the reason. */
  readonly missing?: ReadonlyMap<string, string>;
  /** Its request is not part of the cluster's present history. */
  readonly isStale?: boolean;
}

export class Visit {
  readonly client: SiteClient;
  readonly #onChange: () => void;
  #pages: readonly VisitedPage[] = [];
  #loading: Navigation | undefined;

  constructor(send: SendOrder, entrance: Entrance, onChange: () => void) {
    this.client = new SiteClient(send, entrance);
    this.#onChange = onChange;
  }

  get page(): VisitedPage | undefined {
    return this.#pages.at(-1);
  }

  get loading(): Navigation | undefined {
    return this.#loading;
  }

  get canGoBack(): boolean {
    return this.#pages.length > 1;
  }

  go(navigation: Navigation): Promise<void> {
    return this.#load({ ...navigation }, this.#pages.slice(1 - MAX_PAGES));
  }

  /** The user may leave out the scheme, or type only a path. */
  goToTyped(text: string): Promise<void> {
    const url = webAddress(
      /^(?:[/?]|\w+:\/\/)/.test(text) ? text : `http://${text}`,
      webAddress(this.page?.url ?? '')?.href,
    )?.href;
    return this.go({ url: url ?? text });
  }

  reload(): Promise<void> {
    return this.#load({ ...(this.page?.navigation ?? this.#loading) }, this.#pages.slice(0, -1));
  }

  /** It shows the earlier answer, and sends no request. */
  back(): void {
    if (this.canGoBack) this.#show(this.#pages.slice(0, -1));
  }

  noteOtherHistory(): void {
    const navigation = this.#loading;
    const content = message(
      'The request was interrupted',
      'The cluster was stopped, rewound or replaced before the page had loaded.',
    );
    const interrupted = navigation === undefined ? [] : [{ url: navigation.url ?? '', navigation, content }];
    this.#show([...this.#pages.map((page) => ({ ...page, isStale: page.arrival !== undefined })), ...interrupted]);
  }

  #show(pages: readonly VisitedPage[]): void {
    this.#pages = pages;
    this.#loading = undefined;
    this.#onChange();
  }

  async #load(navigation: Navigation, earlier: readonly VisitedPage[]): Promise<void> {
    this.#loading = navigation;
    this.#onChange();
    const page = await this.#pageAt(navigation).catch((error: unknown) => ({
      url: navigation.url ?? '',
      navigation,
      content: message('The page did not load', error instanceof Error ? error.message : String(error)),
    }));
    if (this.#loading === navigation) this.#show([...earlier, page]);
  }

  async #pageAt(wanted: Navigation): Promise<VisitedPage> {
    if (wanted.url !== undefined && webAddress(wanted.url) === undefined)
      throw new Error('This is not a valid HTTP or HTTPS address.');
    const arrival = await this.client.load(wanted, 'page');
    const { url, navigation, response, unfollowed } = arrival;
    const page = { url, navigation, arrival };
    if (unfollowed !== undefined) return { ...page, content: message('The redirect leads to no page', unfollowed) };
    if (response === undefined || this.#loading !== wanted) return page;
    const resources = new Resources((address) => this.#loadResource(address, url));
    return { ...page, content: await contentOf(response, url, resources), missing: resources.missing };
  }

  async #loadResource(address: string, pageUrl: string): ReturnType<LoadResource> {
    const { url, response, detour } = await this.client.load({ url: address }, 'resource');
    // A real browser cannot load it, even if it reaches the page through a forwarded port.
    if (detour === 'internal' && webAddress(url)?.origin !== webAddress(pageUrl)?.origin)
      return 'reachable only inside the cluster';
    if (response === undefined) return 'no answer in the simulated network';
    if (response.status >= 300) return `${response.status} ${response.reason}`;
    return response.isTooLarge ? `larger than ${MAX_PAGE_MB} MB` : { url, response };
  }
}
