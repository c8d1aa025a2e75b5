// Turns the errors of system calls into Python's exceptions.
import { errorText } from '../files/error-text.ts';
import type { Attempt, Errno } from '../open-file.ts';
import { createException, PyError } from './errors.ts';

/** The class and number of each error. */
const SYSTEM_ERRORS: Readonly<Partial<Record<Errno, readonly [string, bigint]>>> = {
  EPERM: ['PermissionError', 1n],
  ENOENT: ['FileNotFoundError', 2n],
  ESRCH: ['ProcessLookupError', 3n],
  EACCES: ['PermissionError', 13n],
  EBUSY: ['OSError', 16n],
  EEXIST: ['FileExistsError', 17n],
  ENOTDIR: ['NotADirectoryError', 20n],
  EISDIR: ['IsADirectoryError', 21n],
  EINVAL: ['OSError', 22n],
  ENOSPC: ['OSError', 28n],
  EROFS: ['OSError', 30n],
  EPIPE: ['BrokenPipeError', 32n],
  ENOTEMPTY: ['OSError', 39n],
  EADDRINUSE: ['OSError', 98n],
  ENETUNREACH: ['OSError', 101n],
  ECONNRESET: ['ConnectionResetError', 104n],
  ETIMEDOUT: ['TimeoutError', 110n],
  ECONNREFUSED: ['ConnectionRefusedError', 111n],
  EHOSTUNREACH: ['OSError', 113n],
};

export function systemError(error: Errno, path?: string): PyError {
  const [type, number] = SYSTEM_ERRORS[error] ?? ['OSError', 5n];
  const value = createException(type, number, errorText(error));
  value.attributes.set('errno', number);
  value.attributes.set('strerror', errorText(error));
  if (path !== undefined) value.attributes.set('filename', path);
  return new PyError(value);
}

/** The value of a system call, or an exception. */
export function checked<T>(result: Attempt<T>, path?: string): T {
  if (!result.ok) throw systemError(result.error, path);
  return result.value;
}
