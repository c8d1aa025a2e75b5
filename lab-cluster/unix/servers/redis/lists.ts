// The commands of Redis for lists.
import type { Bytes } from '../../program.ts';
import { between, type Commands, read, whole, write } from './command.ts';
import { OK } from './protocol.ts';
import { CommandError, type RedisStore } from './store.ts';

type Side = 'LEFT' | 'RIGHT';

export const listCommands: Commands = {
  LLEN: read(1, 1, (store, [key = '']) => store.list(key).length),
  LINDEX: read(2, 2, (store, [key = '', at = '']) => store.list(key).at(whole(at))),
  LRANGE: read(3, 3, (store, [key = '', start = '', end = '']) => between(store.list(key), start, end)),
  LPOS: read(2, 2, (store, [key = '', value = '']) => {
    const at = store.list(key).indexOf(value);
    return at < 0 ? undefined : at;
  }),
  LPUSH: write(2, undefined, (store, [key = '', ...values]) =>
    changeList(store, key, (list) => list.unshift(...values.reverse())),
  ),
  RPUSH: write(2, undefined, (store, [key = '', ...values]) => changeList(store, key, (list) => list.push(...values))),
  LPUSHX: write(2, undefined, (store, [key = '', ...values]) =>
    store.get(key) === undefined ? 0 : changeList(store, key, (list) => list.unshift(...values.reverse())),
  ),
  RPUSHX: write(2, undefined, (store, [key = '', ...values]) =>
    store.get(key) === undefined ? 0 : changeList(store, key, (list) => list.push(...values)),
  ),
  LPOP: write(1, 2, (store, [key = '', count]) => pop(store, key, 'LEFT', count)),
  RPOP: write(1, 2, (store, [key = '', count]) => pop(store, key, 'RIGHT', count)),
  RPOPLPUSH: write(2, 2, (store, [from = '', to = '']) => move(store, from, to, ['RIGHT', 'LEFT'])),
  LMOVE: write(4, 4, (store, [from = '', to = '', first = '', second = '']) =>
    move(store, from, to, [sideOf(first), sideOf(second)]),
  ),
  LSET: write(3, 3, (store, [key = '', at = '', value = '']) => {
    if (store.get(key) === undefined) throw new CommandError('ERR no such key');
    return changeList(store, key, (list) => {
      const index = whole(at) < 0 ? list.length + whole(at) : whole(at);
      if (index < 0 || index >= list.length) throw new CommandError('ERR index out of range');
      list[index] = value;
      return OK;
    });
  }),
  LTRIM: write(3, 3, (store, [key = '', start = '', end = '']) => {
    store.keep(key, [...between(store.list(key), start, end)]);
    return OK;
  }),
  LREM: write(3, 3, (store, [key = '', count = '', value = '']) => {
    const list = store.list(key);
    const order = whole(count) < 0 ? [...list.keys()].reverse() : [...list.keys()];
    const removed = new Set(order.filter((at) => list[at] === value).slice(0, Math.abs(whole(count)) || undefined));
    store.keep(
      key,
      list.filter((_, at) => !removed.has(at)),
    );
    return removed.size;
  }),
  LINSERT: write(4, 4, (store, [key = '', place = '', pivot = '', value = '']) =>
    changeList(store, key, (list) => {
      const at = list.indexOf(pivot);
      if (at < 0) return list.length === 0 ? 0 : -1;
      list.splice(place.toUpperCase() === 'BEFORE' ? at : at + 1, 0, value);
      return list.length;
    }),
  ),
};

function changeList<T>(store: RedisStore, key: Bytes, change: (list: Bytes[]) => T): T {
  const list = store.list(key);
  const result = change(list);
  store.keep(key, list);
  return result;
}

/** With a count, the answer is a list. */
function pop(
  store: RedisStore,
  key: Bytes,
  side: Side,
  count: Bytes | undefined,
): Bytes | readonly Bytes[] | undefined {
  return changeList(store, key, (list) => {
    if (count === undefined) return side === 'LEFT' ? list.shift() : list.pop();
    if (list.length === 0) return undefined;
    return side === 'LEFT' ? list.splice(0, whole(count)) : list.splice(-whole(count), whole(count)).reverse();
  });
}

function move(store: RedisStore, from: Bytes, to: Bytes, [first, second]: readonly [Side, Side]): Bytes | undefined {
  const value = changeList(store, from, (list) => (first === 'LEFT' ? list.shift() : list.pop()));
  if (value !== undefined)
    changeList(store, to, (list) => (second === 'LEFT' ? list.unshift(value) : list.push(value)));
  return value;
}

function sideOf(text: Bytes): Side {
  const side = text.toUpperCase();
  if (side !== 'LEFT' && side !== 'RIGHT') throw new CommandError('ERR syntax error');
  return side;
}
