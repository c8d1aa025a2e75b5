// Adds the styles of an element to the document, as a constructed sheet, because a strict style policy allows no other.

export function addStyles(text: string): void {
  if (typeof document === 'undefined') {
    return;
  }
  const sheet = new CSSStyleSheet();
  sheet.replaceSync(text);
  document.adoptedStyleSheets = [...document.adoptedStyleSheets, sheet];
}
