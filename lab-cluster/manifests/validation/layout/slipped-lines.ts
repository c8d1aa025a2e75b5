// Finds single lines that break the indentation of their document. YAML lets the first line of a block set its column,
// so a parser blames the lines after one that has slipped. The author's habits show which line it really was.
import { hasDash, type Line, TEXT_START } from './lines.ts';

export interface LineMove {
  readonly line: Line;
  /** In spaces. A negative number moves the line to the left. */
  readonly by: number;
}

/** How far the author usually indents below a key. */
interface Habits {
  readonly fieldStep: number;
  readonly itemStep: number;
}

/** The column of a map's keys, or of a list's dashes. */
interface Level {
  readonly column: number;
  readonly isList: boolean;
}

const SHIFTS = [-1, 1, -2, 2, -3, 3, -4, 4];
const USUAL_STEP = 2;
const MAX_SUSPECTS = 8;
/** Many files have both styles of lists, so the rarer one only decides between two equally good moves. */
const COSTS = { regular: 0, rarerListStyle: 0.1, irregular: 1 };

/** The moves near `offset` that make the indentation more regular, the best first. */
export function slippedLines(lines: readonly Line[], offset: number): readonly LineMove[] {
  const habits = habitsOf(lines);
  const before = costsOf(lines, habits);
  const suspects = lines
    .filter(({ index }) => !isRegularAt(before, index))
    .toSorted((a, b) => Math.abs(a.start - offset) - Math.abs(b.start - offset))
    .slice(0, MAX_SUSPECTS);
  const rated = suspects.flatMap((line) =>
    SHIFTS.filter((by) => line.indent + by >= 0).flatMap((by) => {
      const moved = { ...line, indent: line.indent + by, column: line.column + by };
      const after = costsOf(lines.with(line.index, moved), habits);
      // If the next line doesn't fit now, a whole block has slipped.
      return isRegularAt(after, line.index) ? [{ line, by, cost: sumOf(after) }] : [];
    }),
  );
  return rated
    .filter(({ cost }) => cost < sumOf(before))
    .toSorted((a, b) => a.cost - b.cost || b.line.index - a.line.index);
}

/** Whether the line and the one after it both fit. */
function isRegularAt(costs: readonly number[], index: number): boolean {
  return !costs.slice(index, index + 2).includes(COSTS.irregular);
}

function sumOf(costs: readonly number[]): number {
  return costs.reduce((sum, cost) => sum + cost, 0);
}

function opensBlock({ key, value, isText }: Line): boolean {
  return !isText && key !== undefined && /^(?:&\S+)?$/.test(value);
}

function habitsOf(lines: readonly Line[]): Habits {
  const steps = lines.flatMap((line) => {
    const above = lines[line.index - 1];
    return above !== undefined && opensBlock(above) ? [{ line, step: line.indent - above.column }] : [];
  });
  const ofFields = steps.filter(({ line, step }) => !hasDash(line) && step > 0).map(({ step }) => step);
  const fieldStep = mostCommon([USUAL_STEP, ...ofFields]);
  const ofItems = steps.filter(({ line, step }) => hasDash(line) && step >= 0).map(({ step }) => step);
  return { fieldStep, itemStep: mostCommon([fieldStep, ...ofItems]) };
}

/** The first number wins a tie. */
function mostCommon(numbers: readonly number[]): number {
  const counts = new Map<number, number>();
  for (const each of numbers) counts.set(each, (counts.get(each) ?? 0) + 1);
  return [...counts].reduce((best, entry) => (entry[1] > best[1] ? entry : best))[0];
}

/** For each line, how badly it fits the lines above it. */
function costsOf(lines: readonly Line[], habits: Habits): readonly number[] {
  const open: Level[] = [{ column: 0, isList: false }];
  let opener: Line | undefined;
  return lines.map((line) => {
    const above = lines[line.index - 1];
    if (line.isText) return textCost(line, opener, lines, habits);
    opener = line;
    const own = { column: line.indent, isList: hasDash(line) };
    while ((open.at(-1)?.column ?? 0) > own.column) open.pop();
    const sibling = open.findLastIndex(({ column, isList }) => column === own.column && isList === own.isList);
    if (sibling < 0) open.push(own);
    else open.length = sibling + 1;
    if (own.isList && line.key !== undefined) open.push({ column: line.column, isList: false });
    if (above !== undefined && opensBlock(above)) return firstChildCost(line, line.indent - above.column, habits);
    return sibling < 0 ? COSTS.irregular : COSTS.regular;
  });
}

function firstChildCost(line: Line, step: number, { fieldStep, itemStep }: Habits): number {
  if (!hasDash(line)) return step === fieldStep ? COSTS.regular : COSTS.irregular;
  if (step !== 0 && step !== fieldStep && step !== USUAL_STEP) return COSTS.irregular;
  return step === itemStep ? COSTS.regular : COSTS.rarerListStyle;
}

/** The first line of a text below `|` has a usual column, and no later one may begin to the left of it. */
function textCost(line: Line, opener: Line | undefined, lines: readonly Line[], { fieldStep }: Habits): number {
  if (opener === undefined || !TEXT_START.test(opener.value)) return COSTS.regular;
  const column = opener.key === undefined ? opener.indent : opener.column;
  const first = lines[opener.index + 1] ?? line;
  // A line that is moved to the column of the key leaves the text.
  const fits =
    line === first ? line.indent === column + fieldStep : line.indent >= first.indent || line.indent === column;
  return fits ? COSTS.regular : COSTS.irregular;
}
