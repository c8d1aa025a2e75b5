// Turns untrusted HTML into a tree without scripts, frames and real addresses. DOMPurify decides which elements and
// attributes stay.
import DOMPurify from 'dompurify';
import { inlineCss, loadSheet } from './inline-css.ts';
import { INERT_PREFIX, type PageElement, type PageNode, webAddress } from './page-tree.ts';
import type { Resources } from './resources.ts';

export interface CleanPage {
  readonly root: PageElement;
  readonly title: string;
  readonly hasScripts: boolean;
  /** Where a `<meta http-equiv="refresh">` leads. */
  readonly refreshTo: string | undefined;
}

interface Source {
  readonly url: string;
  readonly base: string;
  readonly resources: Resources;
}

const HTML = 'http://www.w3.org/1999/xhtml';
/** They are read here, and never reach the frame. */
const CONSUMED = ['link', 'base', 'meta'];
/** The name of an image or a form would become a property of the frame's document. */
const NAMED: ReadonlySet<string> = new Set(['a', 'button', 'details', 'input', 'map', 'select', 'textarea']);
const CSS_ATTRIBUTE = /^(?:style|fill|stroke|filter|mask|clip-path|cursor|marker-.*)$/;

export async function cleanPage(html: string, url: string, resources: Resources): Promise<CleanPage> {
  const root = DOMPurify.sanitize(html, {
    WHOLE_DOCUMENT: true,
    RETURN_DOM: true,
    ADD_TAGS: [...CONSUMED, 'noscript', 'use'],
    ADD_ATTR: ['http-equiv', 'content', 'form', 'formaction', 'formmethod', 'formenctype', 'formnovalidate'],
    FORBID_TAGS: ['audio', 'video', 'source', 'track', 'template'],
    FORBID_ATTR: ['download', 'poster', 'nonce', 'autocomplete'],
    // Forms need fields such as `name` and `action`.
    SANITIZE_DOM: false,
    // That check protects markup that is parsed again, and would drop each style sheet that contains an SVG image.
    SAFE_FOR_XML: false,
  }) as Element;
  const hasScripts = DOMPurify.removed.some((each) =>
    'element' in each ? each.element.nodeName === 'SCRIPT' : each.attribute?.name.startsWith('on'),
  );
  const base = webAddress(root.querySelector('base[href]')?.getAttribute('href') ?? '', url)?.href ?? url;
  const refresh = /url\s*=\s*["']?([^"']+)/i.exec(
    root.querySelector('meta[http-equiv=refresh i]')?.getAttribute('content') ?? '',
  )?.[1];
  return {
    root: await cleanElement(root, { url, base, resources }),
    title: root.querySelector('title:not(svg *)')?.textContent?.trim() ?? '',
    hasScripts,
    refreshTo: refresh && webAddress(refresh, base)?.href,
  };
}

/** The fields of a form hide the form's own properties that have their names. */
function own<Key extends keyof Element>(element: Element, key: Key): Element[Key] {
  return Reflect.get(Element.prototype, key, element) as Element[Key];
}

async function cleanChildren(parent: Element, source: Source): Promise<readonly PageNode[]> {
  return (await Promise.all([...own(parent, 'childNodes')].map((node) => cleanNode(node, source)))).flat();
}

async function cleanNode(node: Node, source: Source): Promise<readonly PageNode[]> {
  if (node instanceof Text) return [node.data];
  if (!(node instanceof Element)) return [];
  const name = own(node, 'localName');
  if (name === 'noscript') return cleanChildren(node, source);
  const isLinkedSheet = name === 'link' && node.matches('[rel~=stylesheet i]:not([rel~=alternate i], [disabled])');
  if (name !== 'style' && !isLinkedSheet) return CONSUMED.includes(name) ? [] : [await cleanElement(node, source)];
  const { base, resources } = source;
  const css = isLinkedSheet
    ? loadSheet(node.getAttribute('href') ?? '', base, resources)
    : inlineCss(node.textContent ?? '', base, resources);
  return [
    {
      namespace: HTML,
      name: 'style',
      attributes: [['media', node.getAttribute('media') ?? 'all']],
      children: [await css],
    },
  ];
}

async function cleanElement(element: Element, source: Source): Promise<PageElement> {
  const name = own(element, 'localName');
  const written = new Map(
    [...own(element, 'attributes')].map((each) => [each.name.replace(/^xlink:/, ''), each.value]),
  );
  // Simplified: an image has one source, whatever the size of the screen.
  const candidate = written.get('srcset')?.split(/,?\s/, 1)[0];
  if (candidate !== undefined && !written.has('src')) written.set('src', candidate);
  const cleaning = [...written].map(async ([key, value]) => {
    const clean = await cleanValue(name, key, value, source);
    return clean === undefined ? [] : [[key, clean] as const];
  });
  const [attributes, children] = await Promise.all([Promise.all(cleaning), cleanChildren(element, source)]);
  return { namespace: own(element, 'namespaceURI') ?? HTML, name, attributes: attributes.flat(), children };
}

/** Undefined drops the attribute. */
async function cleanValue(
  element: string,
  key: string,
  value: string,
  { url, base, resources }: Source,
): Promise<string | undefined> {
  const inert = (address: string): string => INERT_PREFIX + (webAddress(address, base)?.href ?? address);
  switch (key) {
    case 'href':
      if (element === 'a' || element === 'area') return inert(value);
      if (element === 'image') return resources.image(value, base);
      return value.startsWith('#') ? value : undefined;
    case 'action':
    case 'formaction':
      return inert(value || url);
    case 'src':
    case 'background':
      return (await resources.image(value, base)) ?? 'data:,';
    case 'srcset':
      return undefined;
    case 'name':
      return NAMED.has(element) ? value : undefined;
    default:
      return CSS_ATTRIBUTE.test(key) ? inlineCss(value, base, resources) : value;
  }
}
