// Runs the user's computer for the terminals of the editor. Its programs compute at once, also while the cluster is
// paused. Only waiting, as in `sleep`, follows the cluster's time.
import { yamlText } from '../../api/shared/yaml/yaml-text.ts';
import { contextName } from '../../cluster/presets/local-cluster.ts';
import {
  adminKubeconfig,
  contextNamespace,
  initialKubeconfig,
  kubeconfigObject,
  SECTIONS,
} from '../../clients/kubectl/config/kubeconfig.ts';
import type { Cluster } from '../../cluster/cluster-types.ts';
import type { Micros, Task, Timer } from '../../base/sim/sim.ts';
import { toBytes } from '../../unix/bytes.ts';
import type { Process } from '../../unix/program.ts';
import { Computer, type ComputerOptions, ENVIRONMENT, HOME } from './computer.ts';
import type { ComputerLink } from './computer-link.ts';
import { LiveTerminal, terminalOf } from './live-terminal.ts';
import { createEditor, EDITS_IN_TERMINAL } from './programs/editor.ts';
import type { SavedDisk } from './saved-disk.ts';
import { type RealModes, SharedFolder } from './shared-folder.ts';
import { downloadInTerminal } from './terminal-download.ts';
import type { FolderName, TerminalAnswer, TerminalChange, TerminalOptions } from './terminal-messages.ts';
import { appliedFile } from './applied-file.ts';

export interface LiveHost {
  readonly link: ComputerLink;
  readonly post: (terminal: number, change: TerminalChange) => void;
  readonly onPrinted: (text: string) => void;
  /** Returns a number that no other question or command of any computer has. */
  readonly nextNumber: () => number;
  /** Whether programs may ask the editor for downloads. */
  readonly mayDownload?: boolean;
}

/** What the computer needs before it can continue. */
export interface Needs {
  /** `flood`: programs wait until the editor has shown their output. */
  readonly work: 'none' | 'now' | 'flood';
  /** The cluster's time until the next timer. */
  readonly waitUs: Micros | undefined;
}

const BASHRC = `alias k=kubectl
alias ll='ls -l'
PS1='\\[\\e[1m\\]\\W\\[\\e[0m\\] $ '
`;
const WELCOME = 'A simulated computer with kubectl (or k), helm, curl and ssh.';

export class LiveComputer {
  readonly #host: LiveHost;
  readonly #computer: Computer;
  readonly #terminals = new Map<number, LiveTerminal>();
  readonly #folders = new Map<string, SharedFolder>();
  /** A symbolic link keeps a dropped folder in place. If that were saved, the folder could never get its name again. */
  readonly #sharedPaths = new Set<string>();
  /** The folder in which each terminal was opened. */
  readonly #startFolders = new Map<number, SharedFolder | undefined>();
  /** Processes that have used up their turn. */
  readonly #computing = new Set<() => void>();
  readonly #questions = new Map<number, (answer: TerminalAnswer) => void>();
  readonly #realModes: RealModes = new Map();
  #followed: { readonly cluster: Cluster; readonly nowUs: Micros } | undefined;

  constructor(host: LiveHost) {
    this.#host = host;
    const afterCpu = (act: () => void): Timer => {
      this.#computing.add(act);
      return { cancel: () => void this.#computing.delete(act) };
    };
    const tools = [createEditor(() => this.#folders.values())];
    const download: ComputerOptions['download'] = (request, pid) =>
      downloadInTerminal(this.#computer.system.pids.get(pid), this.#terminalAbove(pid), {
        request,
        id: host.nextNumber(),
      });
    const onProgram = (process: Process): void => this.#terminalAbove(process.pid)?.noteProgram(process);
    const onApplied: ComputerOptions['onApplied'] = (process, source, namespace) => {
      const file = appliedFile(process, source, [...this.#folders.values()]);
      if (file !== undefined) this.#terminalAbove(process.pid)?.noteApplied({ ...file, namespace });
    };
    this.#computer = new Computer(host.link, {
      tools,
      afterCpu,
      onProgram,
      onApplied,
      ...(host.mayDownload === true && { download }),
    });
  }

  /** False when all terminals are closed, and the editor has all changes of files. */
  get isInUse(): boolean {
    return this.#terminals.size > 0 || this.#questions.size > 0;
  }

  get computer(): Computer {
    return this.#computer;
  }

  save(): SavedDisk {
    return this.#computer.save([...this.#sharedPaths]);
  }

  terminal(number: number): LiveTerminal | undefined {
    return this.#terminals.get(number);
  }

  /** `note`: lines below the greeting. */
  open(number: number, options: TerminalOptions, note = ''): void {
    const { system } = this.#computer;
    if (this.#computer.readText(`${HOME}/.bashrc`) === undefined) this.#computer.writeText(`${HOME}/.bashrc`, BASHRC);
    const post = (change: TerminalChange): void => {
      const namespace =
        change.type === 'line' ? contextNamespace(this.#computer.readText(`${HOME}/.kube/config`) ?? '') : undefined;
      this.#host.post(number, { ...change, ...(namespace !== undefined && { namespace }) });
    };
    const terminal = new LiveTerminal(
      {
        system,
        post,
        folders: () => this.#folders.values(),
        onPrinted: this.#host.onPrinted,
        nextCommandNumber: this.#host.nextNumber,
        ask: (question, done) => {
          const asked = this.#host.nextNumber();
          this.#questions.set(asked, done);
          post({ type: 'question', number: asked, question });
        },
      },
      options,
    );
    terminal.show(`${WELCOME}\n${note}`);
    const folder = options.folder && this.#share(options.folder);
    const shell = system.launch({
      argv: ['bash'],
      environment: new Map([
        ...ENVIRONMENT,
        ['TERM', 'xterm'],
        ...(options.editor === 'terminal' ? [EDITS_IN_TERMINAL] : []),
      ]),
      folder: folder?.path ?? HOME,
      descriptors: new Map([0, 1, 2].map((descriptor) => [descriptor, terminal])),
      onEnd: (exitCode) => this.close(number, exitCode),
    });
    if (!shell.ok)
      throw new Error('The simulated computer has lost its shell. Close all of its terminals to get it back.');
    terminal.foreground = shell.value.pid;
    this.#terminals.set(number, terminal);
    this.#startFolders.set(number, folder);
  }

  /** Ends all processes that use the terminal. */
  close(number: number, exitCode = 0): void {
    const terminal = this.#terminals.get(number);
    if (terminal === undefined) return;
    this.#terminals.delete(number);
    const { system } = this.#computer;
    for (const process of system.pids.all)
      if ([...process.descriptors.values()].includes(terminal)) process.signal('KILL');
    terminal.flush();
    this.#startFolders.delete(number);
    system.sim.spawn(this.#leaveFolders(terminal));
    this.#host.post(number, { type: 'exit', ...(exitCode !== 0 && { exitCode }) });
  }

  answer(question: number, answer: TerminalAnswer): void {
    const done = this.#questions.get(question);
    this.#questions.delete(question);
    done?.(answer);
  }

  /** A new cluster comes with a new kubeconfig, so the namespace of an earlier lesson does not stay. */
  resetKubeconfig(): void {
    this.#computer.writeText(`${HOME}/.kube/config`, initialKubeconfig);
  }

  /**
   * A link or a session file brings a cluster of minikube or kind without its author's kubeconfig. A changed file stays
   * as it is.
   */
  #addLocalContext({ parts }: Cluster): void {
    const [{ local }, path] = [parts.machines, `${HOME}/.kube/config`];
    if (local === undefined || this.#computer.readText(path) !== initialKubeconfig) return;
    const [config, usual] = [adminKubeconfig(contextName(local)), adminKubeconfig()];
    for (const section of SECTIONS) for (const [name, entry] of usual[section]) config[section].set(name, entry);
    this.#computer.writeText(path, yamlText(kubeconfigObject(config)));
  }

  /**
   * Lets as much time pass as has passed in the cluster. After a rewind, the computer's clock goes on from where it is.
   */
  follow(cluster: Cluster): void {
    const { kernel } = this.#computer;
    const passedUs = this.#followed?.cluster === cluster ? cluster.nowUs - this.#followed.nowUs : 0;
    if (this.#followed?.cluster !== cluster) this.#addLocalContext(cluster);
    this.#followed = { cluster, nowUs: cluster.nowUs };
    kernel.runUntil(kernel.nowUs + passedUs);
    this.#computer.followDate();
  }

  /** Runs the processes that can continue, until `isTimeUp`, and sends their output. */
  run(isTimeUp: () => boolean): Needs {
    const { kernel } = this.#computer;
    kernel.settle();
    for (const act of this.#computing) {
      this.#computing.delete(act);
      act();
      kernel.settle();
      if (isTimeUp()) break;
    }
    const terminals = [...this.#terminals.values()];
    const isFlooded = terminals.some(({ isFull }) => isFull);
    for (const terminal of terminals) terminal.flush();
    const nextUs = kernel.nextUs();
    return {
      work: isFlooded ? 'flood' : this.#computing.size > 0 ? 'now' : 'none',
      waitUs: nextUs === undefined ? undefined : nextUs - kernel.nowUs,
    };
  }

  /** Call this while the cluster is paused and a request waits. */
  notePause(): void {
    for (const terminal of this.#terminals.values()) {
      terminal.notePause();
      terminal.flush();
    }
  }

  /** Ends the remaining processes, which closes their connections. */
  switchOff(): void {
    this.#computer.system.signalEntry('KILL');
  }

  /** A program in the middle of a pipeline may have no descriptor of its terminal, but its shell has one. */
  #terminalAbove(pid: number): LiveTerminal | undefined {
    let above = this.#computer.system.pids.get(pid);
    while (above !== undefined && terminalOf(above) === undefined) above = above.parent;
    return above && terminalOf(above);
  }

  /** Sends the last changes of a closed terminal, and drops the folders that nothing uses any more. */
  *#leaveFolders(terminal: LiveTerminal): Task<void> {
    yield* terminal.syncFiles('ifChanged');
    const processes = this.#computer.system.pids.all;
    for (const folder of this.#folders.values()) {
      const isWorkedIn = processes.some(
        (process) => !process.end.settled && `${process.folder}/`.startsWith(`${folder.path}/`),
      );
      if (isWorkedIn || [...this.#startFolders.values()].includes(folder)) continue;
      this.#folders.delete(folder.key);
      folder.discard();
    }
  }

  #share({ key, name }: FolderName): SharedFolder {
    const known = this.#folders.get(key);
    if (known !== undefined) return known;
    const { files } = this.#computer;
    const wanted = `${HOME}/${toBytes(name.replace(/[/\0]/g, '').replace(/^\.+/, '')) || 'workspace'}`;
    let path = wanted;
    for (let number = 2; files.linkFacts(path).ok; number++) path = `${wanted}-${number}`;
    const folder = new SharedFolder(files, key, path, this.#realModes);
    this.#folders.set(key, folder);
    this.#sharedPaths.add(path);
    return folder;
  }
}
