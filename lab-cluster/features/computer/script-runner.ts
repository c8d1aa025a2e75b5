// Runs shell scripts of the user's computer against a cluster, as fast as both can run.
import type { Cluster, ClusterOptions } from '../../cluster/cluster-types.ts';
import { invariant } from '../../base/sim/invariant.ts';
import type { Kernel } from '../../base/sim/kernel.ts';
import type { Task } from '../../base/sim/sim.ts';
import { Promised } from '../../base/sim/task.ts';
import { toBytes, toText } from '../../unix/bytes.ts';
import type { Download, DownloadResult } from '../../unix/download-types.ts';
import type { Attempt } from '../../unix/files/files.ts';
import { contentFile } from '../../unix/files/open-regular-file.ts';
import type { Bytes, OpenFile } from '../../unix/program.ts';
import type { Computer, ComputerOptions } from './computer.ts';
import type { ClusterOwner, ComputerLink } from './computer-link.ts';
import { createDirectLink } from './direct-link.ts';
import { loadComputer } from './load-computer.ts';
import type { FileUpdate } from './terminal-messages.ts';
import { bootWithAddons } from '../../cluster/boot-to-idle.ts';
import { createCluster } from '../../cluster/create-cluster.ts';

export interface ScriptResult {
  readonly stdout: string;
  readonly stderr: string;
  /** Both streams, as a terminal shows them. */
  readonly output: string;
  /** 124 if the script did not end in time, or printed too much. The last line of `stderr` then says which. */
  readonly exitCode: number;
}

export interface ScriptRunnerOptions {
  /** The files of the working folder, by relative path. */
  readonly files?: Readonly<Record<string, string>>;
  /** Called after each event of the cluster. */
  readonly afterStep?: () => void;
  /** Called with what a script prints, as it appears. */
  readonly onOutput?: (text: string) => void;
  /** The same with the exact bytes, and with the note about a stopped script. */
  readonly onBytes?: (stream: 'stdout' | 'stderr', bytes: Bytes) => void;
  /** Called before each event of the computer or the cluster. A result stops the script, and continues "because it". */
  readonly reasonToStop?: () => string | undefined;
  /** How the programs reach the cluster. Default: directly, as its administrator. */
  readonly link?: ComputerLink;
  /** The caller uses `runWaiting`, so scripts can run `kubelab test`. */
  readonly canWait?: true;
  /** kubectl takes time to start, as in a terminal. A script that only builds a starting state does not need that. */
  readonly hasStartTime?: boolean;
  /**
   * The script belongs to a lesson or task. A command without a write then adds no input, because hand-ins count the
   * inputs.
   */
  readonly isOfCourse?: boolean;
  /** Those of the cluster. With them and `canWait`, minikube and kind may replace it. */
  readonly clusterOptions?: ClusterOptions;
  /** Only for scripts that the user runs, as in `kubelab shell`. */
  readonly download?: ComputerOptions['download'];
  /** The same with promises. The caller uses `runWaiting`. */
  readonly awaitedDownload?: Download;
}

export const WORKSPACE = '/workspace';
const TIMED_OUT = 124;
const LIMIT_MS = 1_800_000;
const MAX_OUTPUT_BYTES = 8_000_000;

export class ScriptRunner {
  #cluster: Cluster;
  /** How far the computer's clock is ahead, after another cluster has replaced the first. */
  #aheadUs = 0;
  readonly #kernel: Kernel;
  readonly #computer: Computer;
  /** The work for which programs wait. */
  readonly #awaited: (() => Promise<void>)[] = [];
  readonly #afterStep: (() => void) | undefined;
  readonly #onOutput: ((text: string) => void) | undefined;
  readonly #onBytes: ScriptRunnerOptions['onBytes'];
  readonly #reasonToStop: (() => string | undefined) | undefined;

  constructor(
    cluster: Cluster,
    {
      files = {},
      afterStep,
      onOutput,
      onBytes,
      reasonToStop,
      canWait,
      hasStartTime = false,
      isOfCourse = false,
      download,
      awaitedDownload,
      clusterOptions,
      link = createDirectLink(cluster, () => this.#cluster),
    }: ScriptRunnerOptions = {},
  ) {
    this.#cluster = cluster;
    this.#afterStep = afterStep;
    this.#onOutput = onOutput;
    this.#onBytes = onBytes;
    this.#reasonToStop = reasonToStop;
    if (clusterOptions !== undefined) Object.assign(link, { owner: this.#ownerOf(clusterOptions) });
    const waitFor: ComputerLink['waitFor'] = (work, done) => void this.#awaited.push(async () => done(await work()));
    const passTime: ComputerLink['passTime'] = (us, done) => void this.#computer.system.after(us / 1000, done);
    if (isOfCourse) link.endAction = () => {};
    if (hasStartTime) Object.assign(link, { passTime });
    this.#computer = new (loadComputer().Computer)(canWait ? Object.assign(link, { waitFor }) : link, {
      download: awaitedDownload ? waitingFor(awaitedDownload, waitFor) : download,
    });
    this.#kernel = this.#computer.kernel;
    this.#catchUp();
    this.#computer.makeFolders(WORKSPACE);
    for (const [path, text] of Object.entries(files)) this.writeFile(path, text);
  }

  get computer(): Computer {
    return this.#computer;
  }

  writeFile(path: string, text: string): void {
    this.#computer.writeText(`${WORKSPACE}/${path}`, text);
  }

  /** Makes these the only files of the working folder. */
  replaceFiles(files: Readonly<Record<string, string>>): void {
    for (const path of Object.keys(this.files())) this.#computer.files.remove(toBytes(`${WORKSPACE}/${path}`));
    for (const [path, text] of Object.entries(files)) this.writeFile(path, text);
  }

  /** Copies files and folders of the real computer into the working folder. A folder must come before its content. */
  copyIn(updates: readonly FileUpdate[]): void {
    const { files } = this.#computer;
    for (const { path: relative, entry, mode = 0 } of updates) {
      const path = toBytes(`${WORKSPACE}/${relative}`);
      if (entry === true) files.makeFolder(path);
      if (typeof entry !== 'string') continue;
      files.writeFile(path, entry);
      // Windows has no execute bit.
      if (entry.startsWith('#!') || (mode & 0o100) !== 0) files.changeMode(path, 0o755);
    }
  }

  readFile(path: string): string | undefined {
    return this.#computer.readText(`${WORKSPACE}/${path}`);
  }

  /** All files of the working folder, by relative path. */
  files(inside = ''): Readonly<Record<string, string>> {
    const listed = this.#computer.files.list(toBytes(`${WORKSPACE}/${inside}`));
    const entries = (listed.ok ? listed.value : []).flatMap((name) => {
      const path = inside + toText(name);
      const facts = this.#computer.files.linkFacts(toBytes(`${WORKSPACE}/${path}`));
      if (facts.ok && facts.value.type === 'folder') return Object.entries(this.files(`${path}/`));
      return facts.ok && facts.value.type === 'file' ? [[path, this.readFile(path) ?? ''] as const] : [];
    });
    return Object.fromEntries(entries);
  }

  /**
   * Runs a script with bash in the working folder, for at most `limitMs` of virtual time. Files stay for the next
   * script.
   */
  run(script: string, limitMs = LIMIT_MS): ScriptResult {
    const step = this.#run(script, limitMs).next();
    invariant(step.done === true, () => 'a runner with canWait needs runWaiting');
    return step.value;
  }

  /** Like `run`. No virtual time passes while a program waits for a promise. */
  async runWaiting(script: string, limitMs = LIMIT_MS): Promise<ScriptResult> {
    const steps = this.#run(script, limitMs);
    for (;;) {
      const step = steps.next();
      if (step.done === true) return step.value;
      await this.#awaited.shift()?.();
      this.#kernel.settle();
    }
  }

  *#run(script: string, limitMs: number): Generator<void, ScriptResult> {
    const written = { stdout: '', stderr: '', output: '' };
    const to = (stream: 'stdout' | 'stderr'): OpenFile =>
      outputTo((bytes) => {
        written[stream] += bytes;
        written.output += bytes;
        this.#onOutput?.(toText(bytes));
        this.#onBytes?.(stream, bytes);
      });
    let exitCode: number | undefined;
    this.#catchUp();
    const { system } = this.#computer;
    const started = system.launch({
      argv: ['/bin/bash', '-c', toBytes(script)],
      environment: loadComputer().ENVIRONMENT,
      folder: WORKSPACE,
      descriptors: new Map([
        [0, contentFile('')],
        [1, to('stdout')],
        [2, to('stderr')],
      ]),
      onEnd: (code) => (exitCode = code),
    });
    invariant(started.ok, () => 'the shell did not start');
    this.#kernel.settle();
    const endUs = this.#cluster.nowUs + this.#aheadUs + limitMs * 1000;
    let reason: string | undefined;
    while (exitCode === undefined && reason === undefined) {
      reason = written.output.length > MAX_OUTPUT_BYTES ? 'printed more than 8 MB' : this.#reasonToStop?.();
      if (reason === undefined && this.#awaited.length > 0) yield;
      else if (reason === undefined && !this.#step(endUs)) reason = `ran for ${limitMs / 1000} simulated seconds`;
    }
    if (exitCode === undefined) {
      const note = `${/(?:^|\n)$/.test(written.output.slice(-1)) ? '' : '\n'}The script was stopped, because it ${reason}.\n`;
      written.stderr += note;
      written.output += note;
      this.#onBytes?.('stderr', note);
    }
    const result = {
      stdout: toText(written.stdout),
      stderr: toText(written.stderr),
      output: toText(written.output),
      exitCode: exitCode ?? TIMED_OUT,
    };
    if (exitCode === undefined) system.kill(-started.value.pid, 'KILL', started.value);
    this.#kernel.settle();
    return result;
  }

  #ownerOf(first: ClusterOptions): ClusterOwner {
    const owner = {
      options: first,
      replace: async (options: ClusterOptions): Promise<undefined> => {
        const old = this.#cluster;
        this.#cluster = bootWithAddons(createCluster({ ...options, calendarMs: Math.round(old.dateMs) }));
        this.#aheadUs = this.#kernel.nowUs - this.#cluster.nowUs;
        this.#computer.followDate();
        owner.options = options;
        // Background jobs, such as a port-forward, lose their connections.
        for (const { name } of old.parts.kernel.processes())
          if (name.startsWith('kube-apiserver')) old.apply({ type: 'kill', process: name });
        old.runUntil(old.nowUs + 1_000_000);
      },
    };
    return owner;
  }

  /** The cluster may have run on its own since the last script. */
  #catchUp(): void {
    this.#kernel.runUntil(this.#cluster.nowUs + this.#aheadUs);
    this.#computer.followDate();
  }

  /** Runs the next event of the computer or the cluster. Both clocks show the same time. */
  #step(endUs: number): boolean {
    const ownUs = this.#kernel.nextUs() ?? Number.POSITIVE_INFINITY;
    const clusterUs = (this.#cluster.nextUs() ?? Number.POSITIVE_INFINITY) + this.#aheadUs;
    if (Math.min(ownUs, clusterUs) > endUs) return false;
    if (ownUs < clusterUs) {
      if (ownUs - this.#aheadUs > this.#cluster.nowUs) this.#cluster.runUntil(ownUs - this.#aheadUs);
      return this.#kernel.step();
    }
    if (clusterUs > this.#kernel.nowUs) this.#kernel.advanceTo(clusterUs);
    this.#cluster.step();
    this.#afterStep?.();
    this.#kernel.settle();
    return true;
  }
}

function waitingFor(download: Download, waitFor: NonNullable<ComputerLink['waitFor']>): ComputerOptions['download'] {
  return (request) => {
    const done = new Promised<DownloadResult>();
    waitFor(
      () => download(request),
      (result) => done.settle(result),
    );
    return done.wait();
  };
}

function outputTo(act: (bytes: Bytes) => void): OpenFile {
  return {
    isTerminal: false,
    isScriptOutput: true,
    *read() {
      return '';
    },
    *write(bytes): Task<Attempt<number>> {
      act(bytes);
      return { ok: true, value: bytes.length };
    },
  };
}
