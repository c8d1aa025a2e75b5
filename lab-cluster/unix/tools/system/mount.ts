// mount, umount and mountpoint: print the mounts. A container may not change them.
import { errorText } from '../../files/error-text.ts';
import { mountOptions } from '../../files/mounts.ts';
import { ToolFailure, UsageFailure } from '../../text/tool-failure.ts';
import { textTool } from '../../text/tool-io.ts';
import { defineTool } from '../../tool.ts';

export const mount = defineTool({
  names: ['mount', 'umount'],
  run: textTool({
    options: { letters: 'afirt:T:O:o:lndD', ignored: 'a' },
    usage: '[OPTIONS] [-o OPT] DEVICE NODE',
    *run(io, options) {
      if (options.operands.length > 0) {
        const [source = '', path = source] = options.operands;
        if (io.name === 'umount') yield* io.complain(`can't unmount ${source}: Operation not permitted`);
        else yield* io.complain(`permission denied (are you root?): mounting ${source} on ${path}`);
        return 1;
      }
      const wanted = options.value('t');
      for (const mounted of io.process.files.mounts()) {
        const { source, path, type } = mounted;
        if (wanted === undefined || wanted === type)
          io.print(`${source} on ${path} type ${type} (${mountOptions(mounted)})\n`);
      }
      return 0;
    },
  }),
});

export const mountpoint = defineTool({
  names: ['mountpoint'],
  run: textTool({
    options: { letters: 'q', long: { quiet: 'q' } },
    usage: '[-q] DIR',
    *run(io, options) {
      const [path] = options.operands;
      if (path === undefined) throw new UsageFailure('');
      const { files } = io.process;
      const found = files.resolve(path);
      if (!found.ok) throw new ToolFailure(options.has('q') ? '' : `${path}: ${errorText(found.error)}`);
      const isMounted = files.mounts().some((mounted) => mounted.path === found.value);
      if (!options.has('q')) io.print(`${path} is ${isMounted ? '' : 'not '}a mountpoint\n`);
      return isMounted ? 0 : io.isGnu ? 32 : 1;
    },
  }),
});
