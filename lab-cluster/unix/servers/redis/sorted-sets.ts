// The commands of Redis for sorted sets: members with scores, as for the ranking of a game.
import type { Bytes } from '../../program.ts';
import { between, type Commands, float, floatText, read, whole, write } from './command.ts';
import type { Reply } from './protocol.ts';
import { CommandError, type RedisStore, type Scored, type SortedSet } from './store.ts';

export const sortedSetCommands: Commands = {
  ZCARD: read(1, 1, (store, [key = '']) => store.sortedSet(key).size),
  ZSCORE: read(2, 2, (store, [key = '', member = '']) => scoreText(store.sortedSet(key), member)),
  ZMSCORE: read(2, undefined, (store, [key = '', ...members]) =>
    members.map((member) => scoreText(store.sortedSet(key), member)),
  ),
  ZRANK: read(2, 2, (store, [key = '', member = '']) => rank(store.sortedSet(key).entries, member)),
  ZREVRANK: read(2, 2, (store, [key = '', member = '']) => rank(store.sortedSet(key).entries.toReversed(), member)),
  ZCOUNT: read(
    3,
    3,
    (store, [key = '', least = '', most = '']) => byScore(store.sortedSet(key).entries, least, most).length,
  ),
  ZRANGE: read(3, undefined, range),
  ZREVRANGE: read(3, 4, (store, [key = '', start = '', end = '', ...options]) =>
    range(store, [key, start, end, 'REV', ...options]),
  ),
  ZRANGEBYSCORE: read(3, undefined, (store, [key = '', least = '', most = '', ...options]) =>
    range(store, [key, least, most, 'BYSCORE', ...options]),
  ),
  ZREVRANGEBYSCORE: read(3, undefined, (store, [key = '', most = '', least = '', ...options]) =>
    range(store, [key, most, least, 'BYSCORE', 'REV', ...options]),
  ),
  ZADD: write(3, undefined, add),
  ZINCRBY: write(3, 3, (store, [key = '', by = '', member = '']) => {
    const set = store.sortedSet(key);
    const score = (set.score(member) ?? 0) + float(by);
    set.set(member, score);
    store.keep(key, set);
    return floatText(score);
  }),
  ZREM: write(2, undefined, (store, [key = '', ...members]) => remove(store, key, members)),
  ZREMRANGEBYRANK: write(3, 3, (store, [key = '', start = '', end = '']) =>
    remove(
      store,
      key,
      between(store.sortedSet(key).entries, start, end).map(([member]) => member),
    ),
  ),
  ZREMRANGEBYSCORE: write(3, 3, (store, [key = '', least = '', most = '']) =>
    remove(
      store,
      key,
      byScore(store.sortedSet(key).entries, least, most).map(([member]) => member),
    ),
  ),
  ZPOPMIN: write(1, 2, (store, [key = '', count = '1']) =>
    take(store, key, store.sortedSet(key).entries.slice(0, whole(count))),
  ),
  ZPOPMAX: write(1, 2, (store, [key = '', count = '1']) =>
    take(store, key, store.sortedSet(key).entries.toReversed().slice(0, whole(count))),
  ),
};

/** ZADD key [NX | XX] [CH] [INCR] score member … */
function add(store: RedisStore, [key = '', ...words]: readonly Bytes[]): Reply {
  const first = words.findIndex((word) => !/^(?:nx|xx|gt|lt|ch|incr)$/i.test(word));
  const options = words.slice(0, first).map((word) => word.toUpperCase());
  const pairs = words.slice(first);
  if (pairs.length % 2 !== 0) throw new CommandError('ERR syntax error');
  const set = store.sortedSet(key);
  const scores = pairs.flatMap((word, at) => (at % 2 === 0 ? [[pairs[at + 1] ?? '', float(word)] as const] : []));
  let [added, changed] = [0, 0];
  for (const [member, given] of scores) {
    const before = set.score(member);
    const score = options.includes('INCR') ? given + (before ?? 0) : given;
    if (options.includes(before === undefined ? 'XX' : 'NX')) continue;
    if (
      before !== undefined &&
      ((options.includes('GT') && score <= before) || (options.includes('LT') && score >= before))
    )
      continue;
    if (before === undefined) added++;
    else if (before !== score) changed++;
    set.set(member, score);
  }
  store.keep(key, set);
  if (options.includes('INCR')) return scoreText(set, scores[0]?.[0] ?? '');
  return options.includes('CH') ? added + changed : added;
}

/** ZRANGE key start stop [BYSCORE] [REV] [LIMIT offset count] [WITHSCORES] */
function range(store: RedisStore, [key = '', start = '', end = '', ...words]: readonly Bytes[]): Reply {
  const options = words.map((word) => word.toUpperCase());
  const { entries } = store.sortedSet(key);
  const isDown = options.includes('REV');
  const ordered = isDown ? entries.toReversed() : entries;
  const scores = isDown ? ([end, start] as const) : ([start, end] as const);
  let found = options.includes('BYSCORE') ? byScore(ordered, ...scores) : between(ordered, start, end);
  const limit = options.indexOf('LIMIT');
  if (limit >= 0) {
    const [offset, count] = [whole(options[limit + 1] ?? ''), whole(options[limit + 2] ?? '')];
    found = found.slice(offset, count < 0 ? undefined : offset + count);
  }
  return options.includes('WITHSCORES') ? pairsOf(found) : found.map(([member]) => member);
}

function pairsOf(entries: readonly Scored[]): Reply {
  return entries.flatMap(([member, score]) => [member, floatText(score)]);
}

/** `(5` excludes the score itself. */
function byScore(entries: readonly Scored[], least: Bytes, most: Bytes): readonly Scored[] {
  const limit = (text: Bytes): number => {
    try {
      return float(text.replace(/^\(/, ''));
    } catch {
      throw new CommandError('ERR min or max is not a float');
    }
  };
  const [low, high] = [limit(least), limit(most)];
  return entries.filter(
    ([, score]) =>
      (least.startsWith('(') ? score > low : score >= low) && (most.startsWith('(') ? score < high : score <= high),
  );
}

function rank(entries: readonly Scored[], member: Bytes): number | undefined {
  const at = entries.findIndex(([each]) => each === member);
  return at < 0 ? undefined : at;
}

function scoreText(set: SortedSet, member: Bytes): Bytes | undefined {
  const score = set.score(member);
  return score === undefined ? undefined : floatText(score);
}

function remove(store: RedisStore, key: Bytes, members: readonly Bytes[]): number {
  const set = store.sortedSet(key);
  const count = members.filter((member) => set.delete(member)).length;
  store.keep(key, set);
  return count;
}

function take(store: RedisStore, key: Bytes, entries: readonly Scored[]): Reply {
  remove(
    store,
    key,
    entries.map(([member]) => member),
  );
  return pairsOf(entries);
}
