// Finds the action or line of a template that puts its text into the wrong column. The parser reports only where it
// gives up, so this tries other columns and checks the document again.
import { printPath } from '../../../api/shared/schema/field-path.ts';
import type { Range } from '../../validation/field-ranges.ts';

import type { Origin, Place, RenderedDocument } from '../../../clients/rendering/rendering.ts';
import { type Blame, type Recheck, writerOf } from '../blame.ts';
import { changed, fileText, isSamePlace, lineAround, textAt } from '../places.ts';
import type { Spot } from '../rendered-text.ts';
import { type ChartModel, pathOfKey } from './chart-model.ts';
import { isAction, quoteFixes, valueBlame } from './field-blame.ts';

export interface LayoutBlame extends Blame {
  /** The codes of the errors that have other causes. */
  readonly remaining: readonly string[];
}

interface Attempt extends Blame {
  readonly text: string;
}

interface Line extends Range {
  readonly column: number;
}

/** The lines that one action has indented. */
interface Block {
  readonly action: Place;
  readonly first: number;
  readonly last: number;
}

const MAX_LINES_ABOVE = 30;
const MAX_BLOCKS = 4;
const SHIFTS = [2, -2, 4, -4, 1, -1, 6, -6, 8, -8];
const INDENT = /\b(n?)indent\s+(\d+)(?![^]*\bn?indent\s)/d;

/** `spot` is that of the document's first error. */
export function blameLayout(chart: ChartModel, spot: Spot, recheck: Recheck): LayoutBlame | undefined {
  const errorsIn = (text: string): readonly string[] =>
    recheck(text).flatMap(({ severity, code }) => (severity === 'error' ? [code] : []));
  const errors = errorsIn(spot.document.text);
  const isUnreadable = errors.includes('yaml');
  const layout = new Layout(chart, spot);
  const known = new Set(errors);
  let best: LayoutBlame | undefined;
  for (const { text, ...blame } of isUnreadable ? layout.allAttempts() : layout.actionAttempts(0)) {
    const remaining = errorsIn(text);
    const isBetter = isUnreadable
      ? !remaining.includes('yaml')
      : remaining.length < errors.length && remaining.every((code) => known.has(code));
    if (isBetter && remaining.length < (best?.remaining.length ?? Infinity)) best = { ...blame, remaining };
    if (best?.remaining.length === 0) return best;
  }
  return isUnreadable ? { ...(layout.valueOfWrongType() ?? best ?? layout.nearestAction()), remaining: [] } : best;
}

class Layout {
  readonly #chart: ChartModel;
  readonly #spot: Spot;
  readonly #document: RenderedDocument;
  /** Only those with content. */
  readonly #lines: readonly Line[];
  readonly #faulty: number;

  constructor(chart: ChartModel, spot: Spot) {
    this.#chart = chart;
    this.#spot = spot;
    this.#document = spot.document;
    this.#lines = [...spot.document.text.matchAll(/^( *)[^ \r\n#].*/gm)].map(({ 0: line, 1: indent = '', index }) => ({
      start: index + indent.length,
      end: index + Math.max(line.trimEnd().length, indent.length + 1),
      column: indent.length,
    }));
    this.#faulty = Math.max(
      0,
      this.#lines.findLastIndex(({ start, column }) => start - column <= spot.start),
    );
  }

  *allAttempts(): Generator<Attempt> {
    yield* this.#quotedValue();
    yield* this.actionAttempts(MAX_LINES_ABOVE);
    for (const index of [0, -1, -2, 1].map((distance) => this.#faulty + distance)) {
      const line = this.#lines[index];
      const origin = line && this.#originAt(line.start);
      if (origin === undefined || isAction(this.#chart, origin.place)) continue;
      const place = { ...origin.place, ...lineAround(fileText(this.#chart.files, origin.place), origin.place.start) };
      for (const shift of SHIFTS.slice(0, 6)) yield { place, origin, text: this.#shifted(index, index, shift) };
    }
  }

  /** The parser may fail far below the faulty text, while the API server names a field in it. */
  *actionAttempts(linesAbove: number): Generator<Attempt> {
    yield* this.#joinedLines(linesAbove);
    for (const { action, first, last } of this.#blocks(linesAbove)) {
      const match = INDENT.exec(textAt(this.#chart.files, action));
      const [line, above] = [this.#lines[first], this.#lines[first - 1]];
      if (match === null || line === undefined) continue;
      const width = Number(match[2]);
      const [from = 0, to = 0] = match.indices?.[0] ?? [];
      const attempt = (text: string, call: string, note: string): Attempt => {
        const fixes = [
          {
            title: `Change to \`${call}\``,
            changes: [{ start: action.start + from, end: action.start + to, text: call }],
          },
        ];
        return { text, place: action, origin: this.#originAt(line.end - 1), note, fixes };
      };
      const start = match[1] === '' ? this.#wordsOf(line).find((offset) => this.#isFrom(offset, action)) : undefined;
      if (start !== undefined) {
        const { text } = this.#document;
        const moved = `${text.slice(0, start).trimEnd()}\n${' '.repeat(width)}${text.slice(start)}`;
        yield attempt(moved, `nindent ${width}`, 'The text of this action must begin in a new line: use nindent.');
      }
      const natural = above === undefined ? [] : [above.column + 2 - line.column];
      for (const shift of new Set([...natural, ...SHIFTS])) {
        if (shift === 0 || width + shift < 0) continue;
        const call = `${match[1]}indent ${width + shift}`;
        yield attempt(
          this.#shifted(first, last, shift),
          call,
          `This action puts its text into the wrong column: use ${call}.`,
        );
      }
    }
  }

  /**
   * No column helps if `toYaml` prints a map or a text among the items of a list, or a list among the keys of a map.
   */
  valueOfWrongType(): Blame | undefined {
    for (const line of [this.#lines[this.#faulty], this.#lines[this.#faulty - 1]]) {
      const origin = line && this.#originAt(line.start);
      const value = origin?.values.findLast(({ place }) => place !== undefined);
      if (origin === undefined || value === undefined) continue;
      if (![origin.place, ...origin.through].some((place) => INDENT.test(textAt(this.#chart.files, place)))) continue;
      // The line has an item or a key of the value that was printed.
      const inner = pathOfKey(value.key);
      const text = this.#document.text.slice(line?.start, line?.end);
      const end = text.startsWith('- ')
        ? inner.findLastIndex((step) => typeof step === 'number')
        : text.startsWith(`${inner.at(-1)}:`)
          ? inner.length - 1
          : 0;
      const path = end > 0 ? inner.slice(0, end) : inner;
      return {
        note: `The type of ${printPath(path)} does not fit the lines around it.`,
        ...valueBlame(this.#chart, path, origin),
      };
    }
    return undefined;
  }

  nearestAction(): Blame {
    const own = this.#document.originOf(this.#spot.start, this.#spot.end);
    const origins = this.#wordsOf(this.#lines[this.#faulty]).map((offset) => this.#originAt(offset));
    const origin = [own, ...origins].find(({ place }) => isAction(this.#chart, place)) ?? own;
    const above = this.#lines[this.#faulty - 1];
    const hasLines =
      above !== undefined && isAction(this.#chart, origin.place) && this.#isFrom(above.end - 1, origin.place);
    return {
      ...writerOf(origin),
      note: hasLines ? 'This action prints several lines, so it needs nindent.' : undefined,
    };
  }

  /** `-}}` removes the line break after it, and `{{-` the one before it. */
  *#joinedLines(linesAbove: number): Generator<Attempt> {
    const { text } = this.#document;
    for (const line of this.#lines.slice(Math.max(0, this.#faulty - 1 - linesAbove), this.#faulty + 1).reverse()) {
      if (this.#isWrittenAsOne(line)) continue;
      for (let at = line.start + 1; at < Math.min(line.end, line.start + 200); at++) {
        const [before, after] = [this.#originAt(at - 1).place, this.#originAt(at).place];
        const written = fileText(this.#chart.files, after);
        const gap = /-\}\}\s*\n( *)$/.exec(written.slice(Math.max(0, after.start - 100), after.start));
        if (gap === null || isSamePlace(before, after)) continue;
        const dash = after.start - gap[0].length;
        const start = written.lastIndexOf('{{', dash);
        if (written.slice(start, dash).includes('define ')) continue;
        yield {
          text: `${text.slice(0, at)}\n${gap[1]}${text.slice(at)}`,
          place: { path: after.path, start, end: dash + 3 },
          origin: this.#originAt(at),
          note: 'The dash in -}} joins the next line to the one before it.',
          fixes: [{ title: 'Remove the dash', changes: [{ start: dash, end: dash + 1, text: '' }] }],
        };
      }
    }
  }

  #isWrittenAsOne(line: Line): boolean {
    const [first, last] = [this.#originAt(line.start).place, this.#originAt(line.end - 1).place];
    return (
      first.path === last.path &&
      first.start <= last.start &&
      last.start <= lineAround(fileText(this.#chart.files, first), first.start).end
    );
  }

  *#quotedValue(): Generator<Attempt> {
    const { text } = this.#document;
    const line = lineAround(text, this.#spot.start);
    const start = line.start + (/^(?:- )*(?:[\w./-]+: +)?/.exec(text.slice(line.start, line.end))?.[0].length ?? 0);
    const origin = start > line.start && start < line.end ? this.#originAt(start) : undefined;
    if (origin === undefined || !isAction(this.#chart, origin.place) || this.#isFrom(line.start, origin.place)) return;
    if (INDENT.test(textAt(this.#chart.files, origin.place))) return;
    const fixes = this.#isFrom(line.end - 1, origin.place) ? quoteFixes(this.#chart, origin.place) : [];
    const quoted = changed(text, { start, end: line.end, text: JSON.stringify(text.slice(start, line.end)) });
    yield {
      ...writerOf(origin),
      text: quoted,
      isOfTemplate: true,
      note: 'The template must put this value in quotes.',
      fixes,
    };
  }

  /** The nearest first. A key without content is reported in the line above its block. */
  #blocks(linesAbove: number): readonly Block[] {
    const blocks: Block[] = [];
    const near = [0, -1, 1, ...Array.from({ length: linesAbove }, (_, distance) => -2 - distance)];
    for (const index of near.map((distance) => this.#faulty + distance)) {
      const line = this.#lines[index];
      const origin = line && this.#originAt(line.end - 1);
      for (const action of origin === undefined ? [] : [origin.place, ...origin.through]) {
        const isKnown = blocks.some(
          (block) => isSamePlace(block.action, action) && block.first <= index && index <= block.last,
        );
        if (isKnown || !INDENT.test(textAt(this.#chart.files, action))) continue;
        const isInside = (at: number): boolean =>
          this.#lines[at] !== undefined && this.#isFrom((this.#lines[at]?.end ?? 0) - 1, action);
        let [first, last] = [index, index];
        while (isInside(first - 1)) first--;
        while (isInside(last + 1)) last++;
        if (blocks.push({ action, first, last }) === MAX_BLOCKS) return blocks;
      }
    }
    return blocks;
  }

  #shifted(first: number, last: number, shift: number): string {
    const { text } = this.#document;
    const [from, to] = [this.#lines[first], this.#lines[last]];
    if (from === undefined || to === undefined) return text;
    const range = { start: from.start - from.column, end: to.end };
    const lines = text
      .slice(range.start, range.end)
      .replace(/^ */gm, ({ length }) => ' '.repeat(Math.max(0, length + shift)));
    return changed(text, { ...range, text: lines });
  }

  #wordsOf(line: Line | undefined): readonly number[] {
    const words = line === undefined ? [] : [...this.#document.text.slice(line.start, line.end).matchAll(/\S+/g)];
    return words.slice(0, 40).map(({ index }) => (line?.start ?? 0) + index);
  }

  #originAt(offset: number): Origin {
    return this.#document.originOf(offset, offset + 1);
  }

  #isFrom(offset: number, action: Place): boolean {
    const { place, through } = this.#originAt(offset);
    return [place, ...through].some((each) => isSamePlace(each, action));
  }
}
