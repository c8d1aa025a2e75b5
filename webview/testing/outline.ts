// Writes a part of the page as short text for golden files: `tag.class attribute=value @left,top widthxheight
// (content)`.
import path from 'node:path';
import { render } from 'lit';
import { expect } from 'vitest';
import { icon, type IconName } from '../theme/icons.ts';

const MAX_LINE = 230;
const HIDDEN = /^(class|style|aria-hidden|viewBox|preserveAspectRatio|appearance|rx|spellcheck)$/i;
const ICONS =
  `play pause undo text copy more warning terminal api store scheduler hook gear cloud node balancer globe previous next clock
  history pod check down up close`.split(/\s+/) as readonly IconName[];

/** The story of a test: the outline of a part, and after each action only the lines that are new. */
export class Story {
  readonly #lines: string[] = [];
  readonly #before = new Map<string, readonly string[]>();
  readonly #folded: string;

  /** The content of elements that match `folded` is left out, because other tests show it. */
  constructor(folded = 'none') {
    this.#folded = folded;
  }

  show(title: string, selector: string): void {
    const lines = outline(selector, this.#folded);
    this.#before.set(selector, lines);
    this.add(title, lines);
  }

  /** Takes the part as known, so that the story begins with its changes. */
  skip(selector: string): void {
    this.#before.set(selector, outline(selector, this.#folded));
  }

  /** Compares with the last outline of the same part. */
  changes(title: string, selector: string): void {
    const lines = outline(selector, this.#folded);
    const gone = (this.#before.get(selector) ?? []).map((line) => line.trim());
    const added = lines.filter((line) => {
      const at = gone.indexOf(line.trim());
      return at < 0 || gone.splice(at, 1).length === 0;
    });
    this.#before.set(selector, lines);
    this.add(gone.length === 0 ? title : `${title} (lines gone: ${gone.length})`, added);
  }

  add(title: string, lines: readonly string[]): void {
    this.#lines.push(`## ${title}`, ...lines, '');
  }

  /** `folder` is that of the test file. */
  async matches(folder: string, name: string): Promise<void> {
    await expect(this.#lines.join('\n')).toMatchFileSnapshot(path.join(folder, 'testdata', `${name}.txt`));
  }
}

export function outline(selector: string, folded = 'none'): readonly string[] {
  return [...document.querySelectorAll(selector)].flatMap((element) => linesOf(element, folded));
}

function linesOf(node: Node, folded: string): readonly string[] {
  if (node.nodeType !== node.ELEMENT_NODE) {
    const text = node.nodeType === node.TEXT_NODE ? plain(node.textContent ?? '') : '';
    return text === '' ? [] : [text];
  }
  const element = node as HTMLElement;
  if (element.classList.contains('icon'))
    return [`<${[iconName(element), ...[...element.classList].slice(1)].join(' ')}>`];
  const head = headOf(element);
  const children = element.matches(folded) ? [] : joinedChildren(element).flatMap((child) => linesOf(child, folded));
  if (head === '' || children.length === 0) return head === '' ? children : [head];
  const line = `${head} (${children.join(' ')})`;
  const isList =
    children.some((child) => child.startsWith(' ')) || children.filter((child) => / @-?\d/.test(child)).length > 1;
  return line.length <= MAX_LINE && !isList ? [line] : [head, ...children.map((child) => ` ${child}`)];
}

/** Lit splits a text at each value. */
function joinedChildren(element: Element): readonly Node[] {
  const children: Node[] = [];
  for (const child of element.childNodes) {
    const last = children.at(-1);
    const isLeftOut = child.nodeType === child.ELEMENT_NODE && (child as Element).matches('.left-out');
    const text = isLeftOut ? '…' : (child.textContent ?? '');
    if (child.nodeType === child.ELEMENT_NODE && !isLeftOut) children.push(child);
    else if (child.nodeType === child.COMMENT_NODE) continue;
    else if (last?.nodeType === child.TEXT_NODE) last.textContent += text;
    else children.push(document.createTextNode(text));
  }
  return children;
}

function headOf(element: HTMLElement): string {
  const tag = /^(div|span)$/.test(element.localName) ? '' : element.localName;
  const classes = [...element.classList].filter((name) => !/^(ellipsis|grow|number|absolute)$/.test(name));
  const box = boxOf(element.getAttribute('style') ?? '');
  const said = new Set<string>();
  const attributes = [...element.attributes].flatMap(({ name, value }) => {
    const text = plain(
      /^(d|[xy]|c[xy]|r|width|height|data-[axy]t?|stroke-dasharray|transform)$/.test(name) ? short(value) : value,
    );
    const isRepeated =
      /^(title|aria-label|aria-description)$/.test(name) &&
      (said.has(text) || text === plain(element.textContent ?? ''));
    said.add(text);
    if (HIDDEN.test(name) || (name === 'tabindex' && value === '-1') || isRepeated) return [];
    if (name === 'data-at' && box === `@${text.replace(/,([^,]*),([^,]*)$/, ' $1x$2')}`) return [];
    const key = name.replace(/^(data|aria)-/, '').replace(/^(w)idth$|^(h)eight$/, '$1$2');
    return [text === '' ? key : `${key}=${/\s/.test(text) ? `"${text}"` : text}`];
  });
  return [[tag, ...classes].join('.'), ...attributes, box].filter((part) => part !== '').join(' ');
}

function boxOf(style: string): string {
  const text = short(style).replace(/px|;$|(?<=[:;]) /g, '');
  const fields = Object.fromEntries(text.split(';').map((field) => field.split(':'))) as Record<
    string,
    string | undefined
  >;
  const { left, top, width, height, ...others } = fields;
  const place = (left ?? top) === undefined ? '' : `@${left ?? '_'},${top ?? '_'}`;
  const size = (width ?? height) === undefined ? '' : `${width ?? '_'}x${height ?? '_'}`;
  const rest = Object.entries(others).map(([name, value]) => (value === undefined ? '' : `${name}:${value}`));
  return [place, size, ...rest].filter((part) => part !== '').join(' ');
}

const plain = (text: string): string => text.replaceAll('\u2060', '').replace(/\s+/g, ' ').trim();
const short = (text: string): string =>
  text.replace(/\d*\.\d+/g, (number) => String(Number(Number(number).toFixed(1))));

const drawing = (shape: Element): string => [...shape.children].map((part) => part.getAttribute('d')).join();
const iconNames = new Map<string, string>();

function iconName(shape: Element): string {
  for (const name of iconNames.size === 0 ? ICONS : []) {
    const holder = document.createElement('i');
    render(icon(name), holder);
    iconNames.set(drawing(holder.firstElementChild ?? holder), name);
  }
  return iconNames.get(drawing(shape)) ?? 'icon';
}
