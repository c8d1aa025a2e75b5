// uniq: drops lines that equal the one before.
import { errorText } from '../../files/error-text.ts';
import type { Bytes } from '../../program.ts';
import { lowerCase } from '../../text/line-pattern.ts';
import { parseCount } from '../../text/numbers.ts';
import { ToolFailure, UsageFailure } from '../../text/tool-failure.ts';
import { textTool } from '../../text/tool-io.ts';
import { defineTool } from '../../tool.ts';

const run = textTool({
  options: {
    letters: 'cduizf:s:w:',
    gnuLetters: 'D',
    long: {
      'check-chars': 'w',
      count: 'c',
      'ignore-case': 'i',
      repeated: 'd',
      'skip-chars': 's',
      'skip-fields': 'f',
      unique: 'u',
    },
  },
  usage: '[-cduiz] [-f,s,w N] [FILE [OUTFILE]]',
  *run(io, options) {
    const [input = '-', output = '-', ...more] = options.operands;
    if (more.length > 0) throw new UsageFailure('');
    const separator = options.has('z') ? '\0' : '\n';
    const number = (letter: string, without: number): number => parseCount(options.value(letter) ?? `${without}`);
    const [fields, characters, compared] = [number('f', 0), number('s', 0), number('w', 0x7fffffff)];
    const key = (line: Bytes): Bytes => {
      let at = 0;
      for (let field = 0; field < fields; field++) at += /^\s*\S*/.exec(line.slice(at))?.[0].length ?? 0;
      const part = line.slice(at + characters, at + characters + compared);
      return options.has('i') ? lowerCase(part) : part;
    };
    const lines = io.lines(io.openOrFail(input, cannotOpen));
    const parts: Bytes[] = [];
    const finish = (line: Bytes, count: number): void => {
      if (options.has(count > 1 ? 'u' : 'd') || (count === 1 && options.has('D'))) return;
      const copies = options.has('D') ? count : 1;
      const text = `${options.has('c') ? `${`${count}`.padStart(7)} ` : ''}${line}${separator}`.repeat(copies);
      if (output === '-') io.print(text);
      else parts.push(text);
    };
    let [current, currentKey, count] = ['', '', 0];
    for (;;) {
      const line = yield* lines.next();
      const lineKey = line === undefined ? '' : key(line);
      if (line !== undefined && count > 0 && lineKey === currentKey) {
        count += 1;
        continue;
      }
      if (count > 0) finish(current, count);
      if (line === undefined) break;
      [current, currentKey, count] = [line, lineKey, 1];
    }
    if (output !== '-') {
      const written = io.process.files.writeFile(output, parts.join(''));
      if (!written.ok) throw new ToolFailure(cannotOpen(output, errorText(written.error)));
    }
    return 0;
  },
});

export const uniq = defineTool({ names: ['uniq'], run });

function cannotOpen(path: Bytes, error: string): Bytes {
  return `can't open '${path}': ${error}`;
}
