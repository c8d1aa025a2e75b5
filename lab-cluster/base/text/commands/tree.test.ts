// Tests how a command line finds its command, its flags, its completions and the gaps of the simulation.
import { expect, test } from 'vitest';
import { completionText } from './completion.ts';
import { unknownCommandText } from './suggestions.ts';
import { type CommandNode, type CommandTree, findCommand, rejectGaps } from './tree.ts';
import { parseFlags } from './typed-flags.ts';

interface Command extends CommandNode<Command> {}

const add: Command = {
  name: 'add',
  aliases: ['new'],
  summary: 'Add',
  flags: { 'dry-run': { type: 'boolean', help: 'Try' } },
};
const tree: CommandTree<Command> = {
  root: {
    name: 'tool',
    summary: '',
    sharedFlags: { output: { type: 'string', short: 'o', values: ['json', 'yaml'], help: '' } },
    subcommands: [
      { name: 'node', summary: 'Nodes', subcommands: [add] },
      { name: 'nodes', summary: 'List' },
    ],
  },
  gaps: [
    { commands: ['node stop'], advice: 'delete it' },
    { commands: ['node'], flags: '--gpus -g', advice: 'leave it out' },
  ],
};

test('finds a command by its alias, behind a flag whose value looks like a command', () => {
  expect(findCommand(tree, ['-o', 'nodes', 'node', 'new', 'a'])).toMatchObject({
    path: 'tool node add',
    words: ['-o', 'nodes', 'a'],
    argument: 'a',
  });
});

test('accepts an unambiguous prefix and underscores only in programs that allow them', () => {
  const lenient = { ...tree, acceptsPrefixes: true, acceptsUnderscores: true };
  expect(
    [findCommand(tree, ['node', 'a']), findCommand(lenient, ['node', 'a']), findCommand(lenient, ['no'])].map(
      ({ path }) => path,
    ),
  ).toEqual(['tool node', 'tool node add', 'tool']);
  expect(parseFlags(add.flags ?? {}, ['--dry_run'], lenient).flags).toEqual({ 'dry-run': true });
  expect(() => parseFlags(add.flags ?? {}, ['--dry_run'], tree)).toThrow('unknown flag: --dry_run');
});

test('suggests similar commands', () => {
  expect(unknownCommandText(findCommand(tree, ['node', 'ad']))).toBe(
    'unknown command "ad" for "tool node"\n\nDid you mean this?\n\tadd\n',
  );
});

test.each([
  ['node stop --now', 'tool node stop is not simulated: delete it'],
  ['node add --gpus=2', '--gpus is not simulated: leave it out'],
  ['node add -g2', '-g is not simulated: leave it out'],
])('names the gap in: %s', (line, message) => {
  expect(() => rejectGaps(tree, findCommand(tree, line.split(' ')))).toThrow(message);
});

test.each(['nodes --gpus', 'node add --gpu', 'node add -- --gpus', 'node add -o --gpus'])(
  'sees no gap in: %s',
  (line) => {
    expect(() => rejectGaps(tree, findCommand(tree, line.split(' ')))).not.toThrow();
  },
);

test.each([
  ['node ', 'add\tAdd\n:4\n'],
  ['node add --d', '--dry-run\tTry\n:4\n'],
  ['nodes --output=j', 'json\n:4\n'],
  ['node add ', ':0\n'],
  ['node add --wrong=1 ', ':4\n'],
])('completes %j', (line, text) => {
  expect(completionText(tree, line.split(' ')).next().value).toBe(text);
});
