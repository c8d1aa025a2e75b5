// Remembers the context or namespace before the last switch, for `kubectx -` and `kubens -`.
import { toBytes, toText } from '../../../unix/bytes.ts';
import type { Process } from '../../../unix/program.ts';
import { writeText } from '../cli/files.ts';

/** `file` is relative to `~/.kube`. */
export function previousChoice(process: Process, file: string): string | undefined {
  const read = process.files.readFile(toBytes(pathOf(process, file)));
  return (read.ok && toText(read.value).trim()) || undefined;
}

export function savePreviousChoice(process: Process, file: string, name: string): void {
  writeText(process, pathOf(process, file), name);
}

function pathOf({ environment }: Process, file: string): string {
  return `${toText(environment.get('HOME') ?? '')}/.kube/${file}`;
}
