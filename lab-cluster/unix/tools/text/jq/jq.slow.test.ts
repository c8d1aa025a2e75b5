// Compares jq with recorded results of the real jq 1.6.
import { describe, expect, test } from 'vitest';
import { toBytes, toText } from '../../../bytes.ts';
import { runCommand } from '../../../testing.ts';
import recorded from './testdata/recorded.json' with { type: 'json' };

const files = Object.fromEntries(Object.entries(recorded.files).map(([name, text]) => [`/w/${name}`, toBytes(text)]));

describe('jq, like the real one,', () => {
  test.each(recorded.results)('runs $argv', ({ argv, output, error, exitCode }) => {
    const options = { stdin: toBytes(recorded.input), files, folder: '/w', environment: { TZ: 'UTC' } };
    const found = runCommand(['jq', ...argv.map(toBytes)], options);
    const [firstError = ''] = toText(found.stderr).split('\n');
    expect({ output: toText(found.stdout), error: firstError, exitCode: found.exitCode }).toEqual({
      output,
      error,
      exitCode,
    });
  });

  test('ends a filter that never gives a value', () => {
    const { exitCode, stderr } = runCommand(['jq', '-n', 'last(repeat(1))']);
    expect({ exitCode, stderr }).toEqual({ exitCode: 5, stderr: 'jq: error: the filter takes too long\n' });
  });

  test('prints a value as soon as it arrives', () => {
    const script =
      '(echo \'{"a":1}\'; sleep 5; echo \'{"a":2}\') | jq .a | while read value; do cut -d. -f1 /proc/uptime; done';
    const [first = '', second = ''] = runCommand(['sh', '-c', script]).stdout.split('\n');
    expect(Number(second) - Number(first)).toBe(5);
  });

  test('reads a value that arrives in many parts', () => {
    const parts = ['{"a\\"', '":[1,{"b":"]', '}"}]} 12', '34'].map((part) => `printf %s '${part}'; sleep 1`);
    const script = `(${parts.join('; ')}) | jq -c .`;
    expect(runCommand(['sh', '-c', script]).stdout).toBe('{"a\\"":[1,{"b":"]}"}]}\n1234\n');
  });

  test('rejects a value without end', () => {
    const { exitCode, stderr } = runCommand(['jq', '.', '/dev/full']);
    expect({ exitCode, stderr }).toEqual({ exitCode: 4, stderr: 'jq: error: a value is longer than 64 MiB\n' });
  });
});
