// Finds the instant at which a window shows something. It looks from inside the browser, because Playwright asks too
// seldom for that.
import type { Page } from 'playwright-core';

/** An element of the workbench or of a webview. `text` is a regular expression. */
export interface Sign {
  readonly selector: string;
  readonly text?: string;
  readonly isAbsent?: true;
}

const TIMEOUT_MS = 60_000;

/** Returns the date, in milliseconds, of the first frame in which all signs hold. */
export function whenShown(page: Page, signs: readonly Sign[]): Promise<number> {
  return page.evaluate(
    async ({ wanted, timeoutMs }) => {
      // code-server gives webviews the origin of the workbench.
      const documentsOf = (outer: Document): Document[] => [
        outer,
        ...[...outer.querySelectorAll('iframe')].flatMap(({ contentDocument }) =>
          contentDocument ? documentsOf(contentDocument) : [],
        ),
      ];
      const holds = ({ selector, text = '', isAbsent }: Sign): boolean => {
        const elements = documentsOf(document).flatMap((each) => [...each.querySelectorAll(selector)]);
        return elements.some(({ textContent }) => new RegExp(text).test(textContent ?? '')) !== (isAbsent === true);
      };
      for (const endMs = Date.now() + timeoutMs; !wanted.every(holds); await new Promise(requestAnimationFrame))
        if (Date.now() > endMs)
          throw new Error(`the window does not show ${JSON.stringify(wanted.filter((sign) => !holds(sign)))}`);
      return Date.now();
    },
    { wanted: signs, timeoutMs: TIMEOUT_MS },
  );
}
