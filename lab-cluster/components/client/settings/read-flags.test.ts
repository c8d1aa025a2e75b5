// Tests how command lines and configuration files are read against a table.
import { expect, test } from 'vitest';
import { readFields } from './read-fields.ts';
import { readFlags } from './read-flags.ts';
import { defineSettings } from './table.ts';

const table = defineSettings({
  program: 'tool',
  takesEffect: 'port:int modes:strings quiet:bool',
  notSimulated: 'wait:duration=5s colour',
});

test('the last value wins, lists add up, and only unusual values are named as not simulated', () => {
  const flags = readFlags(table, [
    'tool',
    '--port',
    '1',
    '--port=0x10',
    '--modes=a,b',
    '--modes=c',
    '--quiet',
    '--wait=5s',
    '--colour=red',
  ]);
  const read = flags.type === 'flags' && [
    flags.number('port'),
    flags.list('modes'),
    flags.bool('quiet'),
    flags.notSimulated,
  ];
  expect(read).toEqual([16, ['a', 'b', 'c'], true, ['--colour']]);
});

test('--help lists each flag and whether it takes effect', () => {
  const help = readFlags(table, ['tool', '-h']);
  const lines = help.type === 'exit' ? help.lines.slice(4, 6).map((line) => line.trim().replace(/ +/g, ' ')) : [];
  expect(lines).toEqual(['--colour string Not simulated.', '--modes strings Takes effect.']);
});

test('finds the unknown, mistyped and ignored fields of a file', () => {
  const fields = defineSettings({
    program: 'tool',
    kind: 'Tool',
    takesEffect: 'rules[].port:int',
    notSimulated: 'log.level=info log.file',
  });
  expect(
    readFields(fields, { kind: 'Tool', rules: [{ port: '80' }, { prot: 80 }], log: { level: 'info', file: 'a' } }),
  ).toEqual({
    unknown: ['rules[1].prot'],
    mistyped: [{ path: 'rules.port', value: '80', found: 'string', wanted: 'int' }],
    notSimulated: ['log.file'],
  });
});
