// realpath: prints absolute paths without symbolic links.
import { errorText } from '../../files/error-text.ts';
import type { Bytes } from '../../program.ts';
import { UsageFailure } from '../../text/tool-failure.ts';
import { textTool } from '../../text/tool-io.ts';
import { defineTool } from '../../tool.ts';
import { resolveNew } from '../shared/resolve-new.ts';

export const realpath = defineTool({
  names: ['realpath'],
  run: textTool({
    options: {
      letters: 'emqszLPR:',
      ignored: 'sz',
      long: {
        'canonicalize-existing': 'e',
        'canonicalize-missing': 'm',
        quiet: 'q',
        'relative-to': 'R',
        strip: 's',
        'no-symlinks': 's',
      },
    },
    usage: 'FILE...',
    *run(io, options) {
      const { files } = io.process;
      if (options.operands.length === 0) throw new UsageFailure('');
      const base = options.value('R');
      const start = base === undefined ? undefined : resolveNew(files, base);
      let exitCode = 0;
      for (const path of options.operands) {
        // The last name may be missing for the GNU tool.
        const found = io.isGnu && !options.has('e') ? resolveNew(files, path) : files.resolve(path);
        if (found.ok) io.print(`${start?.ok === true ? relativePath(start.value, found.value) : found.value}\n`);
        else {
          exitCode = 1;
          if (!options.has('q')) yield* io.complain(`${path}: ${errorText(found.error)}`);
        }
      }
      return exitCode;
    },
  }),
});

function relativePath(from: Bytes, to: Bytes): Bytes {
  const [start, end] = [from, to].map((path) => path.split('/').filter((name) => name !== ''));
  if (start === undefined || end === undefined) return to;
  let common = 0;
  while (common < start.length && common < end.length && start[common] === end[common]) common++;
  return [...start.slice(common).map(() => '..'), ...end.slice(common)].join('/') || '.';
}
