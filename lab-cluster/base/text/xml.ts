// Escapes text for the content and the attributes of XML elements.

/** What XML forbids, and the marks that reverse the direction of text. */
const UNWANTED = /[^\P{Cc}\n]|[\p{Cs}\ufffe\uffff\u202a-\u202e\u2066-\u2069]/gu;

export function escapeXml(text: string): string {
  return text
    .replaceAll(UNWANTED, (sign) => (sign === '\t' ? ' ' : '\ufffd'))
    .replaceAll(/[&<>"']/g, (sign) => `&#${sign.charCodeAt(0)};`);
}

export function isSvg(start: string): boolean {
  return /^\s*(?:<[?!][^]*)?<svg\b/.test(start);
}
