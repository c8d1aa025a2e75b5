// Tests how the copy of a real folder exchanges changes with the editor. The test plays the editor and the shell.
import { expect, test } from 'vitest';
import { createCluster } from '../../index.ts';
import { Computer } from './computer.ts';
import { createDirectLink } from './direct-link.ts';
import { SharedFolder } from './shared-folder.ts';
import type { FileChange, FileUpdate, TerminalAnswer, TerminalQuestion } from './terminal-messages.ts';

const COMMAND = { number: 1, line: 'make' };
const link = createDirectLink(createCluster({ addons: false, workers: 1 }));

/** A folder at /home/shop that has got these files from the editor. */
function share(...first: readonly FileUpdate[]) {
  const computer = new Computer(link);
  const { files } = computer;
  const folder = new SharedFolder(files, 'key', '/home/shop', new Map());
  const questions: TerminalQuestion[] = [];
  const problems: (readonly string[])[] = [];
  const open: ((answer: TerminalAnswer) => void)[] = [];
  const begin = (when: 'always' | 'ifChanged' = 'always'): void => {
    const ask = (question: TerminalQuestion, done: (answer: TerminalAnswer) => void): void => {
      questions.push(question);
      open.push(done);
    };
    computer.system.sim.spawn(
      (function* sync() {
        problems.push(yield* folder.sync(ask, when, COMMAND));
      })(),
    );
    computer.kernel.settle();
  };
  const answer = (given: TerminalAnswer): void => {
    open.shift()?.(given);
    computer.kernel.settle();
  };
  /** Returns the changes of the shell. */
  const exchange = (...updates: readonly FileUpdate[]): readonly FileChange[] => {
    begin();
    const question = questions.at(-1);
    answer({ updates });
    return question?.type === 'sync' ? question.changes : [];
  };
  const modeOf = (path: string): string => {
    const facts = files.facts(`/home/shop/${path}`);
    return facts.ok ? (facts.value.mode & 0o777).toString(8) : facts.error;
  };
  exchange(...first);
  return { computer, files, folder, questions, problems, begin, answer, exchange, modeOf };
}

test('asks for all files only at first, and asks without a change only if it must', () => {
  const { questions, problems, begin, answer } = share();
  begin('ifChanged');
  begin('always');
  answer({ problems: ['too large'] });
  const question = { type: 'sync', folder: 'key', changes: [], command: COMMAND };
  expect(questions).toEqual([
    { ...question, wantsAll: true },
    { ...question, wantsAll: false },
  ]);
  expect(problems).toEqual([[], [], ['too large']]);
});

test('a second exchange waits for the answer to the first', () => {
  const { questions, problems, begin, answer } = share();
  begin();
  begin();
  expect([questions.length, problems.length]).toEqual([2, 1]);
  answer({});
  expect([questions.length, problems.length]).toEqual([3, 2]);
});

test('reports removals first, a folder after its content, and each change once with its earlier content', () => {
  const { files, computer, exchange } = share(
    { path: 'old', entry: true },
    { path: 'old/a', entry: 'a' },
    { path: 'b', entry: 'b' },
    { path: 'c', entry: 'c' },
  );
  files.remove('/home/shop/old/a');
  files.removeFolder('/home/shop/old');
  files.remove('/home/shop/c');
  computer.writeText('/home/shop/b', 'new');
  computer.writeText('/home/shop/c/größe', '');
  expect(exchange()).toStrictEqual([
    { path: 'old/a', before: 'a', entry: false },
    { path: 'old', before: true, entry: false },
    { path: 'c', before: 'c', entry: false },
    { path: 'b', before: 'b', entry: 'new' },
    { path: 'c', before: false, entry: true },
    { path: 'c/größe', before: false, entry: '' },
  ]);
  expect(exchange()).toEqual([]);
});

test('takes over what the editor changes, removes or replaces, and does not report it back', () => {
  const { computer, exchange, modeOf } = share(
    ...['a', 'b', 'c'].map((path) => ({ path, entry: path })),
    { path: 'd', entry: true },
    { path: 'e', entry: true },
  );
  exchange(
    { path: 'a', entry: 'new' },
    { path: 'b', entry: false },
    { path: 'c', entry: true },
    { path: 'd', entry: 'file' },
    { path: 'e', entry: false },
  );
  expect(['a', 'd'].map((path) => computer.readText(`/home/shop/${path}`))).toEqual(['new', 'file']);
  expect(['b', 'c', 'e'].map(modeOf)).toEqual(['ENOENT', '755', 'ENOENT']);
  expect(exchange()).toEqual([]);
});

test('keeps a file that a background job changes while the editor answers', () => {
  const { computer, begin, answer, exchange } = share({ path: 'a', entry: 'first' });
  begin();
  computer.writeText('/home/shop/a', 'job');
  answer({ updates: [{ path: 'a', entry: 'editor' }] });
  expect(exchange()).toEqual([{ path: 'a', before: 'first', entry: 'job' }]);
});

test('a new file is executable if it is a script, or if the real one is', () => {
  const { exchange, modeOf } = share(
    { path: 'script', entry: '#!/bin/sh' },
    { path: 'tool', entry: 'x', mode: 0o700 },
    { path: 'text', entry: 'x', mode: 0o611 },
  );
  exchange({ path: 'text', entry: '#!/bin/sh' });
  expect(['script', 'tool', 'text'].map(modeOf)).toEqual(['755', '755', '644']);
});

test('the real permissions follow a file that the shell moves', () => {
  const { files, exchange } = share({ path: 'key', entry: 'x', mode: 0o600 });
  files.rename('/home/shop/key', '/home/shop/moved');
  expect(exchange().at(-1)).toEqual({ path: 'moved', before: false, entry: 'x', mode: 0o600 });
});

test('creates its folder again if the shell has put a file in its place', () => {
  const { files, exchange, modeOf } = share();
  files.removeFolder('/home/shop');
  files.writeFile('/home/shop', 'x');
  expect([exchange(), modeOf('.')]).toEqual([[], '755']);
});

test('discarding removes the whole copy', () => {
  const { folder, modeOf } = share({ path: 'a', entry: true }, { path: 'a/b', entry: 'b' });
  folder.discard();
  expect(modeOf('.')).toBe('ENOENT');
});

test('gives relative paths only inside the folder', () => {
  const { folder } = share();
  expect(['/home/shop/a/b', '/home/shop', '/home/shopping/a'].map((path) => folder.relative(path))).toEqual([
    'a/b',
    undefined,
    undefined,
  ]);
});

test('finds the scripts with Windows line ends that a command line names', () => {
  const contents = { 'in/a.sh': 'a\r\n', b: '#!/bin/sh\r\n', 'c.txt': 'c\r\n', 'd.sh': 'd\n', 'unnamed.sh': 'e\r\n' };
  const { folder } = share(
    { path: 'in', entry: true },
    ...Object.entries(contents).map(([path, entry]) => ({ path, entry })),
  );
  expect(folder.scriptsWithCrlf('bash in/a.sh;./b <c.txt|d.sh')).toEqual(['in/a.sh', 'b']);
});
