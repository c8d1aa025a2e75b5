// Whether the lab has the program that a command line starts, also for images about which nothing is known.
import { toBytes } from '../../../unix/bytes.ts';
import { loadPrograms } from '../../../unix/load-programs.ts';
import type { Tool } from '../../../unix/tool.ts';

/** The simulated server that a command line starts: `python -m http.server`. */
export function serverOf(argv: readonly string[]): Tool | undefined {
  const found = loadPrograms().servers.find(({ names }) => names.includes(baseName(argv)));
  return found?.understands?.(argv.map(toBytes)) === false ? undefined : found;
}

/** Whether it starts a scripting language with a program that the lab does not understand. */
export function isForeignScript(argv: readonly string[]): boolean {
  const found = loadPrograms().tools.find(({ names }) => names.includes(baseName(argv)));
  return found?.understands?.(argv.map(toBytes)) === false;
}

/** The file that a scripting language runs: `app.py` of `python3 -u app.py`. Undefined: the command line has its program, or needs none. */
export function scriptOf(argv: readonly string[]): string | undefined {
  if (!/^(?:python[\d.]*|node|nodejs)$/.test(baseName(argv))) return undefined;
  const operands = argv.slice(1);
  const first = operands.findIndex((word) => !word.startsWith('-'));
  return operands.slice(0, first).some((word) => /^-(?:[a-zA-Z]*[cmep]|-eval|-print)$/.test(word)) ? undefined : operands[first];
}

function baseName([name = '']: readonly string[]): string {
  return name.replace(/^.*\//, '');
}
