// Recognises the commands and flags that a real program has and ours lacks, so that no error calls them unknown.

export interface Gap {
  /**
   * Without the name of the program: `repo add`. Flags also count for the subcommands, so `''` stands for all commands.
   */
  readonly commands: readonly string[];
  /** With dashes, separated by spaces: `--www -w`. Without flags, the commands themselves are missing. */
  readonly flags?: string;
  /** The reason, and what to do instead. It follows `is not simulated: `, and has no final full stop. */
  readonly advice: string;
}

/** `path` begins with the name of the program. Returns the message, if the real program has this command. */
export function missingCommand(gaps: readonly Gap[], path: string): string | undefined {
  const gap = gaps.find(({ commands, flags }) => flags === undefined && commands.includes(withoutProgram(path)));
  return gap && `${path} is not simulated: ${gap.advice}`;
}

/** Returns the message, if the real command has the flag `written`. */
export function missingFlag(gaps: readonly Gap[], path: string, written: string): string | undefined {
  const covers = (command: string): boolean => command === '' || `${withoutProgram(path)} `.startsWith(`${command} `);
  const gap = gaps.find(({ commands, flags }) => flags?.split(/\s+/).includes(written) && commands.some(covers));
  return gap && `${written} is not simulated: ${gap.advice}`;
}

function withoutProgram(path: string): string {
  return path.replace(/^\S+ ?/, '');
}
