// Says how the reference solution differs from the learner's files. It pairs objects, because file names are the
// learner's choice. Pure.
import { parse } from 'yaml';
import { findEdits } from '../../../lab-cluster/base/text/line-edits.ts';
import { sortedJson, stringAt, valueAt } from '../../../lab-cluster/clients/kubectl/values.ts';
import type { LessonFolder } from '../../../lab-cluster/index.ts';
import type { Difference } from '../../../webview/lesson/protocol.ts';
import { inSameLayout } from './same-layout.ts';

/** One YAML document, or a whole file of another kind. */
interface Piece {
  readonly path: string;
  readonly lines: readonly string[];
  /** Both are empty unless it is a named object. */
  readonly kind: string;
  readonly name: string;
  /** Equal for pieces that differ only in comments, layout and the order of fields. */
  readonly meaning: string;
}

const CONTEXT_LINES = 3;

/** The surest comes first. */
const PAIRINGS: readonly ((a: Piece, b: Piece) => boolean)[] = [
  (a, b) => a.path === b.path && a.kind === b.kind && a.name === b.name,
  (a, b) => isSameKind(a, b) && a.name === b.name,
  (a, b) => isSameKind(a, b) && imageOf(a) !== undefined && imageOf(a) === imageOf(b),
  (a, b) => isSameKind(a, b) && (a.name.includes(b.name) || b.name.includes(a.name)),
  (a, b) => isSameKind(a, b) && a.path === b.path,
  (a, b) => isSameKind(a, b) && a.kind !== 'Service' && imageOf(a) === imageOf(b),
  // A document with a syntax error has no kind.
  (a, b) => a.path === b.path && (a.kind === '' || b.kind === ''),
];

/** `start` and `solved`: the reference files at both ends of the milestone. */
export function solutionDifference(
  own: LessonFolder,
  start: LessonFolder,
  solved: LessonFolder,
): readonly Difference[] {
  const [yours, before, ours] = [piecesOf(own), piecesOf(start), piecesOf(solved)];
  const [yoursOf, beforeOf] = [pairs(ours, yours), pairs(ours, before)];
  const changed = ours.flatMap((piece): Difference[] => {
    const [your, earlier] = [yoursOf.get(piece), beforeOf.get(piece)];
    const movesTo = your && earlier && earlier.path !== piece.path && your.path !== piece.path ? piece.path : undefined;
    const isSame = your?.meaning === piece.meaning;
    if (isSame && movesTo === undefined) return [];
    const isOfMilestone = earlier?.meaning !== piece.meaning || movesTo !== undefined;
    const hunks = isSame ? [] : hunksOf(...comparedLines(your, piece));
    return [{ ...placeOf(your ?? piece), change: your ? 'change' : 'add', movesTo, isOfMilestone, hunks }];
  });
  const dropped = unpaired(before, beforeOf);
  const removed = unpaired(yours, yoursOf).flatMap((piece): Difference[] => {
    const isOfMilestone = dropped.some((other) => isSameKind(other, piece) || other.path === piece.path);
    // The learner's notes and scripts are no difference.
    return piece.kind === '' && !isOfMilestone
      ? []
      : [{ ...placeOf(piece), change: 'remove', isOfMilestone, hunks: [] }];
  });
  return [...changed, ...removed];
}

function comparedLines(yours: Piece | undefined, ours: Piece): readonly [Piece['lines'], Piece['lines']] {
  if (yours === undefined) return [[], ours.lines];
  return isSameKind(yours, ours) ? inSameLayout(yours.lines, ours.lines) : [yours.lines, ours.lines];
}

function pairs(wanted: readonly Piece[], given: readonly Piece[]): ReadonlyMap<Piece, Piece> {
  const found = new Map<Piece, Piece>();
  for (const fits of PAIRINGS)
    for (const piece of wanted.filter((each) => !found.has(each))) {
      const other = unpaired(given, found).find((each) => fits(piece, each));
      if (other !== undefined) found.set(piece, other);
    }
  return found;
}

function unpaired(given: readonly Piece[], found: ReadonlyMap<Piece, Piece>): readonly Piece[] {
  const taken = new Set(found.values());
  return given.filter((piece) => !taken.has(piece));
}

function isSameKind(a: Piece, b: Piece): boolean {
  return a.kind !== '' && a.kind === b.kind;
}

function imageOf({ meaning }: Piece): string | undefined {
  return /"image": ?"([^":]+)/.exec(meaning)?.[1];
}

function placeOf({ path, kind, name }: Piece): Pick<Difference, 'path' | 'object'> {
  return { path, object: `${kind} ${name}`.trim() };
}

function piecesOf(files: LessonFolder): readonly Piece[] {
  return Object.entries(files).flatMap(([path, content]) => {
    const [isYaml, plain] = [/\.ya?ml$/.test(path), content.replaceAll('\r\n', '\n')];
    return (isYaml ? plain.split(/^---(?: .*)?$/m) : [plain]).flatMap((part) => {
      const text = part.replace(/^\n+/, '').trimEnd();
      const value = isYaml ? valueIn(text) : text;
      const name = stringAt(valueAt(value, ['metadata']), 'name') ?? '';
      const kind = name === '' ? '' : (stringAt(value, 'kind') ?? '');
      return text === '' || value === null
        ? []
        : [{ path, lines: text.split('\n'), kind, name, meaning: sortedJson(value) }];
    });
  });
}

function valueIn(text: string): unknown {
  try {
    // The copy fails for an alias that contains itself.
    return JSON.parse(JSON.stringify(parse(text, { logLevel: 'error' })));
  } catch {
    return text;
  }
}

function hunksOf(before: readonly string[], after: readonly string[]): Difference['hunks'] {
  type Line = Difference['hunks'][number][number];
  const marked = (change: Line['change'], texts: readonly string[]): Line[] => texts.map((text) => ({ change, text }));
  const edits = findEdits(before, after);
  const hunks: Line[][] = [];
  let shownTo = 0;
  for (const [index, { from, to, newFrom, newTo }] of edits.entries()) {
    const first = Math.max(shownTo, from - CONTEXT_LINES);
    if (index === 0 || first > shownTo) hunks.push([]);
    shownTo = Math.min(to + CONTEXT_LINES, edits[index + 1]?.from ?? before.length);
    const edit = [...marked('removed', before.slice(from, to)), ...marked('added', after.slice(newFrom, newTo))];
    hunks
      .at(-1)
      ?.push(...marked('kept', before.slice(first, from)), ...edit, ...marked('kept', before.slice(to, shownTo)));
  }
  return hunks;
}
