// Adds the styles of an element to the document, as a constructed sheet, because a strict style policy allows no other.

/** `variables` hands the sheet those sizes that the code needs too. */
export function addStyles(text: string, variables: Readonly<Record<`--${string}`, string>> = {}): void {
  if (typeof document === 'undefined') {
    return;
  }
  const roots = Object.entries(variables).map(([name, value]) => `:root{${name}:${value}}`);
  const sheet = new CSSStyleSheet();
  sheet.replaceSync(roots.join('') + text);
  document.adoptedStyleSheets = [...document.adoptedStyleSheets, sheet];
}
