// Shortens lists and command lines for the messages about real files. Pure.

const MOST_NAMED = 3;
const MOST_PROBLEMS = 5;
const MOST_LINE_CHARACTERS = 60;

export function named(paths: readonly string[]): string {
  return `${paths.slice(0, MOST_NAMED).join(', ')}${paths.length > MOST_NAMED ? ` and ${paths.length - MOST_NAMED} more` : ''}`;
}

export function firstProblems(problems: readonly string[]): readonly string[] {
  const distinct = [...new Set(problems)];
  const rest = distinct.length - MOST_PROBLEMS;
  return rest > 1 ? [...distinct.slice(0, MOST_PROBLEMS), `${rest} more files have problems.`] : distinct;
}

/** An empty line stands for a background job. */
export function commandName(line: string): string {
  const words = line.replace(/\s+/g, ' ');
  if (words === '') return 'a background job';
  return `“${words.length > MOST_LINE_CHARACTERS ? `${words.slice(0, MOST_LINE_CHARACTERS)}…` : words}”`;
}
