// Arranges the commands of etcdctl or etcdutl as a tree, and writes their help in etcd's layout.
import type { Task } from '../../../base/sim/sim.ts';
import { completionText } from '../../../base/text/commands/completion.ts';
import type { Gap } from '../../../base/text/commands/gaps.ts';
import {
  type CommandNode,
  findCommand,
  type FoundCommand,
  rejectGaps,
  withHelpFlag,
} from '../../../base/text/commands/tree.ts';
import { type Flags, parseFlags } from '../../../base/text/commands/typed-flags.ts';
import { goQuote } from '../../../base/text/go-quote.ts';
import type { Bytes } from '../messages.ts';
import { type CommandSyntax, Failure, typedFlags } from './command-line.ts';

interface EtcdProgram<Command> {
  readonly name: string;
  readonly flags: readonly string[];
  readonly commands: readonly Command[];
  readonly gaps: readonly Gap[];
}

interface Branch<Command> extends CommandNode<Branch<Command>> {
  /** All commands at or below this word. */
  readonly members: readonly Command[];
}

/** Returns the command with its other words, or a text to print: help or completions. */
export function* chooseCommand<Command extends CommandSyntax>(
  { name, flags, commands, gaps }: EtcdProgram<Command>,
  words: readonly Bytes[],
): Task<{ readonly command: Command; readonly words: readonly Bytes[] } | { readonly text: string }> {
  const tree = {
    root: { ...branchOf(name, commands, 0), sharedFlags: typedFlags([...flags, 'help,h']) },
    gaps,
    acceptsPrefixes: true,
  };
  if (words[0] === '__complete') return { text: yield* completionText<Branch<Command>>(tree, words.slice(1)) };
  const found = findCommand<Branch<Command>>(tree, withHelpFlag(words));
  const { path, argument } = found;
  rejectGaps<Branch<Command>>(tree, found);
  const [command] = found.command.subcommands === undefined ? found.command.members : [];
  if (command === undefined) {
    if (argument === undefined) {
      // Fails for an unknown flag.
      parseFlags(found.flags, found.words);
      return { text: groupHelp(found) + flagLines('OPTIONS', typedFlags(flags)) };
    }
    throw new Failure(`unknown command ${goQuote(argument)} for "${path}"\nRun '${path} --help' for usage.`);
  }
  if (!parseFlags(found.flags, found.words).given.has('help')) return { command, words: found.words };
  const usage = `NAME:\n\t${command.name} - ${command.summary}\n\nUSAGE:\n\t${path} ${command.operands ?? '[flags]'}\n`;
  return {
    text: usage + flagLines('OPTIONS', typedFlags(command.flags)) + flagLines('GLOBAL OPTIONS', typedFlags(flags)),
  };
}

function branchOf<Command extends CommandSyntax>(
  name: string,
  members: readonly Command[],
  depth: number,
): Branch<Command> {
  const wordOf = (command: Command): string => command.name.split(' ')[depth] ?? '';
  const leaf = members.find((command) => wordOf(command) === '');
  if (leaf !== undefined) return { name, members, summary: leaf.summary, flags: typedFlags(leaf.flags) };
  const below = (word: string): readonly Command[] => members.filter((command) => wordOf(command) === word);
  const subcommands = [...new Set(members.map(wordOf))].map((word) => branchOf(word, below(word), depth + 1));
  // A flag may stand before its command: `endpoint --cluster health`.
  return { name, members, summary: '', subcommands, flags: typedFlags(members.flatMap(({ flags = [] }) => flags)) };
}

function groupHelp({ path, command }: FoundCommand<Branch<CommandSyntax>>): string {
  const lines = command.members.map(({ name, summary }) => `\t${name.padEnd(20)}${summary}\n`).sort();
  return `USAGE:\n\t${path} <command> [flags]\n\nCOMMANDS:\n${lines.join('')}`;
}

function flagLines(title: string, flags: Flags): string {
  const lines = Object.entries(flags).map(
    ([name, { type, short }]) =>
      `\t${short === undefined ? '   ' : `-${short},`} --${name}${type === 'boolean' ? '' : '='}\n`,
  );
  return lines.length === 0 ? '' : `\n${title}:\n${lines.join('')}`;
}
