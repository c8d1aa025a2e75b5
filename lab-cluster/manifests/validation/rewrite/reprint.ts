// Writes an edited object back to its text. What has stayed or only moved keeps its spelling, its quotes and its
// comments.
import { isCollection, isMap as isMapNode, isSeq, visit } from 'yaml';
import { findEdits } from '../../../base/text/line-edits.ts';
import { isEqual, isMap, valueAt } from '../../../clients/kubectl/values.ts';
import { keyText, readDocument, type YamlDocument } from '../../../clients/kubectl/yaml-documents.ts';
import { type FieldPath, rangeOf } from '../field-ranges.ts';
import type { TextChange } from '../manifest-types.ts';
import { columnOf, endOfContent, endOfLine, flowText, scalarText } from '../yaml-edits.ts';
import type { EditedObject } from './edited-object.ts';

/** A field or an item of a list, as the author wrote it. Its head is the key with its colon, or the dash. */
interface Entry {
  readonly step: string | number;
  readonly start: number;
  readonly column: number;
  /** The comments and blank lines above it, each after a line break. */
  readonly above: string;
  readonly head: string;
  readonly rest: string;
  /** What follows the value, or the head of a block, on its line. */
  readonly remark: string;
  /** How much further its own entries are indented. Undefined unless its value is a block. */
  readonly indent: number | undefined;
  readonly isFlow: boolean;
}

/**
 * The text of the edited object. Undefined if that text would mean something else, as when an alias moves above its
 * anchor.
 */
export function reprinted(
  text: string,
  document: YamlDocument,
  root: FieldPath,
  edited: EditedObject,
  whole: unknown,
): string | undefined {
  const { contents } = document;
  if (!isMapNode(contents)) return undefined;
  const { start, end } = rangeOf(contents) ?? { start: 0, end: 0 };
  const lines = contents.flow
    ? text.slice(0, start) + JSON.stringify(whole, null, /\n([ \t]+)/.exec(text)?.[1]) + text.slice(end)
    : new Printer(text, root, edited).print(document, whole);
  const result = text.includes('\r\n') ? lines.replace(/\r?\n/g, '\r\n') : lines;
  const read = readDocument(result);
  return read.ok && isEqual(read.value, whole) && keepsSpellings(document, result) ? result : undefined;
}

/** `1.10` and `yes` equal `1.1` and `true`, but their author may mean the text. */
function keepsSpellings(document: YamlDocument, result: string): boolean {
  const spellings = new Set<string>();
  visit(document, {
    Scalar: (_, { value, source }) => {
      if ((typeof value === 'number' || typeof value === 'boolean') && source !== undefined && source !== String(value))
        spellings.add(source);
    },
  });
  return [...spellings].every((spelling) => result.includes(spelling));
}

/** The whole lines that differ. */
export function changesBetween(before: string, after: string): readonly TextChange[] {
  const [old = [], now = []] = [before, after].map((text) => text.split(/(?<=\n)/));
  const starts = [0];
  for (const line of old) starts.push((starts.at(-1) ?? 0) + line.length);
  return findEdits(old, now).map(({ from, to, newFrom, newTo }) => ({
    start: starts[from] ?? 0,
    end: starts[to] ?? 0,
    text: now.slice(newFrom, newTo).join(''),
  }));
}

class Printer {
  readonly #text: string;
  readonly #root: FieldPath;
  readonly #edited: EditedObject;
  readonly #entries = new Map<string, Entry>();

  /** `root`: the place of the edited object, which may be an item of a List. */
  constructor(text: string, root: FieldPath, edited: EditedObject) {
    this.#text = text;
    this.#root = root;
    this.#edited = edited;
  }

  print({ contents }: YamlDocument, whole: unknown): string {
    const start = rangeOf(contents)?.start ?? 0;
    const end = this.#collect(contents, [], start);
    const body = this.#block([], whole, columnOf(this.#text, start)).trimStart();
    const comments = [...this.#entries.values()].flatMap(
      ({ above, remark }) => `${above}\n${remark}`.match(/#.*/g) ?? [],
    );
    // The comments of a field that is gone move to the end.
    const homeless = comments.filter((comment) => !body.includes(comment));
    return this.#text.slice(0, start) + [body, ...homeless].join('\n') + this.#text.slice(end);
  }

  /** Notes the entries of a block that begins after `from`, and returns its end. */
  #collect(block: unknown, path: FieldPath, from: number): number {
    const text = this.#text;
    let end = from;
    for (const [step, key, value] of partsOf(block)) {
      const start = rangeOf(key)?.start ?? end + (/^(?:\s|#.*|[&!]\S*)*/.exec(text.slice(end))?.[0].length ?? 0);
      const afterHead = typeof step === 'number' ? start + 1 : text.indexOf(':', rangeOf(key)?.end) + 1;
      const gap = text.slice(end, start);
      const range = rangeOf(value);
      const isBlock = range !== undefined && isCollection(value) && value.flow !== true;
      const last =
        isBlock || range === undefined || range.start === range.end ? afterHead : endOfContent(text, range.end);
      end = isBlock ? this.#collect(value, [...path, step], afterHead) : endOfLine(text, last);
      this.#entries.set(JSON.stringify([...path, step]), {
        step,
        start,
        column: columnOf(text, start),
        above: gap.slice(gap.indexOf('\n'), gap.lastIndexOf('\n')),
        head: text.slice(start, afterHead),
        rest: text.slice(afterHead, end),
        remark: isBlock && range.start < endOfLine(text, last) ? '' : text.slice(last, endOfLine(text, last)),
        indent: isBlock ? columnOf(text, range.start) - columnOf(text, start) : undefined,
        isFlow: isCollection(value) && !isBlock && value.items.length > 0,
      });
    }
    return end;
  }

  /** Each line comes after a line break. */
  #block(path: FieldPath, value: unknown, column: number): string {
    const steps = Array.isArray(value) ? [...value.keys()] : this.#orderedKeys(path, value);
    return steps.map((step) => this.#lines([...path, step], valueAt(value, [step]), column)).join('');
  }

  /** A new field stands where its content was, or else first. */
  #orderedKeys(path: FieldPath, map: unknown): readonly string[] {
    const positionOf = (at: FieldPath, value: unknown): number =>
      this.#origin(at, value).entry?.start ??
      Math.max(-1, ...stepsOf(value).map((step) => positionOf([...at, step], valueAt(value, [step]))));
    const keys = stepsOf(map).map((key) => ({
      key: String(key),
      position: positionOf([...path, key], valueAt(map, [key])),
    }));
    const first = Math.min(...keys.map(({ position }) => (position < 0 ? Infinity : position)));
    // The first field of an item names it, so it keeps the dash.
    const fresh =
      typeof this.#origin(path, map).entry?.step === 'number' &&
      first < Infinity &&
      !keys.some(({ key, position }) => key === 'name' && position < 0)
        ? first + 0.5
        : -1;
    const rank = ({ position }: { readonly position: number }): number => (position < 0 ? fresh : position);
    return keys.sort((a, b) => rank(a) - rank(b)).map(({ key }) => key);
  }

  #origin(path: FieldPath, value: unknown): { readonly entry: Entry | undefined; readonly isSame: boolean } {
    const root = this.#root;
    const isOutside = root.some((step, at) => at < path.length && step !== path[at]);
    if (isOutside || path.length < root.length)
      return { entry: this.#entries.get(JSON.stringify(path)), isSame: isOutside };
    const written = this.#edited.writtenPath(path.slice(root.length));
    return {
      entry: this.#entries.get(JSON.stringify([...root, ...written])),
      isSame: valueAt(this.#edited.written, written) === value,
    };
  }

  #lines(path: FieldPath, value: unknown, column: number): string {
    const step = path.at(-1) ?? '';
    const { entry: origin, isSame } = this.#origin(path, value);
    const entry = typeof origin?.step === typeof step ? origin : undefined;
    const moved = (lines = ''): string => indented(lines, column - (entry?.column ?? 0));
    const name = entry?.step === step ? entry.head : typeof step === 'number' ? '-' : `${scalarText(step)}:`;
    const [head, remark] = [`${moved(entry?.above)}\n${' '.repeat(column)}${name}`, entry?.remark ?? ''];
    if (entry !== undefined && isSame) return head + moved(entry.rest);
    if (stepsOf(value).length === 0 || entry?.isFlow === true)
      return `${head} ${typeof value === 'string' ? scalarText(value) : flowText(value)}${remark}`;
    const indent = (entry?.indent === 0 && !Array.isArray(value) ? undefined : entry?.indent) ?? 2;
    const block = this.#block(path, value, column + indent);
    return typeof step === 'number' && remark === '' && /^\n *[^\s#]/.test(block)
      ? head + block.slice(column + 2)
      : head + remark + block;
  }
}

function partsOf(block: unknown): readonly (readonly [step: string | number, key: unknown, value: unknown])[] {
  if (isSeq(block)) return block.items.map((item, index) => [index, undefined, item]);
  return isMapNode(block) ? block.items.map((pair) => [keyText(pair) ?? '', pair.key, pair.value]) : [];
}

function stepsOf(value: unknown): FieldPath {
  return Array.isArray(value) ? [...value.keys()] : isMap(value) ? Object.keys(value) : [];
}

function indented(lines: string, by: number): string {
  return by < 0
    ? lines.replace(new RegExp(`\\n {1,${-by}}`, 'g'), '\n')
    : lines.replace(/\n(?=.)/g, `\n${' '.repeat(by)}`);
}
