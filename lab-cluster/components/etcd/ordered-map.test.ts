// Compares ranges of the ordered map with the expected sorted keys.
import { describe, expect, test } from 'vitest';
import { OrderedMap } from './ordered-map.ts';

function keysIn(map: OrderedMap<string>, start = '', end = '\uffff'): string[] {
  const found: string[] = [];
  map.forRange(start, end, (value) => found.push(value));
  return found;
}

describe('an ordered map', () => {
  test('reads ranges in key order after keys were added and deleted', () => {
    const map = new OrderedMap<string>();
    for (const key of ['/b', '/d', '/a', '/c']) map.set(key, key);
    expect(keysIn(map)).toEqual(['/a', '/b', '/c', '/d']);
    map.delete('/b');
    map.set('/0', '/0');
    map.set('/gone', '/gone');
    map.delete('/gone');
    expect(keysIn(map)).toEqual(['/0', '/a', '/c', '/d']);
    expect(keysIn(map, '/a', '/d')).toEqual(['/a', '/c']);
  });

  test('keeps its keys in order while thousands come and go unread', () => {
    const map = new OrderedMap<string>();
    for (const key of ['/b', '/a']) map.set(key, key);
    for (let number = 0; number < 5_000; number++) {
      map.set(`/job-${number}`, `/job-${number}`);
      map.delete(`/job-${number - 1}`);
    }
    expect(keysIn(map)).toEqual(['/a', '/b', '/job-4999']);
  });

  test('contains a key once, with its last value, if it was deleted and added again before a range is read', () => {
    const map = new OrderedMap<string>();
    map.set('/a', 'first');
    map.delete('/a');
    map.set('/a', 'second');
    expect(keysIn(map)).toEqual(['second']);
    expect(map.size).toBe(1);
  });
});

test('reads ranges in order after a large load, while keys are deleted and added again', () => {
  const [map, present] = [new OrderedMap<string>(), new Set<string>()];
  for (let step = 0; step < 4_000; step++) {
    const key = `k${(step * step * 31 + step * 7919) % (step < 600 ? 100_003 : 1_009)}`;
    const gone = step >= 600 && step % 2 === 0 ? [...present][(step * 13) % present.size] : undefined;
    if (gone === undefined) map.set(key, key);
    else map.delete(gone);
    if (gone === undefined) present.add(key);
    else present.delete(gone);
    if (step < 600 || step % 37 !== 0) continue;
    expect(keysIn(map, 'k2', 'k8')).toEqual([...present].filter((each) => each >= 'k2' && each < 'k8').sort());
  }
});
