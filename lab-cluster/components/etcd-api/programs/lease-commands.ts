// The commands of etcdctl for leases, and for the locks and elections that build on them.
// Models client/v3/concurrency: each candidate puts a key with its lease, and the oldest key wins.
import type { Task } from '../../../base/sim/sim.ts';
import { finished } from '../../../base/sim/task.ts';
import type { Bytes, Int64, Message } from '../messages.ts';
import { type Command, hexIdOf, type Invocation, operandOf } from './command.ts';
import { badArguments, EXIT, Failure } from './command-line.ts';
import type { Connection } from './connection.ts';
import { jsonOf, jsonValue } from './formats.ts';
import { keysText, prefixRange } from './key-commands.ts';
import { follow, runProgram } from './watch-command.ts';

const LOCK_TTL_SECONDS = 10;
const ELECTION_TTL_SECONDS = 60;
/** The numbers of CREATE and DESCEND. */
const BY_CREATION = 2;
const NEWEST_FIRST = 2;

export const leaseCommands: readonly Command[] = [
  {
    name: 'lease grant',
    operands: '<ttl>',
    summary: 'Creates a lease that ends after this many seconds',
    *run({ line, etcd, show }) {
      const text = operandOf(line, 'lease grant command needs TTL argument');
      if (!/^\d{1,18}$/.test(text))
        throw badArguments(`bad TTL (strconv.ParseInt: parsing ${JSON.stringify(text)}: invalid syntax)`);
      const { header, ID, TTL } = yield* explained(
        'failed to grant lease',
        etcd.call('LeaseGrant', { TTL: Number(text) }),
      );
      yield* show({
        simple: `lease ${hex(ID)} granted with TTL(${TTL}s)\n`,
        json: () => afterHeader(header, `"ID":${ID},"TTL":${TTL},"Error":""`),
      });
    },
  },
  {
    name: 'lease revoke',
    operands: '<leaseID>',
    summary: 'Ends a lease and deletes its keys',
    *run({ line, etcd, show }) {
      const ID = hexIdOf(operandOf(line, 'lease revoke command needs 1 argument'), 'lease');
      const response = yield* explained('failed to revoke lease', etcd.call('LeaseRevoke', { ID }));
      yield* show({ simple: `lease ${hex(ID)} revoked\n`, json: () => jsonOf('HeaderOnly', response) });
    },
  },
  {
    name: 'lease timetolive',
    operands: '<leaseID> [options]',
    summary: 'Prints how long a lease still lasts',
    flags: ['keys'],
    *run({ line, etcd, show }) {
      const ID = hexIdOf(operandOf(line, 'lease timetolive command needs lease ID as argument'), 'lease');
      const {
        header,
        TTL = 0,
        grantedTTL = 0,
        keys = [],
      } = yield* etcd.call('LeaseTimeToLive', { ID, keys: line.has('keys') });
      const attached = line.has('keys') ? `, attached keys([${keys.join(' ')}])` : '';
      const state = TTL < 0 ? 'already expired' : `granted with TTL(${grantedTTL}s), remaining(${TTL}s)${attached}`;
      const list = keys.length === 0 ? 'null' : `[${keys.map((key) => jsonValue('bytes', key)).join(',')}]`;
      yield* show({
        simple: `lease ${hex(ID)} ${state}\n`,
        json: () => afterHeader(header, `"id":${ID},"ttl":${TTL},"granted-ttl":${grantedTTL},"keys":${list}`),
      });
    },
  },
  {
    name: 'lease list',
    summary: 'Lists all leases',
    *run({ etcd, show }) {
      const { header, leases = [] } = yield* etcd.call('LeaseLeases', {});
      const simple = `found ${leases.length} leases\n${leases.map(({ ID }) => `${hex(ID)}\n`).join('')}`;
      yield* show({
        simple,
        json: () => afterHeader(header, `"leases":[${leases.map(({ ID }) => `{"id":${ID}}`).join(',')}]`),
      });
    },
  },
  {
    name: 'lease keep-alive',
    operands: '[options] <leaseID>',
    summary: 'Renews a lease again and again',
    flags: ['once'],
    *run({ process, line, etcd, show }) {
      const ID = hexIdOf(operandOf(line, 'lease keep-alive command needs lease ID as argument'), 'lease');
      for (;;) {
        const { header, TTL } = yield* etcd.call('LeaseKeepAlive', { ID });
        if (TTL === undefined) break;
        yield* show({
          simple: `lease ${hex(ID)} keepalived with TTL(${TTL})\n`,
          json: () => afterHeader(header, `"ID":${ID},"TTL":${TTL}`),
        });
        if (line.has('once')) return;
        yield* process.sleep(renewalMs(TTL));
      }
      if (line.has('once')) throw new Failure('etcdserver: requested lease not found', EXIT.badConnection);
      yield* process.print(`lease ${hex(ID)} expired or revoked.\n`);
    },
  },
  {
    name: 'lock',
    operands: '<lockname> [command]',
    summary: 'Waits for a lock, and holds it until the command ends or Ctrl-C',
    flags: ['ttl='],
    *run(invocation) {
      const { process, line } = invocation;
      const [name, ...command] = line.all;
      if (name === undefined) throw badArguments('lock takes a lock name argument and an optional command to execute');
      yield* hold(
        invocation,
        { name, value: '', ttlSeconds: line.number('ttl', LOCK_TTL_SECONDS) },
        function* ({ key = '', create_revision: revision }) {
          if (command.length > 0)
            return yield* runProgram(
              process,
              command,
              Object.entries({ ETCD_LOCK_KEY: key, ETCD_LOCK_REV: String(revision) }),
            );
          yield* process.print(keysText(line, [{ key }]));
          for (;;) yield* process.pause();
        },
      );
    },
  },
  {
    name: 'elect',
    operands: '<election-name> [proposal]',
    summary: 'Takes part in an election, or with -l prints each new leader',
    flags: ['listen,l'],
    *run(invocation) {
      const { process, line } = invocation;
      const [name, value, ...more] = line.all;
      if (name === undefined || more.length > 0)
        throw badArguments('elect takes one election name argument and an optional proposal argument');
      if (line.has('listen') !== (value === undefined))
        throw badArguments(
          value === undefined ? 'no proposal argument but -l not set' : 'proposal given but -l is set',
        );
      if (value === undefined) return yield* observe(invocation, name);
      yield* hold(invocation, { name, value, ttlSeconds: ELECTION_TTL_SECONDS }, function* (own) {
        yield* process.print(keysText(line, [own]));
        for (;;) yield* process.pause();
      });
    },
  },
];

interface Candidate {
  readonly name: Bytes;
  readonly value: Bytes;
  readonly ttlSeconds: number;
}

/**
 * Renews a lease while a thread waits for its turn and then runs `act`. At the end it revokes the lease, so the next
 * candidate wins at once.
 */
function* hold(
  { process, etcd }: Invocation,
  candidate: Candidate,
  act: (own: Message<'KeyValue'>) => Task<void>,
): Task<void> {
  const { name, value, ttlSeconds } = candidate;
  const { ID = 0 } = yield* etcd.call('LeaseGrant', { TTL: ttlSeconds });
  const key = `${name}/${BigInt(ID).toString(16)}`;
  const revision = (yield* etcd.call('Put', { key, value, lease: ID })).header?.revision ?? 0;
  let failure: unknown;
  const worker = process.fork(
    function* (thread) {
      try {
        yield* awaitTurn(etcd.of(thread), name, revision);
        yield* act({ key, value, create_revision: revision });
      } catch (error) {
        failure = error;
      }
      return 0;
    },
    { isThread: true },
  );
  let isInterrupted = false;
  for (const signal of ['INT', 'TERM'] as const) process.onSignal(signal, () => (isInterrupted = true));
  process.onSignal('CHLD', () => {});
  try {
    while (worker.isRunning && !isInterrupted) {
      if ((yield* etcd.call('LeaseKeepAlive', { ID })).TTL === undefined) throw new Failure('session expired');
      if (worker.isRunning && !isInterrupted) yield* process.sleep(renewalMs(ttlSeconds));
    }
  } finally {
    process.system.kill(worker.pid, 'KILL', process);
  }
  yield* etcd.call('LeaseRevoke', { ID });
  if (failure !== undefined) throw failure;
}

/** Waits until all keys that are older than `revision` are gone. */
function* awaitTurn(etcd: Connection, name: Bytes, revision: number): Task<void> {
  for (;;) {
    const older = {
      ...prefixRange(`${name}/`),
      max_create_revision: revision - 1,
      sort_target: BY_CREATION,
      sort_order: NEWEST_FIRST,
      limit: 1,
    };
    const { header, kvs: [before] = [] } = yield* etcd.call('Range', older);
    if (before === undefined) return;
    yield* awaitChange(etcd, { key: before.key }, header);
  }
}

function* observe({ process, line, etcd }: Invocation, name: Bytes): Task<void> {
  const range = prefixRange(`${name}/`);
  for (let shown: number | undefined; ;) {
    const { header, kvs: [leader] = [] } = yield* etcd.call('Range', { ...range, sort_target: BY_CREATION, limit: 1 });
    if (leader?.mod_revision !== shown) yield* process.print(keysText(line, [leader]));
    shown = leader?.mod_revision;
    yield* awaitChange(etcd, range, header);
  }
}

function awaitChange(etcd: Connection, range: Message<'WatchCreate'>, after: Message<'Header'> = {}): Task<void> {
  return follow(etcd, { ...range, start_revision: (after.revision ?? 0) + 1 }, () => finished('stop'));
}

function renewalMs(ttlSeconds: number): number {
  return Math.ceil((Math.max(2, ttlSeconds) * 1000) / 3);
}

function* explained<T>(what: string, task: Task<T>): Task<T> {
  try {
    return yield* task;
  } catch (error) {
    throw error instanceof Failure ? new Failure(`${what} (${error.message})`) : error;
  }
}

function hex(id: Int64 = 0): string {
  return BigInt(id).toString(16).padStart(16, '0');
}

/** The client's types for leases have the fields of the header as their own. */
function afterHeader(header: Message<'Header'> | undefined, fields: string): Bytes {
  return `${jsonOf('Header', header).slice(0, -1)},${fields}}`;
}
