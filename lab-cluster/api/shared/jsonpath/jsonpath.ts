// Evaluates JSONPath templates on JSON values.
// Models client-go/util/jsonpath/jsonpath.go.
import { fail } from './jsonpath-error.ts';
import { isPlainObject } from '../object/plain-object.ts';
import { jsonText, plainText, sortedEntries, typeName } from '../go/go-values.ts';
import type { JsonPath, Path, Step } from './jsonpath-parse.ts';

/** What happens if a template names a field that no value has. */
export type Missing = 'ignore' | 'fail';

/** The values of each part of the template, in the order in which they are printed. */
export function findResults(
  paths: JsonPath,
  value: unknown,
  missing: Missing = 'ignore',
): readonly (readonly unknown[])[] {
  const results: (readonly unknown[])[] = [];
  for (let at = 0; at < paths.length; at++) {
    const path = paths[at] ?? [];
    if (wordOf(path) === 'end') fail('not in range, nothing to end');
    if (wordOf(path) !== 'range') {
      results.push(follow(path, [value], missing));
      continue;
    }
    const end = endOfRange(paths, at);
    for (const item of follow(path.slice(1), [value], missing))
      results.push(...findResults(paths.slice(at + 1, end), item, missing));
    at = end;
  }
  return results;
}

export function resultText(value: unknown): string {
  return typeof value === 'object' ? jsonText(value, 0) : plainText(value);
}

/** Compares like Go's templates. Fails for values of different types. */
function compareValues(left: unknown, operator: string, right: unknown): boolean {
  if (typeof left === 'object' || typeof right === 'object') fail('invalid type for comparison');
  if (typeof left !== typeof right) fail('incompatible types for comparison');
  if (operator === '==' || operator === '!=') return (left === right) === (operator === '==');
  if (typeof left === 'boolean') fail('invalid type for comparison');
  const [one, other] = [left as string, right as string];
  const outcomes: Readonly<Record<string, boolean>> = {
    '<': one < other,
    '<=': one <= other,
    '>': one > other,
    '>=': one >= other,
  };
  return outcomes[operator] ?? fail(`unrecognized filter operator ${operator}`);
}

function wordOf([first]: Path): string | undefined {
  return first?.is === 'word' ? first.name : undefined;
}

/** A range without an end lasts to the end of the template. */
function endOfRange(paths: JsonPath, start: number): number {
  let depth = 0;
  for (let at = start; at < paths.length; at++) {
    const word = wordOf(paths[at] ?? []);
    if (word === 'range') depth++;
    if (word === 'end' && --depth === 0) return at;
  }
  return paths.length;
}

function follow(path: Path, start: readonly unknown[], missing: Missing): readonly unknown[] {
  return path.reduce((values, step) => apply(step, values, missing), start);
}

function apply(step: Step, values: readonly unknown[], missing: Missing): readonly unknown[] {
  switch (step.is) {
    case 'constant':
      return [step.value];
    case 'word':
      return fail(`unrecognized identifier ${step.name}`);
    case 'field': {
      const found = values.flatMap((value) =>
        isPlainObject(value) && Object.hasOwn(value, step.name) ? [value[step.name]] : [],
      );
      return found.length === 0 && values.length > 0 && missing === 'fail' ? fail(`${step.name} is not found`) : found;
    }
    case 'wildcard':
      return values.flatMap(childrenOf);
    case 'descend':
      return values.flatMap((value) =>
        childrenOf(value).length === 0 ? [] : [value, ...apply(step, childrenOf(value), missing)],
      );
    case 'union':
      return step.paths.flatMap((path) => follow(path, values, missing));
    case 'slice':
      return values.flatMap((value) => (value === null ? [] : sliceOf(step, value)));
    case 'filter':
      return values.flatMap((value) =>
        Array.isArray(value)
          ? value.filter((item) => passes(step, item, missing))
          : fail(`${plainText(value)} is not array and cannot be filtered`),
      );
  }
}

function childrenOf(value: unknown): readonly unknown[] {
  if (Array.isArray(value)) return value;
  return isPlainObject(value) ? sortedEntries(value).map(([, part]) => part) : [];
}

function sliceOf({ start, end, step }: Step & { is: 'slice' }, list: unknown): readonly unknown[] {
  if (!Array.isArray(list)) return fail(`${typeName(list)} is not array or slice`);
  const { length } = list;
  const from = start < 0 ? start + length : start;
  const to = end === 'single' ? from + 1 : end === 'all' ? length : end < 0 ? end + length : end;
  if (from === to) return [];
  if (from >= length || from < 0) fail(`array index out of bounds: index ${from}, length ${length}`);
  if (to > length || to < 0) fail(`array index out of bounds: index ${to - 1}, length ${length}`);
  if (from > to) fail(`starting index ${from} is greater than ending index ${to}`);
  if (step <= 0) fail('step must be > 0');
  return list.slice(from, to).filter((_, at) => at % step === 0);
}

function passes({ left, operator, right }: Step & { is: 'filter' }, item: unknown, missing: Missing): boolean {
  if (operator === 'exists') return follow(left, [item], 'ignore').length > 0;
  const [lefts, rights] = [follow(left, [item], missing), follow(right, [item], missing)];
  if (lefts.length === 0 || rights.length === 0) return false;
  if (lefts.length > 1 || rights.length > 1) fail('can only compare one element at a time');
  return compareValues(lefts[0], operator, rights[0]);
}
