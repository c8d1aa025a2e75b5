// Tests an interactive shell on a terminal: what the user types, and what the terminal shows.
import { describe, expect, test } from 'vitest';
import { openShell } from '../../../testing/fixtures/terminal-user.ts';

const UP = '\x1b[A';
const LEFT = '\x1b[D';

describe('an interactive shell', () => {
  test('prompts, runs a line and ends with the code of exit', () => {
    const user = openShell();
    expect(user.type('echo hi\r')).toBe('echo hi\r\nhi\r\n/ # ');
    expect(user.type('cd /etc; exit 3\r')).toBe('cd /etc; exit 3\r\n');
    expect(user.exitCode()).toBe(3);
  });

  test('shows $ to users who are not root, and the user and host in bash', () => {
    expect(openShell({ uid: 1000 }).type('\r')).toBe('\r\n/ $ ');
    expect(openShell({ shell: 'bash' }).type('\r')).toBe('\r\nroot@test:/# ');
    expect(openShell({ toolkit: 'gnu' }).type('\r')).toBe('\r\n# ');
  });

  test('shows the prompt and the typed text again when the terminal changes its size', () => {
    const user = openShell();
    user.type('echo h');
    expect(user.resize(100)).toBe('\r\x1b[J/ # echo h');
    expect(user.type('i\r')).toBe('i\r\nhi\r\n/ # ');
    user.type('sleep 5\r');
    expect(user.resize(90)).toBe('');
  });

  test('asks for more lines until a command is complete', () => {
    const user = openShell();
    expect(user.type('for i in 1 2\r')).toMatch(/\r\n> $/);
    expect(user.type('do echo $i; done\r')).toMatch(/\r\n1\r\n2\r\n\/ # $/);
    expect(user.type('cat <<E\r')).toMatch(/\r\n> $/);
    expect(user.type('text\rE\r')).toMatch(/\r\ntext\r\n\/ # $/);
    expect(user.type('echo "a\r')).toMatch(/\r\n> $/);
    expect(user.type('b"\r')).toMatch(/\r\na\r\nb\r\n\/ # $/);
  });

  test('continues after errors', () => {
    const user = openShell();
    expect(user.type('fi\r')).toMatch(/sh: syntax error: unexpected "fi"\r\n\/ # $/);
    expect(user.type('echo ${x?gone}; echo no\r')).toMatch(/sh: x: gone\r\n\/ # $/);
    expect(user.type('nosuch; echo $?\r')).toMatch(/sh: nosuch: not found\r\n127\r\n\/ # $/);
  });

  test('Ctrl-C ends the running command, a loop and a typed line, but not the shell and its jobs', () => {
    const user = openShell();
    user.type('sleep 100 &\r');
    user.type('sleep 200; echo no\r');
    expect(user.type('\x03')).toBe('^C\r\n/ # ');
    user.type('while :; do :; done\r');
    expect(user.type('\x03')).toBe('^C\r\n/ # ');
    expect(user.type('half\x03')).toBe('half^C\r\n/ # ');
    expect(user.type('jobs\r')).toContain('Running                    sleep 100');
  });

  test('Ctrl-D ends the shell only on an empty line', () => {
    const user = openShell();
    user.type('a\x04');
    expect(user.exitCode()).toBeUndefined();
    user.type('\x7f\x04');
    expect(user.exitCode()).toBe(0);
  });

  test('edits earlier lines', () => {
    const user = openShell();
    user.type('echo one two\r');
    expect(user.type(`${UP}${LEFT.repeat(3)}x-\r`)).toMatch(/\r\none x-two\r\n\/ # $/);
    expect(user.type(`${UP}${UP}\r`)).toMatch(/\r\none two\r\n\/ # $/);
    expect(user.type('echo a b c\x17\x17z\r')).toMatch(/\r\na z\r\n\/ # $/);
  });

  test('Ctrl-R shows its match, Enter runs it, and Esc leaves it for editing', () => {
    const user = openShell();
    user.type('echo one\r');
    user.type('echo two\r');
    expect(user.type('\x12one')).toContain("(reverse-i-search)`one': echo \x1b[7mone\x1b[27m");
    expect(user.type('\r')).toMatch(/\/ # echo one\r\none\r\n\/ # $/);
    expect(user.type('\x12twx')).toContain("(failed reverse-i-search)`twx': echo two");
    expect(user.type('\x03')).toMatch(/\^C\r\n\/ # $/);
    user.type('\x12tw\x1b');
    expect(user.type('b\r')).toMatch(/\r\nbtwo\r\n\/ # $/);
  });

  test('reads a here-document between comments in a block', () => {
    const user = openShell({ shell: 'bash' });
    const lines = [
      '{',
      "# it's first",
      'cat <<E # the text',
      "# isn't a comment }",
      'E',
      '# last',
      'cat <<-"F"',
      '# "',
      'F',
      '}',
    ];
    expect(lines.map((line) => user.type(`${line}\r`)).at(-1)).toBe(
      '}\r\n# isn\'t a comment }\r\n# "\r\nroot@test:/# ',
    );
  });

  test('Tab completes commands and files, and lists the choices', () => {
    const user = openShell();
    expect(user.type('ech\t /etc/pass\t\r')).toMatch(/\r\n\/etc\/passwd\r\n\/ # $/);
    expect(user.type('cat /etc/\t\t')).toMatch(/group\s+.*passwd/);
  });

  test('says when a background job has ended', () => {
    const user = openShell();
    user.type('sleep 0.2 &\r');
    expect(user.type('\r')).toContain('[1]+  Done                       sleep 0.2');
  });

  test('Ctrl-C ends a read at once', () => {
    const user = openShell();
    user.type('read name; echo no\r');
    expect(user.type('half\x03')).toBe('half^C\r\n/ # ');
    user.type('read name; echo "<$name>"\r');
    expect(user.type('Ann\r')).toBe('Ann\r\n<Ann>\r\n/ # ');
  });

  test('Ctrl-Z stops a command, which bg, fg and kill can continue and end', () => {
    const user = openShell();
    user.type('sleep 50 | cat\r');
    expect(user.type('\x1a')).toBe('^Z\r\n[1]+  Stopped                    sleep 50 | cat\r\n/ # ');
    user.type('sleep 100\r');
    expect(user.type('\x1a')).toContain('[2]+  Stopped                    sleep 100');
    expect(user.type('bg\r')).toMatch(/\r\n\[2\] sleep 100\r\n\/ # $/);
    expect(user.type('jobs\r')).toMatch(/\[1\]-  Stopped +sleep 50 \| cat\r\n\[2\]\+  Running +sleep 100\r\n/);
    expect(user.type('kill %2; sleep 0.1; ps | grep -c "[s]leep 100"\r')).toMatch(/\r\n0\r\n/);
    user.type('fg %1\r');
    expect(user.type('\x1a')).toContain('[1]+  Stopped');
    user.type('fg\r');
    expect(user.type('\x03')).toBe('^C\r\n/ # ');
    expect(user.type('jobs\r')).toBe('jobs\r\n/ # ');
  });
});
