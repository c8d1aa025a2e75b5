// One terminal of the user's computer, as the editor shows it. It collects the output, and keeps the shared folders up
// to date around each command.
import type { Task } from '../../base/sim/sim.ts';
import { Promised, Signal } from '../../base/sim/task.ts';
import { LEAVE_ALTERNATE_SCREEN, screenAfter } from '../../base/text/alternate-screen.ts';
import { posix } from '../../base/text/slash-paths.ts';
import { toBytes, toText } from '../../unix/bytes.ts';
import type { Attempt, Bytes, ShellHelper, ShellPrompt } from '../../unix/open-file.ts';
import type { Process } from '../../unix/program.ts';
import type { ContainerSystem } from '../../unix/system/container-system.ts';
import { Terminal } from '../../unix/system/terminal.ts';
import { PathWatcher } from './named-paths/path-watcher.ts';
import type { Ask, SharedFolder } from './shared-folder.ts';
import type {
  AppliedFile,
  NamedPath,
  ShellCommand,
  TerminalAnswer,
  TerminalChange,
  TerminalOptions,
  TerminalQuestion,
} from './terminal-messages.ts';

export interface TerminalOwner {
  readonly system: ContainerSystem;
  readonly folders: () => Iterable<SharedFolder>;
  readonly post: (change: TerminalChange) => void;
  readonly ask: Ask;
  readonly nextCommandNumber: () => number;
  /** Gets what commands print, without prompts and typed text. */
  readonly onPrinted: (text: string) => void;
}

/** A program that has printed this much waits until it is sent. */
const MAX_UNSENT_BYTES = 16_384;
const ROOT_USER = { uid: 0, gid: 0, groups: [] } as const;
const CTRL_C = '\x03';
/** Ctrl-E and Ctrl-U: they erase what the user has begun to type. */
const ERASE_LINE = '\x05\x15';

export class LiveTerminal extends Terminal implements ShellHelper {
  readonly helper: ShellHelper = this;
  readonly history: readonly Bytes[];
  readonly completing = [
    'kubectl',
    'kubectx',
    'kubens',
    'stern',
    'etcdctl',
    'helm',
    'minikube',
    'kind',
    'kubelab',
    'ssh',
  ];
  readonly #owner: TerminalOwner;
  /** `last`: the end of what the terminal has shown. `awaitsEcho`: no output has followed the last key. */
  readonly #screen: { unsent: Bytes; last: Bytes; kind: 'normal' | 'alternate'; awaitsEcho: boolean };
  readonly #sent = new Signal();
  /** The shell that prints its prompt and reads a command. Undefined while a command runs. */
  #promptPid: number | undefined;
  /** The shell that has printed the last prompt. */
  #shellPid = 0;
  /** Set while a shell waits for a line. */
  #prompt: ShellPrompt | undefined;
  /** The shell that the terminal opened with, as it was at its first prompt. */
  #firstShell: { readonly pid: number; readonly kubeconfig: Bytes | undefined } | undefined;
  /** Problems with files that a completion found. A note would break the line that the user edits. */
  readonly #problems: string[] = [];
  /** Lines that wait for a prompt. */
  #script: Bytes[] = [];
  #hasScriptBegun = false;
  #hasSaidPaused = false;
  /** Undefined between two commands. */
  #command: ShellCommand | undefined;
  #firstCommand: number | undefined;
  readonly #folderKey: string | undefined;
  /** That of the last line. It also gets the programs of background jobs. */
  #watcher: PathWatcher | undefined;
  readonly #unsentPaths: NamedPath[] = [];

  constructor(owner: TerminalOwner, { columns, rows, history, folder }: TerminalOptions) {
    const screen = { unsent: '', last: '\n', kind: 'normal' as 'normal' | 'alternate', awaitsEcho: false };
    super({
      columns,
      rows,
      output: (bytes) => {
        screen.unsent += bytes;
        screen.kind = screenAfter(screen.last + bytes) ?? screen.kind;
        screen.awaitsEcho = false;
        screen.last = (screen.last + bytes.slice(-8)).slice(-8);
      },
      signal: (group, signal) => void (group > 0 && owner.system.kill(-group, signal, ROOT_USER)),
    });
    this.#screen = screen;
    this.#owner = owner;
    this.#folderKey = folder?.key;
    this.history = history.map(toBytes);
  }

  get isFull(): boolean {
    return this.#screen.unsent.length > MAX_UNSENT_BYTES;
  }

  /**
   * Whether a command would run at once, disturb nothing that the user has begun, and reach the same cluster as in a
   * new terminal.
   */
  get isIdle(): boolean {
    if (this.#script.length > 0 || this.typedAhead.length > 0) return false;
    // The shell is still starting.
    if (this.#firstShell === undefined) return true;
    if (this.#prompt?.isBlank() !== true) return false;
    const { pid, kubeconfig } = this.#firstShell;
    return this.#shellPid === pid && this.#prompt.variable('KUBECONFIG') === kubeconfig;
  }

  override *write(bytes: Bytes): Task<Attempt<number>> {
    const isPrompt = this.#owner.system.current?.pid === this.#promptPid;
    while (this.isFull) yield* this.#sent.wait();
    if (!isPrompt && this.#screen.kind === 'normal') this.#owner.onPrinted(toText(bytes));
    return yield* super.write(bytes);
  }

  override type(bytes: Bytes): void {
    if (this.#hasScriptBegun && bytes.includes(CTRL_C)) this.#script = [];
    this.#screen.awaitsEcho = true;
    super.type(bytes);
  }

  /**
   * Types each line at its own prompt, so that no command reads the lines after it. A remote shell gets all lines at
   * once.
   */
  typeScript(script: string): void {
    // An editor would take the lines as its commands.
    if (this.#screen.kind === 'alternate')
      return this.#noteInEditor('Leave the editor first, then run the command again.');
    // Ctrl-V makes a tab a character of the line.
    const lines = toBytes(script.trimEnd()).replaceAll('\t', '\x16\t').split(/\r?\n/);
    if (this.isRaw && this.#promptPid === undefined) return super.type(lines.map((line) => `${line}\r`).join(''));
    if (this.#script.length === 0) this.#hasScriptBegun = false;
    this.#script.push(...lines);
    if (this.#prompt !== undefined) this.#typeNextLine();
    else if (this.#owner.system.pids.get(this.foreground)?.parent !== undefined)
      this.note('The new command waits for the one that still runs. Ctrl+C ends that one.');
  }

  /** Ends all that would work on unseen. Shells stay, and so does a program that waits for keys, such as vi or ssh. */
  endJobs(): void {
    const { pids } = this.#owner.system;
    const shells = new Set<number | undefined>();
    for (let above = pids.get(this.#shellPid); above !== undefined; above = above.parent) shells.add(above.pid);
    const own = pids.all.filter((process) => terminalOf(process) === this || shells.has(process.parent?.pid));
    const jobs = new Set(
      own.map(({ group }) => group).filter((group) => group !== this.foreground && !shells.has(group)),
    );
    for (const process of pids.all) if (jobs.has(process.group)) process.signal('KILL');
    this.#script = [];
    // After a kill, the shell would go on with the rest of its line.
    if (!this.isRaw) this.type(CTRL_C);
  }

  /** Shows a sentence of the lab between the output of programs. */
  note(text: string): void {
    this.#beginLine();
    this.show(`\x1b[0;7m * \x1b[0m ${toBytes(text.replace(/[\0-\x1f\x7f-\x9f]/g, '?'))}\n`);
  }

  /** Call this while the cluster is paused and a request waits. */
  notePause(): void {
    if (this.#screen.kind === 'alternate' && this.#screen.awaitsEcho)
      this.#noteInEditor('The cluster is paused. Your keys wait until you resume it.');
    if (this.#promptPid !== undefined || this.#hasSaidPaused || this.isRaw) return;
    this.#hasSaidPaused = true;
    this.note('The cluster is paused. This command continues when you resume or step.');
  }

  /**
   * A name for the typed command or the background job of a process. Undefined before the first command, as in .bashrc.
   */
  commandOf({ group }: Process): string | undefined {
    if (this.#firstCommand === undefined) return undefined;
    const isInFront = group === this.foreground || group === this.#shellPid;
    return isInFront && this.#command !== undefined
      ? String(this.#command.number)
      : `${this.#firstCommand} job ${group}`;
  }

  noteApplied(file: AppliedFile): void {
    this.#owner.post({ type: 'applied', file });
  }

  noteProgram(process: Process): void {
    this.#watcher?.noteProgram(process);
  }

  /** Sends the used paths and the output to the editor, except the first bytes of a character whose rest is missing. */
  flush(): void {
    if (this.#unsentPaths.length > 0) this.#owner.post({ type: 'paths', paths: this.#unsentPaths.splice(0) });
    const { unsent } = this.#screen;
    const [rest = ''] =
      /(?:[\xc2-\xdf]|[\xe0-\xef][\x80-\xbf]?|[\xf0-\xf4][\x80-\xbf]{0,2})$/.exec(unsent.slice(-3)) ?? [];
    if (unsent.length === rest.length) return;
    this.#screen.unsent = rest;
    this.#owner.post({ type: 'output', text: toText(unsent.slice(0, unsent.length - rest.length)) });
    this.#sent.wake();
  }

  readonly ask: Ask = (question, done) => this.#owner.ask(question, done);

  beforePrompt(pid: number): void {
    this.#promptPid = this.#shellPid = pid;
    // An editor on a node cannot restore the screen after its connection has broken.
    if (this.#screen.kind === 'alternate') this.show(LEAVE_ALTERNATE_SCREEN);
    this.#beginLine();
  }

  whileReading(prompt: ShellPrompt): void {
    this.#prompt = prompt;
    this.#firstShell ??= { pid: this.#shellPid, kubeconfig: prompt.variable('KUBECONFIG') };
    this.#typeNextLine();
  }

  afterReading(): void {
    this.#prompt = undefined;
  }

  *beforeCompletion(): Task<void> {
    yield* this.#exchange('always');
  }

  *beforeCommand(text: Bytes): Task<void> {
    this.#watcher = new PathWatcher(toText(text), (name) => this.#notePath(name));
    this.#promptPid = undefined;
    this.#hasSaidPaused = false;
    this.#command = undefined;
    yield* this.syncFiles('always');
    this.#command = { number: this.#owner.nextCommandNumber(), line: toText(text).trim() };
    this.#firstCommand ??= this.#command.number;
  }

  *afterCommand(text: Bytes, exitCode: number): Task<void> {
    yield* this.syncFiles('ifChanged');
    this.#command = undefined;
    for (const path of [...this.#owner.folders()].flatMap((folder) => folder.scriptsWithCrlf(toText(text))))
      this.note(
        `${path} has Windows line ends, so bash cannot run it correctly. Open it, click CRLF in the status bar, and choose LF.`,
      );
    this.#watcher?.finish();
    this.flush();
    this.#owner.post({ type: 'line', line: toText(text).replace(/\n$/, ''), exitCode });
  }

  *syncFiles(when: 'always' | 'ifChanged'): Task<void> {
    yield* this.#exchange(when);
    for (const problem of this.#problems.splice(0)) this.note(problem);
  }

  #notePath(name: NamedPath): void {
    const top = [...this.#owner.folders()].find(({ key }) => key === this.#folderKey)?.path;
    if (top === undefined) return;
    const relative = posix.relative(toText(top), name.path) || '.';
    this.#unsentPaths.push(relative.split('/')[0] === '..' ? name : { ...name, path: relative });
  }

  *#exchange(when: 'always' | 'ifChanged'): Task<void> {
    const command = this.#command ?? { number: this.#owner.nextCommandNumber(), line: '' };
    for (const folder of this.#owner.folders()) this.#problems.push(...(yield* folder.sync(this.ask, when, command)));
  }

  /** Asks the editor, and waits for its answer. */
  *askEditor(question: TerminalQuestion): Task<TerminalAnswer> {
    const answered = new Promised<TerminalAnswer>();
    this.ask(question, (answer) => answered.settle(answer));
    return yield* answered.wait();
  }

  /**
   * Output without a final line break, such as that of `-o jsonpath`, keeps a line of its own. `clear` leaves an empty
   * line.
   */
  #beginLine(): void {
    if (!/(?:\n|\x1b\[\d?[HJ]|\?1049l)$/.test(this.#screen.last)) this.show('\n');
  }

  /** Uses the last row, and leaves the cursor where it is. */
  #noteInEditor(text: string): void {
    this.show(`\x1b[s\x1b[${this.rows}H\x1b[0;7m${text.slice(0, this.columns - 1)}\x1b[m\x1b[K\x1b[u`);
  }

  #typeNextLine(): void {
    const line = this.#script.shift();
    if (line === undefined) return;
    this.#prompt = undefined;
    super.type(`${this.#hasScriptBegun ? '' : ERASE_LINE}${line}\r`);
    this.#hasScriptBegun = true;
  }
}

/** Undefined for a process without a terminal of the editor. */
export function terminalOf({ descriptors }: Process): LiveTerminal | undefined {
  return [2, 1, 0].map((number) => descriptors.get(number)).find((file) => file instanceof LiveTerminal);
}
