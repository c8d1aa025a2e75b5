// redis-server: keeps keys in memory. A replica passes reads on to its leader, so that both have the same keys.
import type { Task } from '../../../base/sim/sim.ts';
import { Signal as Wakeup } from '../../../base/sim/task.ts';
import type { Connection } from '../../network.ts';
import type { Bytes, Process } from '../../program.ts';
import { withDeadline } from '../../sockets/deadline.ts';
import { openConnection } from '../../sockets/descriptors.ts';
import { resolveHost } from '../../sockets/resolver.ts';
import { serveConnections } from '../../sockets/serve-connections.ts';
import { defineServer } from '../../tool.ts';
import { refusedLogin } from '../database-faults.ts';
import { Channels } from './channels.ts';
import { keyCommand, runKeyCommand } from './commands.ts';
import { missingCommand } from './missing-commands.ts';
import { encodeReply, OK, type Reply, RespReader } from './protocol.ts';
import { refusalOf } from './refusals.ts';
import { SavedKeys } from './saved-keys.ts';
import { RedisSettings } from './settings.ts';
import { encodingOf, memoryOf, RedisStore } from './store.ts';

const VERSION = '8.2.1';
/** Simplified: without the four repairs that the real message goes on to list. */
const PROTECTED =
  'DENIED Redis is running in protected mode because protected mode is enabled and no password is set for the default user. In this mode connections are only accepted from the loopback interface.';

export const redis = defineServer({
  names: ['redis-server'],
  folder: '/usr/local/bin',
  *run(process) {
    if (/^(?:-v|--version)$/.test(process.argv[1] ?? '')) {
      // Simplified: without the number of the build.
      yield* process.print(`Redis server v=${versionOf(process)} sha=00000000:0 malloc=jemalloc-5.3.0 bits=64\n`);
      return 0;
    }
    const settings = new RedisSettings(process);
    const refusal = refusalOf(process, settings, versionOf(process));
    if (settings.file !== undefined) {
      const { path, unread } = settings.file;
      // The ignored directives could not have prevented a refusal.
      process.record({ type: 'directives', file: path, names: unread && refusal !== undefined ? [] : unread });
    }
    if (refusal !== undefined) {
      yield* process.complain(refusal);
      return 1;
    }
    const server = new RedisServer(process, settings);
    yield* server.saved.load();
    const code = yield* serveConnections(process, {
      ports: [settings.port],
      loopbackPorts: settings.isLoopbackOnly ? [settings.port] : [],
      serve: (worker, connection) => server.serve(worker, connection),
      inUse: (port) =>
        `# Warning: Could not create server TCP listening socket *:${port}: bind: Address already in use\n`,
    });
    if (code === 0) server.saved.saveAtEnd();
    return code;
  },
});

function versionOf({ environment }: Process): Bytes {
  return environment.get('REDIS_VERSION') ?? VERSION;
}

const WRONG_LOGIN = 'WRONGPASS invalid username-password pair or user is disabled.';
const NEEDLESS_PASSWORD =
  'ERR AUTH <password> called without any password configured for the default user. Are you sure your configuration is correct?';

interface Client {
  readonly connection: Connection;
  hasPassword?: true;
  isKnown: boolean;
  /** The commands since MULTI. */
  queued: (readonly Bytes[])[] | undefined;
}

/** BLPOP and its relatives: the commands that they try again and again. Undefined: another command. */
function blockingAttempts(name: Bytes, words: readonly Bytes[]): readonly (readonly Bytes[])[] | undefined {
  const rest = words.slice(0, -1);
  if (/^B(?:[LR]POP|ZPOPM(?:IN|AX))$/.test(name)) return rest.map((key) => [name.slice(1), key]);
  return name === 'BRPOPLPUSH' || name === 'BLMOVE' ? [[name.slice(1), ...rest]] : undefined;
}

/** BLPOP waits for several keys, so its answer begins with the key. */
function attemptsKey([name = '', key = '']: readonly Bytes[], reply: Reply): Reply {
  return /^[LR]POP$/.test(name) && typeof reply === 'string' ? [key, reply] : reply;
}

class RedisServer {
  readonly #store: RedisStore;
  readonly saved: SavedKeys;
  readonly #settings: RedisSettings;
  readonly #process: Process;
  readonly #channels = new Channels();
  /** Clients that wait for an element of a list try again. */
  readonly #written = new Wakeup();
  #commands = 0;

  constructor(process: Process, settings: RedisSettings) {
    this.#process = process;
    this.#settings = settings;
    this.#store = new RedisStore(process.system.clock);
    this.saved = new SavedKeys(process, settings, this.#store);
  }

  *serve(worker: Process, connection: Connection): Task<void> {
    if (this.#settings.isProtected && !connection.remote.startsWith('127.')) {
      connection.carries?.onFault({ type: 'login', product: 'Redis', user: '', reason: 'protected mode' });
      yield* connection.write(encodeReply({ error: PROTECTED }));
      return;
    }
    const reader = new RespReader(connection);
    const client: Client = { connection, isKnown: this.#settings.get('requirepass') === '', queued: undefined };
    for (;;) {
      const words = yield* reader.command();
      // A header of HTTP: a web page may have made a browser send it.
      if (words === undefined || /^(?:host:|post)$/i.test(words[0] ?? '')) break;
      if ((words[0] ?? '') === '') continue;
      yield* worker.work(2);
      this.#commands++;
      const replies = yield* this.#reply(worker, client, words);
      if (!(yield* connection.write(replies.map(encodeReply).join(''))).ok || words[0]?.toUpperCase() === 'QUIT') break;
    }
    this.#channels.leave(connection);
  }

  *#reply(worker: Process, client: Client, words: readonly Bytes[]): Task<readonly Reply[]> {
    const [name = '', ...values] = words;
    const command = name.toUpperCase();
    if (command === 'AUTH') return [this.#authenticate(client, values)];
    noteLogin(client);
    if (!client.isKnown) return [{ error: 'NOAUTH Authentication required.' }];
    const subscribed = this.#channels.change(client.connection, command, values);
    if (subscribed !== undefined) return subscribed;
    if (this.#channels.isListening(client.connection) && command !== 'PING' && command !== 'QUIT') {
      const allowed = '(P|S)SUBSCRIBE / (P|S)UNSUBSCRIBE / PING / QUIT / RESET are allowed in this context';
      return [{ error: `ERR Can't execute '${name.toLowerCase()}': only ${allowed}` }];
    }
    if (command === 'MULTI') {
      if (client.queued !== undefined) return [{ error: 'ERR MULTI calls can not be nested' }];
      client.queued = [];
      return [OK];
    }
    if (command === 'EXEC' || command === 'DISCARD') return [yield* this.#endTransaction(worker, client, command)];
    if (client.queued === undefined) return [yield* this.#answer(worker, command, words)];
    client.queued.push(words);
    return [{ status: 'QUEUED' }];
  }

  /** Simplified: there is only the default user, whatever name the client gives. */
  #authenticate(client: Client, values: readonly Bytes[]): Reply {
    const password = this.#settings.get('requirepass');
    if (password === '') {
      if (this.#settings.hasLogin) return OK;
      if (values.length > 1) return values[0] === 'default' ? OK : { error: WRONG_LOGIN };
      // The next command withdraws this fault, because some clients carry on.
      client.connection.carries?.onFault({ type: 'login', product: 'Redis', user: '', reason: 'needless password' });
      return { error: NEEDLESS_PASSWORD };
    }
    client.isKnown = values.at(-1) === password;
    client.hasPassword = true;
    noteLogin(client);
    return client.isKnown ? OK : { error: WRONG_LOGIN };
  }

  *#endTransaction(worker: Process, client: Client, command: 'DISCARD' | 'EXEC'): Task<Reply> {
    const { queued } = client;
    client.queued = undefined;
    if (queued === undefined) return { error: `ERR ${command} without MULTI` };
    if (command === 'DISCARD') return OK;
    const replies: Reply[] = [];
    for (const words of queued) replies.push(yield* this.#answer(worker, words[0]?.toUpperCase() ?? '', words));
    return replies;
  }

  *#answer(worker: Process, name: Bytes, words: readonly Bytes[]): Task<Reply> {
    if (name === 'PUBLISH') return yield* this.#channels.publish(words[1] ?? '', words[2] ?? '');
    const attempts = blockingAttempts(name, words.slice(1));
    if (attempts !== undefined) return yield* this.#waitFor(worker, attempts, Number(words.at(-1)));
    const command = keyCommand(name);
    if (command === undefined || this.#settings.isSentinel) return this.#serverCommand(words);
    const { leader } = this.#settings;
    if (leader === undefined) {
      return command.writes === true ? this.#write(command, words) : runKeyCommand(this.#store, command, words);
    }
    if (command.writes === true) return { error: "READONLY You can't write against a read only replica." };
    return yield* this.#askLeader(worker, leader, words);
  }

  /**
   * Simplified: the first write that finds the disk full gets the error too. A real server confirms it, and refuses
   * only later ones.
   */
  #write(command: Parameters<typeof runKeyCommand>[1], words: readonly Bytes[]): Reply {
    const refusal = (problem: Bytes): Reply => ({ error: `MISCONF Errors writing to the AOF file: ${problem}` });
    const earlier = this.saved.flush();
    if (earlier !== undefined) return refusal(earlier);
    const reply = runKeyCommand(this.#store, command, words);
    const problem = this.saved.append(words);
    this.#written.wake();
    return problem === undefined ? reply : refusal(problem);
  }

  /** Repeats the commands until one of them finds something. 0 seconds: without end. */
  *#waitFor(worker: Process, attempts: readonly (readonly Bytes[])[], seconds: number): Task<Reply> {
    if (!(seconds >= 0)) return { error: 'ERR timeout is not a float or out of range' };
    const { system } = worker;
    const endUs = seconds === 0 ? Number.POSITIVE_INFINITY : system.clock.nowUs + seconds * 1_000_000;
    for (;;) {
      for (const words of attempts) {
        const reply = yield* this.#answer(worker, words[0] ?? '', words);
        if (reply !== undefined) return attemptsKey(words, reply);
      }
      const leftMs = (endUs - system.clock.nowUs) / 1000;
      if (leftMs <= 0) return undefined;
      yield* withDeadline(system, Number.isFinite(leftMs) ? leftMs : undefined, this.#written.wait());
    }
  }

  /** Simplified: a replica has no copy of the keys, but asks its leader for each of them. */
  *#askLeader(worker: Process, [host, port]: readonly [Bytes, number], words: readonly Bytes[]): Task<Reply> {
    const down: Reply = { error: "MASTERDOWN Link with MASTER is down and replica-serve-stale-data is set to 'no'." };
    const found = yield* resolveHost(worker, host);
    const opened = found.ok ? yield* openConnection(worker, found.address, port) : undefined;
    if (opened?.ok !== true) return down;
    const { connection, close } = opened.value;
    const reader = new RespReader(connection);
    const password = this.#settings.get('masterauth') || this.#settings.get('primaryauth');
    if (password !== '') {
      yield* connection.write(encodeReply(['AUTH', password]));
      yield* reader.reply();
    }
    yield* connection.write(encodeReply(words));
    const answer = yield* reader.reply();
    close();
    return answer === undefined ? down : answer.reply;
  }

  #serverCommand([typed = '', ...values]: readonly Bytes[]): Reply {
    const name = typed.toUpperCase();
    const [first = '', second = ''] = values;
    const { leader, isSentinel, monitored } = this.#settings;
    if (isSentinel && name === 'SENTINEL' && first.toLowerCase() === 'get-master-addr-by-name')
      return monitored.get(second);
    switch (name) {
      case 'PING':
        return values.length === 0 ? { status: 'PONG' } : first;
      case 'ECHO':
        return first;
      case 'ROLE':
        return leader === undefined ? ['master', 0, []] : ['slave', leader[0], leader[1], 'connected', 0];
      case 'REPLICAOF':
      case 'SLAVEOF':
        this.#settings.set('replicaof', first.toUpperCase() === 'NO' ? '' : `${first} ${second}`);
        return OK;
      case 'INFO':
        return this.#info(first.toLowerCase());
      case 'TIME': {
        const { clock } = this.#process.system;
        const us = clock.calendar.dateUs(clock.nowUs);
        return [String(Math.floor(us / 1_000_000)), String(us % 1_000_000)];
      }
      case 'CONFIG':
        return this.#settings.command(values);
      case 'SAVE':
        return this.saved.save() === undefined ? OK : { error: 'ERR' };
      case 'MEMORY':
        return first.toUpperCase() === 'USAGE' ? memoryOf(this.#store.get(second)) : OK;
      case 'OBJECT':
        return first.toUpperCase() === 'ENCODING' ? encodingOf(this.#store.get(second)) : 0;
      case 'CLIENT':
        return first.toUpperCase() === 'LIST' ? this.#clientList : OK;
      case 'SELECT':
      case 'QUIT':
        return OK;
      case 'BGSAVE':
        // Simplified: a real server finds a full disk only after its answer, and reports it in its log and to later
        // writes.
        return this.saved.save() === undefined ? { status: 'Background saving started' } : { error: 'ERR' };
      case 'PUBSUB':
        return first.toUpperCase() === 'CHANNELS' ? this.#channels.names : [];
      case 'COMMAND':
        return [];
      case 'SHUTDOWN':
        this.#process.system.kill(this.#process.pid, 'TERM', this.#process);
        return undefined;
      default:
        return (
          (isSentinel ? undefined : missingCommand(name)) ?? {
            error: `ERR unknown command '${typed}', with args beginning with: ${values.map((value) => `'${value}' `).join('')}`,
          }
        );
    }
  }

  get #clientList(): Bytes {
    const { sockets } = this.#process.system.network;
    const own = sockets.filter(
      ({ state, local }) => state === 'ESTABLISHED' && local.endsWith(`:${this.#settings.port}`),
    );
    return own
      .map(
        ({ remote, local }, index) =>
          `id=${index + 1} addr=${remote} laddr=${local} name= db=0 cmd=client|list user=default\n`,
      )
      .join('');
  }

  #info(section: Bytes): Bytes {
    const { clock, network, memory } = this.#process.system;
    const { leader, port } = this.#settings;
    const sections: Readonly<Record<string, readonly string[]>> = {
      Server: [
        `redis_version:${versionOf(this.#process)}`,
        'redis_mode:standalone',
        `process_id:${this.#process.pid}`,
        `tcp_port:${port}`,
        `uptime_in_seconds:${Math.floor(clock.nowUs / 1_000_000)}`,
      ],
      Clients: [
        `connected_clients:${network.sockets.filter(({ state, local }) => state === 'ESTABLISHED' && local.endsWith(`:${port}`)).length}`,
      ],
      Memory: [
        `used_memory:${memory.usedBytes}`,
        `used_memory_human:${(memory.usedBytes / 1024 ** 2).toFixed(2)}M`,
        `maxmemory:${this.#settings.get('maxmemory')}`,
        `maxmemory_policy:${this.#settings.get('maxmemory-policy')}`,
      ],
      Stats: [`total_commands_processed:${this.#commands}`],
      Replication:
        leader === undefined
          ? ['role:master', 'connected_slaves:0']
          : ['role:slave', `master_host:${leader[0]}`, `master_port:${leader[1]}`, 'master_link_status:up'],
      Keyspace:
        this.#store.keys.length === 0
          ? []
          : [
              `db0:keys=${this.#store.keys.length},expires=${this.#store.keys.filter((key) => this.#store.remainingMs(key) >= 0).length},avg_ttl=0`,
            ],
    };
    const shown = Object.entries(sections).filter(([name]) => section === '' || name.toLowerCase() === section);
    return shown.map(([name, lines]) => `# ${name}\r\n${lines.map((line) => `${line}\r\n`).join('')}`).join('\r\n');
  }
}

function noteLogin({ connection, isKnown, hasPassword }: Client): void {
  connection.carries?.onFault(
    isKnown ? undefined : refusedLogin('Redis', '', { isKnown: true, hasPassword: hasPassword === true }),
  );
}
