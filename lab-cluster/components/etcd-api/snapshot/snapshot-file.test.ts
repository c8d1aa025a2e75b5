// Tests snapshot files: their pages, the history of keys in them, damage, and the data with which a restored member
// begins.
import { describe, expect, test } from 'vitest';
import { markText, readMark } from '../data-folder.ts';
import { keyBytes, storedKey } from '../stored-values.ts';
import { encode } from '../wire.ts';
import { type Entry, readBolt, writeBolt } from './bolt.ts';
import { savedDataOf } from './saved-snapshot.ts';
import { hashOf, hashProblem, readSnapshot, type SnapshotContent, writeDatabase } from './snapshot-file.ts';

const PAGE = 4096;
const entries = (count: number, bytes: number): Entry[] =>
  Array.from({ length: count }, (_, at) => [String(at).padStart(bytes, '0'), `value ${at}`]);
const changed = (file: string, at: number, bytes: string): string =>
  file.slice(0, at) + bytes + file.slice(at + bytes.length);

describe('a database', () => {
  // Three pages come first, and the list of buckets last.
  test.each([
    [0, 1, 5],
    [2, 2017, 5],
    [3, 2018, 6],
    [4, 997, 5],
    [4, 1400, 7],
    [16, 1500, 19],
  ])('with %d keys of %d bytes has %d pages, and is read back', (count, bytes, pages) => {
    const buckets = new Map([['b', entries(count, bytes)]]);
    expect(readBolt(writeBolt(buckets))).toEqual({ buckets, sizeBytes: pages * PAGE });
  });

  const buckets = new Map([['b', entries(1, 1)]]);
  const file = writeBolt(buckets);

  test.each([0, 1])('survives damage to its meta page %d', (page) => {
    expect(readBolt(changed(file, page * PAGE + 32, '\x09')).buckets).toEqual(buckets);
  });

  test.each([
    [changed(changed(file, 16, 'x'), PAGE + 16, 'x'), 'invalid database'],
    [file.slice(0, -1), 'unexpected end of a page'],
    [changed(file, 3 * PAGE, '\x04'), 'page 3: unexpected page id'],
    [changed(file, 3 * PAGE + 8, '\x10'), 'page 3: invalid type'],
    ...[1, 4, 5].map((id) => [
      changed(file, 4 * PAGE + 33, String.fromCharCode(id)),
      `page ${id}: out of bounds, or multiple references`,
    ]),
  ])('with damage %# is rejected', (damaged = '', problem) => {
    expect(() => readBolt(damaged)).toThrow(problem);
  });
});

describe('a snapshot', () => {
  const version = (key: string, revision: number) => ({
    key,
    value: 'v',
    mod_revision: revision,
    create_revision: 2,
    version: 3,
  });
  const place = (revision: number, sub = 0): string =>
    `\0\0\0\0\0\0\0${String.fromCharCode(revision)}_\0\0\0\0\0\0\0${String.fromCharCode(sub)}`;

  test.each([
    [4, []],
    [9, [`${place(9)}t`]],
  ])('at revision %d keeps its keys in the order of their revisions', (revision, more) => {
    const leases = [2, 256].map((ID) => ({ ID, TTL: 60 }));
    const [a, b, c] = [version('a', 4), version('b', 3), version('c', 4)];
    const file = writeDatabase({ revision, keys: [a, b, c], leases: leases.toReversed(), foreignKeys: ['y', 'x'] });
    expect(readSnapshot(file)).toEqual({ revision, keys: [b, a, c], leases, foreignKeys: ['x', 'y'] });
    const places = readBolt(file).buckets.get('key') ?? [];
    expect(places.map(([key]) => key)).toEqual([place(3), place(4), place(4, 1), ...more]);
  });

  test('of a real etcd has a history, of which only the newest versions count', () => {
    const entry = (key: string, revision: number, end = ''): Entry => [
      place(revision) + end,
      encode('KeyValue', version(key, revision)),
    ];
    const file = writeBolt(new Map([['key', [entry('a', 2), entry('b', 3), entry('a', 4), entry('b', 5, 't')]]]));
    expect(readSnapshot(file)).toEqual({ revision: 5, keys: [version('a', 4)], leases: [], foreignKeys: undefined });
  });

  test.each([
    ['other', 'a', 'the database has no bucket "key"'],
    ['key', place(2).slice(0, -1), 'cannot parse revision key'],
    ['key', place(2).replace('_', '-'), 'cannot parse revision key'],
    ['key', `\x01${place(2).slice(1)}`, 'cannot parse revision key'],
  ])('with the bucket %s and the key %j is rejected', (bucket, key, problem) => {
    expect(() => readSnapshot(writeBolt(new Map([[bucket, [[key, '']]]])))).toThrow(problem);
  });

  test('ends with its SHA-256', () => {
    expect(hashOf('').slice(0, 4)).toBe('\xe3\xb0\xc4\x42');
    const sector = 'x'.repeat(512);
    expect([sector + hashOf(sector), sector].map(hashProblem)).toEqual([
      undefined,
      'snapshot missing hash but --skip-hash-check=false',
    ]);
  });
});

describe('a restored member', () => {
  const identity = { rng: { uuid: () => 'new-uid' }, clock: { timestamp: '2026-01-01T00:00:00Z' } };
  const restored = (content: Partial<SnapshotContent>) =>
    savedDataOf({ revision: 9, keys: [], leases: [], foreignKeys: [], ...content }, identity);

  test('keeps only the leases that the file has', () => {
    const keys = [
      { key: 'a', value: '1', mod_revision: 5, create_revision: 2, version: 3, lease: 7 },
      { key: 'b', mod_revision: 4, lease: 8 },
    ];
    expect(restored({ keys, leases: [{ ID: 7, TTL: 30 }] })).toEqual({
      ...{ revision: 9, term: 1, index: 1, whole: true, leases: { lastId: 0, leases: [{ id: 7, ttlSeconds: 30 }] } },
      keys: [
        { key: 'a', value: '1', modRevision: 5, createRevision: 2, version: 3, lease: 7 },
        { key: 'b', value: '', modRevision: 4, createRevision: 4, version: 1, lease: 0 },
      ],
    });
  });

  const key = '/registry/configmaps/default/c';
  const metadata = { name: 'c', namespace: 'default' };
  const value = JSON.stringify({ apiVersion: 'v1', kind: 'ConfigMap', metadata });
  const created = { uid: 'new-uid', creationTimestamp: '2026-01-01T00:00:00Z' };

  test.each([
    ['an object from the lab', [], { metadata: { ...metadata, resourceVersion: '5' } }],
    ['an object from a real etcd', undefined, { metadata: { ...metadata, resourceVersion: '5', ...created } }],
    ['bytes that the lab had not accepted as an object', [key], value],
  ])('reads %s', (_, foreignKeys, stored) => {
    expect(restored({ keys: [{ key, value, mod_revision: 5 }], foreignKeys }).keys).toMatchObject([{ value: stored }]);
  });
});

test.each([
  ['/registry/gr\xc3\xb6\xc3\x9fe', '/registry/größe'],
  ['/registry/\xff\xc3', '/registry/\udcff\udcc3'],
  ['/other/\xc3\xb6', '/other/\xc3\xb6'],
])('the key %j is stored as %j', (bytes, stored) => {
  expect([storedKey(bytes), keyBytes(stored)]).toEqual([stored, bytes]);
});

test('the mark in a data directory is read back, and other text is no mark', () => {
  const marks = [{ id: 'a' }, { id: 'b', restoredFor: ['etcd-0'] }];
  expect(marks.map(markText).map(readMark)).toEqual(marks);
  expect(['', 'null', '{"id":1}'].map(readMark)).toEqual([undefined, undefined, undefined]);
});
