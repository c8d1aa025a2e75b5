// split: cuts a file into several.
import { errorText } from '../../files/error-text.ts';
import type { Bytes } from '../../program.ts';
import { parseSize } from '../../text/numbers.ts';
import { ToolFailure } from '../../text/tool-failure.ts';
import { textTool } from '../../text/tool-io.ts';
import { defineTool } from '../../tool.ts';
import { checkWidth } from '../../size-limits.ts';

export const split = defineTool({
  names: ['split'],
  run: textTool({
    options: {
      letters: 'b:l:a:dn:C:x',
      ignored: 'C',
      long: { bytes: 'b', lines: 'l', number: 'n', 'suffix-length': 'a', 'numeric-suffixes': 'd' },
    },
    usage: '[-l N | -b N[k|m]] [-a N] [INPUT [PREFIX]]',
    *run(io, options) {
      const [path = '-', prefix = 'x'] = options.operands;
      const suffixLength = Number(options.value('a') ?? 2);
      checkWidth(suffixLength);
      const bytes = options.value('b');
      const lines = parseSize(options.value('l') ?? '1000', io.isGnu);
      const input = io.open(path);
      if (!input.ok) throw new ToolFailure(`can't open '${path}': ${errorText(input.error)}`);
      const text = yield* io.readAll(input.value);
      const parts = options.value('n');
      const digits = options.has('d') ? 10 : 26;
      let number = 0;
      for (let at = 0; at < text.length; number++) {
        const end =
          parts === undefined
            ? bytes === undefined
              ? endOfLines(text, at, lines)
              : at + Math.max(1, parseSize(bytes, io.isGnu))
            : endOfPart(text, number, parts);
        const name = suffixOf(number, suffixLength, digits);
        if (name === undefined) throw new ToolFailure('suffixes exhausted');
        const written = io.process.files.writeFile(prefix + name, text.slice(at, end));
        if (!written.ok) throw new ToolFailure(`can't open '${prefix}${name}': ${errorText(written.error)}`);
        at = end;
      }
      return 0;
    },
  }),
});

function endOfLines(text: Bytes, from: number, count: number): number {
  let at = from;
  for (let line = 0; line < count; line++) {
    const end = text.indexOf('\n', at);
    if (end < 0) return text.length;
    at = end + 1;
  }
  return at;
}

/** `4` makes four parts of equal size, `l/4` such that end with a line. */
function endOfPart(text: Bytes, number: number, wanted: Bytes): number {
  const [, isByLines, digits] = /^(l\/)?(\d+)$/.exec(wanted) ?? [];
  const count = Number(digits);
  if (!(count > 0)) throw new ToolFailure(`invalid number of chunks: '${wanted}'`);
  if (number >= count - 1) return text.length;
  const end = Math.floor(text.length / count) * (number + 1);
  if (isByLines === undefined) return Math.max(end, 1);
  const newline = text.indexOf('\n', Math.max(0, end - 1));
  return newline < 0 ? text.length : newline + 1;
}

/** `aa`, `ab` … `zz`, or `00`, `01` … `99`. */
function suffixOf(number: number, length: number, digits: 10 | 26): Bytes | undefined {
  let suffix = '';
  let rest = number;
  const first = digits === 10 ? 48 : 97;
  for (let i = 0; i < length; i++, rest = Math.floor(rest / digits))
    suffix = String.fromCharCode(first + (rest % digits)) + suffix;
  return rest === 0 ? suffix : undefined;
}
