// Shortens lists and command lines for the messages about real files. Pure.

const MAX_NAMED = 3;
const MAX_PROBLEMS = 5;
const MAX_LINE_CHARACTERS = 60;

export function named(paths: readonly string[]): string {
  return `${paths.slice(0, MAX_NAMED).join(', ')}${paths.length > MAX_NAMED ? ` and ${paths.length - MAX_NAMED} more` : ''}`;
}

export function firstProblems(problems: readonly string[]): readonly string[] {
  const distinct = [...new Set(problems)];
  const rest = distinct.length - MAX_PROBLEMS;
  return rest > 1 ? [...distinct.slice(0, MAX_PROBLEMS), `${rest} more files have problems.`] : distinct;
}

/** An empty line stands for a background job. */
export function commandName(line: string): string {
  const words = line.replace(/\s+/g, ' ');
  if (words === '') return 'a background job';
  return `“${words.length > MAX_LINE_CHARACTERS ? `${words.slice(0, MAX_LINE_CHARACTERS)}…` : words}”`;
}
