// base64: encodes bytes as text, and back.
import { base64Letters, base64OfLatin, latinOfBase64 } from '../../../base/text/base64.ts';
import { errorText } from '../../files/error-text.ts';
import { parseCount } from '../../text/numbers.ts';
import { ToolFailure } from '../../text/tool-failure.ts';
import { textTool } from '../../text/tool-io.ts';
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
        // Other characters are ignored, as busybox does it.
        const letters = base64Letters(content);
        io.print(latinOfBase64(letters));
        if (letters.length % 4 === 1 || (io.isGnu && /[^A-Za-z0-9+/=\s]/.test(content) && !options.has('i')))
          throw new ToolFailure('truncated input');
        return 0;
      }
      const width = parseCount(options.value('w') ?? '76');
      const text = base64OfLatin(content);
      io.print(width === 0 || text === '' ? text : `${text.replace(new RegExp(`.{${width}}(?=.)`, 'g'), '$&\n')}\n`);
      return 0;
    },
  }),
});
