// chown and chgrp: change the owner and the group of files.
import { errorText } from '../../files/error-text.ts';
import type { Bytes } from '../../program.ts';
import { ToolFailure, UsageFailure } from '../../text/tool-failure.ts';
import { textTool, type ToolIo } from '../../text/tool-io.ts';
import { defineTool } from '../../tool.ts';
import { Accounts } from '../shared/accounts.ts';
import { forTree } from '../shared/for-tree.ts';

export const chown = defineTool({
  names: ['chown', 'chgrp'],
  run: textTool({
    options: {
      letters: 'RhLHPcvf',
      ignored: 'HLcv',
      long: { recursive: 'R', changes: 'c', verbose: 'v', quiet: 'f', 'no-dereference': 'h' },
    },
    usage: '[-RhLHPcvf]... USER[:[GRP]] FILE...',
    *run(io, options) {
      const [owner, ...paths] = options.operands;
      if (owner === undefined || paths.length === 0) throw new UsageFailure('');
      const change = parseOwner(io, io.name === 'chgrp' ? `:${owner}` : owner);
      let exitCode = 0;
      for (const operand of paths) {
        const isDone = yield* forTree(io, operand, options.has('R'), function* (path) {
          const changed = io.process.files.changeOwner(path, change, options.has('h') ? 'link' : 'file');
          if (!changed.ok && !options.has('f')) yield* io.complain(`${path}: ${errorText(changed.error)}`);
          return changed.ok;
        });
        if (!isDone) exitCode = 1;
      }
      return exitCode;
    },
  }),
});

/** `USER`, `USER:GROUP`, `:GROUP`, and `USER:` for the user's own group. */
function parseOwner(io: ToolIo, text: Bytes): { readonly uid?: number; readonly gid?: number } {
  const accounts = new Accounts(io.process.files);
  const [, user = '', separator, group = ''] = /^([^:.]*)([:.]?)(.*)$/.exec(text) ?? [];
  const uid = user === '' ? undefined : accounts.uid(user);
  if (user !== '' && uid === undefined) throw new ToolFailure(`unknown user ${user}`);
  const ownGroup =
    separator !== '' && user !== '' ? accounts.users.find((account) => account.uid === uid)?.gid : undefined;
  const gid = group === '' ? ownGroup : accounts.gid(group);
  if (group !== '' && gid === undefined)
    throw new ToolFailure(io.isGnu && io.name === 'chown' ? `invalid group: '${text}'` : `unknown group ${group}`);
  return { ...(uid !== undefined && { uid }), ...(gid !== undefined && { gid }) };
}
