// The state of one shell process, and what its parts use of each other.
import type { Rng, Task } from '../../base/sim/sim.ts';
import type { TerminalControl } from '../open-file.ts';
import type { Bytes, Child, Process, Signal } from '../program.ts';
import { sayInBash } from './bash-messages.ts';
import { sayInDash } from './dash-messages.ts';
import type { ShellError } from './errors.ts';
import type { ArrayAssignment, Command, Dialect, Script } from './syntax.ts';
import { Variables } from './variables.ts';

/** A command that runs inside the shell. `argv` begins with its name. */
/** What `complete` has set for a command. */
interface CompletionRule {
  /** The options, as `complete -p` prints them. */
  readonly text: Bytes;
  /** The program that offers the arguments. */
  readonly program: Bytes | undefined;
  readonly words: readonly Bytes[] | undefined;
}

export interface Builtin {
  readonly run: (shell: Shell, argv: readonly Bytes[], place: Place) => Task<number>;
  /** An error in a special builtin ends a shell that is not interactive. Assignments before it stay. */
  readonly isSpecial?: boolean;
  /** Only bash has it. */
  readonly isBash?: boolean;
}

/**
 * Where a command stands. `tested`: its status is a condition, so `set -e` does not apply. `last`: the shell ends after
 * it, so a program can replace the shell.
 */
export type Place = 'plain' | 'tested' | 'last';

/**
 * The parts of the shell that run commands. They are given to it, because commands, words and builtins contain each
 * other.
 */
export interface Interpreter {
  readonly builtins: ReadonlyMap<Bytes, Builtin>;
  run(shell: Shell, command: Command, place: Place): Task<number>;
  /** Runs the commands in a process of its own, and returns its output. */
  substitute(shell: Shell, script: Script): Task<Bytes>;
  /** The path of a file with the output of the commands, or of one that they will read. */
  substituteFile(shell: Shell, direction: '<' | '>', script: Script): Task<Bytes>;
}

export interface ShellFunction {
  readonly body: Command;
  /** When its source was read. An alias that was made later does not count in it. */
  readonly readAt: number;
  readonly firstLine: number;
  /** The file that defined it. */
  readonly source: Bytes;
}

export interface Alias {
  readonly text: Bytes;
  readonly madeAt: number;
  /** What the name stood for before. Lines that were read then still use it. */
  readonly before: Alias | undefined;
}

/** A command in the background, or one that Ctrl-Z has stopped. */
export interface Job {
  readonly number: number;
  readonly source: Bytes;
  /** The parts of a pipeline. */
  readonly children: readonly Child[];
  /** The one whose exit code is that of the job. */
  readonly child: Child;
  /** The shell has already seen that it ended. */
  isSeen: boolean;
}

/** `break`, `continue` and `return` skip commands until they reach their loop or function. */
export interface Skip {
  readonly kind: 'break' | 'continue' | 'return';
  levels: number;
}

/** The options of `set`, by name. */
export const OPTION_LETTERS = {
  errexit: 'e',
  noglob: 'f',
  ignoreeof: 'I',
  monitor: 'm',
  noexec: 'n',
  xtrace: 'x',
  verbose: 'v',
  noclobber: 'C',
  allexport: 'a',
  notify: 'b',
  nounset: 'u',
  errtrace: 'E',
  vi: 'V',
  pipefail: '',
} as const;

export type OptionName = keyof typeof OPTION_LETTERS;

export class Shell {
  process: Process;
  readonly dialect: Dialect;
  readonly interpreter: Interpreter;
  readonly variables: Variables;
  readonly functions: Map<Bytes, ShellFunction>;
  readonly aliases: Map<Bytes, Alias>;
  readonly completions: Map<Bytes, CompletionRule>;
  readonly options: Set<OptionName>;
  /** Options of bash's `shopt`. */
  readonly bashOptions: Set<Bytes>;
  /** `$0`. */
  name: Bytes;
  /** `$1` and those that follow. */
  arguments: readonly Bytes[];
  /** `$?` */
  status = 0;
  /** `$!` */
  lastBackground: number | undefined;
  /** `$$`: the process of the first shell, also in subshells. */
  readonly mainPid: number;
  /** The status of the last command substitution in the current command. */
  substituted = 0;
  pipeStatus: readonly number[] = [0];
  isInteractive = false;
  /** The terminal on which the shell controls jobs. A subshell has none. */
  terminal: TerminalControl | undefined;
  isSubshell = false;
  /** Whether the commands come from a file, so that `set -v` prints them. */
  isReadingFile = false;
  /** The options with which the shell was started: `c`, `s` and `i`. */
  startLetters = '';
  /** Whether an error in a condition can end the shell now. */
  loopDepth = 0;
  /** How many files run that `.` has read. */
  sourceDepth = 0;
  /** How many commands run inside of others. */
  depth = 0;
  functionNames: readonly Bytes[] = [];
  /** `BASH_SOURCE`: the file of each running script and function, the innermost first. */
  sources: readonly Bytes[] = [];
  skip: Skip | undefined;
  /** Line ends before the current command, and the number of the first line. */
  line = 0;
  firstLine = 0;
  /** The builtin or script that error messages name. */
  commandName: Bytes | undefined;
  /** Counts the lines that were read. */
  linesRead = 0;
  /** What `trap` has set. An empty text ignores the signal. */
  readonly traps = new Map<Signal | 'EXIT' | 'ERR', Bytes>();
  /** Signals that arrived and whose traps have not run yet. */
  readonly arrived: Signal[] = [];
  readonly jobs: Job[] = [];
  /** The lines that were typed, the latest last. */
  readonly history: Bytes[];
  /** The exit codes of jobs that `wait` has seen, by process. */
  readonly endedJobs = new Map<number, number>();
  /** What `ulimit` has set, by letter. */
  readonly limits = new Map<string, Bytes>();
  /** The current folder by the path that led to it, with its symbolic links. */
  logicalFolder: Bytes | undefined;
  /** The folders of `pushd`. */
  folders: readonly Bytes[] = [];
  /** Descriptors that hold what redirections have replaced for a time. */
  readonly savedDescriptors = new Set<number>();
  /** Aliases that are replaced now. They are not replaced again in their own text. */
  aliasesInUse: readonly Bytes[] = [];
  /** Arrays among the arguments of the current builtin, by name. */
  arrayArguments: ReadonlyMap<Bytes, ArrayAssignment> = new Map();
  /** Files of `<(…)` and `>(…)`. `reader` runs when the command that writes has ended. */
  readonly temporary: { readonly path: Bytes; readonly reader: Script | undefined }[] = [];
  /** The letters that `getopts` has read of the current argument. */
  optionLetter = 0;
  readonly startedAtUs: number;

  constructor(process: Process, dialect: Dialect, interpreter: Interpreter, parent?: Shell) {
    this.process = process;
    this.dialect = dialect;
    this.interpreter = interpreter;
    this.variables = new Variables(this.#calculated(process.system.rng), parent?.variables);
    this.functions = new Map(parent?.functions);
    this.aliases = new Map(parent?.aliases);
    this.completions = new Map(parent?.completions);
    this.options = new Set(parent?.options);
    this.bashOptions = new Set(parent?.bashOptions);
    this.history = parent?.history ?? [];
    this.name = parent?.name ?? process.argv[0] ?? 'sh';
    this.arguments = parent?.arguments ?? [];
    this.mainPid = parent?.mainPid ?? process.pid;
    this.startedAtUs = parent?.startedAtUs ?? process.system.clock.nowUs;
    if (parent !== undefined) this.#inherit(parent);
  }

  #inherit(parent: Shell): void {
    this.status = parent.status;
    this.isInteractive = parent.isInteractive;
    this.isSubshell = true;
    this.lastBackground = parent.lastBackground;
    this.loopDepth = parent.loopDepth;
    this.functionNames = parent.functionNames;
    this.sources = parent.sources;
    this.startLetters = parent.startLetters;
    this.line = parent.line;
    this.firstLine = parent.firstLine;
    this.commandName = parent.commandName;
    this.linesRead = parent.linesRead;
    this.logicalFolder = parent.logicalFolder;
    this.aliasesInUse = parent.aliasesInUse;
    for (const descriptor of parent.savedDescriptors) this.savedDescriptors.add(descriptor);
    // A subshell keeps what is ignored, and forgets the other traps.
    for (const [signal, text] of parent.traps) if (text === '') this.traps.set(signal, text);
  }

  get lineNumber(): number {
    return this.firstLine + this.line;
  }

  has(option: OptionName): boolean {
    return this.options.has(option);
  }

  /** Debian's `sh`. busybox's ash differs in a few builtins and in its messages. */
  get isDash(): boolean {
    return this.dialect === 'sh' && this.process.toolkit === 'gnu';
  }

  /** An error message as the shell prints it, with its name and, in scripts, the line. */
  describe(text: Bytes): Bytes {
    const name = this.commandName;
    if (this.dialect === 'bash') {
      const line = this.isInteractive ? '' : ` line ${this.lineNumber}:`;
      return `${this.name}:${line} ${name === undefined || name === this.name ? '' : `${name}: `}${sayInBash(text)}\n`;
    }
    if (this.isDash) {
      // The script itself could not be read.
      if (name === undefined && this.isReadingFile && this.linesRead === 0 && text.startsWith("can't open '"))
        return `${this.name}: 0: ${sayInDash(text)}\n`;
      const line = this.isInteractive ? '' : ` ${Math.max(1, this.lineNumber)}:`;
      return `${this.name}:${line} ${name === undefined || name === this.name ? '' : `${name}: `}${sayInDash(text)}\n`;
    }
    const place =
      name === undefined
        ? ''
        : `${name === this.name ? '' : `${name}: `}${this.isInteractive ? '' : `line ${this.lineNumber}: `}`;
    return `${this.name}: ${place}${text}\n`;
  }

  /** Where ash uses 2, bash uses 1, except for syntax errors. */
  statusOf({ status, message }: ShellError): number {
    if (this.isDash && status === 1 && /^can't (?:open|create) /.test(message)) return 2;
    return this.dialect === 'bash' && status === 2 && !message.startsWith('syntax error') ? 1 : status;
  }

  *complain(text: Bytes): Task<void> {
    yield* this.process.complain(this.describe(text));
  }

  #calculated(rng: Rng): ReadonlyMap<Bytes, () => Bytes> {
    const common: [Bytes, () => Bytes][] = [
      ['RANDOM', () => String(rng.below(32_768))],
      ['LINENO', () => String(this.lineNumber)],
    ];
    if (this.dialect === 'sh') return new Map(common);
    const elapsedUs = (): number => this.process.system.clock.nowUs - this.startedAtUs;
    return new Map([
      ...common,
      ['SECONDS', () => String(Math.floor(elapsedUs() / 1_000_000))],
      ['BASHPID', () => String(this.process.pid)],
      ['FUNCNAME', () => this.functionNames.at(-1) ?? ''],
    ]);
  }
}
