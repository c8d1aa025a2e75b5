// paste: joins the lines of files side by side, or all lines of one file.
import type { Bytes } from '../../program.ts';
import { ToolFailure } from '../../text/tool-failure.ts';
import { textTool } from '../../text/tool-io.ts';
import { defineTool } from '../../tool.ts';

const escapes: Readonly<Record<string, string>> = {
  n: '\n',
  t: '\t',
  '0': '',
  '\\': '\\',
  r: '\r',
  b: '\b',
  f: '\f',
  v: '\v',
  a: '\x07',
};

const run = textTool({
  options: { letters: 'd:s', long: { delimiters: 'd', serial: 's' } },
  usage: '[-d LIST] [-s] [FILE]...',
  *run(io, options) {
    const list = options.value('d') ?? '\t';
    if (list === '') throw new ToolFailure("-d '' is not supported");
    const delimiters = (list.match(/\\?[^]/g) ?? ['']).map((part) =>
      part.length === 2 ? (escapes[part.charAt(1)] ?? part.charAt(1)) : part,
    );
    const delimiter = (index: number): Bytes => delimiters[index % delimiters.length] ?? '';
    const paths = options.operands.length === 0 ? ['-'] : options.operands;
    const readers = new Map([...new Set(paths)].map((path) => [path, io.lines(io.openOrFail(path))]));
    const files = paths.flatMap((path) => readers.get(path) ?? []);
    if (options.has('s')) {
      for (const file of files) {
        let count = 0;
        for (let line = yield* file.next(); line !== undefined; line = yield* file.next()) {
          io.print(count === 0 ? line : delimiter(count - 1) + line);
          count += 1;
        }
        if (count > 0) io.print('\n');
      }
      return 0;
    }
    for (let hasLines = true; hasLines;) {
      hasLines = false;
      let used = 0;
      for (const [index, file] of files.entries()) {
        const line = yield* file.next();
        // busybox prints nothing for a file that has ended, not even a delimiter.
        if (line === undefined) continue;
        hasLines = true;
        io.print(line + (index === files.length - 1 ? '\n' : delimiter(used++)));
      }
    }
    return 0;
  },
});

export const paste = defineTool({ names: ['paste'], run });
