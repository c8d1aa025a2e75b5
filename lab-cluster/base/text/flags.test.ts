// Checks how each style splits a command line, and the error texts of pflag.
import { expect, test } from 'vitest';
import { type FlagSyntax, type FlagToken, pflagProblem, scanFlags, type ValueKind } from './flags.ts';

const KINDS: Readonly<Record<string, ValueKind>> = {
  '-a': 'none',
  '-b': 'none',
  '-n': 'required',
  '-i': 'optional',
  '--all': 'none',
  '--name': 'required',
  '--color': 'optional',
};

function scan(
  line: string,
  style: FlagSyntax<string>['style'],
  options: { readonly stopsAtOperand?: boolean } = {},
): FlagToken<string>[] {
  const find = (written: string): string | undefined => (Object.hasOwn(KINDS, written) ? written : undefined);
  return [...scanFlags(line.split(' '), { style, find, valueKind: (flag) => KINDS[flag] ?? 'none', ...options })];
}

function show(token: FlagToken<string>): string {
  if (token.type === 'dashes') return '|';
  if (token.type === 'operand') return `<${token.word}>`;
  if (token.type === 'flag') return token.value === undefined ? token.flag : `${token.flag}(${token.value})`;
  return `${token.type}(${token.written} in ${token.word})`;
}

test.each([
  ['getopt', 'x -a - y', '<x> -a <-> <y>'],
  ['getopt', '-ab -an5 -bn 6', '-a -b -a -n(5) -b -n(6)'],
  ['getopt', '-n -a -n -- x', '-n(-a) -n(--) <x>'],
  ['getopt', '-n=5 -nab', '-n(=5) -n(ab)'],
  ['getopt', '-i x -i.bak', '-i <x> -i(.bak)'],
  ['getopt', '--name x --name=a=b --name= y', '--name(x) --name(a=b) --name() <y>'],
  ['getopt', '--all x --color y --color=never', '--all <x> --color <y> --color(never)'],
  ['getopt', '-a -- -b -- x', '-a | <-b> <--> <x>'],
  ['getopt', '-axb --other=1', '-a unknown(-x in -xb) unknown(--other in --other=1)'],
  ['getopt', '-an', '-a missing-value(-n in -n)'],
  ['getopt', '--name', 'missing-value(--name in --name)'],
  ['pflag', '-n=5 -n5 -n 5 -n=', '-n(5) -n(5) -n(5) -n(=)'],
  ['pflag', '-ab=false --all=false', '-a -b(false) --all(false)'],
  ['pflag', '-a=', '-a unknown(-= in -=)'],
  ['letters', '--all', 'unknown(-- in --all)'],
  ['letters', '-an5 -- -b', '-a -n(5) | <-b>'],
  ['words', '-n 5 --name=x -a -', '-n(5) --name(x) -a <->'],
  ['words', '-ab -n=5 --', 'unknown(-ab in -ab) unknown(-n=5 in -n=5) unknown(-- in --)'],
] as const)('the style %s splits %j into %s', (style, line, parts) => {
  expect(scan(line, style).map(show).join(' ')).toBe(parts);
});

test('the first operand ends the flags if the syntax says so', () => {
  expect(scan('-n 5 x -a -- y', 'getopt', { stopsAtOperand: true }).map(show)).toEqual([
    '-n(5)',
    '<x>',
    '<-a>',
    '<-->',
    '<y>',
  ]);
});

test.each([
  ['--other=1', 'unknown flag: --other'],
  ['---all', 'bad flag syntax: ---all'],
  ['--=1', 'bad flag syntax: --=1'],
  ['--name', 'flag needs an argument: --name'],
  ['-axb', "unknown shorthand flag: 'x' in -xb"],
  ['-an', "flag needs an argument: 'n' in -n"],
])('pflag rejects %s with: %s', (line, message) => {
  expect(scan(line, 'pflag').flatMap((token) => ('written' in token ? [pflagProblem(token)] : []))).toEqual([message]);
});
