// truncate: changes the size of files.
import { errorText } from '../../files/error-text.ts';
import type { Bytes } from '../../program.ts';
import { ToolFailure, UsageFailure } from '../../text/tool-failure.ts';
import { textTool } from '../../text/tool-io.ts';
import { defineTool } from '../../tool.ts';

const UNITS: Readonly<Record<string, number>> = { '': 1, b: 512, k: 1024, K: 1024, M: 1024 ** 2, G: 1024 ** 3 };
/** Files are texts in memory, so a longer one could not exist. */
const MAX_BYTES = 256 * 1024 * 1024;

export const truncate = defineTool({
  names: ['truncate'],
  run: textTool({
    options: { letters: 'cs:', long: { size: 's', 'no-create': 'c' } },
    usage: '[-c] -s SIZE FILE...',
    *run(io, options) {
      const text = options.value('s');
      if (text === undefined || options.operands.length === 0) throw new UsageFailure('');
      const [, sign = '', digits = '', unit = ''] = /^([-+]?)(\d+)([bkKMG]?)$/.exec(text) ?? [];
      if (digits === '') throw new ToolFailure(`invalid number '${text}'`);
      const amount = Number(digits) * (UNITS[unit] ?? 1);
      const { files } = io.process;
      let exitCode = 0;
      for (const path of options.operands) {
        const old = files.readFile(path);
        if (!old.ok && old.error === 'ENOENT' && options.has('c')) continue;
        const content: Bytes = old.ok ? old.value : '';
        const size =
          sign === '+' ? content.length + amount : sign === '-' ? Math.max(0, content.length - amount) : amount;
        const written =
          size > MAX_BYTES
            ? ({ ok: false, error: 'EFBIG' } as const)
            : files.writeFile(path, content.slice(0, size).padEnd(size, '\0'));
        if (written.ok) continue;
        yield* io.complain(`${path}: ${errorText(written.error)}`);
        exitCode = 1;
      }
      return exitCode;
    },
  }),
});
