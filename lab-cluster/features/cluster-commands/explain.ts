// The help and the arguments of `kubelab explain`, for the real command and for the simulated shell.
import { readCommandLine } from './command-line.ts';

export interface ExplainArguments {
  readonly command: 'explain';
  /** `-` is standard input. */
  readonly file: string;
}

export const EXPLAIN_USAGE = `kubelab explain FILE

Prints a manifest with a comment on each line that matters, which says in plain words what that line does.
The output has the same objects and the same line numbers. Nothing is started, and the file stays as it is.
No comment repeats the value of a Secret or of a variable, but the output still contains the whole file.

  FILE  a YAML file, or - for standard input. For a chart: helm template CHART | kubelab explain -

For the definition of a field, use "kubectl explain". For the state of an object in a cluster, use "kubelab why".

Exits with 1 and prints only the errors if the file cannot be read, or if it has an invalid manifest.`;

/** A text says what is wrong. */
export function parseExplain(words: readonly string[]): ExplainArguments | string {
  const line = readCommandLine(words, new Set());
  if (typeof line === 'string') return line;
  const [file, ...others] = line.words;
  if (file === undefined) return 'name a manifest file, or - for standard input';
  return others.length > 0 ? `name one file, not ${line.words.length}` : { command: 'explain', file };
}

/** Users who know `kubectl explain` may name a field instead of a file. */
export function missingFileText(file: string): string {
  const isField = /^[a-z]+(?:\.[a-z]+)*$/i.test(file) && !/\.(?:ya?ml|json)$/i.test(file);
  return `${file} does not exist${isField ? `. If you mean a kind or a field, run: kubectl explain ${file}` : ''}`;
}
