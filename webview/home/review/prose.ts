// Shows the texts of a review. It knows only the Markdown that tasks use, because a whole parser would slow down Home's
// first load.
import { html, type TemplateResult } from 'lit';

const ITEM = /^(?:\d+\.|[-*]) /m;
/** Quoted output, paths, and names with a dot, a slash or an equals sign inside. */
const CODE = /("[^"]*"|(?<=^|[\s(])(?:\/|[\w[\]:-]+[./=])[\w./:=[\]-]*[\w/\]])/;

/** Paragraphs, lists and code blocks. */
export function prose(markdown: string): TemplateResult {
  const blocks = markdown
    .split(/^ *```.*\n?/m)
    .map((part, index) => (index % 2 === 1 ? html`<pre>${part.trimEnd()}</pre>` : part.split(/\n\s*\n/).map(block)));
  return html`<div class="prose">${blocks}</div>`;
}

export function phrase(markdown: string): readonly unknown[] {
  return markdown.split(/(`[^`]+`|(?<!\*)\*\*[^*`]+\*\*(?!\*)|\B\*\w[^*`]*\*\B)/).map((part, index) => {
    if (index % 2 === 0) return part.replace(/\[([^\]]+)\]\(https?:[^)]+\)/g, '$1');
    if (part.startsWith('`')) return html`<code>${part.slice(1, -1)}</code>`;
    return part.startsWith('**') ? html`<b>${part.slice(2, -2)}</b>` : html`<i>${part.slice(1, -1)}</i>`;
  });
}

/** For the plain sentence of a check. */
export function withCode(sentence: string): readonly unknown[] {
  return sentence
    .split(CODE)
    .map((part, index) =>
      index % 2 === 0 ? part : html`<code>${part.split(/(?<=[./])/).map((name) => html`${name}<wbr>`)}</code>`,
    );
}

function block(text: string): readonly TemplateResult[] {
  const [lead = '', ...items] = text.split(ITEM);
  const paragraph = lead.trim() === '' ? [] : [html`<p>${phrase(lead)}</p>`];
  if (items.length === 0) return paragraph;
  const [start, rows] = [
    Number.parseInt(text.slice(lead.length), 10),
    items.map((item) => html`<li>${phrase(item)}</li>`),
  ];
  return [...paragraph, Number.isNaN(start) ? html`<ul>${rows}</ul>` : html`<ol start=${start}>${rows}</ol>`];
}
