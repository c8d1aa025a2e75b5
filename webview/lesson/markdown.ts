// Turns the Markdown of a lesson into HTML. Lessons of a workspace are untrusted, so it allows no HTML, no images and
// only web links.
import MarkdownIt, { type Env } from 'markdown-it';

const parser = new MarkdownIt({ html: false }).disable('image');
const { escapeHtml } = parser.utils;

const COPY_WITH_PUNCTUATION = /<button class="copy"(?:(?!<\/button>).)*<\/button>[.,:;)]+/g;

interface BlockOptions extends Env {
  readonly canRun: boolean;
  readonly waitsForAnswer?: boolean;
  /** Each span of code is a button with the class `copy`. */
  readonly canCopy?: boolean;
}

parser.validateLink = (url) => /^https?:\/\//i.test(url);

parser.renderer.rules['fence'] = (tokens, index, _options, env) => {
  const { canRun, waitsForAnswer = false } = env as BlockOptions;
  const { content = '', info = '' } = tokens[index] ?? {};
  const code = escapeHtml(content.trimEnd());
  const isCommand = info.trim() === 'sh';
  const note = isCommand && waitsForAnswer ? '<span class="small waits">Answer first</span>' : '';
  const button =
    isCommand && canRun
      ? `<button class="run" aria-label="Run ${code}" title="Run in the terminal">Run</button>`
      : note;
  return `<div class="block"><pre><code>${linesHtml(content)}</code></pre>${button}</div>\n`;
};

parser.renderer.rules['code_inline'] = (tokens, index, _options, env) => {
  const { canCopy = false } = env as Partial<BlockOptions>;
  const code = `<code>${codeHtml(tokens[index]?.content ?? '')}</code>`;
  return canCopy ? `<button class="copy" title="Copy">${code}</button>` : code;
};

// The page has its own headings, and those of a text would break their order.
parser.renderer.rules['heading_open'] = () => '<p class="strong">';
parser.renderer.rules['heading_close'] = () => '</p>\n';

/** With `canRun`, each `sh` block gets a button with the class `run`. */
export function blockHtml(text: string, options: BlockOptions): string {
  // A browser may break the line between a button and its full stop.
  return parser.render(text, options).replace(COPY_WITH_PUNCTUATION, '<span class="unbroken">$&</span>');
}

/**
 * Each line is an element, so that the styles can mark where it wraps. The text stays the same for Run and for copying.
 */
export function linesHtml(text: string): string {
  return codeHtml(text).replace(/[^\n]*\n|[^\n]+/g, '<span class="line">$&</span>');
}

/** Lines break between words, because a browser would also break `--replicas` after its dashes. */
function codeHtml(text: string): string {
  return escapeHtml(text.trimEnd()).replace(/\S+/g, (word) => (word.includes('-') ? `<span>${word}</span>` : word));
}

/** Commands that only show something. */
const LOOKING = /^kubectl (?:get|logs|describe|top)\b.*\n$/;

/** The last `sh` block of a text as Markdown, if it only shows something. Otherwise empty. */
export function lastLook(text: string): string {
  const block = parser.parse(text, {}).findLast(({ type, info }) => type === 'fence' && info.trim() === 'sh');
  return block !== undefined && LOOKING.test(block.content) ? `${block.markup}sh\n${block.content}${block.markup}` : '';
}

export function inlineHtml(text: string): string {
  return parser.renderInline(text);
}
