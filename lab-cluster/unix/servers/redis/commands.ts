// The commands of Redis that read and change keys.
import type { Bytes } from '../../program.ts';
import { type Command, type Commands, float, floatText, read, whole, write } from './command.ts';
import { listCommands } from './lists.ts';
import { OK, type Reply } from './protocol.ts';
import { sortedSetCommands } from './sorted-sets.ts';
import { CommandError, matches, type RedisStore, typeOf } from './store.ts';

const commands: Commands = {
  ...listCommands,
  ...sortedSetCommands,
  GET: read(1, 1, (store, [key = '']) => store.text(key)),
  MGET: read(1, undefined, (store, keys) =>
    keys.map((key) => (typeof store.get(key) === 'string' ? store.text(key) : undefined)),
  ),
  STRLEN: read(1, 1, (store, [key = '']) => store.text(key)?.length ?? 0),
  EXISTS: read(1, undefined, (store, keys) => keys.filter((key) => store.get(key) !== undefined).length),
  TYPE: read(1, 1, (store, [key = '']) => ({ status: typeOf(store.get(key)) })),
  KEYS: read(1, 1, (store, [pattern = '']) => store.keys.filter((key) => matches(key, pattern))),
  SCAN: read(1, undefined, (store, [cursor = '', ...words]) =>
    scan(cursor, words, (pattern, type) =>
      store.keys.filter((key) => matches(key, pattern) && (type === undefined || typeOf(store.get(key)) === type)),
    ),
  ),
  HSCAN: read(2, undefined, (store, [key = '', cursor = '', ...words]) => {
    const [next, fields] = scan(cursor, words, (pattern) =>
      [...store.hash(key).keys()].filter((field) => matches(field, pattern)),
    );
    return [next, fields.flatMap((field) => [field, store.hash(key).get(field)])];
  }),
  SSCAN: read(2, undefined, (store, [key = '', cursor = '', ...words]) =>
    scan(cursor, words, (pattern) => [...store.members(key)].filter((member) => matches(member, pattern))),
  ),
  RANDOMKEY: read(0, 0, (store) => store.keys[0]),
  EXPIRETIME: read(1, 1, (store, [key = '']) => seconds(store.expiresAtMs(key) ?? store.remainingMs(key))),
  GETRANGE: read(3, 3, (store, [key = '', start = '', end = '']) => {
    const text = store.text(key) ?? '';
    return text.slice(whole(start), whole(end) === -1 ? undefined : whole(end) + 1);
  }),
  SINTER: read(1, undefined, (store, [key = '', ...others]) =>
    [...store.members(key)].filter((each) => others.every((other) => store.members(other).has(each))),
  ),
  SUNION: read(1, undefined, (store, keys) => [...new Set(keys.flatMap((key) => [...store.members(key)]))]),
  SDIFF: read(1, undefined, (store, [key = '', ...others]) =>
    [...store.members(key)].filter((each) => !others.some((other) => store.members(other).has(each))),
  ),
  DBSIZE: read(0, 0, (store) => store.keys.length),
  TTL: read(1, 1, (store, [key = '']) => seconds(store.remainingMs(key))),
  PTTL: read(1, 1, (store, [key = '']) => store.remainingMs(key)),
  HGET: read(2, 2, (store, [key = '', field = '']) => store.hash(key).get(field)),
  HMGET: read(2, undefined, (store, [key = '', ...fields]) => fields.map((field) => store.hash(key).get(field))),
  HGETALL: read(1, 1, (store, [key = '']) => [...store.hash(key)].flat()),
  HKEYS: read(1, 1, (store, [key = '']) => [...store.hash(key).keys()]),
  HVALS: read(1, 1, (store, [key = '']) => [...store.hash(key).values()]),
  HLEN: read(1, 1, (store, [key = '']) => store.hash(key).size),
  HEXISTS: read(2, 2, (store, [key = '', field = '']) => Number(store.hash(key).has(field))),
  SMEMBERS: read(1, 1, (store, [key = '']) => [...store.members(key)]),
  SCARD: read(1, 1, (store, [key = '']) => store.members(key).size),
  SISMEMBER: read(2, 2, (store, [key = '', member = '']) => Number(store.members(key).has(member))),

  SET: write(2, undefined, set),
  SETNX: write(2, 2, (store, [key = '', value = '']) =>
    store.get(key) === undefined ? (store.set(key, value), 1) : 0,
  ),
  SETEX: write(3, 3, (store, [key = '', time = '', value = '']) => set(store, [key, value, 'EX', time])),
  MSET: write(2, undefined, (store, words) => {
    for (let at = 0; at < words.length; at += 2) store.set(words[at] ?? '', words[at + 1] ?? '');
    return OK;
  }),
  GETSET: write(2, 2, (store, words) => set(store, [...words, 'GET'])),
  GETDEL: write(1, 1, (store, [key = '']) => {
    const value = store.text(key);
    store.remove(key);
    return value;
  }),
  APPEND: write(2, 2, (store, [key = '', text = '']) => {
    const value = (store.text(key) ?? '') + text;
    store.update(key, value);
    return value.length;
  }),
  INCR: write(1, 1, (store, [key = '']) => add(store, key, 1)),
  DECR: write(1, 1, (store, [key = '']) => add(store, key, -1)),
  INCRBY: write(2, 2, (store, [key = '', by = '']) => add(store, key, whole(by))),
  DECRBY: write(2, 2, (store, [key = '', by = '']) => add(store, key, -whole(by))),
  INCRBYFLOAT: write(2, 2, (store, [key = '', by = '']) => {
    const value = floatText(float(store.text(key) ?? '0') + float(by));
    store.update(key, value);
    return value;
  }),
  PSETEX: write(3, 3, (store, [key = '', time = '', value = '']) => set(store, [key, value, 'PX', time])),
  UNLINK: write(1, undefined, (store, keys) => keys.filter((key) => store.remove(key)).length),
  DEL: write(1, undefined, (store, keys) => keys.filter((key) => store.remove(key)).length),
  EXPIRE: write(2, 3, (store, [key = '', time = '']) => Number(store.expire(key, whole(time) * 1000))),
  PEXPIRE: write(2, 3, (store, [key = '', time = '']) => Number(store.expire(key, whole(time)))),
  EXPIREAT: write(2, 3, (store, [key = '', time = '']) => Number(store.expireAt(key, whole(time) * 1000))),
  PEXPIREAT: write(2, 3, (store, [key = '', time = '']) => Number(store.expireAt(key, whole(time)))),
  PERSIST: write(1, 1, (store, [key = '']) =>
    Number(store.remainingMs(key) >= 0 && store.expire(key, Number.POSITIVE_INFINITY)),
  ),
  RENAME: write(2, 2, (store, [key = '', name = '']) => {
    const value = store.get(key);
    if (value === undefined) throw new CommandError('ERR no such key');
    store.remove(key);
    store.set(name, value);
    return OK;
  }),
  FLUSHALL: write(0, 1, (store) => (store.clear(), OK)),
  FLUSHDB: write(0, 1, (store) => (store.clear(), OK)),
  HSET: write(3, undefined, (store, [key = '', ...words]) => {
    const hash = store.hash(key);
    const before = hash.size;
    for (let at = 0; at < words.length; at += 2) hash.set(words[at] ?? '', words[at + 1] ?? '');
    store.keep(key, hash);
    return hash.size - before;
  }),
  HMSET: write(3, undefined, (store, [key = '', ...words]) => {
    const hash = store.hash(key);
    for (let at = 0; at < words.length; at += 2) hash.set(words[at] ?? '', words[at + 1] ?? '');
    store.keep(key, hash);
    return OK;
  }),
  HSETNX: write(3, 3, (store, [key = '', field = '', value = '']) => {
    const hash = store.hash(key);
    if (hash.has(field)) return 0;
    store.keep(key, hash.set(field, value));
    return 1;
  }),
  HDEL: write(2, undefined, (store, [key = '', ...fields]) => {
    const hash = store.hash(key);
    const count = fields.filter((field) => hash.delete(field)).length;
    store.keep(key, hash);
    return count;
  }),
  HINCRBY: write(3, 3, (store, [key = '', field = '', by = '']) => {
    const hash = store.hash(key);
    const value = whole(hash.get(field) ?? '0') + whole(by);
    store.keep(key, hash.set(field, String(value)));
    return value;
  }),
  SADD: write(2, undefined, (store, [key = '', ...members]) => {
    const set = store.members(key);
    const before = set.size;
    for (const member of members) set.add(member);
    store.keep(key, set);
    return set.size - before;
  }),
  SPOP: write(1, 1, (store, [key = '']) => {
    const members = store.members(key);
    const [first] = members;
    if (first !== undefined) members.delete(first);
    store.keep(key, members);
    return first;
  }),
  SREM: write(2, undefined, (store, [key = '', ...members]) => {
    const set = store.members(key);
    const count = members.filter((member) => set.delete(member)).length;
    store.keep(key, set);
    return count;
  }),
};

/** Undefined: not a command on keys. */
export function keyCommand(name: Bytes): Command | undefined {
  return Object.hasOwn(commands, name) ? commands[name] : undefined;
}

export function runKeyCommand(store: RedisStore, command: Command, [name = '', ...words]: readonly Bytes[]): Reply {
  const [least, most = Number.POSITIVE_INFINITY] = command.count;
  if (words.length < least || words.length > most)
    return { error: `ERR wrong number of arguments for '${name.toLowerCase()}' command` };
  try {
    return command.run(store, words);
  } catch (error) {
    if (error instanceof CommandError) return { error: error.message };
    throw error;
  }
}

/** SET key value [NX | XX] [GET] [EX seconds | PX milliseconds | KEEPTTL] */
function set(store: RedisStore, [key = '', value = '', ...words]: readonly Bytes[]): Reply {
  const options = words.map((word) => word.toUpperCase());
  const unknown = options.find(
    (word, index) => !/^(?:NX|XX|GET|EX|PX|KEEPTTL)$/.test(word) && !/^[EP]X$/.test(options[index - 1] ?? ''),
  );
  if (unknown !== undefined) throw new CommandError('ERR syntax error');
  const before = options.includes('GET') ? store.text(key) : undefined;
  const exists = store.get(key) !== undefined;
  if ((options.includes('NX') && exists) || (options.includes('XX') && !exists)) return before;
  if (options.includes('KEEPTTL')) store.update(key, value);
  else store.set(key, value);
  const at = options.findIndex((word) => word === 'EX' || word === 'PX');
  if (at >= 0) store.expire(key, whole(options[at + 1] ?? '') * (options[at] === 'EX' ? 1000 : 1));
  return options.includes('GET') ? before : OK;
}

/** SCAN cursor [MATCH pattern] [COUNT count] [TYPE type]. The cursor is the number of names that the client has got. */
function scan(
  cursor: Bytes,
  words: readonly Bytes[],
  find: (pattern: Bytes, type: Bytes | undefined) => readonly Bytes[],
): readonly [Bytes, readonly Bytes[]] {
  if (!/^\d+$/.test(cursor)) throw new CommandError('ERR invalid cursor');
  const optionOf = (name: string): Bytes | undefined =>
    words[words.findIndex((word) => word.toUpperCase() === name) + 1 || words.length];
  const names = find(optionOf('MATCH') ?? '*', optionOf('TYPE')?.toLowerCase());
  const end = Number(cursor) + whole(optionOf('COUNT') ?? '10');
  return [end < names.length ? String(end) : '0', names.slice(Number(cursor), end)];
}

function add(store: RedisStore, key: Bytes, by: number): number {
  const value = whole(store.text(key) ?? '0') + by;
  store.update(key, String(value));
  return value;
}

function seconds(ms: number): number {
  return ms < 0 ? ms : Math.ceil(ms / 1000);
}
