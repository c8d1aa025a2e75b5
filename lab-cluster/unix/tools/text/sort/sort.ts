// sort: sorts lines by keys.
import { errorText } from '../../../files/error-text.ts';
import type { Bytes } from '../../../program.ts';
import { ToolFailure, UsageFailure } from '../../../text/tool-failure.ts';
import { textTool } from '../../../text/tool-io.ts';
import { defineTool } from '../../../tool.ts';
import { compareWith } from './compare.ts';
import { createKeyReader, parseKey } from './key.ts';
import { checkLines } from '../../../size-limits.ts';

const run = textTool({
  options: {
    letters: 'ngMVhucszbrdfiRmo:k:t:T:S:C=:',
    ignored: 'R',
    long: {
      check: 'c',
      'dictionary-order': 'd',
      'field-separator': 't',
      'general-numeric-sort': 'g',
      'human-numeric-sort': 'h',
      'ignore-case': 'f',
      'ignore-leading-blanks': 'b',
      key: 'k',
      'numeric-sort': 'n',
      output: 'o',
      parallel: '=',
      'random-sort': 'R',
      reverse: 'r',
      stable: 's',
      unique: 'u',
      'version-sort': 'V',
      'zero-terminated': 'z',
    },
  },
  usage: '[-nrugMcszbdfiokt] [-o FILE] [-k START[.OFS][OPTS][,END[.OFS][OPTS]] [-t CHAR] [FILE]...',
  errorCode: 2,
  *run(io, options) {
    const separator = options.value('t');
    if (separator !== undefined && separator.length !== 1) throw new ToolFailure('bad -t parameter');
    if (options.values('t').length > 1) throw new UsageFailure('');
    const flags = new Set(options.given.map(({ letter }) => letter));
    const keys = options.values('k').map((text) => parseKey(text, flags));
    if (keys.length === 0) keys.push({ ...parseKey('1', flags) });
    if (keys.some((key) => ['n', 'g', 'M', 'V'].filter((letter) => key.flags.has(letter)).length > 1))
      throw new ToolFailure('unknown sort type');
    const newline = options.has('z') ? '\0' : '\n';
    const readKeys = createKeyReader(keys, separator);
    const lines: { readonly line: Bytes; readonly keys: readonly Bytes[] }[] = [];
    for (const path of options.operands.length === 0 ? ['-'] : options.operands) {
      const reader = io.lines(io.openOrFail(path), newline);
      for (let line = yield* reader.next(); line !== undefined; line = yield* reader.next())
        checkLines(lines.push({ line, keys: readKeys(line) }));
    }
    yield* io.process.work(lines.length * Math.ceil(Math.log2(lines.length + 1)));
    const comparators = keys.map((key) => compareWith(key.flags));
    const byKeys = (a: readonly Bytes[], b: readonly Bytes[]): number => {
      for (const [index, compare] of comparators.entries()) {
        const result = compare(a[index] ?? '', b[index] ?? '');
        if (result !== 0) return result;
      }
      return 0;
    };
    if (options.has('c') || options.has('C')) {
      for (const [index, { keys: current }] of lines.entries()) {
        const before = lines[index - 1];
        if (before === undefined || byKeys(before.keys, current) < (options.has('u') ? 0 : 1)) continue;
        if (options.has('c'))
          yield* io.process.complain(
            io.isGnu
              ? `sort: ${options.operands[0] ?? '-'}:${index + 1}: disorder: ${lines[index]?.line ?? ''}\n`
              : `Check line ${index}\n`,
          );
        return 1;
      }
      return 0;
    }
    const direction = options.has('r') ? -1 : 1;
    const byLine = (a: Bytes, b: Bytes): number => (a < b ? -direction : a > b ? direction : 0);
    // With -s and -r, busybox also turns the order of equal lines around.
    if (!io.isGnu && options.has('s') && options.has('r')) lines.reverse();
    // GNU's -u keeps the first of equal lines.
    const isStable = options.has('s') || (io.isGnu && options.has('u'));
    lines.sort((a, b) => byKeys(a.keys, b.keys) || (isStable ? 0 : byLine(a.line, b.line)));
    const kept = options.has('u')
      ? lines.filter(({ keys: own }, at) => at === 0 || byKeys(lines[at - 1]?.keys ?? [], own) !== 0)
      : lines;
    const text = kept.map(({ line }) => line + newline).join('');
    const output = options.value('o');
    if (output === undefined) io.print(text);
    else {
      const written = io.process.files.writeFile(output, text);
      if (!written.ok) throw new ToolFailure(`can't open '${output}': ${errorText(written.error)}`);
    }
    return 0;
  },
});

export const sort = defineTool({ names: ['sort'], run });
