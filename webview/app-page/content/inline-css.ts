// Puts imported sheets and images into a style sheet. The frame's content policy blocks any address that is spelled in
// another way.
import type { Resources } from './resources.ts';

const MAX_IMPORT_DEPTH = 4;

// Each pattern also matches without its closing character, so that a broken sheet is read only once.
const STRING = String.raw`"(?:\\.|[^"\\\n])*"?|'(?:\\.|[^'\\\n])*'?`;
const URL_CALL = String.raw`url\(\s*(?:${STRING}|[^)]*)\s*\)?`;
const PARTS = new RegExp(
  [
    String.raw`\\.|/\*.*?(?:\*/|$)|@namespace[^;]*|${STRING}`,
    String.raw`(?<font>@font-face\b[^}]*\}?)`,
    String.raw`@import\s*(?<sheet>${URL_CALL}|${STRING})(?<conditions>[^;]*);?`,
    `(?<image>${URL_CALL})`,
  ].join('|'),
  'gis',
);

/** `importers`: the addresses of the sheets that have led to this one. */
export async function inlineCss(
  css: string,
  base: string,
  resources: Resources,
  importers: readonly string[] = [],
): Promise<string> {
  const replace = async (match: RegExpMatchArray): Promise<string> => {
    const { font, sheet, conditions = '', image } = match.groups ?? {};
    // Simplified: pages use the fonts of the computer.
    if (font !== undefined) return '';
    if (sheet !== undefined)
      return withConditions(await loadSheet(addressIn(sheet), base, resources, importers), conditions);
    if (image === undefined || /^(?:#|data:)/i.test(addressIn(image))) return match[0];
    return `url("${(await resources.image(addressIn(image), base)) ?? 'data:,'}")`;
  };
  const replacements = await Promise.all([...css.matchAll(PARTS)].map(replace));
  let next = 0;
  return css.replace(PARTS, () => replacements[next++] ?? '');
}

export async function loadSheet(
  address: string,
  base: string,
  resources: Resources,
  importers: readonly string[] = [],
): Promise<string> {
  const sheet = importers.length > MAX_IMPORT_DEPTH ? undefined : await resources.sheet(address, base);
  if (sheet === undefined || importers.includes(sheet.url)) return '';
  return inlineCss(sheet.text, sheet.url, resources, [...importers, sheet.url]);
}

function addressIn(token: string): string {
  const quoted = token.replace(/^url\(|\)$/gi, '').trim();
  return quoted.replace(/^["']|["']$/g, '').replace(/\\(\W)/g, '$1');
}

function withConditions(css: string, conditions: string): string {
  const [, layer, name = '', supports, media] =
    /^\s*(layer(?:\(([^)]*)\))?)?\s*(?:supports(\((?:[^()]|\([^()]*\))*\)))?\s*(.*)$/is.exec(conditions) ?? [];
  const rules = [layer && `@layer ${name}`, supports && `@supports ${supports}`, media && `@media ${media}`];
  return rules.reduce<string>((inner, rule) => (rule ? `${rule}{${inner}}` : inner), css);
}
