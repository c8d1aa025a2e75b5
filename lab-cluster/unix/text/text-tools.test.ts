// Tests what recorded results cannot show: endless and slow input, time limits, files that change, and tools that
// busybox lacks.
import { describe, expect, test } from 'vitest';
import { runCommand } from '../testing.ts';

const run = (script: string, files: Record<string, string> = {}): ReturnType<typeof runCommand> =>
  runCommand(['sh', '-c', script], { files, folder: '/tmp' });

describe('a text tool', () => {
  test.each(['head -1', 'grep -m1 y', 'sed q', "awk '{print; exit}'"])(
    'ends endless input that it does not need: yes | %s',
    (tool) => {
      expect(run(`yes | ${tool}`).stdout).toBe('y\n');
    },
  );

  test('passes a line on before the next one arrives', () => {
    const slow = '(echo a; sleep 5; echo b)';
    const clock = 'while read line; do cut -d. -f1 /proc/uptime; done';
    for (const tool of ['grep .', 'sed p', "awk '{print $1}'", 'tr a-z A-Z', 'tee copy', 'cut -c1']) {
      const seconds = run(`${slow} | ${tool} | ${clock}`).stdout.trim().split('\n').map(Number);
      expect([tool, (seconds.at(-1) ?? 0) - (seconds[0] ?? 0)]).toEqual([tool, 5]);
    }
  });

  test('is killed when a line without end needs more memory than there is', () => {
    const limits = { memoryLimitBytes: 30 * 1024 ** 2 };
    expect(runCommand(['tail', '/dev/zero'], { system: limits }).exitCode).toBe(137);
  });

  test('names a file that it cannot read, and goes on', () => {
    const { stdout, stderr, exitCode } = run('wc -l missing there', { '/tmp/there': 'a\n' });
    expect({ stdout, stderr, exitCode }).toEqual({
      stdout: '        1 there\n        1 total\n',
      stderr: 'wc: missing: No such file or directory\n',
      exitCode: 1,
    });
  });
});

describe('a regular expression', () => {
  const line = `${'a'.repeat(200)}!`;

  test.each(['(a+)+$', '(a|aa)+$', '(a*)*b', '(.*)(.*)(.*)(.*)(.*)x'])('takes no exponential time: %s', (pattern) => {
    const start = performance.now();
    expect(run(`grep -cE '${pattern}' file`, { '/tmp/file': `${line}\n` }).stdout).toBe('0\n');
    expect((performance.now() - start) / 1000).toBeLessThan(30);
  });

  test('with a back reference fails when it would take too long', () => {
    const { stderr, exitCode } = run("grep -E '(a+)+\\1$' file", { '/tmp/file': `${line}\n` });
    expect({ stderr, exitCode }).toEqual({
      stderr: 'grep: regular expression with a back reference needs too much time for this text\n',
      exitCode: 2,
    });
  });
});

describe('tail -f', () => {
  test('prints what is added to a file, in virtual time', () => {
    expect(
      run('(sleep 3; echo b >> log; sleep 3; echo c >> log) & timeout 10 tail -f log', { '/tmp/log': 'a\n' }).stdout,
    ).toBe('a\nb\nc\n');
  });

  test('with -F continues in a new file of the same name', () => {
    const rotate = '(sleep 2; mv log old; echo new > log) &';
    expect(run(`${rotate} timeout 10 tail -F log 2>/dev/null`, { '/tmp/log': 'a\n' }).stdout).toBe('a\nnew\n');
  });

  test('with -F says when its file appears, is replaced and disappears', () => {
    const changes = '(sleep 2; echo a > log; sleep 2; echo b > new; mv new log; sleep 2; rm log) &';
    expect(run(`${changes} timeout 10 tail -F log`).stderr).toBe(
      [
        "tail: can't open 'log': No such file or directory",
        'tail: log has appeared; following end of new file',
        'tail: log has been replaced; following end of new file',
        'tail: log has become inaccessible: No such file or directory',
        '',
      ].join('\n'),
    );
  });
});

describe('comm', () => {
  test('prints the lines of the first file, the second and both in three columns', () => {
    const files = { '/tmp/a': 'a\nb\nd\n', '/tmp/b': 'b\nc\nd\n' };
    expect(run('comm a b; comm -12 a b', files).stdout).toBe('a\n\t\tb\n\tc\n\t\td\nb\nd\n');
  });
});

describe('sed -i', () => {
  test('fails for a file in a folder that is read-only', () => {
    const { stderr, exitCode } = runCommand(['sed', '-i', 's/a/b/', '/etc/hostname-copy'], {
      files: { '/etc/hostname-copy': 'a\n' },
      uid: 1000,
      gid: 1000,
    });
    expect({ stderr, exitCode }).toEqual({
      stderr: "sed: can't create temp file '/etc/hostname-copyXXXXXX': Permission denied\n",
      exitCode: 1,
    });
  });
});
