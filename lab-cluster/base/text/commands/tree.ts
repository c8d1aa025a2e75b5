// Describes a program with subcommands, and finds the command that a command line names. It runs nothing.
// Models spf13/cobra.
import { scanFlags } from '../flags.ts';
import { counted } from '../phrases.ts';
import { CommandError } from './command-error.ts';
import { type Gap, missingCommand, missingFlag } from './gaps.ts';
import { type Flags, type FlagSpelling, syntaxOf } from './typed-flags.ts';

/** A program extends it by the function that runs the command. `Self` is that extended type. */
export interface CommandNode<Self = unknown> {
  readonly name: string;
  readonly aliases?: readonly string[];
  /** One line, without a full stop. */
  readonly summary: string;
  /** What follows the command's name: `TYPE [NAME] [flags]`. */
  readonly usage?: string;
  /** Lines of comments and commands, without indentation. */
  readonly example?: string;
  readonly flags?: Flags;
  /** Flags that the subcommands have, too. Those of the root are the global flags. */
  readonly sharedFlags?: Flags;
  /** The smallest and the largest number of arguments. Without it, any number. */
  readonly argumentCount?: readonly [min: number, max: number];
  readonly subcommands?: readonly Self[];
  readonly isHidden?: boolean;
}

export interface CommandTree<C extends CommandNode<C>> extends FlagSpelling {
  readonly root: C;
  /** What only the real program has. */
  readonly gaps?: readonly Gap[];
  /** A command may be shortened, such as `compact` for `compaction`. */
  readonly acceptsPrefixes?: boolean;
  /** Leaves out or changes flags, for a program with several releases. */
  readonly adjustFlags?: (flags: Flags) => Flags;
}

export interface FoundCommand<C = CommandNode<CommandNode>> {
  readonly command: C;
  /** `kubectl create secret`. */
  readonly path: string;
  /** The command line without the names of the commands. */
  readonly words: readonly string[];
  /** All flags that the command accepts. Its own replace inherited flags of the same name. */
  readonly flags: Flags;
  /** The first argument. If the command only has subcommands, this word names none of them. */
  readonly argument: string | undefined;
}

export function findCommand<C extends CommandNode<C>>(tree: CommandTree<C>, line: readonly string[]): FoundCommand<C> {
  const below = (command: C, path: string, words: readonly string[], inherited: Flags): FoundCommand<C> => {
    const shared = { ...inherited, ...command.sharedFlags };
    const all = { ...shared, ...command.flags };
    const flags = tree.adjustFlags?.(all) ?? all;
    const at = firstArgumentAt(flags, words);
    const argument = words[at];
    const next = argument === undefined ? undefined : subcommandNamed(tree, command, argument);
    return next === undefined
      ? { command, path, words, flags, argument }
      : below(next, `${path} ${next.name}`, words.toSpliced(at, 1), shared);
  };
  return below(tree.root, tree.root.name, line, {});
}

/** Turns `help get` into `get --help`. */
export function withHelpFlag(words: readonly string[]): readonly string[] {
  return words[0] === 'help' ? [...words.slice(1), '--help'] : words;
}

/** Fails if the line has a subcommand or flag that only the real program has. */
export function rejectGaps<C extends CommandNode<C>>(
  tree: CommandTree<C>,
  { path, words, flags, argument }: FoundCommand<C>,
): void {
  const { gaps = [] } = tree;
  const unknown = [...scanFlags(words, syntaxOf(flags, tree))].find(({ type }) => type === 'unknown');
  const message =
    missingCommand(gaps, `${path} ${argument ?? ''}`) ??
    (unknown?.type === 'unknown' ? missingFlag(gaps, path, unknown.written) : undefined);
  if (message !== undefined) throw new CommandError(message);
}

export function checkArgumentCount(found: FoundCommand, count: number): void {
  const [min, max] = found.command.argumentCount ?? [0, Infinity];
  if (count >= min && count <= max) return;
  const some = (number: number): string => counted(number, 'argument');
  const bound = min === max ? some(min) : count < min ? `at least ${some(min)}` : `at most ${some(max)}`;
  const rule = max === 0 ? 'accepts no arguments' : `${count > max && min < max ? 'accepts' : 'requires'} ${bound}`;
  throw new CommandError(`"${found.path}" ${rule}\n\nUsage:  ${useLine(found)}`);
}

export function useLine({ command, path }: FoundCommand): string {
  return `${path} ${command.usage ?? (command.subcommands === undefined ? '[flags]' : '[command]')}`;
}

/** Returns -1 if there is no argument. An unknown flag is taken to have a value, because a subcommand may define it. */
export function firstArgumentAt(flags: Flags, words: readonly string[]): number {
  for (let at = 0; at < words.length && words[at] !== '--'; at++) {
    const word = words[at] ?? '';
    if (word !== '' && !word.startsWith('-')) return at;
    if (takesNextWord(flags, word)) at++;
  }
  return -1;
}

export function takesNextWord(flags: Flags, word: string): boolean {
  if (!/^(--[^=]+|-[^-=])$/.test(word)) return false;
  const { find, valueKind } = syntaxOf(flags, {});
  const flag = find(word);
  return flag === undefined || valueKind(flag) === 'required';
}

function subcommandNamed<C extends CommandNode<C>>(tree: CommandTree<C>, parent: C, word: string): C | undefined {
  const { subcommands = [] } = parent;
  const exact = subcommands.find(({ name, aliases }) => name === word || aliases?.includes(word));
  if (exact !== undefined || !tree.acceptsPrefixes) return exact;
  const [first, other] = subcommands.filter(({ name }) => name.startsWith(word));
  return other === undefined ? first : undefined;
}
