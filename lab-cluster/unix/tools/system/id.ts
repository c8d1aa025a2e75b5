// id, whoami and groups: print who runs a process.
import type { Bytes, Credentials } from '../../program.ts';
import { ToolFailure } from '../../text/tool-failure.ts';
import { textTool } from '../../text/tool-io.ts';
import { defineTool } from '../../tool.ts';
import { Accounts } from '../shared/accounts.ts';

export const id = defineTool({
  names: ['id'],
  run: textTool({
    options: { letters: 'ugGnr' },
    usage: '[-ugGnr] [USER]',
    *run(io, options) {
      const accounts = new Accounts(io.process.files);
      const user = findUser(accounts, options.operands[0], io.process);
      const groups = [...new Set([user.gid, ...user.groups])];
      const isNamed = options.has('n');
      const group = (gid: number): Bytes => (isNamed ? accounts.groupName(gid) : String(gid));
      if (options.has('u')) io.print(`${isNamed ? nameOrFail(accounts, user.uid) : user.uid}\n`);
      else if (options.has('g')) io.print(`${group(user.gid)}\n`);
      else if (options.has('G')) io.print(`${groups.map(group).join(' ')}\n`);
      else {
        const named = (number: number, name: Bytes): Bytes => (name === String(number) ? name : `${number}(${name})`);
        // GNU's id begins with the user's own group, that of busybox has the order of the kernel.
        const shown = io.isGnu ? groups : user.groups;
        const list = shown.map((gid) => named(gid, accounts.groupName(gid))).join(',');
        const rest = shown.length === 0 ? '' : ` groups=${list}`;
        io.print(
          `uid=${named(user.uid, accounts.userName(user.uid))} gid=${named(user.gid, accounts.groupName(user.gid))}${rest}\n`,
        );
      }
      return 0;
    },
  }),
});

export const whoami = defineTool({
  names: ['whoami'],
  // The server of the image traefik/whoami has the name too.
  program: 'coreutils whoami',
  run: textTool({
    options: { letters: '' },
    usage: '',
    *run(io) {
      io.print(`${nameOrFail(new Accounts(io.process.files), io.process.uid)}\n`);
      return 0;
    },
  }),
});

export const groups = defineTool({
  names: ['groups'],
  run: textTool({
    options: { letters: '' },
    usage: '[USER]',
    *run(io, { operands }) {
      const accounts = new Accounts(io.process.files);
      const user = findUser(accounts, operands[0], io.process);
      const prefix = io.isGnu && operands[0] !== undefined ? `${operands[0]} : ` : '';
      io.print(
        `${prefix}${[...new Set([user.gid, ...user.groups])].map((gid) => accounts.groupName(gid)).join(' ')}\n`,
      );
      return 0;
    },
  }),
});

function findUser(accounts: Accounts, name: Bytes | undefined, self: Credentials): Credentials {
  if (name === undefined) return self;
  const account = accounts.users.find((user) => user.name === name);
  if (account === undefined) throw new ToolFailure(`unknown user ${name}`);
  const others = accounts.groups.filter(({ gid, members }) => gid !== account.gid && members.includes(name));
  return { ...account, groups: [account.gid, ...others.map(({ gid }) => gid)] };
}

function nameOrFail(accounts: Accounts, uid: number): Bytes {
  const name = accounts.userName(uid);
  if (name === String(uid)) throw new ToolFailure(`unknown uid ${uid}`);
  return name;
}
