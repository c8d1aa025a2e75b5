// Tests that the languages of the tools refuse what would fill the memory or the stack, and what they do not simulate.
import { expect, test } from 'vitest';
import { runCommand } from '../testing.ts';

const nested = (open: string, close: string, depth: number): string => `${open.repeat(depth)}1${close.repeat(depth)}`;

test.each([
  ['bc', `${nested('(', ')', 298)}\n`, '1\n', ''],
  ['bc', `${nested('(', ')', 299)}\n`, '', 'bc: the program is nested too deeply\n'],
  ['bc', `${'-(1);'.repeat(301)}\n`, '-1\n'.repeat(301), ''],
  ['bc', 'define f(n) { return n }\nfor (i = 0; i < 501; i++) x = f(i); x\n', '500\n', ''],
  ['bc', 'define f(n) { return n }\nf(1, 2)\n', '', 'bc: mismatched parameters\n'],
  ['bc', '1 ^ 100000; 1 ^ -100001\n', '1\n', 'bc: exponent too large\n'],
  ['bc', 'scale = 10000; scale = 0; 1; scale = 10001\n', '1\n', 'bc: bad scale; must be [0, 10000]\n'],
  ['bc', 'ibase = 1\n', '', 'bc: bad ibase; must be [2, 16]\n'],
  ['dc', '[lax]sa lax\n', '', 'dc: macros call each other too often\n'],
  ['jq length', nested('[', ']', 256), '1\n', ''],
  ['jq length', nested('[', ']', 257), '', 'parse error: Exceeds depth limit for parsing at line 1, column 258\n'],
  [`jq ${nested('(', ')', 499)}`, '0', '1\n', ''],
  [`jq ${nested('(', ')', 500)}`, '0', '', 'jq: error: the program is nested too deeply\n'],
  ['jq .*50000001', '"a"', '', 'jq: error (at <stdin>:0): Repeat string result too long\n'],
  ['jq .[10000001]=1', '[]', '', 'jq: error (at <stdin>:0): Array index too large\n'],
  [
    'jq strptime("%Y")',
    '"2024"',
    '',
    'jq: error (at <stdin>:0): strptime: only the format %Y-%m-%dT%H:%M:%SZ is simulated\n',
  ],
  ['tar -cjf a /etc', '', '', 'tar: kubelab does not simulate compression with -j\n'],
  ['truncate -s 257M /tmp/a', '', '', 'truncate: /tmp/a: File too large\n'],
])('a tool works up to its limit, and then says why it stops (%#)', (command, stdin, stdout, stderr) => {
  expect(runCommand(command.split(' '), { stdin })).toMatchObject({ stdout, stderr });
});

test.each([
  ['-e', 'my $a = 1'],
  ['-e', 'die 1'],
  ['-e', 'print 1 2'],
  ['-e', 'print (1'],
  ['-e', 'print 1 +'],
  ['-e', 'print bpi(3'],
  ['-e', 'print bpi 3'],
  ['-e', 'print "$a"'],
  ['-p', '-e', 'print 1'],
  ['-e'],
  ['/etc/passwd'],
])('perl refuses %s %s', (...words) => {
  expect(runCommand(['perl', ...words])).toMatchObject({
    stdout: '',
    stderr: "perl: kubelab simulates only short programs such as `perl -le 'print 2 ** 10'`\n",
    exitCode: 1,
  });
});

test('perl sleeps in virtual time', () => {
  expect(Math.round(runCommand(['perl', '-e', 'sleep 2 + 1']).durationMs / 1000)).toBe(3);
});

test.each(['(a)\\1', 'a(?=b)c', '(?>a)'])('grep -P refuses the pattern %s', (pattern) => {
  expect(runCommand(['grep', '-P', pattern], { toolkit: 'gnu' })).toMatchObject({
    stderr: 'grep: kubelab does not simulate this part of the Perl pattern\n',
    exitCode: 2,
  });
});
