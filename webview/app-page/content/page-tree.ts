// A cleaned page as plain data. The frame builds its elements from it, so no markup is parsed a second time.

export type PageNode = string | PageElement;

export interface PageElement {
  readonly namespace: string;
  readonly name: string;
  readonly attributes: readonly (readonly [name: string, value: string])[];
  readonly children: readonly PageNode[];
}

/**
 * Stands before the address of each link and form. The real browser then has no host to look up or to open in a new
 * tab.
 */
export const INERT_PREFIX = 'about:blank#';

/** Undefined unless it is a valid address for HTTP or HTTPS. */
export function webAddress(text: string, base?: string): URL | undefined {
  try {
    const url = new URL(text, base);
    return /^https?:$/.test(url.protocol) ? url : undefined;
  } catch {
    return undefined;
  }
}
