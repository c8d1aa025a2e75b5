// Prepares a page that a simulated program has served, for an inert frame with an empty `sandbox`.

const PAGE_POLICY = "default-src 'none'; style-src 'unsafe-inline'; img-src data:; base-uri 'none'; form-action 'none'";

/**
 * The frame runs no script, takes no click and loads nothing. It inherits the view's policy, so its style sheets need
 * the nonce.
 * Simplified: attributes named `style`, and files that the page links to, have no effect.
 */
export function harmlessPage(page: string): string {
  const nonce = document.querySelector<HTMLScriptElement>('script[nonce]')?.nonce ?? '';
  const inert = page
    .replaceAll(/<(?=(?:link|meta|base|iframe|frame|object|embed)\b)/gi, '<wbr data-')
    .replaceAll(/<style\b/gi, `<style nonce="${nonce}"`);
  return `<!DOCTYPE html><meta http-equiv="Content-Security-Policy" content="${PAGE_POLICY}"><style nonce="${nonce}">html{overflow:hidden}wbr{display:none}</style>${inert}`;
}
