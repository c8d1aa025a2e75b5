// Words the error for an unknown command, with the commands that the user may have meant.
// Models spf13/cobra.
import type { FoundCommand } from './tree.ts';

/** `synonyms` has, for a command, the words that also suggest it: `{ delete: ['rm'] }`. */
export function unknownCommandText(found: FoundCommand, synonyms: Synonyms = {}): string {
  const meant = suggestedCommands(found, synonyms).map((name) => `\t${name}\n`);
  return `unknown command "${found.argument ?? ''}" for "${found.path}"${meant.length === 0 ? '' : `\n\nDid you mean this?\n${meant.join('')}`}`;
}

type Synonyms = Readonly<Record<string, readonly string[]>>;

export function suggestedCommands(
  { command, argument = '' }: FoundCommand,
  synonyms: Synonyms = {},
): readonly string[] {
  const typed = argument.toLowerCase();
  return (command.subcommands ?? [])
    .filter(
      ({ name, isHidden }) =>
        !isHidden && (distance(typed, name) <= 2 || name.startsWith(typed) || synonyms[name]?.includes(typed)),
    )
    .map(({ name }) => name);
}

/** Levenshtein's distance, in which a swap of neighbours counts twice. */
export function distance(left: string, right: string): number {
  let row = Array.from({ length: right.length + 1 }, (_, at) => at);
  for (let i = 0; i < left.length; i++) {
    const next = [i + 1];
    for (let j = 0; j < right.length; j++)
      next.push(Math.min((row[j + 1] ?? 0) + 1, (next[j] ?? 0) + 1, (row[j] ?? 0) + (left[i] === right[j] ? 0 : 1)));
    row = next;
  }
  return row[right.length] ?? 0;
}
