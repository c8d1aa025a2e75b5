// fallocate: makes a file of a given size, which takes that much room in its volume.
import { errorText } from '../../files/error-text.ts';
import { ToolFailure, UsageFailure } from '../../text/tool-failure.ts';
import { textTool } from '../../text/tool-io.ts';
import { defineTool } from '../../tool.ts';

const BLOCK_BYTES = 1024 * 1024;

export const fallocate = defineTool({
  names: ['fallocate'],
  run: textTool({
    options: { letters: 'l:', long: { length: 'l' } },
    usage: '-l LEN FILE',
    *run(io, options) {
      const { files } = io.process;
      const [path] = options.operands;
      const text = options.value('l');
      if (text === undefined || path === undefined) throw new UsageFailure('');
      const [, digits, unit = ' ', suffix] = /^(\d+)(?:([KMGT])(B|iB)?)?$/i.exec(text) ?? [];
      if (digits === undefined) throw new ToolFailure(`invalid number '${text}'`);
      const sizeBytes = Number(digits) * (suffix === 'B' ? 1000 : 1024) ** ' KMGT'.indexOf(unit.toUpperCase());
      const file = files.open(path, { write: true, create: true, append: true });
      if (!file.ok) throw new ToolFailure(`can't open '${path}': ${errorText(file.error)}`);
      const facts = files.facts(path);
      const zeros = '\0'.repeat(BLOCK_BYTES);
      for (let left = sizeBytes - (facts.ok ? facts.value.sizeBytes : 0); left > 0; left -= BLOCK_BYTES) {
        const written = yield* file.value.write(zeros.slice(0, left));
        if (!written.ok && written.error === 'EFBIG') {
          // Simplified: files are texts in memory.
          yield* io.process.notSimulated(
            { only: 'files of up to 256 MiB. Continue with that size, or a smaller one.' },
            'fallocate: ',
          );
          return 1;
        }
        if (!written.ok)
          throw new ToolFailure(`fallocate ${io.isGnu ? 'failed' : `'${path}'`}: ${errorText(written.error)}`);
        yield* io.process.work(64);
      }
      return 0;
    },
  }),
});
