// An open file as programs use it, the bytes in it, and the errors of its operations.
import type { Task } from '../base/sim/sim.ts';

/**
 * Data as programs read and write it: each character is one byte, from 0 to 255. Text is UTF-8 in this form. V8 stores
 * such strings with one byte for each character, and string functions and regular expressions work on them. `bytes.ts`
 * converts.
 */
export type Bytes = string;

export type Errno =
  | 'EACCES'
  | 'EAGAIN'
  | 'EBADF'
  | 'EBUSY'
  | 'ECHILD'
  | 'ECONNREFUSED'
  | 'ECONNRESET'
  | 'EEXIST'
  | 'EFBIG'
  | 'EHOSTUNREACH'
  | 'EINVAL'
  | 'EISDIR'
  | 'ELOOP'
  | 'EMFILE'
  | 'ENAMETOOLONG'
  | 'ENETUNREACH'
  | 'ENOENT'
  | 'ENOEXEC'
  | 'ENOMEM'
  | 'ENOSPC'
  | 'ENOTDIR'
  | 'ENOTEMPTY'
  | 'ENXIO'
  | 'EPERM'
  | 'EPIPE'
  | 'EROFS'
  | 'ESRCH'
  | 'ETIMEDOUT'
  | 'EXDEV'
  | 'EADDRINUSE';

export type Attempt<T> = { readonly ok: true; readonly value: T } | { readonly ok: false; readonly error: Errno };

/** What a program sets and asks of a terminal, as tcsetattr and ioctl do it. */
export interface TerminalControl {
  readonly columns: number;
  readonly rows: number;
  /**
   * Typed characters arrive at once and unchanged, also Ctrl-C, and the terminal does not print them: the program edits
   * the line itself.
   */
  isRaw: boolean;
  /** The process group that gets the signals of Ctrl-C and of a changed size. */
  foreground: number;
  /** What the user has typed and no program has read yet, in the pieces in which it arrived. */
  readonly typedAhead: readonly Bytes[];
  /** Shows bytes at once, for programs that react to a signal. */
  show(bytes: Bytes): void;
  /** Sets aside what the user has typed ahead. The returned function puts it back. */
  holdTypedAhead?(): () => void;
  /** Only the terminals of the user's computer have one. */
  readonly helper?: ShellHelper;
}

/** The prompt at which a shell waits for a line. */
export interface ShellPrompt {
  /** Whether the user has yet to begin a command here. */
  isBlank(): boolean;
  variable(name: string): Bytes | undefined;
}

/** What a terminal adds to the interactive shell that runs on it. */
export interface ShellHelper {
  /** The lines of earlier shells. */
  readonly history: readonly Bytes[];
  /** Programs that complete their own arguments. */
  readonly completing: readonly Bytes[];
  /** From now on, what this process prints is its prompt and the typed line. */
  beforePrompt(pid: number): void;
  whileReading(prompt: ShellPrompt): void;
  afterReading(): void;
  beforeCompletion(): Task<void>;
  beforeCommand(text: Bytes): Task<void>;
  afterCommand(text: Bytes, exitCode: number): Task<void>;
}

/** An open file, pipe, terminal or connection, as a file descriptor refers to it. */
export interface OpenFile {
  readonly isTerminal: boolean;
  /** The output of a whole script, which the user reads like a terminal. */
  readonly isScriptOutput?: true;
  /** Only for terminals. */
  readonly terminal?: TerminalControl;
  /** Only for regular files: the absolute path at which it was opened. */
  readonly path?: Bytes;
  /** Only for pipes: the reading end. */
  readonly pipe?: OpenFile;
  /** Up to `maxBytes` bytes. Waits while none are there. `''`: the end. */
  read(maxBytes?: number): Task<Bytes>;
  /** Waits while a pipe is full. Fails with EPIPE if nothing reads, and the process gets SIGPIPE. */
  write(bytes: Bytes): Task<Attempt<number>>;
  /** Moves the position. Absent for pipes and terminals. */
  readonly seek?: (offset: number) => void;
  /**
   * Called when a descriptor of a process begins to refer to the file, and when one stops. A pipe ends with its last
   * writer.
   */
  readonly retain?: () => void;
  readonly release?: () => void;
}
