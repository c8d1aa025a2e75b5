// Tests the limits of the parameters of lab methods, on both sides.
import { expect, test } from 'vitest';
import { callOf } from './request-check.ts';

const problemOf = (method: string, params: unknown): string | undefined => {
  const call = callOf({ id: 1, method, params });
  return typeof call === 'string' ? call : undefined;
};

const terminal = { terminal: 1, columns: 80, rows: 24, history: [] };

test.each<[method: string, others: object, field: string, words: string, valid: unknown[], invalid: unknown[]]>([
  ['start', {}, 'workers', 'a whole number from 1 to 5000', [1, 5000], [0, 5001, 1.5, '2']],
  ['start', {}, 'etcdMembers', '1, 3 or 5', [1, 3, 5], [0, 2, 4]],
  ['start', {}, 'speed', 'between 0.01 and 1000 or max', [0.01, 1000, 'max'], [0.009, 1001, 'fast']],
  ['start', {}, 'preset', 'managed or kubeadm or stacked or external or bare or cka', ['kubeadm'], ['kind', 1]],
  ['start', {}, 'images', 'a list of images', [[], [{ repository: 'a' }]], [{}, [null], [{ repository: 'a' }, {}]]],
  ['skip', {}, 'ms', 'between 0 and 86,400,000', [0, 86_400_000], [-1, 86_400_001, undefined]],
  ['api', { path: '/' }, 'method', 'GET, POST, PUT, PATCH or DELETE', ['GET', 'DELETE'], ['get', 'GETS', ['GET']]],
  [
    'api',
    { method: 'GET', path: '/' },
    'user',
    'a name with groups',
    [{ name: 'a', groups: [] }],
    [{ name: 'a' }, { groups: [] }, null],
  ],
  [
    'api',
    { method: 'GET', path: '/' },
    'query',
    'a map of texts',
    [{ a: 'b', c: ['d'] }],
    [{ a: 'b', c: 1 }, { a: ['b', 1] }, []],
  ],
  ['api', { method: 'GET', path: '/' }, 'canStream', 'true', [true], [false]],
  [
    'picture',
    {},
    'cursor',
    'live, or past with an instant',
    [{ at: 'live' }, { at: 'past', timeUs: 0 }],
    [{ at: 'past' }, { at: 'soon', timeUs: 0 }, null],
  ],
  [
    'addBookmark',
    {},
    'name',
    'one line of 1 to 80 characters',
    ['a', 'a'.repeat(80)],
    [' ', 'a'.repeat(81), 'a\nb', 1],
  ],
  ['changeMachine', { machine: 'a' }, 'part', 'power, network or disk', ['power', 'network', 'disk'], ['fan']],
  ['fault', { action: 'list' }, 'parameters', 'a map of texts', [{ for: '1s' }], [{ for: '1s', by: 1 }, 'for']],
  [
    'openTerminal',
    terminal,
    'folder',
    'a key and a name',
    [{ key: 'a', name: 'b', isLesson: true }],
    [{ key: 'a' }, { name: 'b' }, { key: 'a', name: 'b', isLesson: 1 }],
  ],
  ['answerTerminal', { question: 1 }, 'content', 'bytes', ['\u00ff'], ['\u0100', 1]],
  [
    'answerTerminal',
    { question: 1 },
    'updates',
    'a list of paths with entries',
    [
      [
        { path: 'a', entry: true },
        { path: 'b', entry: 'c', mode: 420 },
      ],
    ],
    [[{ path: 'a', entry: true }, { path: 'a' }], [{ entry: true }], [{ path: 'a', entry: '', mode: 'x' }]],
  ],
  [
    'sendToSession',
    { session: 1 },
    'messages',
    'a list of messages',
    [[{ type: 'end', stream: 0 }]],
    [
      [{ type: 'end', stream: -1 }],
      [{ type: 'toString' }],
      [{ type: 'end', stream: 0 }, null],
      [{ type: 'data', stream: 0, bytes: '\u0100' }],
    ],
  ],
  [
    'draftLesson',
    { title: 'a' },
    'steps',
    'a list of steps, each with a title and a script',
    [[{ title: 'a', script: 'b' }]],
    [[{ title: 'a', script: 'b' }, { title: 'a' }], [{ script: 'b' }], [null]],
  ],
  ['readLesson', {}, 'folder', 'a map from paths to texts', [{ a: 'b' }], [{ a: 'b', c: 1 }, 'a']],
  ['startLesson', { folder: {} }, 'options', 'the options of a start', [{ speed: 2 }], [{ speed: 0 }, 'fast']],
])('%s %j checks %s: %s', (method, others, field, words, valid, invalid) => {
  const problems = (values: readonly unknown[]) =>
    values.map((value) => problemOf(method, { ...others, [field]: value })?.replace(/, not .*/, ''));
  expect(problems(valid)).toEqual(valid.map(() => undefined));
  expect(problems(invalid)).toEqual(invalid.map(() => `${method}: ${field} must be ${words}`));
});

test.each([
  ['a'.repeat(60), `"${'a'.repeat(60)}"`],
  ['a'.repeat(61), `"${'a'.repeat(60)}…"`],
  [[1], 'a list'],
  [{}, 'an object'],
  [null, 'null'],
])('an error shows the value %j in a few characters', (ms, shown) => {
  expect(problemOf('skip', { ms })).toBe(`skip: ms must be between 0 and 86,400,000, not ${shown}`);
});

test('only a method without parameters may be called without an object', () => {
  expect([
    problemOf('pause', null),
    problemOf('pause', undefined),
    problemOf('pause', 1),
    problemOf('start', null),
  ]).toEqual([
    undefined,
    undefined,
    'pause: params must be an object, not 1',
    'start: params must be an object, not null',
  ]);
});
