// Loads the styles and images of one page through the simulated network, each once, and within limits.
import type { PageResponse } from '../protocol.ts';
import { mediaType, textOf } from './body.ts';
import { webAddress } from './page-tree.ts';

export const MAX_RESOURCES = 50;
/** Each use of a file counts, because each one gets a copy. */
const MAX_EMBEDDED_MB = 16;
const MAX_USES = 5000;

interface Loaded {
  /** After redirects. */
  readonly url: string;
  readonly response: PageResponse;
}

/** A text says why it failed. */
export type LoadResource = (url: string) => Promise<Loaded | string>;

export class Resources {
  /** Why each of these addresses is not shown. */
  readonly missing = new Map<string, string>();
  readonly #load: LoadResource;
  readonly #loads = new Map<string, ReturnType<LoadResource>>();
  #embeddedBytes = 0;
  #uses = 0;

  constructor(load: LoadResource) {
    this.#load = load;
  }

  /** A `data:` URL. An SVG file that is shown as an image can neither run scripts nor load anything. */
  async image(address: string, base: string): Promise<string | undefined> {
    if (/^data:image\//i.test(address)) return address;
    const loaded = await this.#use(address, base, /^(?:image\/|application\/octet-stream$|$)/);
    return loaded && `data:${mediaType(loaded.response)};base64,${btoa(loaded.response.body)}`;
  }

  /** Like a real browser, it rejects a style sheet with another content type. */
  async sheet(address: string, base: string): Promise<{ readonly url: string; readonly text: string } | undefined> {
    const loaded = await this.#use(address, base, /^(?:text\/css)?$/);
    return loaded && { url: loaded.url, text: textOf(loaded.response) };
  }

  async #use(address: string, base: string, types: RegExp): Promise<Loaded | undefined> {
    const url = address === '' ? undefined : webAddress(address, base)?.href.replace(/#.*/, '');
    if (url === undefined) return undefined;
    const omit = (reason: string): undefined => void this.missing.set(url, reason);
    if (++this.#uses > MAX_USES) return omit('the page uses its files too often');
    if (!this.#loads.has(url) && this.#loads.size >= MAX_RESOURCES)
      return omit(`over the limit of ${MAX_RESOURCES} files`);
    const loading = this.#loads.get(url) ?? this.#load(url);
    this.#loads.set(url, loading);
    const loaded = await loading;
    if (typeof loaded === 'string') return omit(loaded);
    if (!types.test(mediaType(loaded.response))) return omit(`wrong content type, ${mediaType(loaded.response)}`);
    this.#embeddedBytes += loaded.response.body.length;
    return this.#embeddedBytes > MAX_EMBEDDED_MB * 1e6
      ? omit(`over the limit of ${MAX_EMBEDDED_MB} MB in total`)
      : loaded;
  }
}
