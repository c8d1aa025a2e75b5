// Proposes other places for a line: another indentation, a dash more or less, or a missing line above it. The schema
// limits the choice.
import { fieldsAt, formAt, type Typed } from '../../../api/field-lookup.ts';
import { counted } from '../../../base/text/phrases.ts';
import { dotted } from '../assist/known-objects.ts';
import { hasField } from '../explain/shapes.ts';
import { code, itemNoun, lastKey } from '../explain/words.ts';
import type { FieldPath } from '../field-ranges.ts';
import {
  blockOf,
  hasDash,
  headOf,
  type Line,
  type Repair,
  runFrom,
  type Slot,
  shifted,
  slotsAbove,
  TEXT_START,
  withPrefix,
} from './lines.ts';
import type { LineMove } from './slipped-lines.ts';

export interface Suspect {
  readonly kind: Typed;
  readonly lines: readonly Line[];
  readonly line: Line;
  /** Whether the line may move into a map with free keys that already has entries. Such a map accepts every mistake. */
  readonly mayJoinMap: boolean;
}

export function indentationRepairs(suspect: Suspect): readonly Repair[] {
  const { lines, line, kind } = suspect;
  if (line.isText) return [];
  return slotsAbove(lines, line)
    .toReversed()
    .flatMap((slot) => {
      const { path, child, opener } = slot;
      const isFull = child !== undefined && !suspect.mayJoinMap && formAt(kind, path) === 'map';
      const asField = child?.isItem !== true && line.key !== undefined && !isFull && takes(kind, path, line);
      const asItem =
        child?.isItem !== false && (formAt(kind, path) ?? 'list') === 'list' && takes(kind, [...path, 0], line);
      const below = (lines[line.index + 1]?.indent ?? 0) - (line.column - line.indent);
      const least = opener === undefined ? 0 : opener.column + (asItem ? 0 : 1);
      const columns = child
        ? [child.column]
        : opener
          ? [
              ...(asItem && !hasDash(line) ? [line.indent - 2] : []),
              opener.column + 2,
              below,
              below + line.column - line.indent,
            ]
          : [0, below];
      return [...new Set(columns)]
        .filter((column) => child !== undefined || column >= least)
        .flatMap((column) => [
          ...((hasDash(line) ? asItem : asField) ? shifts(suspect, slot, column) : []),
          ...(hasDash(line) && asField ? withoutDash(suspect, slot, column) : []),
          ...(!hasDash(line) && asItem ? withDash(suspect, slot, column) : []),
        ]);
    });
}

/** For a line above which the name of its map or list is missing. `home`: its path, if that is known. */
export function parentRepairs(suspect: Suspect, home?: FieldPath): readonly Repair[] {
  const { lines, line } = suspect;
  const slots = slotsAbove(lines, line).filter(({ child }) => child?.isItem !== true);
  return slots.toReversed().flatMap(({ path, child, opener }) => {
    const column = child?.column ?? (opener?.column ?? -2) + 2;
    const place = child ? `lined up with ${code(child.line.key)}` : `indented under ${code(opener?.key)}`;
    return missingLevels(suspect, path).flatMap((levels) => {
      const by = Math.max(0, column + 2 * (levels.length - 1) + (hasDash(line) ? 0 : 1) - line.indent);
      if (
        levels[0] === child?.line.key ||
        (by > 0 && !hasDash(line)) ||
        (home !== undefined && dotted(home) !== dotted([...path, ...levels]))
      )
        return [];
      const items = runFrom(
        lines,
        line,
        (next) => next.indent > line.indent || (next.indent === line.indent && hasDash(next)),
      );
      const head = levels.map((level, depth) => `${' '.repeat(column + 2 * depth)}${level}:\n`).join('');
      const names = levels.map((level) => code(`${level}:`)).join(' → ');
      return {
        sentence: `Add ${names} above this line, ${place}${by > 0 ? ', and indent the list' : ''}.`,
        title: `Insert \`${levels.join('.')}:\` above \`${line.key}\``,
        range: headOf(line),
        changes: [{ start: line.start, end: line.start, text: head + ' '.repeat(by) }, ...shifted(items.slice(1), by)],
        // Each new line is an accepted field that proves nothing. A Service needs a selector more than labels.
        doubt: levels.length + (levels.at(-1) === 'selector' ? 0.1 : 0.15) + by / 100,
      };
    });
  });
}

/** The fields of the map at `path`, or of its `spec`, under which the line would be right. */
function missingLevels({ kind, line }: Suspect, path: FieldPath): readonly (readonly string[])[] {
  const all = [[], ['spec']].flatMap((outer) =>
    fieldsAt(kind, [...path, ...outer]).map(({ name }) => [...outer, name]),
  );
  return all.filter((levels) => {
    const parent = [...path, ...levels, ...(hasDash(line) ? [0] : [])];
    const takesLabels =
      /^(?:labels|matchLabels|selector|data)$/.test(String(parent.at(-1))) && formAt(kind, parent) === 'map';
    return (
      line.key !== undefined &&
      levels[0] !== 'status' &&
      (hasField(kind, parent, line.key) || (takesLabels && line.value !== ''))
    );
  });
}

/** For a line that has fallen out of a text below `|`. */
export function textRepairs({ lines, line }: Suspect): readonly Repair[] {
  const opener = lines.slice(0, line.index).findLast(({ isText }) => !isText);
  if (line.isText || opener === undefined || !TEXT_START.test(opener.value)) return [];
  // A brace that closes nothing would break the text.
  const above = lines
    .slice(opener.index + 1, line.index)
    .map(({ content }) => content)
    .join('');
  if (line.content.startsWith('}') && above.split('{').length <= above.split('}').length) return [];
  const first = lines[opener.index + 1] ?? line;
  const column = first === line ? opener.column + 2 : first.indent;
  const runs = [
    runFrom(lines, line, (next) => next.indent < column && next.key === undefined),
    runFrom(lines, line, (next) => next.indent > opener.column || (next.key === undefined && !hasDash(next))),
    runFrom(lines, line, (next) => next.indent >= line.indent),
  ];
  return runs.flatMap((run) => {
    const by = column - Math.min(...run.map(({ indent }) => indent));
    const sentence = `${shiftWords(run, by)}, to stay in the text below ${code(opener.value)}.`;
    return by <= 0
      ? []
      : [
          {
            sentence,
            title: 'Indent the text',
            range: headOf(line),
            changes: shifted(run, by),
            doubt: line.key === undefined && !hasDash(line) ? -0.6 : 0,
          },
        ];
  });
}

function takes(kind: Typed, path: FieldPath, { key }: Line): boolean {
  // Only the items of a List are checked, so a field that leaves them would look repaired.
  if (kind.kind === 'List' && path.length === 0) return /^(?:apiVersion|kind|metadata|items)$/.test(key ?? '');
  if (formAt(kind, []) === undefined) return true;
  return key === undefined ? formAt(kind, path) === 'scalar' : formAt(kind, [...path, key]) !== undefined;
}

const MAX_BLOCK_ENDS = 6;

/** The groups of lines that could have slipped together from `column`. */
function runsOf({ kind, lines, line }: Suspect, path: FieldPath, column: number): readonly (readonly Line[])[] {
  const siblings = (belongs: (next: Line) => boolean): readonly Line[] =>
    runFrom(
      lines,
      line,
      (next) => next.indent > line.indent || (next.indent === line.indent && (hasDash(next) || belongs(next))),
    );
  const here = slotsAbove(lines, line).findLast(({ child }) => child?.column === line.indent && !child.isItem)?.path;
  const isStray = (next: Line): boolean => here === undefined || !hasField(kind, here, next.key ?? '');
  // A block that has slipped to the left seems to contain the lines after it.
  const block = blockOf(lines, line);
  const ends = block.flatMap((next, at) =>
    at > 1 && next.indent <= column && block[at - 1]?.value !== '' ? [at] : [],
  );
  const likely = ends
    .toSorted((a, b) => Number(block[a]?.value !== '') - Number(block[b]?.value !== ''))
    .slice(0, MAX_BLOCK_ENDS);
  const runs = [
    block,
    [line],
    siblings((next) => takes(kind, path, next) && isStray(next)),
    siblings((next) => takes(kind, path, next)),
    siblings(isStray),
    siblings(() => true),
    runFrom(lines, line, (next) => next.indent === line.indent),
    ...likely.map((end) => block.slice(0, end)),
  ];
  // A pod has `resources` too, but those in a container are meant for the container.
  const staysHere = (next: Line): boolean =>
    next !== line &&
    next.key === 'resources' &&
    next.column === line.column &&
    path.at(-1) === 'spec' &&
    here?.at(-1) === 0 &&
    !isStray(next);
  return runs.filter(
    (run, at) => runs.findIndex((other) => other.length === run.length) === at && !run.some(staysHere),
  );
}

function shiftWords(run: readonly Line[], by: number): string {
  const which = run.length === 1 ? 'this line' : `${run.length} lines from here`;
  return `${by > 0 ? 'Indent' : 'Unindent'} ${which} by ${counted(Math.abs(by), 'space')}`;
}

function shifts(suspect: Suspect, slot: Slot, column: number): readonly Repair[] {
  const { line } = suspect;
  const by = column - line.indent;
  if (by === 0) return [];
  return runsOf(suspect, slot.path, column).map((run, at) => ({
    ...shiftInto(slot, line, run, by),
    doubt: (Math.abs(by) + at) / 1000 + (slot.path.length === 0 && column > 0 ? 0.03 : 0),
  }));
}

/** Moves one line, and leaves those below it where they are. */
export function lineRepair(lines: readonly Line[], { line, by }: LineMove): Repair {
  const column = line.indent + by;
  const slot = slotsAbove(lines, line).findLast(
    ({ child }) => child === undefined || (child.column === column && child.isItem === hasDash(line)),
  );
  const message = `This line is indented ${counted(Math.abs(by), 'space')} too ${by < 0 ? 'far' : 'little'}.`;
  if (slot !== undefined && !line.isText) return { ...shiftInto(slot, line, [line], by), message, doubt: 0 };
  return {
    sentence: `${shiftWords([line], by)}, to line it up with the lines around it.`,
    title: 'Line it up',
    range: headOf(line),
    changes: shifted([line], by),
    message,
    doubt: 0,
  };
}

function shiftInto({ path, child }: Slot, line: Line, run: readonly Line[], by: number): Omit<Repair, 'doubt'> {
  const name = hasDash(line) ? 'the item' : code(line.key, 32);
  const neighbour = child?.isItem === true ? `the other items of ${code(lastKey(path))}` : code(child?.line.key);
  const isNextTo = child !== undefined && (child.isItem || path.at(-1) === 0 || path.at(-1) === 'spec');
  const place =
    path.length === 0 ? 'at the top level' : isNextTo ? `next to ${neighbour}` : `under ${code(lastKey(path))}`;
  return {
    sentence: `${shiftWords(run, by)}: ${name} belongs ${place}.`,
    title: `Put ${name} ${place}`,
    range: headOf(line),
    changes: shifted(run, by),
  };
}

function withoutDash({ lines, line }: Suspect, { path, child }: Slot, column: number): readonly Repair[] {
  const isInPlace = column === line.column;
  const alignment = child ? `line it up with ${code(child.line.key)}` : `put it under ${code(lastKey(path))}`;
  const reason = path.at(-1) === 0 ? `It is part of the ${itemNoun(path)} above.` : 'It is a field, not a list item.';
  const sentence = `${isInPlace ? `Replace the dash before ${code(line.key)} with a space` : `Remove the dash before ${code(line.key)}, and ${alignment}`}. ${reason}`;
  return [blockOf(lines, line).slice(1), ...(isInPlace ? [] : [[]])].map((rest) => ({
    sentence,
    title: 'Remove the dash',
    range: headOf(line),
    changes: [withPrefix(line, ' '.repeat(column)), ...shifted(rest, column - line.column)],
    doubt: 0.03,
  }));
}

function withDash(suspect: Suspect, { path, child }: Slot, column: number): readonly Repair[] {
  const { line } = suspect;
  const where = child ? ', lined up with the dash above' : '';
  return runsOf(suspect, [...path, 0], column).map((run) => {
    const rest = shifted(run.slice(1), column + 2 - line.indent);
    return {
      sentence: `Put \`- \` before ${code(line.key ?? line.content, 24)}${rest.length > 0 ? ", and line up the item's other fields with it" : where}. ${code(lastKey(path))} is a list.`,
      title: 'Make it a list item',
      range: headOf(line),
      changes: [withPrefix(line, `${' '.repeat(column)}- `), ...rest],
      doubt: 0.04,
    };
  });
}
