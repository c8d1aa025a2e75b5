// The configuration of a Redis server: its defaults, its file, its options, and `CONFIG`.
import type { Bytes, Process } from '../../program.ts';
import { isLoopback } from '../../sockets/loopback.ts';
import { type Directive, directivesOf, problemOf, unreadDirectives } from './directives.ts';
import type { Reply } from './protocol.ts';
import { matches } from './store.ts';

const DEFAULTS: Readonly<Record<string, Bytes>> = {
  appendonly: 'no',
  appendfsync: 'everysec',
  bind: '* -::*',
  databases: '16',
  dbfilename: 'dump.rdb',
  dir: '',
  loglevel: 'notice',
  maxclients: '10000',
  maxmemory: '0',
  'maxmemory-policy': 'noeviction',
  port: '6379',
  'protected-mode': 'no',
  replicaof: '',
  requirepass: '',
  save: '3600 1 300 100 60 10000',
  'tcp-keepalive': '300',
  timeout: '0',
};

const SIZES = ['maxmemory'];
const UNITS: Readonly<Record<string, number>> = {
  '': 1,
  b: 1,
  k: 1e3,
  kb: 1024,
  m: 1e6,
  mb: 1024 ** 2,
  g: 1e9,
  gb: 1024 ** 3,
};
const FIXED = ['databases', 'port'];

export class RedisSettings {
  readonly #values = new Map(Object.entries(DEFAULTS));
  readonly #isBefore7: boolean;
  /** Simplified: a Sentinel has its own port and no keys, but watches no server. */
  readonly isSentinel: boolean;
  /** The host and port of each `sentinel monitor`, by its name. */
  readonly monitored = new Map<Bytes, readonly Bytes[]>();

  readonly directives: readonly Directive[];
  /** The configuration file, with the names that the simulation ignores, if it could read the file. */
  readonly file: { readonly path: Bytes; readonly unread: readonly string[] | undefined } | undefined;

  /** The configuration file, then the options: `redis-server /etc/redis.conf --port 7000`. */
  constructor(process: Process) {
    const { argv, files, folder, environment } = process;
    this.isSentinel = argv.includes('--sentinel');
    if (this.isSentinel) this.#values.set('port', '26379');
    this.#isBefore7 = /^[1-6](?:\.|$)/.test(environment.get('REDIS_VERSION') ?? '');
    this.#values.set('dir', folder);
    const [first = ''] = argv.slice(1);
    const file = first.startsWith('-') || first === '' ? undefined : files.readFile(first);
    this.file = file && { path: first, unread: file.ok ? unreadDirectives(file.value) : undefined };
    this.directives = directivesOf(file?.ok === true ? file.value : '', argv.slice(1));
    this.#read(this.directives);
  }

  get(name: string): Bytes {
    return this.#values.get(name) ?? '';
  }

  set(name: string, value: Bytes): void {
    this.#values.set(name, value);
  }

  get port(): number {
    return Number(this.get('port')) || Number(DEFAULTS['port']);
  }

  /** In `bind`, a dash marks an address that may be absent. */
  get isLoopbackOnly(): boolean {
    return this.get('bind')
      .split(/\s+/)
      .every((address) => isLoopback(address.replace(/^-/, '')));
  }

  /** It has a password, or may have users of its own. */
  get hasLogin(): boolean {
    return ['requirepass', 'user', 'aclfile', 'include'].some((name) => this.get(name) !== '');
  }

  /**
   * Before Redis 7, a `bind` setting also ends the protected mode. Simplified: so does any user of the access control
   * list.
   */
  get isProtected(): boolean {
    return (
      this.get('protected-mode') === 'yes' &&
      !this.hasLogin &&
      !(this.#isBefore7 && this.get('bind') !== DEFAULTS['bind'])
    );
  }

  /** Host and port of the leader. */
  get leader(): readonly [Bytes, number] | undefined {
    const [host = '', port] = this.get('replicaof').split(' ');
    return host === '' ? undefined : [host, Number(port) || Number(DEFAULTS['port'])];
  }

  /** `CONFIG GET pattern` and `CONFIG SET name value`. */
  command([action = '', ...words]: readonly Bytes[]): Reply {
    if (action.toUpperCase() === 'GET') {
      return [...this.#values].filter(([name]) => words.some((pattern) => matches(name, pattern.toLowerCase()))).flat();
    }
    if (action.toUpperCase() !== 'SET') return { status: 'OK' };
    for (let at = 0; at < words.length; at += 2) {
      const name = (words[at] ?? '').toLowerCase();
      if (!this.#values.has(name))
        return { error: `ERR Unknown option or number of arguments for CONFIG SET - '${name}'` };
      if (FIXED.includes(name))
        return { error: `ERR CONFIG SET failed (possibly related to argument '${name}') - can't set immutable config` };
      const value = words[at + 1] ?? '';
      const problem = problemOf({ name, values: [value] });
      if (problem !== undefined)
        return { error: `ERR CONFIG SET failed (possibly related to argument '${name}') - ${problem}` };
      this.set(name, sized(name, value));
    }
    return { status: 'OK' };
  }

  #read(directives: readonly Directive[]): void {
    let saves: Bytes[] | undefined;
    for (const { name, values } of directives) {
      const value = values.join(' ');
      if (name === 'sentinel' && values[0] === 'monitor') this.monitored.set(values[1] ?? '', values.slice(2, 4));
      // Each line adds a time and a number of changes. An empty text removes them.
      if (name === 'save') saves = value === '' ? [] : [...(saves ?? []), value];
      else this.set(name, sized(name, value));
    }
    if (saves !== undefined) this.set('save', saves.join(' '));
  }
}

/** `2mb` is 2097152. */
function sized(name: string, value: Bytes): Bytes {
  const [, number, unit = ''] = (SIZES.includes(name) && /^(\d+)([a-z]*)$/i.exec(value)) || [];
  return number === undefined ? value : String(Number(number) * (UNITS[unit.toLowerCase()] ?? 1));
}
