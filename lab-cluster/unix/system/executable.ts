// Finds the program that a command line starts: on the PATH, and through the first line of a script.
import type { Attempt, Errno } from '../files/files.ts';
import type { ProcessFiles } from '../files/process-files.ts';
import type { Bytes, Program, Toolkit } from '../program.ts';
import { insteadOfBinary, isRealBinary } from './real-binary.ts';

export interface Executable {
  readonly program: Program;
  readonly argv: readonly Bytes[];
  readonly toolkit: Toolkit;
  /** The file of the program. For a script it is that of the interpreter. */
  readonly path: Bytes;
}

export interface MissingInterpreter {
  readonly script: Bytes;
  readonly interpreter: Bytes;
}

/** With `missing`, the error ENOENT is about the first line of a script that exists. */
export type Lookup<T> = Attempt<T> & { readonly missing?: MissingInterpreter };

const DEFAULT_PATH = '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin';
/** The first bytes of a 64-bit program for Linux. The name of the simulated program follows. */
const ELF_HEADER = `\x7fELF\x02\x01\x01${'\0'.repeat(57)}`;
const MAX_INTERPRETERS = 4;

/** Stands before the names of GNU's tools in their program files. */
const GNU_MARK = 'gnu ';

/**
 * The content of a program file. A copy of the file runs the same program. Text that is appended to it, such as a
 * version, is ignored.
 */
export function programFile(name: Bytes, toolkit: Toolkit = 'busybox'): Bytes {
  return `${ELF_HEADER}${toolkit === 'gnu' ? GNU_MARK : ''}${name}\0`;
}

/** The name that `programFile` has written. Undefined for any other content. */
export function programNameOf(content: Bytes): Bytes | undefined {
  if (!content.startsWith(ELF_HEADER)) return undefined;
  const start = ELF_HEADER.length + (content.startsWith(GNU_MARK, ELF_HEADER.length) ? GNU_MARK.length : 0);
  return content.slice(start, content.indexOf('\0', start));
}

export function findExecutable(
  files: ProcessFiles,
  programs: ReadonlyMap<Bytes, Program>,
  argv: readonly Bytes[],
  path: Bytes | undefined,
): Lookup<Executable> {
  const [name = ''] = argv;
  if (name.includes('/')) return load(files, programs, name, argv, 0);
  let error: Errno = 'ENOENT';
  let missing: MissingInterpreter | undefined;
  for (const folder of (path ?? DEFAULT_PATH).split(':')) {
    const found = name === '' ? undefined : load(files, programs, `${folder || '.'}/${name}`, argv, 0);
    if (found?.ok === true || found?.error === 'ENOEXEC') return found;
    if (found?.error === 'EACCES') error = 'EACCES';
    missing ??= found?.missing;
  }
  return { ok: false, error, ...(missing && { missing }) };
}

function load(
  files: ProcessFiles,
  programs: ReadonlyMap<Bytes, Program>,
  path: Bytes,
  argv: readonly Bytes[],
  interpreters: number,
): Lookup<Executable> {
  const facts = files.facts(path);
  if (!facts.ok) return facts;
  if (facts.value.type !== 'file' || !files.mayAccess(path, 'execute')) return { ok: false, error: 'EACCES' };
  const content = files.executableContent(path);
  const name = programNameOf(content);
  if (name !== undefined) {
    const isGnu = content.startsWith(GNU_MARK, ELF_HEADER.length);
    const program = programs.get(name);
    if (program === undefined) return { ok: false, error: 'ENOEXEC' };
    return { ok: true, value: { program, argv, path, toolkit: isGnu ? 'gnu' : 'busybox' } };
  }
  if (isRealBinary(content))
    return { ok: true, value: { program: insteadOfBinary(path, programs), argv, path, toolkit: 'gnu' } };
  if (!content.startsWith('#!')) return { ok: false, error: 'ENOEXEC' };
  if (interpreters >= MAX_INTERPRETERS) return { ok: false, error: 'ELOOP' };
  const [, interpreter, argument] = /^#![ \t]*([^ \t\n]+)[ \t]*([^\n]*?)[ \t]*(?:\n|$)/.exec(content) ?? [];
  if (interpreter === undefined) return { ok: false, error: 'ENOEXEC' };
  const started = [
    interpreter,
    ...(argument === undefined || argument === '' ? [] : [argument]),
    path,
    ...argv.slice(1),
  ];
  const found = load(files, programs, interpreter, started, interpreters + 1);
  return !found.ok && found.error === 'ENOENT' ? { ...found, missing: { script: path, interpreter } } : found;
}
