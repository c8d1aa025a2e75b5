// Tests what Tab makes of a typed line: commands, files, variables, and the arguments that a program offers.
import { describe, expect, test } from 'vitest';
import { openShell } from '../../../testing/fixtures/terminal-user.ts';
import type { ShellHelper } from '../../open-file.ts';
import { defineTool } from '../../tool.ts';

/** Answers as programs built with cobra do. Its first argument chooses the answer. */
const program = defineTool({
  names: ['kubectl'],
  *run(process) {
    const [request, first = '', ...rest] = process.argv.slice(1);
    const answers: Readonly<Record<string, string>> = {
      get: 'pods\tthe pods\npolicies\nnodes\n:4\n',
      apply: ':0\n',
      silent: 'pods\n',
      count: `${request}-${rest.length}\n:4\n`,
    };
    yield* process.print(answers[first] ?? 'get\n:4\n');
    return 0;
  },
});
const tools = [program];

const helper: ShellHelper = {
  history: [],
  completing: ['kubectl', 'missing'],
  beforePrompt() {},
  whileReading() {},
  afterReading() {},
  *beforeCompletion() {},
  *beforeCommand() {},
  *afterCommand() {},
};

const files = {
  '/tmp/notes.txt': '',
  '/tmp/a b(1)': '',
  '/tmp/folder/.hidden': '',
  '/tmp/folder/shown': '',
  '/root/home.txt': '',
};

/** The line after the keys, as the terminal shows it. */
function lineAfter(keys: string, shell = 'sh'): string {
  const user = openShell({ shell, files, tools, helper, environment: { PS1: '% ', COLOUR: 'red' } });
  user.type("cd /tmp; alias k=kubectl kg='kubectl get ' zalias=x; zfunction() { :; }\r");
  user.type(keys);
  return user.resize(200).replace('\r\x1b[J% ', '');
}

describe('Tab completes', () => {
  test.each([
    ['a program', 'hostn\t', 'hostname '],
    ['a builtin', 'unal\t', 'unalias '],
    ['an alias', 'zal\t', 'zalias '],
    ['a function', 'zfu\t', 'zfunction '],
    ['a command after a pipe', 'ls | hostn\t', 'ls | hostname '],
    ['a command after a keyword', 'if hostn\t', 'if hostname '],
    ['no command in the place of an argument', 'echo hostn\t', 'echo hostn'],
    ['no builtin of bash in sh', 'mapf\t', 'mapf'],
    ['a path in the place of a command', './no\t', './notes.txt '],
    ['a file', 'cat no\t', 'cat notes.txt '],
    ['a file after a redirection', 'cat <no\t', 'cat <notes.txt '],
    ['a folder, without a space', 'ls fo\t', 'ls folder/'],
    ['a name with special characters, which it escapes', 'cat a\t', 'cat a\\ b\\(1\\) '],
    ['a name that is typed with an escape', 'cat a\\ \t', 'cat a\\ b\\(1\\) '],
    ['no hidden file without a dot', 'cat folder/\t', 'cat folder/shown '],
    ['a hidden file after a dot', 'cat folder/.\t', 'cat folder/.hidden '],
    ['a file in the home folder', 'cat ~/ho\t', 'cat ~/home.txt '],
    ['nothing in a missing folder', 'cat none/\t', 'cat none/'],
    ['a variable', 'echo a$COLO\t', 'echo a$COLOUR '],
  ])('%s', (_, keys, line) => {
    expect(lineAfter(keys)).toBe(line);
  });

  test('a builtin of bash in bash', () => {
    expect(lineAfter('mapf\t', 'bash')).toBe('mapfile ');
  });
});

describe('for a program that offers its arguments, Tab completes', () => {
  test.each([
    ['the only choice', 'kubectl get n\t', 'kubectl get nodes '],
    ['the common start of several', 'kubectl get p\t', 'kubectl get po'],
    ['a choice without its description', 'kubectl get pod\t', 'kubectl get pods '],
    ['the value of a flag', 'kubectl get --type=n\t', 'kubectl get --type=nodes '],
    ['after an alias', 'k g\t', 'k get '],
    ['after an alias with arguments', 'kg n\t', 'kg nodes '],
    ['after another command', 'true; kubectl g\t', 'true; kubectl get '],
    ['after variables and prefixes', 'A=1 watch kubectl g\t', 'A=1 watch kubectl get '],
    ['with the arguments that were typed, without quotes', 'kubectl "count" a \t', 'kubectl "count" a __complete-2 '],
    ['no file if the program forbids it', 'kubectl get f\t', 'kubectl get f'],
    ['a file if the program allows it', 'kubectl apply no\t', 'kubectl apply notes.txt '],
    ['a file if the answer has no directive', 'kubectl silent no\t', 'kubectl silent notes.txt '],
    ['a file after a redirection', 'kubectl get > no\t', 'kubectl get > notes.txt '],
    ['a variable', 'kubectl get $COLO\t', 'kubectl get $COLOUR '],
    ['the name of the program itself', 'kubectl\t', 'kubectl '],
    ['a file if the program is missing', 'missing no\t', 'missing notes.txt '],
  ])('%s', (_, keys, line) => {
    expect(lineAfter(keys)).toBe(line);
  });
});

describe('after `complete`, Tab completes', () => {
  test.each([
    ['another name like the program', 'complete -o default -F __start_kubectl kc\rkc get n\t', 'kc get nodes '],
    ['a word of a list', 'complete -W "start stop" job\rjob sta\t', 'job start '],
    ['a file again when the rule is removed', 'complete -W nothing job; complete -r job\rjob no\t', 'job notes.txt '],
  ])('%s', (_, keys, line) => {
    expect(lineAfter(keys, 'bash')).toBe(line);
  });
});
