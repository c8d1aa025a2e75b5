// Answers `PROGRAM __complete WORD...`, with which a shell asks what may follow on a command line.
// Models the completions of spf13/cobra.
import { CommandError } from './command-error.ts';
import { type CommandNode, type CommandTree, findCommand, type FoundCommand, takesNextWord } from './tree.ts';
import { type CommandLine, type Flags, parseFlags, syntaxOf } from './typed-flags.ts';

/** Each is a word, perhaps with a tab and a description. `files` leaves the completion to the shell. */
export type Offers = readonly string[] | 'files';

/** An argument or the value of a flag, for which the tree has no offers of its own. */
export interface UnfinishedWord<C> {
  readonly found: FoundCommand<C>;
  /** The words before it. */
  readonly line: CommandLine;
  /** The long name of the flag, if the word is its value. */
  readonly flag: string | undefined;
  readonly typed: string;
}

export const SHELLS: readonly string[] = ['bash', 'fish', 'powershell', 'zsh'];

/** cobra's directives, as bits. */
const NO_SPACE = 2;
const NO_FILES = 4;

/**
 * The last of `words` is being typed, and may be empty. Returns a line for each offer, and then the directive.
 * `lookUp` is a task of the simulation, so it can ask a server.
 */
export function* completionText<C extends CommandNode<C>, Wait = never>(
  tree: CommandTree<C>,
  words: readonly string[],
  lookUp?: (word: UnfinishedWord<C>) => Generator<Wait, Offers, unknown>,
): Generator<Wait, string, unknown> {
  const last = words.at(-1) ?? '';
  const typed = last.replace(/^-[^=]+=/, '');
  let offers: Offers = [];
  try {
    const next = offersOfTree(findCommand(tree, words.slice(words[0] === 'help' ? 1 : 0, -1)), last);
    if ('found' in next) offers = lookUp === undefined ? 'files' : yield* lookUp(next);
    else offers = next;
  } catch (error) {
    // A wrong command line or an unreachable server offers nothing.
    if (!(error instanceof CommandError)) throw error;
  }
  if (offers === 'files') return ':0\n';
  const lines = [...new Set(offers)].filter((offer) => offer.startsWith(typed));
  const isUnfinished = lines.length > 0 && lines.every((offer) => /^[^\t]*[=/]$/.test(offer));
  return `${lines.map((offer) => `${offer}\n`).join('')}:${NO_FILES + (isUnfinished ? NO_SPACE : 0)}\n`;
}

/**
 * What `PROGRAM completion SHELL` prints. Simplified: the shell asks the program itself, so the function has nothing to
 * do.
 */
export function completionScript(program: string, shell: string): string {
  const note = `# The terminal of kubelab asks "${program} __complete" when you press Tab.\n`;
  if (shell === 'bash')
    return `${note}__start_${program}() { :; }\ncomplete -o default -F __start_${program} ${program}\n`;
  if (SHELLS.includes(shell)) return `# ${shell} is not simulated. Use "${program} completion bash".\n`;
  throw new CommandError(`Unsupported shell type "${shell}".`);
}

function offersOfTree<C extends CommandNode<C>>(
  found: FoundCommand<C>,
  last: string,
): readonly string[] | UnfinishedWord<C> {
  const { command, flags, words } = found;
  if (words.includes('--')) return [];
  if (/^-[^=]*$/.test(last)) return flagOffers(flags);
  const [, attached, typed = last] = /^(-[^=]+)=(.*)$/.exec(last) ?? [];
  const pending = attached === undefined && takesNextWord(flags, words.at(-1) ?? '') ? words.at(-1) : undefined;
  const line = parseFlags(flags, pending === undefined ? words : words.slice(0, -1));
  const written = attached ?? pending;
  if (written !== undefined) {
    const flag = syntaxOf(flags, {}).find(written);
    return flag === undefined ? [] : (flag[1].values ?? { found, line, flag: flag[0], typed });
  }
  const subcommands = (line.args.length === 0 ? (command.subcommands ?? []) : []).filter(({ isHidden }) => !isHidden);
  if (subcommands.length > 0) return subcommands.map(({ name, summary }) => `${name}\t${summary}`).sort();
  return line.args.length >= (command.argumentCount?.[1] ?? Infinity) ? [] : { found, line, flag: undefined, typed };
}

function flagOffers(flags: Flags): readonly string[] {
  return Object.entries(flags)
    .filter(([name, flag]) => name === 'help' || !(flag.isHidden || flag.deprecated || flag.notSimulated))
    .flatMap(([name, { short, help }]) => [`--${name}\t${help}`, ...(short ? [`-${short}\t${help}`] : [])])
    .sort();
}
