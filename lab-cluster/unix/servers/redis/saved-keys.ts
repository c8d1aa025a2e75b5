// Keeps the keys of a Redis server in the files of its folder, so that they survive a restart: a dump, and with
// `appendonly` every write.
// Simplified: both files contain the commands that create the keys. A real dump is binary.
import type { Task } from '../../../base/sim/sim.ts';
import { contentFile } from '../../files/open-regular-file.ts';
import type { Bytes, Process } from '../../program.ts';
import { writeDataFile } from '../data-file.ts';
import { floatText } from './command.ts';
import { keyCommand, runKeyCommand } from './commands.ts';
import { encodeReply, RespReader } from './protocol.ts';
import type { RedisSettings } from './settings.ts';
import { type RedisStore, SortedSet } from './store.ts';

export class SavedKeys {
  readonly #process: Process;
  readonly #settings: RedisSettings;
  readonly #store: RedisStore;
  /** The writes that are in memory, but found no space in the log. */
  #unlogged = '';

  constructor(process: Process, settings: RedisSettings, store: RedisStore) {
    this.#process = process;
    this.#settings = settings;
    this.#store = store;
  }

  *load(): Task<void> {
    const found = this.#process.files.readFile(this.#appends ? this.#logPath : this.#dumpPath);
    if (!found.ok) return;
    const reader = new RespReader(contentFile(found.value));
    for (let words = yield* reader.command(); words !== undefined; words = yield* reader.command()) {
      const command = keyCommand(words[0]?.toUpperCase() ?? '');
      if (command !== undefined) runKeyCommand(this.#store, command, words);
    }
  }

  /**
   * Records a write, with the absolute time at which its key expires. Returns the system's message if the disk is full.
   */
  append(words: readonly Bytes[]): Bytes | undefined {
    if (!this.#appends) return undefined;
    this.#unlogged += encodeReply(words) + this.#expiry(words[1] ?? '');
    return this.flush();
  }

  /** Tries again to log what found no space. Returns the system's message if the disk is still full. */
  flush(): Bytes | undefined {
    if (this.#unlogged === '') return undefined;
    const { files } = this.#process;
    files.makeFolder(this.#logFolder);
    const before = files.readFile(this.#logPath);
    const problem = writeDataFile(this.#process, this.#logPath, (before.ok ? before.value : '') + this.#unlogged);
    if (problem === undefined) this.#unlogged = '';
    return problem;
  }

  /** Returns the system's message if the disk is full. The earlier dump then stays. */
  save(): Bytes | undefined {
    const commands = this.#store.keys.map((key) => encodeReply(creation(this.#store, key)) + this.#expiry(key));
    return writeDataFile(this.#process, this.#dumpPath, commands.join(''));
  }

  /** At its end, a server saves only with a rule for saves. */
  saveAtEnd(): void {
    if (this.#settings.get('save') !== '') this.save();
  }

  #expiry(key: Bytes): Bytes {
    const atMs = this.#store.expiresAtMs(key);
    return atMs === undefined ? '' : encodeReply(['PEXPIREAT', key, String(atMs)]);
  }

  get #appends(): boolean {
    return this.#settings.get('appendonly') === 'yes';
  }

  get #dumpPath(): Bytes {
    return `${this.#settings.get('dir')}/${this.#settings.get('dbfilename')}`;
  }

  get #logFolder(): Bytes {
    return `${this.#settings.get('dir')}/appendonlydir`;
  }

  get #logPath(): Bytes {
    return `${this.#logFolder}/appendonly.aof.1.incr.aof`;
  }
}

function creation(store: RedisStore, key: Bytes): readonly Bytes[] {
  const value = store.get(key) ?? '';
  if (typeof value === 'string') return ['SET', key, value];
  if (Array.isArray(value)) return ['RPUSH', key, ...value];
  if (value instanceof SortedSet)
    return ['ZADD', key, ...value.entries.flatMap(([member, score]) => [floatText(score), member])];
  return value instanceof Map ? ['HSET', key, ...[...value].flat()] : ['SADD', key, ...value];
}
