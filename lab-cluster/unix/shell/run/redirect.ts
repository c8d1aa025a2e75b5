// Connects descriptors to files for one command, or for good.
import type { Task } from '../../../base/sim/sim.ts';
import { errorText } from '../../files/error-text.ts';
import type { Attempt, Errno, OpenOptions } from '../../files/files.ts';
import type { Bytes, OpenFile } from '../../program.ts';
import { resolveHost } from '../../sockets/resolver.ts';
import { RedirectError, ShellError } from '../errors.ts';
import { expandText } from '../expand/expand.ts';
import type { Shell } from '../shell.ts';
import type { Redirect, Word } from '../syntax.ts';

/** Descriptors from here on hold what redirections have replaced. */
const FIRST_SAVED = 10;

/** Undoes redirections. */
export type Restore = () => void;

/** Throws a RedirectError, with everything restored, if a file cannot be opened. */
export function* redirect(shell: Shell, redirects: readonly Redirect[]): Task<Restore> {
  const undo: Restore[] = [];
  const restore = (): void => {
    for (const act of undo.reverse()) act();
  };
  try {
    for (const item of redirects) {
      for (const [descriptor, file] of yield* openTarget(shell, item)) undo.push(replace(shell, descriptor, file));
    }
  } catch (error) {
    // The message goes to where errors went before.
    restore();
    throw error;
  }
  return restore;
}

/** Sets a descriptor and keeps the file that it referred to open, because closing the last writer would end a pipe. */
function replace(shell: Shell, descriptor: number, file: OpenFile | undefined): Restore {
  const { descriptors } = shell.process;
  const before = descriptors.get(descriptor);
  let saved = FIRST_SAVED;
  if (before !== undefined) {
    while (descriptors.has(saved)) saved++;
    descriptors.set(saved, before);
    shell.savedDescriptors.add(saved);
  }
  if (file === undefined) descriptors.delete(descriptor);
  else descriptors.set(descriptor, file);
  return () => {
    if (before === undefined) {
      descriptors.delete(descriptor);
      return;
    }
    descriptors.set(descriptor, before);
    descriptors.delete(saved);
    shell.savedDescriptors.delete(saved);
  };
}

/** Forgets what redirections have replaced, so that they stay: for `exec`. */
export function keepRedirects(shell: Shell): void {
  for (const saved of shell.savedDescriptors) shell.process.descriptors.delete(saved);
  shell.savedDescriptors.clear();
}

type Opened = readonly (readonly [number, OpenFile | undefined])[];

function* openTarget(shell: Shell, item: Redirect): Task<Opened> {
  if (item.kind === 'text') return [[item.descriptor, textFile(yield* expandDocument(shell, item.text))]];
  const target = yield* expandText(shell, item.target);
  if (item.kind === 'duplicate') {
    if (target === '-') return [[item.descriptor, undefined]];
    const file = shell.process.descriptors.get(Number(target));
    if (!/^\d+$/.test(target)) throw new RedirectError('bad fd number');
    if (file === undefined || shell.savedDescriptors.has(Number(target)))
      throw new RedirectError(`${target}: Bad file descriptor`);
    return [[item.descriptor, file]];
  }
  const { operator } = item;
  const opened =
    shell.dialect === 'bash' && SOCKET.test(target)
      ? yield* openSocket(shell, target)
      : openFile(shell, target, operator);
  if (!opened.ok) throw new RedirectError(failure(shell, target, operator, opened.error));
  if (operator === '&>' || operator === '&>>') {
    return [
      [1, opened.value],
      [2, opened.value],
    ];
  }
  return [[item.descriptor ?? (operator.startsWith('<') ? 0 : 1), opened.value]];
}

/** An error in a here-document, other than one in the name of a file, counts as one of the redirection. */
function* expandDocument(shell: Shell, text: Word): Task<Bytes> {
  try {
    return yield* expandText(shell, text);
  } catch (error) {
    throw error instanceof ShellError ? new RedirectError(error.message) : error;
  }
}

/** In bash, `/dev/tcp/HOST/PORT` is no file but a connection. */
const SOCKET = /^\/dev\/tcp\/([^/]+)\/(\d+)$/;

function* openSocket(shell: Shell, path: Bytes): Task<Attempt<OpenFile>> {
  const [, host = '', port] = SOCKET.exec(path) ?? [];
  const found = yield* resolveHost(shell.process, host);
  if (!found.ok) throw new RedirectError(`${host}: Name or service not known`);
  const connection = yield* shell.process.system.network.connect(found.address, Number(port));
  if (!connection.ok) yield* shell.complain(`connect: ${errorText(connection.error)}`);
  return connection;
}

const OPTIONS: Readonly<Record<string, OpenOptions>> = {
  '<': { read: true },
  '<>': { read: true, write: true, create: true },
  '>': { write: true, create: true, truncate: true },
  '>|': { write: true, create: true, truncate: true },
  '&>': { write: true, create: true, truncate: true },
  '>>': { write: true, create: true, append: true },
  '&>>': { write: true, create: true, append: true },
};

function openFile(shell: Shell, path: Bytes, operator: string): Attempt<OpenFile> {
  const { files } = shell.process;
  if (path === '') return { ok: false, error: 'ENOENT' };
  if (operator === '>' && shell.has('noclobber')) {
    const facts = files.facts(path);
    if (facts.ok && facts.value.type === 'file') return { ok: false, error: 'EEXIST' };
  }
  return files.open(path, OPTIONS[operator] ?? {});
}

function failure(shell: Shell, path: Bytes, operator: string, error: Errno): Bytes {
  if (shell.dialect === 'bash')
    return `${path}: ${error === 'EEXIST' ? 'cannot overwrite existing file' : errorText(error)}`;
  const isAbsent = error === 'ENOENT' || error === 'ENOTDIR';
  if (operator === '<') return `can't open ${path}: ${isAbsent ? 'no such file' : errorText(error)}`;
  return `can't create ${path}: ${isAbsent ? 'nonexistent directory' : errorText(error)}`;
}

/** A file that is only open, with the text of a here-document. */
function textFile(text: Bytes): OpenFile {
  let position = 0;
  return {
    isTerminal: false,
    *read(maxBytes = text.length) {
      const bytes = text.slice(position, position + maxBytes);
      position += bytes.length;
      return bytes;
    },
    *write() {
      return { ok: false, error: 'EBADF' };
    },
  };
}
