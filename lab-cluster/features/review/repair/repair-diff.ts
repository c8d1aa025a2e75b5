// Shows a proven change as lines: of the learner's own manifest if that has the wrong values, and else of the object.
import { isScalar, parseAllDocuments, stringify } from 'yaml';
import { findEdits } from '../../../base/text/line-edits.ts';
import type { RepairLine, RepairPart } from '../review-types.ts';
import { type Change, editedLines } from './candidates.ts';
import { fieldAt, withEdits } from './field-edits.ts';

type ObjectChange = Extract<Change, { type: 'object' }>;

const CONTEXT = { before: 3, after: 2 };
const MAX_FILE_CHARACTERS = 50_000;

export function partOf(change: Change, files: Readonly<Record<string, string>>): RepairPart {
  if (change.type === 'command')
    return { title: 'In the terminal', lines: [{ change: 'command', text: change.edits[0] }] };
  if (change.type === 'file')
    return {
      title: `${change.path}${change.node === undefined ? '' : ` on ${change.node}`}`,
      lines: diffLines(change.before, editedLines(change)),
    };
  for (const [path, text] of Object.entries(files)) {
    const edited = /\.ya?ml$/.test(path) && text.length < MAX_FILE_CHARACTERS ? editedFile(text, change) : undefined;
    if (edited !== undefined)
      return {
        title: path.replace(/^\/root\//, ''),
        lines: diffLines(text.trimEnd().split('\n'), edited.trimEnd().split('\n')),
      };
  }
  const [before = [], after = []] = [change.before, withEdits(change.before, change.edits)].map((manifest) =>
    manifest === undefined
      ? []
      : stringify(manifest, { lineWidth: 0, indentSeq: false, version: '1.1' }).trimEnd().split('\n'),
  );
  return { title: change.title, lines: diffLines(before, after).map(({ number: _, ...line }) => line) };
}

/** Undefined unless the file describes the object, and each edit replaces a value that stands in it. */
function editedFile(text: string, { before, edits }: ObjectChange): string | undefined {
  const namespace = ['metadata', 'namespace'];
  const document = parseAllDocuments(text).find((each) =>
    [['kind'], ['metadata', 'name'], ...(each.hasIn(namespace) ? [namespace] : [])].every(
      (path) => each.getIn(path) === fieldAt(before, path),
    ),
  );
  const places = edits.flatMap(({ path, from, to }) => {
    const node = document?.getIn(path, true);
    if (!isScalar(node) || node.value !== from || !node.range || to === undefined || typeof to === 'object') return [];
    const plain = stringify(to, { version: '1.1' }).trimEnd();
    return [
      { start: node.range[0], end: node.range[1], value: /^[\w./:-]+$/.test(plain) ? plain : JSON.stringify(to) },
    ];
  });
  if (places.length < edits.length || places.some(({ start, end }) => text.slice(start, end).includes('\n')))
    return undefined;
  return places
    .sort((a, b) => b.start - a.start)
    .reduce((whole, { start, end, value }) => whole.slice(0, start) + value + whole.slice(end), text);
}

function diffLines(before: readonly string[], after: readonly string[]): readonly RepairLine[] {
  const range = (change: RepairLine['change'], from: number, to: number): RepairLine[] =>
    (change === 'added' ? after : before)
      .slice(from, to)
      .map((text, index) => ({ change, text, number: from + index + 1 }));
  const edits = findEdits(before, after);
  const lines: RepairLine[] = [];
  let shownTo = 0;
  for (const [index, { from, to, newFrom, newTo }] of edits.entries()) {
    const start = Math.max(shownTo, from - CONTEXT.before);
    if (index > 0 && start > shownTo) lines.push({ change: 'gap', text: '' });
    shownTo = Math.min(to + CONTEXT.after, edits[index + 1]?.from ?? before.length);
    lines.push(
      ...range('kept', start, from),
      ...range('removed', from, to),
      ...range('added', newFrom, newTo),
      ...range('kept', to, shownTo),
    );
  }
  const indent = Math.min(...lines.map(({ text }) => text.search(/\S/)).filter((column) => column >= 0));
  return lines.map((line) => ({ ...line, text: line.text.slice(indent) }));
}
