// Tests the lists and names in the messages about real files, and the names that such files may have.
import { expect, test } from 'vitest';
import { contentProblem, folded, isLeftOut, portableName } from './file-names.ts';
import { movesOf } from './folder-writer.ts';
import { commandName, firstProblems, named } from './sentences.ts';

test.each([
  ['a b c', 'a, b, c'],
  ['a b c d e', 'a, b, c and 2 more'],
])('the paths %s are named as "%s"', (paths, text) => {
  expect(named(paths.split(' '))).toBe(text);
});

test.each([
  ['aab', ['a', 'b']],
  ['abcdef', 'abcdef'.split('')],
  ['abcdefg', [...'abcde'.split(''), '2 more files have problems.']],
])('the problems %s are shown as %j', (problems, expected) =>
  expect(firstProblems(problems.split(''))).toEqual(expected),
);

test.each([
  ['', 'a background job'],
  ['rm  a\nb', '“rm a b”'],
  ['x'.repeat(60), `“${'x'.repeat(60)}”`],
  ['x'.repeat(61), `“${'x'.repeat(60)}…”`],
])('the line %j has the name %s', (line, name) => expect(commandName(line)).toBe(name));

test.each([
  ['web.yaml', 'web.yaml'],
  ['größe', 'größe'],
  ['a:b c', 'a_b_c'],
  ['end.', 'end_'],
  ['con.txt', '_con.txt'],
  ['.git', '_.git'],
  ['', '_'],
])('the name "%s" becomes "%s" on every system', (name, expected) => expect(portableName(name)).toBe(expected));

test('names that some disk takes for the same are left out alike', () => {
  expect(['.GIT', '.git. ', '.git:stream', '.g\u200cit', '.github', 'git'].map(isLeftOut)).toEqual([
    true,
    true,
    true,
    true,
    false,
    false,
  ]);
  expect(folded('A\u0308')).toBe('ä');
});

test.each([
  ['a/HEAD', 'ref: refs/heads/main', true],
  ['head', 'a'.repeat(40), true],
  ['HEAD', 'hello', false],
  ['ahead', 'ref: refs/heads/main', false],
])('the file %s with "%s" makes its folder look like a repository: %s', (path, content, expected) =>
  expect(contentProblem(path, content) !== undefined).toBe(expected),
);

test('a move is a content that leaves one path and appears at another, and equal files move in their order', () => {
  const removed = (path: string, before: string | true) => ({ path, before, entry: false });
  const created = (path: string, entry: string | true) => ({ path, before: false, entry });
  const changes = [
    removed('a', 'same'),
    removed('b', 'same'),
    removed('c', 'same'),
    removed('d', true),
    created('x', 'same'),
    created('y', 'same'),
    created('z', true),
  ];
  expect([...movesOf(changes)]).toEqual([
    ['a', 'x'],
    ['b', 'y'],
  ]);
});
