// Tests each flag of the command at both sides of its limits. The cases are in testdata/.
import path from 'node:path';
import { expect, test } from 'vitest';
import { expectCaseFile } from '../testing/fixtures/case-file.ts';
import { parseArguments } from './arguments.ts';
import { USAGE } from './usage.ts';

function fieldsOf(words: readonly string[]): readonly string[] {
  return Object.entries(parseArguments(words)).flatMap(([name, value]) =>
    value === undefined ? [] : [`${name}=${JSON.stringify(value)}`],
  );
}

test('a command line gives its values, or names its mistake', () =>
  expectCaseFile(path.join(import.meta.dirname, 'testdata', 'arguments.txt'), (line) => {
    const words = line.split(' ').slice(1);
    const parsed = parseArguments(words);
    if (parsed.command === 'help') return [parsed.usage.split(' ', 2).join(' ')];
    if (parsed.command === 'wrong') return [`${parsed.problem} (${parsed.see})`];
    return [fieldsOf(words).join(' ').replaceAll('"', '')];
  }));

test('the help fits one screen and lists every command, which has a help of its own', () => {
  const help = parseArguments(['--help']);
  const lines = help.command === 'help' ? help.usage.split('\n') : [];
  expect(lines.length).toBeLessThanOrEqual(30);
  expect(lines.filter((line) => line.length >= 80)).toEqual([]);
  expect(lines.flatMap((line) => /^ {2}(\S+)/.exec(line)?.[1]?.split('|') ?? []).sort()).toEqual(
    Object.keys(USAGE).sort(),
  );
  for (const [name, usage] of Object.entries(USAGE))
    expect([parseArguments([name, '--help']), parseArguments(['help', name])]).toMatchObject([{ usage }, { usage }]);
});
