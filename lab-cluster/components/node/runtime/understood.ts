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

function baseName([name = '']: readonly string[]): string {
  return name.replace(/^.*\//, '');
}
