// base64: encodes bytes as text, and back.
import { base64Letters, base64OfLatin, latinOfBase64 } from '../../../base/text/base64.ts';
import { errorText } from '../../files/error-text.ts';
import { parseCount } from '../../text/numbers.ts';
import { ToolFailure } from '../../text/tool-failure.ts';
import { textTool, type ToolIo } from '../../text/tool-io.ts';
import { defineTool } from '../../tool.ts';

export const base64 = defineTool({
  names: ['base64'],
  run: textTool({
    options: { letters: 'dw:i', long: { decode: 'd', wrap: 'w', 'ignore-garbage': 'i' } },
    usage: '[-d] [-w COL] [FILE]',
    *run(io, options) {
      const path = options.operands[0] ?? '-';
      const file = io.open(path);
      if (!file.ok) throw new ToolFailure(`${path}: ${errorText(file.error)}`);
      const content = yield* io.readAll(file.value);
      yield* io.process.work(content.length >> 8);
      if (options.has('d')) {
        decode(io, io.isGnu && !options.has('i') ? /[^A-Za-z0-9+/=\n]/.exec(content)?.index : undefined, content);
        return 0;
      }
      const width = parseCount(options.value('w') ?? '76');
      const text = base64OfLatin(content);
      io.print(width === 0 || text === '' ? text : `${text.replace(new RegExp(`.{${width}}(?=.)`, 'g'), '$&\n')}\n`);
      return 0;
    },
  }),
});

/**
 * Busybox ignores other characters, and GNU stops at the first one. Both read on after padding, and fail if the last
 * group is incomplete.
 */
function decode(io: ToolIo, end: number | undefined, content: string): void {
  const parts = content.slice(0, end).split(/=+/).map(base64Letters);
  const last = parts.pop() ?? '';
  const spare = last.length % 4;
  io.print([...parts, io.isGnu ? last : last.slice(0, last.length - spare)].map(latinOfBase64).join(''));
  if (end !== undefined || spare > 0) throw new ToolFailure(io.isGnu ? 'invalid input' : 'truncated input');
}
