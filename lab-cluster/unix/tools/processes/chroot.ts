// chroot: runs a command with another folder as its root, such as that of a node in `kubectl debug node/…`.
import { errorText } from '../../files/error-text.ts';
import { ToolFailure } from '../../text/tool-failure.ts';
import { textTool } from '../../text/tool-io.ts';
import { defineTool } from '../../tool.ts';
import { become } from '../shared/run-and-wait.ts';

/** The exit code for its own errors, so that they differ from those of the command. */
const OWN_ERROR = 125;

export const chroot = defineTool({
  names: ['chroot'],
  folder: '/usr/sbin',
  run: textTool({
    options: { letters: '', stopsAtOperand: true },
    usage: 'NEWROOT [PROG ARGS]',
    *run(io, { operands: [root, ...argv] }) {
      if (root === undefined) throw new ToolFailure('missing operand', OWN_ERROR);
      const changed = io.process.changeRoot(root);
      if (!changed.ok)
        throw new ToolFailure(`can't change root directory to '${root}': ${errorText(changed.error)}`, OWN_ERROR);
      return yield* become(io, argv.length > 0 ? argv : ['/bin/sh', '-i']);
    },
  }),
});
