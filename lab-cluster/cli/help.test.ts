// Tests `kubelab help` with a small manual, and the references to the manual in what the CLI prints.
import { expect, test } from 'vitest';
import type { Manual } from '../features/manual/manual-types.ts';
import { parseArguments } from './arguments.ts';
import { referringOutput, withHelpCommands } from './help-references.ts';
import { manualLines } from '../features/manual/help-lines.ts';
import { USAGE } from './usage.ts';

const markdown =
  '![a key](keys.png)\n\nSee [ports](use/keys#ports).\n\n## Ports\n\nThey open.\n\n### Users\n\nAll.\n\n## Files\n\nNone.';
const manual: Manual = {
  introduction: '',
  parts: [],
  pictures: {},
  pages: [{ id: 'use/keys', title: 'Keys', markdown }],
};
const printed = (query: string): string =>
  manualLines(manual, query)
    .map(({ text }) => text)
    .join('\n');

test('prints the contents, a page, a section with those below it, or the results of a search', () => {
  expect(printed('manual')).toMatch(/^use\/keys {2}Keys\n/);
  expect(printed('use/keys')).toMatch(
    /^# Keys\n\nSee ports \(kubelab help use\/keys#ports\)\.\n\n## Ports\n[^]*None\.\n$/,
  );
  expect(printed('docs/use/keys.md')).toBe(printed('use/keys'));
  expect(printed('use/keys#ports')).toBe('## Ports\n\nThey open.\n\n### Users\n\nAll.\n');
  expect(printed('which ports open?')).toBe('Manual: Keys > Ports\n  They open.\n  kubelab help use/keys#ports');
  expect(printed('zzzz')).toContain('Nothing fits.');
});

test.each([
  ['help', 'help'],
  ['help --help', 'help'],
  ['help why', 'help'],
  ['help etcd snapshot restore', 'help'],
  ['help -h', 'help'],
  ['help why CrashLoopBackOff', 'manual'],
  ['help run vs apply', 'manual'],
  ['help use/try', 'manual'],
  ['help --schemas', 'manual'],
  ['help why is my pod pending', 'manual'],
])('"kubelab %s" shows the %s', (line, command) => expect(parseArguments(line.split(' ')).command).toBe(command));

test('a help text names the command that prints a page, and the path of another file stays', () => {
  const lines: string[] = [];
  const output = referringOutput({ out: (line) => lines.push(line), err: () => undefined });
  for (const usage of Object.values(USAGE)) output.out(usage);
  expect(lines.join('\n')).toContain('(kubelab help use/images)');
  expect(lines.filter((line) => line.includes('docs/'))).toEqual([]);
  const others = 'shop/docs/use/keys.md docs/use/helm.md';
  expect(withHelpCommands(others)).toBe(others);
});
