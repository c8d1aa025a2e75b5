// Reads and writes the files of the user's computer for kubectl, with Go's error messages.
import type { Task } from '../../../base/sim/sim.ts';
import { toByteArray } from '../../../base/text/byte-text.ts';
import { sourceText } from '../../../base/text/file-text.ts';
import { toBytes, toText } from '../../../unix/bytes.ts';
import { errorText } from '../../../unix/files/error-text.ts';
import type { Errno } from '../../../unix/files/files.ts';
import type { Bytes, Process } from '../../../unix/program.ts';
import { readAll } from '../../../unix/read-all.ts';
import type { SourceFiles } from '../../rendering/rendering.ts';
import { fail } from './errors.ts';

/** `open web.yaml: no such file or directory`. */
export function pathProblem(operation: string, path: string, error: Errno): string {
  return `${operation} ${path}: ${errorText(error).toLowerCase()}`;
}

const STDIN_PATH = '/dev/stdin';
const namedInputs = new WeakMap<object, Bytes>();

/** Reads standard input ahead if a flag names it as a file, because `readBytes` cannot wait for a pipe. */
export function* readNamedInput(process: Process): Task<void> {
  const first = process.argv.find((word) => word === '--' || word.endsWith(STDIN_PATH));
  const input = process.descriptors.get(0);
  if (first !== undefined && first !== '--' && input !== undefined)
    namedInputs.set(process, yield* readAll(process, input));
}

export function readBytes(process: Pick<Process, 'files'>, path: string): Bytes {
  if (path === STDIN_PATH) return namedInputs.get(process) ?? '';
  const read = process.files.readFile(toBytes(path));
  return read.ok ? read.value : fail(pathProblem(read.error === 'EISDIR' ? 'read' : 'open', path, read.error));
}

export function readText(process: Pick<Process, 'files'>, path: string): string {
  return sourceText(readBytes(process, path));
}

/** Also creates the folders above the file. */
export function writeText(process: Pick<Process, 'files'>, path: string, text: string, isPrivate = false): void {
  const whole = toBytes(path);
  for (let at = whole.indexOf('/', 1); at > 0; at = whole.indexOf('/', at + 1))
    process.files.makeFolder(whole.slice(0, at), isPrivate ? 0o700 : undefined);
  const written = process.files.writeFile(whole, toBytes(text));
  if (!written.ok) fail(pathProblem('open', path, written.error));
  if (isPrivate) process.files.changeMode(whole, 0o600);
}

/** The files of a process, for rendering a chart or a kustomization. */
export function sourceFilesOf({ files }: Pick<Process, 'files'>): SourceFiles {
  const read = <T>(path: string, convert: (bytes: Bytes) => T): T | undefined => {
    const content = files.readFile(toBytes(path));
    return content.ok ? convert(content.value) : undefined;
  };
  return {
    text: (path) => read(path, sourceText),
    bytes: (path) => read(path, toByteArray),
    names(folder) {
      const listed = files.list(toBytes(folder));
      return listed.ok ? listed.value.map(toText) : undefined;
    },
    realPath(path) {
      const resolved = files.resolve(toBytes(path));
      return resolved.ok ? toText(resolved.value) : undefined;
    },
  };
}
