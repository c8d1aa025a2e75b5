// The commands of etcdctl that look after single members: endpoint, defrag, alarm and snapshot save.
import type { Task } from '../../../base/sim/sim.ts';
import { errorText } from '../../../unix/files/error-text.ts';
import { alarmText } from '../answers.ts';
import { CODES } from '../call-types.ts';
import { hexOfId } from '../member-client.ts';
import { ALARM_ACTIONS, ALARM_TYPES, type Message } from '../messages.ts';
import { type Command, type Invocation, operandOf } from './command.ts';
import { EXIT, Failure } from './command-line.ts';
import { type Connection, failureOf } from './connection.ts';
import { fieldLines, formatOf, headerFields, jsonOf, logLine, type Output, sizeText } from './formats.ts';

const STATUS_TITLES = [
  ...[
    'endpoint',
    'ID',
    'version',
    'storage version',
    'db size',
    'in use',
    'percentage not in use',
    'quota',
    'is leader',
    'is learner',
  ],
  ...['raft term', 'raft index', 'raft applied index', 'errors', 'downgrade target version', 'downgrade enabled'],
];

export const maintenanceCommands: readonly Command[] = [
  {
    name: 'endpoint status',
    summary: 'Prints the role, size and log position of each endpoint',
    flags: ['cluster'],
    *run(invocation) {
      const { answers, failures } = yield* askEach(invocation, (etcd) => etcd.call('Status', {}));
      for (const { endpoint, problem } of failures)
        yield* invocation.process.complain(`Failed to get the status of endpoint ${endpoint} (${problem})\n`);
      yield* invocation.show({
        table: { titles: STATUS_TITLES, rows: answers.map(({ endpoint, value }) => [endpoint, ...statusRow(value)]) },
        json: () =>
          `[${answers.map(({ endpoint, value }) => `{"Endpoint":${JSON.stringify(endpoint)},"Status":${jsonOf('StatusResponse', value)}}`).join(',')}]`,
        fields: () => answers.map(({ endpoint, value }) => statusFields(endpoint, value)).join(''),
      });
      if (failures.length > 0) throw new Failure('');
    },
  },
  {
    name: 'endpoint health',
    summary: 'Checks that each endpoint can reach a quorum and has no alarm',
    flags: ['cluster'],
    run: checkHealth,
  },
  {
    name: 'endpoint hashkv',
    summary: 'Prints a hash of the history of each endpoint',
    flags: ['cluster', 'rev='],
    *run(invocation) {
      const revision = invocation.line.number('rev');
      const { answers, failures } = yield* askEach(invocation, (etcd) => etcd.call('HashKV', { revision }));
      for (const { endpoint, problem } of failures)
        yield* invocation.process.complain(`Failed to get the hash of endpoint ${endpoint} (${problem})\n`);
      const rows = answers.map(({ endpoint, value }) => [endpoint, value.hash ?? 0, value.hash_revision ?? 0]);
      yield* invocation.show({
        table: { titles: ['endpoint', 'hash', 'hash revision'], rows },
        json: () =>
          `[${answers.map(({ endpoint, value }) => `{"Endpoint":${JSON.stringify(endpoint)},"HashKV":${jsonOf('HashResponse', value)}}`).join(',')}]`,
      });
      if (failures[0] !== undefined) throw new Failure(failures[0].problem);
    },
  },
  {
    name: 'defrag',
    summary: 'Returns the free space in the database of each endpoint to the disk',
    flags: ['cluster'],
    *run(invocation) {
      const { process } = invocation;
      const { answers, failures } = yield* askEach(invocation, (etcd) => etcd.call('Defragment', {}));
      for (const { endpoint, took } of answers)
        yield* process.print(`Finished defragmenting etcd member[${endpoint}]. took ${took}\n`);
      for (const { endpoint, took, problem } of failures)
        yield* process.complain(`Failed to defragment etcd member[${endpoint}]. took ${took}. (${problem})\n`);
      if (failures.length > 0) throw new Failure('');
    },
  },
  {
    name: 'alarm list',
    summary: 'Lists the active alarms',
    *run({ etcd, show }) {
      yield* show(alarmOutput(yield* etcd.call('Alarm', {})));
    },
  },
  {
    name: 'alarm disarm',
    summary: 'Ends all alarms',
    *run({ etcd, show }) {
      const { alarms = [] } = yield* etcd.call('Alarm', {});
      for (const alarm of alarms) yield* etcd.call('Alarm', { ...alarm, action: ALARM_ACTIONS.indexOf('deactivate') });
      yield* show(alarmOutput({ alarms }));
    },
  },
  {
    name: 'snapshot save',
    operands: '<filename>',
    summary: 'Saves all keys of one member in a file',
    run: saveSnapshot,
  },
];

interface Asked {
  readonly endpoint: string;
  readonly took: string;
}

/** Asks the given endpoints, or with --cluster all members. */
function* askEach<T>(
  { process, line, etcd }: Invocation,
  ask: (etcd: Connection) => Task<T>,
): Task<{ readonly answers: (Asked & { value: T })[]; readonly failures: (Asked & { problem: string })[] }> {
  const { clock } = process.system;
  const members = line.has('cluster') ? (yield* etcd.call('MemberList', {})).members : undefined;
  const answers: (Asked & { value: T })[] = [];
  const failures: (Asked & { problem: string })[] = [];
  for (const endpoint of members?.flatMap(({ clientURLs = [] }) => clientURLs) ?? etcd.endpoints) {
    const startUs = clock.nowUs;
    const took = (): string =>
      clock.nowUs - startUs < 1_000_000
        ? `${(clock.nowUs - startUs) / 1000}ms`
        : `${(clock.nowUs - startUs) / 1_000_000}s`;
    try {
      answers.push({ endpoint, value: yield* ask(etcd.to(endpoint)), took: took() });
    } catch (error) {
      if (!(error instanceof Failure) || error.exitCode !== EXIT.error) throw error;
      failures.push({ endpoint, problem: error.message, took: took() });
    }
  }
  return { answers, failures };
}

function statusRow(status: Message<'StatusResponse'>): readonly (string | number | boolean)[] {
  const {
    header,
    version = '',
    storageVersion = '',
    dbSize = 1,
    dbSizeInUse = 0,
    raftTerm = 0,
    raftIndex = 0,
    raftAppliedIndex = 0,
  } = status;
  const sizes = [
    sizeText(dbSize),
    sizeText(dbSizeInUse),
    `${100 - Math.floor((dbSizeInUse * 100) / dbSize)}%`,
    sizeText(status.dbSizeQuota),
  ];
  const roles = [status.leader === header?.member_id, status.isLearner ?? false];
  return [
    hexOfId(header?.member_id),
    version,
    storageVersion,
    ...sizes,
    ...roles,
    raftTerm,
    raftIndex,
    raftAppliedIndex,
    status.errors?.join(', ') ?? '',
    '',
    false,
  ];
}

function statusFields(endpoint: string, status: Message<'StatusResponse'>): string {
  const versions = { Version: `"${status.version}"`, StorageVersion: `"${status.storageVersion}"` };
  const sizes = { DBSize: status.dbSize, DBSizeInUse: status.dbSizeInUse, DBSizeQuota: status.dbSizeQuota };
  const raft = {
    Leader: status.leader,
    IsLearner: status.isLearner ?? false,
    RaftIndex: status.raftIndex,
    RaftTerm: status.raftTerm,
  };
  const rest = {
    RaftAppliedIndex: status.raftAppliedIndex,
    Errors: `[${status.errors?.join(' ') ?? ''}]`,
    Endpoint: JSON.stringify(endpoint),
  };
  return `${headerFields(status.header)}${fieldLines({ ...versions, ...sizes, ...raft, ...rest })}\n`;
}

function* checkHealth(invocation: Invocation): Task<void> {
  const { process, line, show } = invocation;
  const { answers, failures } = yield* askEach(invocation, function* (etcd) {
    yield* etcd.call('Range', { key: 'health' });
    const { alarms = [] } = yield* etcd.call('Alarm', {});
    if (alarms.length > 0)
      throw new Failure(`Active Alarm(s): ${alarms.map(({ alarm = 0 }) => `${ALARM_TYPES[alarm]} `).join('')}`);
  });
  const all = [...answers, ...failures].map(({ endpoint, took, ...rest }) => {
    const error = 'problem' in rest ? rest.problem : undefined;
    return { endpoint, health: error === undefined, took, error };
  });
  yield* show({
    simple: answers
      .map(({ endpoint, took }) => `${endpoint} is healthy: successfully committed proposal: took = ${took}\n`)
      .join(''),
    table: {
      titles: ['endpoint', 'health', 'took', 'error'],
      rows: all.map(({ endpoint, health, took, error = '' }) => [endpoint, health, took, error]),
    },
    json: () => JSON.stringify(all),
  });
  for (const { endpoint, problem } of formatOf(line) === 'simple' ? failures : [])
    yield* process.complain(`${endpoint} is unhealthy: failed to commit proposal: ${problem}\n`);
  if (failures.length > 0) throw new Failure('unhealthy cluster');
}

function alarmOutput(response: Message<'AlarmResponse'>): Output {
  return {
    simple: (response.alarms ?? []).map((alarm) => `${alarmText(alarm)}\n`).join(''),
    json: () => jsonOf('AlarmResponse', response),
  };
}

/** Simplified: without a connection the real command waits for ever. This one gives up like the other commands. */
function* saveSnapshot({ process, line, etcd }: Invocation): Task<void> {
  const { files } = process;
  const path = operandOf(line, 'snapshot save expects one argument <filename>');
  const [endpoint, ...others] = etcd.endpoints;
  if (others.length > 0)
    throw new Failure(
      `snapshot must be requested to one selected node, not multiple [${etcd.endpoints.join(' ')}]`,
      EXIT.interrupted,
    );
  const { first, rest } = yield* etcd.stream('Snapshot', {});
  yield* process.complain(logLine(process, 'info', 'fetching snapshot', { endpoint }));
  let content = '';
  for (let chunk: typeof first | undefined = first; chunk !== undefined; chunk = yield* rest.next())
    content += chunk.blob ?? '';
  if (rest.status !== undefined && rest.status.code !== CODES.OK) throw failureOf(rest.status);
  // An older file of this name stays until the new one is complete.
  const part = `${path}.part`;
  const written = files.writeFile(part, content);
  if (written.ok) files.changeMode(part, 0o600);
  const saved = written.ok ? files.rename(part, path) : written;
  if (!saved.ok) {
    files.remove(part);
    const action = written.ok ? `rename ${part} to ${path}` : `open ${part}`;
    throw new Failure(`could not ${action} (${errorText(saved.error).toLowerCase()})`, EXIT.interrupted);
  }
  yield* process.complain(logLine(process, 'info', 'fetched snapshot', { endpoint, size: sizeText(content.length) }));
  yield* process.print(`Snapshot saved at ${path}\nServer version ${first.version}\n`);
}
