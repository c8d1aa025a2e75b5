// Says which part of a function's text came from which part of its arguments.
import { sprintf, textOf } from '../../../go-template/format.ts';
import type { Range } from '../../../go-template/syntax.ts';
import type { Traced } from '../../../go-template/trace.ts';
import { isContainer, NO_VALUE } from './value-tracer.ts';

export interface Segment extends Range {
  readonly input: Traced;
  /** Where the same characters begin in the input. Undefined if the function changed them. */
  readonly from: number | undefined;
}

/** The segments are in the order of the result. */
export function segmentsOf(name: string, inputs: readonly Traced[], result: string): readonly Segment[] {
  const [first] = inputs;
  const last = inputs.at(-1);
  if (first === undefined || last === undefined) return [];
  if (name === NO_VALUE) return withoutNoValue(first);
  if (name === 'printf') return formatted(first, inputs.slice(1), result);
  if (name === 'indent' || name === 'nindent') return byLines(last, result, name === 'nindent' ? 1 : 0);
  // The other constants are settings, such as the length for `trunc`.
  const computed = inputs.filter(({ trace }) => trace?.is !== 'literal');
  const relevant = /^(print|println|cat|default|coalesce)$/.test(name)
    ? inputs
    : computed.length > 0
      ? computed
      : [last];
  let done = 0;
  return relevant.flatMap((input): readonly Segment[] => {
    const text = typeof input.value === 'string' ? input.value : undefined;
    const at = text === undefined || text === '' ? -1 : result.indexOf(text, done);
    if (text !== undefined && at >= 0) return [{ start: at, end: (done = at + text.length), input, from: 0 }];
    const from = text?.length === result.length ? 0 : (text?.indexOf(result) ?? -1);
    if (from < 0 && text?.includes('\n') === true && text.split('\n').length === result.split('\n').length)
      return byLines(input, result, 0);
    return [{ start: 0, end: result.length, input, from: from < 0 ? undefined : from }];
  });
}

/** Each line of the input ends where its line of the result ends. */
function byLines(input: Traced, result: string, skippedLines: number): readonly Segment[] {
  const segments: Segment[] = [];
  const lines = result.split('\n').slice(skippedLines);
  let [start, from] = [skippedLines, 0];
  for (const [at, line] of textOf(input.value).split('\n').entries()) {
    const end = start + (lines[at]?.length ?? 0);
    segments.push({ start: Math.max(start, end - line.length), end, input, from });
    [start, from] = [end + 1, from + line.length + 1];
  }
  return segments;
}

/** An empty segment stands for each removed `<no value>`. */
function withoutNoValue(input: Traced): readonly Segment[] {
  const segments: Segment[] = [];
  let [start, from] = [0, 0];
  for (const part of textOf(input.value).split(NO_VALUE)) {
    if (from > 0) segments.push({ start, end: start, input, from: from - NO_VALUE.length });
    segments.push({ start, end: start + part.length, input, from });
    [start, from] = [start + part.length, from + part.length + NO_VALUE.length];
  }
  return segments;
}

function formatted(format: Traced, args: readonly Traced[], result: string): readonly Segment[] {
  const segments: Segment[] = [];
  let done = 0;
  const addFormat = (end: number): void =>
    void (end > done && segments.push({ start: done, end, input: format, from: undefined }));
  sprintf(
    textOf(format.value),
    args.map(({ value }) => value ?? null),
    (index, start, end) => {
      const input = args[index];
      addFormat(start);
      if (input !== undefined)
        segments.push({
          start,
          end,
          input,
          from: !isContainer(input.value) && input.value === result.slice(start, end) ? 0 : undefined,
        });
      done = end;
    },
  );
  addFormat(result.length);
  return segments;
}
