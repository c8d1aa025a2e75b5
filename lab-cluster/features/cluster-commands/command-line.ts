// Splits the arguments of a `kubelab` command into words and flags. Every flag has a value, except switches.

export type Values = ReadonlyMap<string, string>;

export interface CommandLine {
  readonly words: readonly string[];
  readonly values: Values;
}

/** Returns a sentence if a flag is unknown or has no value. A switch that is given has an empty value. */
export function readCommandLine(
  args: readonly string[],
  flags: ReadonlySet<string>,
  switches: readonly string[] = [],
): CommandLine | string {
  const words: string[] = [];
  const values = new Map<string, string>();
  for (let i = 0; i < args.length; i++) {
    const word = args[i] as string;
    const [flag, inline] = word.startsWith('--') ? splitOnce(word, '=') : [word, undefined];
    if (!word.startsWith('-') || word === '-') {
      words.push(word);
      continue;
    }
    if (switches.includes(flag)) {
      if (inline !== undefined) return `${flag} takes no value`;
      values.set(flag, '');
      continue;
    }
    if (!flags.has(flag)) return `unknown flag: ${flag}`;
    const value = inline ?? args[++i];
    if (value === undefined || value === '') return `flag needs an argument: ${flag}`;
    values.set(flag, value);
  }
  return { words, values };
}

function splitOnce(text: string, mark: string): [string, string | undefined] {
  const at = text.indexOf(mark);
  return at < 0 ? [text, undefined] : [text.slice(0, at), text.slice(at + 1)];
}

export function wholeNumber(text: string): number | undefined {
  return /^\d{1,15}$/.test(text) ? Number(text) : undefined;
}
