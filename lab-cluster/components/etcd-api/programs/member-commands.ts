// The commands of etcdctl that list and change the members.
import { hexOfId } from '../member-client.ts';
import type { Message } from '../messages.ts';
import { type Command, hexIdOf, operandOf } from './command.ts';
import { badArguments } from './command-line.ts';
import { formatOf, jsonOf } from './formats.ts';
import { isSerializable } from './key-commands.ts';

export const memberCommands: readonly Command[] = [
  {
    name: 'member list',
    summary: 'Lists all members',
    flags: ['consistency='],
    *run({ line, etcd, show }) {
      const response = yield* etcd.call('MemberList', { linearizable: !isSerializable(line) });
      const rows = (response.members ?? []).map(
        ({ ID, name = '', peerURLs = [], clientURLs = [], isLearner = false }) => [
          hexOfId(ID),
          name === '' ? 'unstarted' : 'started',
          name,
          peerURLs.join(),
          clientURLs.join(),
          isLearner,
        ],
      );
      const titles = ['ID', 'status', 'name', 'peer addrs', 'client addrs', 'is learner'];
      yield* show({ table: { titles, rows }, json: () => jsonOf('MembersResponse', response) });
    },
  },
  {
    name: 'member add',
    operands: '<memberName> --peer-urls URL [--learner]',
    summary: 'Announces a new member, which must then be started',
    flags: ['peer-urls=', 'learner'],
    *run({ process, line, etcd, show }) {
      const name = operandOf(line, line.all.length === 0 ? 'member name not provided' : 'too many arguments');
      const urls = line.text('peer-urls') ?? '';
      if (urls === '') throw badArguments('member peer urls not provided');
      const response = yield* etcd.call('MemberAdd', { peerURLs: urls.split(','), isLearner: line.has('learner') });
      const { header, member, members = [] } = response;
      const simple = changeText(member?.ID, line.has('learner') ? 'added as learner to' : 'added to', header);
      yield* show({ simple, json: () => jsonOf('MemberAddResponse', response) });
      if (formatOf(line) !== 'simple') return;
      const cluster = members.flatMap((each) =>
        (each.peerURLs ?? []).map((url) => `${each.ID === member?.ID ? name : (each.name ?? '')}=${url}`),
      );
      const settings = {
        NAME: name,
        INITIAL_CLUSTER: cluster.join(),
        INITIAL_ADVERTISE_PEER_URLS: urls,
        INITIAL_CLUSTER_STATE: 'existing',
      };
      yield* process.print(
        `\n${Object.entries(settings)
          .map(([variable, value]) => `ETCD_${variable}=${JSON.stringify(value)}\n`)
          .join('')}`,
      );
    },
  },
  changeCommand('member remove', 'Removes a member', 'MemberRemove', 'removed from'),
  changeCommand('member promote', 'Gives a learner the right to vote', 'MemberPromote', 'promoted in'),
  {
    name: 'move-leader',
    operands: '<transferee-member-id>',
    summary: 'Asks the leader to hand over to another member',
    *run({ line, etcd, show }) {
      const ID = hexIdOf(operandOf(line, 'move-leader command needs 1 argument'), 'member');
      for (const endpoint of etcd.endpoints) {
        const { header, leader } = yield* etcd.to(endpoint).call('Status', {});
        if (header?.member_id !== leader) continue;
        const response = yield* etcd.to(endpoint).call('MoveLeader', { ID });
        return void (yield* show({
          simple: `Leadership transferred from ${hexOfId(leader)} to ${hexOfId(ID)}\n`,
          json: () => jsonOf('HeaderOnly', response),
        }));
      }
      throw badArguments(`no leader endpoint given at [${etcd.endpoints.join(' ')}]`);
    },
  },
];

function changeCommand(name: string, summary: string, method: 'MemberRemove' | 'MemberPromote', done: string): Command {
  return {
    name,
    operands: '<memberID>',
    summary,
    *run({ line, etcd, show }) {
      const ID = hexIdOf(operandOf(line, 'member ID is not provided'), 'member');
      const response = yield* etcd.call(method, { ID });
      yield* show({ simple: changeText(ID, done, response.header), json: () => jsonOf('MembersResponse', response) });
    },
  };
}

function changeText(id: Message<'Member'>['ID'], done: string, header: Message<'Header'> = {}): string {
  return `Member ${hexOfId(id).padStart(16)} ${done} cluster ${hexOfId(header.cluster_id).padStart(16)}\n`;
}
