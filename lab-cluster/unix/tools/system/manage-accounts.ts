// useradd, adduser, groupadd, userdel and others: change the users and groups of a container.
import type { Bytes } from '../../program.ts';
import type { Options } from '../../text/options.ts';
import { ToolFailure, UsageFailure } from '../../text/tool-failure.ts';
import { textTool, type ToolIo } from '../../text/tool-io.ts';
import { defineTool } from '../../tool.ts';
import { Accounts } from '../shared/accounts.ts';
import { addLine, editLines, freeId, removeLine } from '../shared/account-files.ts';

const LONG = {
  comment: 'c',
  'create-home': 'm',
  'disabled-login': 'D',
  'disabled-password': 'D',
  gecos: 'c',
  gid: 'g',
  groups: 'G',
  home: 'd',
  'home-dir': 'd',
  ingroup: 'g',
  'no-create-home': 'M',
  remove: 'r',
  shell: 's',
  system: 'S',
  uid: 'u',
} as const;

/** The program of busybox and that of Debian have other letters for the same. */
export const addUser = defineTool({
  names: ['adduser', 'useradd'],
  folder: '/usr/sbin',
  run: textTool({
    options: { letters: 'DSHMmrh:d:g:G:s:u:c:k:b:e:f:p:No', ignored: 'Nbekop', long: LONG },
    usage: '[OPTIONS] USER [GROUP]',
    *run(io, options) {
      const [name, group] = options.operands;
      if (name === undefined) throw new UsageFailure('');
      requireRoot(io);
      const { files } = io.process;
      const accounts = new Accounts(files);
      // Debian's adduser also adds a user to a group.
      if (group !== undefined) return joinGroups(io, name, [group]);
      if (accounts.users.some((user) => user.name === name)) throw inUse(io, 'user', name);
      const isSystem = options.has('S') || (io.name === 'useradd' && options.has('r'));
      const uid =
        idOf(options, 'u') ??
        freeId(
          accounts.users.map((user) => user.uid),
          isSystem,
        );
      const groupName = options.value(io.name === 'adduser' && !io.isGnu ? 'G' : 'g');
      const given = groupName === undefined ? undefined : accounts.gid(groupName);
      if (groupName !== undefined && given === undefined) throw new ToolFailure(`group '${groupName}' does not exist`);
      const gid =
        given ??
        (accounts.groups.some((other) => other.gid === uid)
          ? freeId(
              accounts.groups.map((other) => other.gid),
              isSystem,
            )
          : uid);
      const home = options.value('d') ?? (io.isGnu ? undefined : options.value('h')) ?? `/home/${name}`;
      const shell = options.value('s') ?? (io.isGnu && io.name === 'adduser' ? '/bin/bash' : '/bin/sh');
      if (io.isGnu && io.name === 'adduser') announce(io, { name, uid, gid, home, hasOwnGroup: given === undefined });
      if (given === undefined) addLine(files, '/etc/group', `${name}:x:${gid}:`);
      addLine(
        files,
        '/etc/passwd',
        `${name}:x:${uid}:${gid}:${options.value('c') ?? (io.isGnu ? '' : 'Linux User')}${io.isGnu && io.name === 'adduser' ? ',,,' : ''}:${home}:${shell}`,
      );
      const makesHome = io.name === 'useradd' ? options.has('m') : !options.has('H') && !options.has('M');
      if (makesHome) {
        files.makeFolder('/home', 0o755);
        files.makeFolder(home, 0o755);
        files.changeOwner(home, { uid, gid });
      }
      return options.has('G') && (io.isGnu || io.name === 'useradd')
        ? joinGroups(io, name, (options.value('G') ?? '').split(','))
        : 0;
    },
  }),
});

export const addGroup = defineTool({
  names: ['addgroup', 'groupadd'],
  folder: '/usr/sbin',
  run: textTool({
    options: { letters: 'Srg:fo', ignored: 'o', long: { gid: 'g', system: 'S', force: 'f' } },
    usage: '[-g GID] [-S] [USER] GROUP',
    *run(io, options) {
      const [name, group] = options.operands;
      if (name === undefined) throw new UsageFailure('');
      requireRoot(io);
      if (group !== undefined) return joinGroups(io, name, [group]);
      const accounts = new Accounts(io.process.files);
      if (accounts.groups.some((other) => other.name === name)) {
        if (options.has('f')) return 0;
        throw inUse(io, 'group', name);
      }
      const gid =
        idOf(options, 'g') ??
        freeId(
          accounts.groups.map((other) => other.gid),
          options.has('S') || options.has('r'),
        );
      if (io.isGnu && io.name === 'addgroup') io.print(`Adding group \`${name}' (GID ${gid}) ...\nDone.\n`);
      addLine(io.process.files, '/etc/group', `${name}:x:${gid}:`);
      return 0;
    },
  }),
});

export const removeAccount = defineTool({
  names: ['deluser', 'userdel', 'delgroup', 'groupdel'],
  folder: '/usr/sbin',
  run: textTool({
    options: { letters: 'rf', ignored: 'r', long: { 'remove-home': 'r', remove: 'r', force: 'f' } },
    usage: 'NAME',
    *run(io, { operands: [name] }) {
      if (name === undefined) throw new UsageFailure('');
      requireRoot(io);
      const accounts = new Accounts(io.process.files);
      const isUser = io.name.includes('user');
      const found = isUser
        ? accounts.users.some((user) => user.name === name)
        : accounts.groups.some((group) => group.name === name);
      const kind = isUser ? 'user' : 'group';
      if (!found)
        throw new ToolFailure(
          io.isGnu ? `${kind} '${name}' does not exist` : `unknown ${kind} ${name}`,
          io.isGnu ? 6 : 1,
        );
      if (isUser) removeLine(io.process.files, '/etc/passwd', name);
      removeLine(io.process.files, '/etc/group', name);
      return 0;
    },
  }),
});

export const changeUser = defineTool({
  names: ['usermod'],
  folder: '/usr/sbin',
  run: textTool({
    options: {
      letters: 'aG:g:s:d:u:c:mL',
      ignored: 'Lm',
      long: { append: 'a', groups: 'G', gid: 'g', shell: 's', home: 'd', uid: 'u', comment: 'c' },
    },
    usage: '[options] LOGIN',
    *run(io, options) {
      const [name] = options.operands;
      if (name === undefined) throw new UsageFailure('');
      requireRoot(io);
      const { files } = io.process;
      const accounts = new Accounts(files);
      if (!accounts.users.some((user) => user.name === name)) throw new ToolFailure(`user '${name}' does not exist`, 6);
      const gid = options.value('g');
      const fields = {
        2: options.value('u'),
        3: gid && String(accounts.gid(gid) ?? gid),
        4: options.value('c'),
        5: options.value('d'),
        6: options.value('s'),
      };
      editLines(files, '/etc/passwd', (line) => {
        if (!line.startsWith(`${name}:`)) return line;
        return line
          .split(':')
          .map((old, index) => (fields as Readonly<Record<number, Bytes | undefined>>)[index] ?? old)
          .join(':');
      });
      return options.has('G') ? joinGroups(io, name, (options.value('G') ?? '').split(',')) : 0;
    },
  }),
});

function requireRoot(io: ToolIo): void {
  if (io.process.uid === 0) return;
  const text = `Permission denied.\n${io.name}: cannot lock /etc/${io.name.includes('group') ? 'group' : 'passwd'}; try again later.`;
  throw new ToolFailure(io.isGnu ? text : 'permission denied (are you root?)');
}

function inUse(io: ToolIo, kind: 'user' | 'group', name: Bytes): ToolFailure {
  if (!io.isGnu) return new ToolFailure(`${kind} '${name}' in use`);
  if (/^(?:user|group)add$/.test(io.name)) return new ToolFailure(`${kind} '${name}' already exists`, 9);
  return new ToolFailure(`The ${kind} \`${name}' already exists.`);
}

function idOf(options: Options, letter: string): number | undefined {
  const text = options.value(letter);
  if (text !== undefined && !/^\d+$/.test(text))
    throw new ToolFailure(`invalid ${letter === 'u' ? 'user' : 'group'} ID '${text}'`);
  return text === undefined ? undefined : Number(text);
}

function joinGroups(io: ToolIo, name: Bytes, groups: readonly Bytes[]): number {
  const accounts = new Accounts(io.process.files);
  for (const group of groups) {
    if (!accounts.groups.some((other) => other.name === group))
      throw new ToolFailure(`group '${group}' does not exist`, 6);
    editLines(io.process.files, '/etc/group', (line) => {
      const members = line.slice(line.lastIndexOf(':') + 1).split(',');
      if (!line.startsWith(`${group}:`) || members.includes(name)) return line;
      return `${line}${line.endsWith(':') ? '' : ','}${name}`;
    });
  }
  return 0;
}

interface NewUser {
  readonly name: Bytes;
  readonly uid: number;
  readonly gid: number;
  readonly home: Bytes;
  readonly hasOwnGroup: boolean;
}

/** Simplified: no questions for a password and a full name. */
function announce(io: ToolIo, { name, uid, gid, home, hasOwnGroup }: NewUser): void {
  io.print(`Adding user \`${name}' ...\n`);
  if (hasOwnGroup) io.print(`Adding new group \`${name}' (${gid}) ...\n`);
  io.print(
    `Adding new user \`${name}' (${uid}) with group \`${name} (${gid})' ...\nCreating home directory \`${home}' ...\n`,
  );
}
