// su and runuser: start a shell or a command as another user.
import type { Bytes } from '../../program.ts';
import { ToolFailure } from '../../text/tool-failure.ts';
import { textTool } from '../../text/tool-io.ts';
import { defineTool } from '../../tool.ts';
import { Accounts } from '../shared/accounts.ts';
import { readText } from '../shared/proc-facts.ts';
import { runAndWait } from '../shared/run-and-wait.ts';

export const su = defineTool({
  names: ['su', 'runuser'],
  run: textTool({
    options: {
      letters: 'lmpc:s:u:',
      long: { command: 'c', login: 'l', 'preserve-environment': 'p', shell: 's', user: 'u' },
      // A single dash asks for a login shell.
      prepare: (words) => words.map((word) => (word === '-' ? '-l' : word)),
    },
    usage: '[-lmp] [-c CMD] [-s SH] [-] [USER [FILE ARGS]]',
    *run(io, options) {
      const { files, uid, environment } = io.process;
      const name = options.value('u') ?? options.operands[0] ?? 'root';
      const rest = options.value('u') === undefined ? options.operands.slice(1) : options.operands;
      const accounts = new Accounts(files);
      const account = accounts.users.find((user) => user.name === name);
      if (account === undefined) {
        const text = 'does not exist or the user entry does not contain all the required fields';
        throw new ToolFailure(io.isGnu ? `user ${name} ${text}` : `unknown user ${name}`);
      }
      // Simplified: no account has a password, so only root can become another user.
      if (uid !== 0) throw new ToolFailure(io.isGnu ? 'Authentication failure' : 'must be suid to work properly');
      const groups = accounts.groups.filter(({ members }) => members.includes(name)).map(({ gid }) => gid);
      const isLogin = options.has('l');
      const changed = new Map(
        isLogin ? [...environment].filter(([variable]) => variable === 'TERM' || variable === 'PATH') : environment,
      );
      const shell = options.value('s') ?? shellOf(readText(files, '/etc/passwd'), name);
      if (!options.has('p') && !options.has('m')) {
        for (const [variable, value] of [
          ['HOME', account.home],
          ['SHELL', shell],
          ...(account.uid === 0 && !isLogin
            ? []
            : [
                ['USER', name],
                ['LOGNAME', name],
              ]),
        ])
          if (variable !== undefined && value !== undefined) changed.set(variable, value);
      }
      const command = options.value('c');
      const argv = [shell, ...(command === undefined ? [] : ['-c', command]), ...rest];
      const start = {
        user: { uid: account.uid, gid: account.gid, groups: [account.gid, ...groups] },
        environment: changed,
      };
      return yield* runAndWait(io, argv, {
        ...start,
        ...(isLogin && files.facts(account.home).ok && { folder: account.home }),
      });
    },
  }),
});

function shellOf(passwd: Bytes, name: Bytes): Bytes {
  const line = passwd.split('\n').find((row) => row.startsWith(`${name}:`));
  return line?.split(':')[6] || '/bin/sh';
}
