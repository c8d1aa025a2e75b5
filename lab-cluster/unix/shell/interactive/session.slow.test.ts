// Tests the start and the end of an interactive shell, its prompt, its history and its jobs.
import { describe, expect, test } from 'vitest';
import { openShell } from '../../../testing/fixtures/terminal-user.ts';
import type { ShellHelper } from '../../open-file.ts';
import { runCommand } from '../../testing.ts';

/** What the terminal shows after the echo of a typed line. */
const answerOf = (shown: string): string => shown.slice(shown.indexOf('\r\n') + 2).replaceAll('\r\n', '\n');

describe('the prompt', () => {
  const promptOf = (format: string, folder: string, home = '/root', uid = 0): string => {
    const options = {
      shell: '/bin/bash',
      uid,
      environment: { PS1: format, HOME: home },
      system: { hostname: 'web.example.com' },
    };
    return answerOf(openShell({ ...options, files: { '/root/a/f': '', '/rooted/f': '' } }).type(`cd ${folder}\r`));
  };

  test.each([
    ['\\w \\W', '/', '/ /'],
    ['\\w \\W', '/usr/bin', '/usr/bin bin'],
    ['\\w \\W', '/root', '~ ~'],
    ['\\w \\W', '/root/a', '~/a a'],
    ['\\w', '/rooted', '/rooted'],
    ['\\u \\h \\H \\s-\\v\\$', '/', 'root web web.example.com bash-5.2#'],
    ['\\[\\e[1m\\]a\\nb\\\\ \\q', '/', '\x1b[1ma\nb\\ \\q'],
    ['$HOME ${PWD}${NONE}', '/etc', '/root /etc'],
  ])('%s in %s is %j', (format, folder, prompt) => {
    expect(promptOf(format, folder)).toBe(prompt);
  });

  test.each(['/', ''])('has no ~ if the home folder is %j', (home) => {
    expect([promptOf('\\w', '/', home), promptOf('\\w', '/etc', home)]).toEqual(['/', '/etc']);
  });

  test.each([
    [33, 'www-data$'],
    [4321, 'I have no name!$'],
  ])('names the user %i', (uid, prompt) => {
    expect(promptOf('\\u\\$', '/', '/', uid)).toBe(prompt);
  });
});

describe('at its start', () => {
  const files = Object.fromEntries(
    ['/etc/profile', '/root/.profile', '/root/.bashrc', '/env'].map((path) => [path, `echo ${path}\n`]),
  );

  test.each([
    ['sh', '/env\r\n% '],
    ['sh -l', '/etc/profile\r\n/root/.profile\r\n/env\r\n% '],
    ['bash', '/root/.bashrc\r\n% '],
  ])('%s runs its files', (shell, greeting) => {
    expect(openShell({ shell, files, environment: { ENV: '/env', PS1: '% ' } }).greeting).toBe(greeting);
  });

  test('sh -i prompts without a terminal, and ends with the last exit code', () => {
    expect(runCommand(['sh', '-i'], { stdin: 'echo a \\\nb\n\nfalse', environment: { PS1: '% ' } })).toMatchObject({
      stdout: 'a b\n',
      stderr: '% > % % % \n',
      exitCode: 1,
    });
  });
});

describe('an interactive shell', () => {
  test.each([
    ['sh', '\r\n'],
    ['bash', 'exit\r\n'],
  ])('%s ends the line at Ctrl-D', (shell, shown) => {
    expect(openShell({ shell }).type('\x04')).toBe(shown);
  });

  test('reports the unfinished command at Ctrl-D, and continues', () => {
    const user = openShell();
    user.type('if true\r');
    expect(user.type('\x04')).toBe('sh: syntax error: unexpected end of file (expecting "then")\r\n/ # ');
  });

  test.each([
    ['sh', 'exec none; echo $?', 'sh: exec: none: not found\n127\n'],
    ['sh', 'exec /etc/passwd; echo $?', 'sh: exec: /etc/passwd: Permission denied\n126\n'],
    ['sh', '. /none; echo never', "sh: .: can't open '/none': No such file or directory\n"],
    ['sh', 'echo $-', 'i\n'],
    ['sh', 'kill $$; kill -QUIT $$; echo alive', 'alive\n'],
    ['sh', 'set -n\recho still', '% echo still\nstill\n'],
    ['sh', 'fg', 'sh: fg: No current job\n'],
    ['bash', 'none', 'bash: none: command not found\n'],
  ])('%s survives %j', (shell, line, answer) => {
    expect(answerOf(openShell({ shell, environment: { PS1: '% ' } }).type(`${line}\r`))).toBe(`${answer}% `);
  });

  test('sets the exit code to 130 after Ctrl-C, and to 2 after a syntax error', () => {
    const user = openShell();
    user.type('half\x03');
    expect(answerOf(user.type('echo $?\r'))).toBe('130\n/ # ');
    user.type('for a in 1; do fi\r');
    expect(answerOf(user.type('echo $?\r'))).toBe('2\n/ # ');
  });

  test('leaves empty and repeated lines out of the history', () => {
    const user = openShell();
    user.type('true\rtrue\r \rfalse\rtrue\r');
    expect(answerOf(user.type('history\r'))).toBe('   0 true\n   1 false\n   2 true\n   3 history\n/ # ');
  });

  test('keeps the last 500 lines in the history', () => {
    const stdin = `${Array.from({ length: 501 }, (_, number) => `: ${number}\n`).join('')}history | sed -n '1p;$='\n`;
    expect(runCommand(['sh', '-i'], { stdin }).stdout).toBe('   0 : 2\n500\n');
  });

  test('bash numbers its background jobs, and finds them by their text', () => {
    const user = openShell({ shell: 'bash', environment: { PS1: '% ' } });
    expect(answerOf(user.type('sleep 100 & tail -f /dev/null &\r'))).toBe('[1] 2\n[2] 3\n% ');
    expect(answerOf(user.type('fg %sle\r'))).toBe('sleep 100\n');
    user.type('\x1a');
    expect(answerOf(user.type('bg %1\r'))).toBe('[1] sleep 100 &\n% ');
    expect(answerOf(user.type('kill %tail; sleep 0.1\r')).replace(/ +/g, ' ')).toBe(
      '[2]- Terminated tail -f /dev/null\n% ',
    );
  });

  test('read prompts only on a terminal', () => {
    const user = openShell();
    expect(answerOf(user.type('read -p Name: name; echo $name $?\r'))).toBe('Name:');
    expect(user.type('Ann\r')).toBe('Ann\r\nAnn 0\r\n/ # ');
  });

  test('help lists the builtins of the dialect', () => {
    const builtinsOf = (shell: string): readonly string[] =>
      runCommand([shell, '-c', 'help']).stdout.split(/\s+/).slice(3, -1);
    const ofSh = builtinsOf('sh');
    expect(ofSh).toEqual(ofSh.toSorted());
    expect(builtinsOf('bash').filter((name) => !ofSh.includes(name))).toEqual(
      'builtin complete declare dirs disown mapfile popd pushd readarray shopt typeset'.split(' '),
    );
  });
});

test('a terminal with a helper gives the shell its history, and is told of each step', () => {
  const steps: string[] = [];
  const helper: ShellHelper = {
    history: ['false'],
    completing: [],
    beforePrompt: (pid) => void steps.push(`prompt of ${pid}`),
    whileReading: () => void steps.push('reading'),
    afterReading: () => void steps.push('read'),
    *beforeCompletion() {
      steps.push('completion');
    },
    *beforeCommand(text) {
      steps.push(`before ${text}`);
    },
    *afterCommand(text, exitCode) {
      steps.push(`after ${text}${exitCode}`);
    },
  };
  openShell({ helper }).type('\r\x1b[A\t\r');
  expect(steps).toEqual([
    ...['prompt of 1', 'reading', 'read'],
    ...['prompt of 1', 'reading', 'completion', 'read', 'before false \n', 'after false \n1'],
    ...['prompt of 1', 'reading'],
  ]);
});
