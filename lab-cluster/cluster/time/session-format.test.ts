// Tests that each damaged field of a session file is named, and that values outside JSON survive.
import { expect, test } from 'vitest';
import { RELEASE } from '../../base/release.ts';
import type { ClusterOptions } from '../cluster-types.ts';
import { historyOptionsOf, hostOptionsOf, inputEntry, readSession, type Recording } from './session-format.ts';
import { parseTaggedJson, taggedJson } from './session-json.ts';

const KEY = {
  key: '/registry/pods/a/b',
  value: { kind: 'Pod', metadata: {} },
  createRevision: 2,
  modRevision: 2,
  version: 1,
};
const DELETION = { key: 'k', createRevision: 0, modRevision: 3, version: 0, timeUs: 0 };
const HISTORY = { compactRevision: 2, compactUs: 0, alarms: [], versions: [KEY, DELETION] };
const FILE = {
  ...{ kubelab: 'session', format: 4, release: RELEASE, dateMs: 0, options: {} },
  state: {
    timeUs: 0,
    starts: 1,
    files: { a: '' },
    volumes: [],
    etcd: { revision: 3, term: 0, index: 0, leases: { leases: [] }, keys: [KEY], history: HISTORY },
  },
  bookmarks: [{ name: 'a\nb', timeUs: 0, revision: 1, inputs: 0 }],
  recording: {
    ...{ hash: '0123456789abcdef', end: { eventCount: 0, atUs: 0 } },
    inputs: [
      [0, 0, { type: 'close', stream: 1 }],
      [1, 2, { type: 'packet', order: { service: 'default/web' } }],
    ],
  },
};

function readWith(field: string, value: unknown): ReturnType<typeof readSession> {
  const file = JSON.parse(JSON.stringify(FILE)) as Record<string, unknown>;
  const names = field.split('.');
  const last = names.pop() as string;
  names.reduce((inside, name) => inside[name] as Record<string, unknown>, file)[last] = value;
  return readSession(JSON.stringify(file));
}

test('a valid file is read whole, and its inputs can be written again', () => {
  const { recording, ...head } = readSession(JSON.stringify(FILE));
  const { inputs, ...rest } = recording as Recording;
  expect(head).toEqual({
    release: RELEASE,
    dateMs: 0,
    options: {},
    state: { ...FILE.state, volumes: {} },
    bookmarks: [{ name: 'a b', timeUs: 0, revision: 1, inputs: 0 }],
  });
  expect({ ...rest, inputs: inputs.map(inputEntry) }).toEqual(FILE.recording);
});

test.each([1, 2])('format %i has its bookmarks in the recording, and does not say which files it lacks', (format) => {
  const { bookmarks, ...file } = FILE;
  const state = { ...FILE.state, volumes: undefined };
  const read = readSession(JSON.stringify({ ...file, format, state, recording: { ...FILE.recording, bookmarks } }));
  expect([read.bookmarks.map(({ name }) => name), read.state.lostFiles]).toEqual([['a b'], 'unknown']);
});

test('a bookmark of format 3 has the volumes of the state before it, with its own changes', () => {
  const node = (content: string): string =>
    JSON.stringify([
      ['', 0, 0, 0, 0, 'deleted', ''],
      ['/a', 0o644, 0, 0, 0, 'file', content],
    ]);
  const state = {
    ...FILE.state,
    volumes: undefined,
    files: { 'node/same': node('1'), 'node/changed': node('2'), 'node/gone': node('3') },
  };
  const changes = { ...state, files: { 'node/changed': node('4') }, absentKeys: [], absentFiles: ['node/gone'] };
  const bookmarks = [
    { name: 'a', timeUs: 0, revision: 1, snapshot: { dateMs: 0, state: changes, tooLarge: ['pvc-1'] } },
  ];
  const read = readSession(JSON.stringify({ ...FILE, format: 3, state, tooLarge: [], bookmarks }));
  const { volumes = {}, lostFiles } = read.bookmarks[0]?.snapshot?.state ?? {};
  const contents = Object.entries(volumes).map(([name, files]) => `${name} ${files[0]?.[6]}`);
  expect([contents, lostFiles, read.state.lostFiles]).toEqual([['node/same 1', 'node/changed 4'], ['pvc-1'], []]);
});

test('a file of format 3 is rejected if its list of left-out disks is damaged', () => {
  const state = { ...FILE.state, volumes: undefined };
  expect(() => readSession(JSON.stringify({ ...FILE, format: 3, state, tooLarge: [1] }))).toThrow(
    'lostFiles must be a list of names',
  );
});

test('a file without a usable recording says why', () => {
  const unreadable = JSON.stringify({ ...FILE, release: '0.0.1', recording: {} });
  expect(readSession(unreadable).recording).toContain(`kubelab 0.0.1 wrote it, and this is ${RELEASE}`);
  expect(readWith('recording', `\x1b${'a'.repeat(300)}`).recording).toBe(` ${'a'.repeat(199)}`);
});

const wrong = (named: string, fields: Readonly<Record<string, unknown>>) =>
  Object.entries(fields).map(
    ([field, value]) => [`${named.replace(/\[(\d)\]/, '.$1')}.${field}`, value, named] as const,
  );

test.each<readonly [string, unknown, string]>([
  ...Object.entries({
    ...{ release: 'a b', format: 1.5, dateMs: -1, options: [], state: 1, recording: 1 },
    ...{ 'recording.hash': 'abc', 'recording.inputs': {}, bookmarks: {}, 'recording.start': 1, 'recording.end': null },
    ...{
      'state.timeUs': 2 ** 53,
      'state.starts': -1,
      'state.files': { a: 1 },
      'state.volumes': {},
      'state.lostFiles': [1],
      'state.etcd': null,
      'state.etcd.leases': {},
      'state.etcd.keys': {},
    },
    'state.etcd.history': 1,
  }).map(([field, value]) => [field, value, field] as const),
  ['faults', {}, 'faults'],
  ['faults', [{ fault: 'kill', title: '', parameters: { for: 1 } }], 'faults[0]'],
  ['bookmarks.0.snapshot', null, 'bookmarks[0].snapshot'],
  ['bookmarks.0.snapshot', { dateMs: 0, state: FILE.state }, 'bookmarks[0].snapshot.state'],
  ['dateMs', 3e14, 'dateMs'],
  ['recording.inputs.1.2.order', 1, 'recording.inputs[1].order'],
  ...wrong('recording.end', { eventCount: -1, atUs: '0' }),
  ...wrong('bookmarks', { 0: null, '0.name': 1, '0.timeUs': -1, '0.inputs': 0.5, '0.eventCount': -1 }),
  ...wrong('recording.inputs[0]', { 0: -1, 1: -1, 2: null, '2.type': 'action' }),
  ...wrong('state.etcd', { revision: '3', term: -1, index: null }),
  ...wrong('state.etcd.keys[0]', {
    key: 1,
    createRevision: -1,
    version: -1,
    modRevision: 4,
    value: null,
    'value.metadata': 1,
  }),
  ...wrong('state.etcd.history', {
    compactRevision: -1,
    compactUs: -1,
    peakBytes: -1,
    alarms: [1],
    versions: [KEY],
    'versions.0': 1,
  }),
  ...wrong('state.etcd.history', { 'versions.1.modRevision': 4, 'versions.1.timeUs': -1, 'versions.1.version': 1 }),
])('%s = %j is named as damage in %s', (field, value, named) => {
  expect(() => readWith(field, value)).toThrow(`it is damaged: ${named} must be `);
});

test.each([
  ['{"kubelab":"session",', 'it is damaged: its JSON is not valid'],
  ['text', 'it is not a kubelab session file'],
  ['{"kubelab":"other"}', 'it is not a kubelab session file'],
  [
    '{"kubelab":"session","release":"9.0.0","format":5}',
    'kubelab 9.0.0 wrote it in format 5, and this release reads formats 1 to 4: install a newer one',
  ],
])('%s is rejected', (text, message) => expect(() => readSession(text)).toThrow(new Error(message)));

test('more than 5,000 faults are rejected', () =>
  expect(() => readWith('faults', Array(5001).fill(0))).toThrow('at most 5000'));

test('bytes, big integers, infinite numbers and maps that look like their tags survive', () => {
  const value = {
    bytes: Uint8Array.of(0, 255),
    big: 2n ** 64n,
    numbers: [1, -Infinity, Number.NaN],
    map: { $kubelab: ['bigint', '1'] },
    none: null,
  };
  expect(parseTaggedJson(taggedJson(value))).toEqual(value);
  expect(taggedJson([Buffer.of(1)])).toBe('[{"$kubelab":["bytes","AQ=="]}]');
});

test('options belong either to the history or to the host', () => {
  const options = { seed: 2, traceLimit: 5, resume: { files: {} } } as ClusterOptions;
  expect([historyOptionsOf(options), hostOptionsOf(options)]).toStrictEqual([{ seed: 2 }, { traceLimit: 5 }]);
});
