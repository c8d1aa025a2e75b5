// Turns the Markdown of a page into HTML: headings with their addresses, coloured code, and tables that also fit a
// phone.
import highlighter from 'highlight.js/lib/core';
import bash from 'highlight.js/lib/languages/bash';
import javascript from 'highlight.js/lib/languages/javascript';
import json from 'highlight.js/lib/languages/json';
import shell from 'highlight.js/lib/languages/shell';
import yaml from 'highlight.js/lib/languages/yaml';
import MarkdownIt, { type Env, type RendererRule, type Token } from 'markdown-it';
import type { Manual, ManualPage } from '../../lab-cluster/features/manual/manual-types.ts';
import { plainText, sectionsOf } from '../../lab-cluster/features/manual/sections.ts';

export interface Surroundings {
  readonly pictures: Manual['pictures'];
  /** The address of a place, for a new tab and for Copy Link. */
  readonly href: (place: string) => string;
}

interface Rendering extends Surroundings, Env {
  readonly id: string;
  /** Those of the headings that are still to come. */
  readonly anchors: string[];
  /** The headings of the current table, and the number of the next cell. */
  columns: readonly string[];
  cell: number;
}

/** A longer piece of code may break across lines. */
const MAX_UNBROKEN_LENGTH = 28;

for (const [name, language] of Object.entries({ bash, javascript, json, shell, yaml }))
  highlighter.registerLanguage(name, language);
highlighter.registerAliases('ts', { languageName: 'javascript' });

const parser = new MarkdownIt({ html: false });
const { escapeHtml } = parser.utils;
const { rules } = parser.renderer;

export function pageHtml(page: ManualPage, surroundings: Surroundings): string {
  const anchors = sectionsOf(page).map(({ anchor }) => anchor);
  return parser.render(page.markdown, {
    ...surroundings,
    id: page.id,
    anchors: anchors.slice(1),
    columns: [],
    cell: 0,
  } satisfies Rendering);
}

/** The parser hands each rule what `pageHtml` has passed, but without its type. */
function rule(render: (tokens: Token[], index: number, rendering: Rendering) => string): RendererRule {
  return (tokens, index, _options, env) => render(tokens, index, env as Rendering);
}

rules['heading_open'] = rule((tokens, index, { anchors, id, href }) => {
  const anchor = anchors.shift() ?? '';
  const place = `${id}#${anchor}`;
  return `<${tokens[index]?.tag} id="${anchor}" tabindex="-1"><a href="${escapeHtml(href(place))}" data-place="${place}">`;
});
rules['heading_close'] = (tokens, index) => `</a></${tokens[index]?.tag}>\n`;

rules['link_open'] = rule((tokens, index, { href }) => {
  const target = String(tokens[index]?.attrGet('href') ?? '');
  if (/^https?:/.test(target)) return `<a class="external" href="${escapeHtml(target)}">`;
  return `<a href="${escapeHtml(href(target))}" data-place="${escapeHtml(target)}">`;
});

// The size reserves the room, so that a heading stays in place while the pictures above it arrive.
rules['image'] = rule((tokens, index, { pictures }) => {
  const name = String(tokens[index]?.attrGet('src') ?? '');
  const size = pictures[name];
  if (size === undefined) return '';
  const text = escapeHtml(plainText(tokens[index]?.content ?? ''));
  return `<button class="picture" title="Enlarge"><img data-picture="${escapeHtml(name)}" alt="${text}" width="${size.width}" height="${size.height}"></button>`;
});

rules['fence'] = (tokens, index) => {
  const { content = '', info: language = '' } = tokens[index] ?? {};
  const text = content.trimEnd();
  const code =
    highlighter.getLanguage(language) === undefined
      ? escapeHtml(text)
      : highlighter.highlight(text, { language }).value;
  const copy = ['', 'text'].includes(language) ? '' : '<button class="copy" aria-live="polite">Copy</button>';
  // A long sentence of a program wraps, as in a terminal. Columns and files scroll.
  const wraps = ['', 'text', 'console'].includes(language) && !/^(?=.{80}).*\S {2,}\S/m.test(text);
  return `<div class="block${wraps ? ' wraps' : ''}"><pre tabindex="0"><code data-language="${escapeHtml(language)}">${code.replace(/[✓✗≈]/g, (sign) => `<span data-sign="${sign}">${sign}</span>`)}</code></pre>${copy}</div>\n`;
};

rules['code_inline'] = (tokens, index) => {
  const text = tokens[index]?.content ?? '';
  return `<code${text.length <= MAX_UNBROKEN_LENGTH ? ' class="unbroken"' : ''}>${escapeHtml(text)}</code>`;
};

// A cell of a table has no other way to break a line.
rules['text'] = (tokens, index) => (tokens[index]?.content ?? '').split('<br>').map(escapeHtml).join('<br>');

rules['table_open'] = rule((tokens, index, rendering) => {
  const head = tokens.slice(
    index,
    tokens.findIndex(({ type }, at) => at > index && type === 'thead_close'),
  );
  rendering.columns = head.flatMap(({ type, content }) => (type === 'inline' ? [plainText(content)] : []));
  return `<div class="table${rendering.columns.length > 2 ? ' is-wide' : ''}" tabindex="0"><table>`;
});
rules['table_close'] = () => '</table></div>\n';

// A row that begins with a name, such as that of a warning, has an address too.
rules['tr_open'] = rule((tokens, index, rendering) => {
  rendering.cell = 0;
  const name = /^`([\w.-]+)`$/.exec(tokens[index + 2]?.content ?? '')?.[1];
  return name === undefined ? '<tr>' : `<tr data-name="${name}">`;
});
rules['th_open'] = (tokens, index) => (tokens[index + 1]?.content === '' ? '<td>' : '<th>');
rules['th_close'] = (tokens, index) => (tokens[index - 1]?.content === '' ? '</td>' : '</th>');
rules['td_open'] = rule(
  (_tokens, _index, rendering) => `<td data-column="${escapeHtml(rendering.columns[rendering.cell++] ?? '')}">`,
);
