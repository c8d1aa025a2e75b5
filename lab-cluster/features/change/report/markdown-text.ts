// Keeps a text plain in a comment on GitHub or GitLab. A backslash does not stop a mention, a reference or a link
// there, but code does.
import { printable } from '../../../base/text/printable.ts';

const MAX_CHARACTERS = 1000;
/** A phrase in backticks or a word, with the punctuation around it. */
const WORD = /(?<=^| )([(\u201c"]?)(?:`([^`]+)`|(\S+?))([.,;:)\u201d"]{0,3})(?= |$)/g;
/** Not `GH-1` or `JIRA-1`, and not the hash of a commit. */
const PLAIN = /^(?!.*[\da-f]{7}|www$)(?:[a-z\d]+(?:-[a-z]+)*(?:['’][st])?|\d+\.\d+)$/i;

/** One line, which must follow other text. Every word that could mean something to the service becomes code. */
export function markdownText(text: string): string {
  return oneLine(text).replaceAll(
    WORD,
    (whole, before: string, quoted: string | undefined, word: string | undefined, after: string) =>
      word !== undefined && PLAIN.test(word) ? whole : before + span(quoted ?? word ?? '') + after,
  );
}

export function markdownCode(text: string): string {
  return span(oneLine(text) || ' ');
}

function oneLine(text: string): string {
  const line = printable(text.replaceAll(/\s+/g, ' ').trim());
  return line.length > MAX_CHARACTERS ? `${line.slice(0, MAX_CHARACTERS).replace(/[\ud800-\udbff]$/, '')}…` : line;
}

/** GitHub ignores a fence of more than 80 backticks, so long runs are cut. */
function span(text: string): string {
  const code = text.replaceAll(/`{9,}/g, '```…');
  const fence = '`'.repeat(Math.max(0, ...(code.match(/`+/g) ?? []).map(({ length }) => length)) + 1);
  return fence.length === 1 ? fence + code + fence : `${fence} ${code} ${fence}`;
}
