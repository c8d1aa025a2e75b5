// Runs shell scripts of the user's computer against a cluster, as fast as both can run. The computer has a simulation of its own, so it is
// no part of the cluster's history: only its requests are inputs.
import { createKubectl } from '../kubectl/kubectl.ts';
import type { Cluster } from '../lab/cluster-types.ts';
import { invariant } from '../sim/invariant.ts';
import { createKernel, type Kernel } from '../sim/kernel.ts';
import type { Task } from '../sim/sim.ts';
import { toBytes, toText } from '../unix/bytes.ts';
import { createBaseImage } from '../unix/files/base-image.ts';
import type { Attempt } from '../unix/files/files.ts';
import { contentFile } from '../unix/files/open-regular-file.ts';
import { ProcessFiles } from '../unix/files/process-files.ts';
import { Volume } from '../unix/files/volume.ts';
import { loadPrograms } from '../unix/load-programs.ts';
import type { Bytes, OpenFile } from '../unix/program.ts';
import { ContainerSystem } from '../unix/system/container-system.ts';
import { createTestNetwork } from '../unix/testing-network.ts';
import { programsOf } from '../unix/tool.ts';
import { createDirectLink } from './direct-link.ts';

export interface ScriptResult {
  readonly stdout: string;
  readonly stderr: string;
  /** Both streams, as a terminal shows them. */
  readonly output: string;
  /** 124 if the script did not end in time. */
  readonly exitCode: number;
}

export interface ScriptRunnerOptions {
  /** The files of the working folder, by relative path. */
  readonly files?: Readonly<Record<string, string>>;
  /** Called after each event of the cluster. */
  readonly afterStep?: () => void;
  /** Called with what a script prints, as it appears. */
  readonly onOutput?: (text: string) => void;
}

const WORKSPACE = '/workspace';
const TIMED_OUT = 124;
const LIMIT_MS = 1_800_000;

export class ScriptRunner {
  readonly #cluster: Cluster;
  readonly #kernel: Kernel;
  readonly #system: ContainerSystem;
  readonly #files: ProcessFiles;
  readonly #afterStep: (() => void) | undefined;
  readonly #onOutput: ((text: string) => void) | undefined;

  constructor(cluster: Cluster, { files = {}, afterStep, onOutput }: ScriptRunnerOptions = {}) {
    this.#cluster = cluster;
    this.#afterStep = afterStep;
    this.#onOutput = onOutput;
    this.#kernel = createKernel({ seed: 1, traceLimit: 1, calendarMs: cluster.dateMs - cluster.nowUs / 1000 });
    this.#kernel.runUntil(cluster.nowUs);
    const tools = [...loadPrograms().tools, createKubectl(createDirectLink(cluster))];
    const volume = new Volume({ base: createBaseImage(tools, 'gnu') });
    const options = { hostname: 'computer', network: createTestNetwork(), volume, programs: programsOf(tools), background: false };
    let system: ContainerSystem | undefined;
    this.#kernel.start(this.#kernel.machine('computer', '10.0.0.1'), {
      name: 'shell',
      run: (sim) => void (system = new ContainerSystem(sim, options)),
    });
    invariant(system !== undefined, () => 'the computer did not start');
    this.#system = system;
    this.#files = new ProcessFiles(system, { pid: 0, uid: 0, gid: 0, groups: [], folder: '/', umask: 0o022, descriptors: new Map() });
    this.#files.makeFolder(WORKSPACE);
    for (const [path, text] of Object.entries(files)) this.writeFile(path, text);
    system.launch({ argv: ['/bin/sleep', 'infinity'] });
  }

  writeFile(path: string, text: string): void {
    const whole = toBytes(`${WORKSPACE}/${path}`);
    for (let at = whole.indexOf('/', 1); at > 0; at = whole.indexOf('/', at + 1)) this.#files.makeFolder(whole.slice(0, at));
    this.#files.writeFile(whole, toBytes(text));
  }

  readFile(path: string): string | undefined {
    const read = this.#files.readFile(toBytes(`${WORKSPACE}/${path}`));
    return read.ok ? toText(read.value) : undefined;
  }

  /** All files of the working folder, by relative path. */
  files(inside = ''): Readonly<Record<string, string>> {
    const listed = this.#files.list(toBytes(`${WORKSPACE}/${inside}`));
    const entries = (listed.ok ? listed.value : []).flatMap((name) => {
      const path = inside + toText(name);
      const facts = this.#files.linkFacts(toBytes(`${WORKSPACE}/${path}`));
      if (facts.ok && facts.value.type === 'folder') return Object.entries(this.files(`${path}/`));
      return facts.ok && facts.value.type === 'file' ? [[path, this.readFile(path) ?? ''] as const] : [];
    });
    return Object.fromEntries(entries);
  }

  /** Runs a script with bash in the working folder, for at most `limitMs` of virtual time. Files stay for the next script. */
  run(script: string, limitMs = LIMIT_MS): ScriptResult {
    const written = { stdout: '', stderr: '', output: '' };
    const to = (stream: 'stdout' | 'stderr'): OpenFile =>
      outputTo((bytes) => {
        written[stream] += bytes;
        written.output += bytes;
        this.#onOutput?.(toText(bytes));
      });
    let exitCode: number | undefined;
    this.#kernel.runUntil(this.#cluster.nowUs);
    const started = this.#system.launch({
      argv: ['/bin/bash', '-c', toBytes(script)],
      environment: new Map([
        ['PATH', '/usr/local/bin:/usr/bin:/bin:/usr/sbin:/sbin'],
        ['HOME', '/root'],
      ]),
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
    const endUs = this.#cluster.nowUs + limitMs * 1000;
    while (exitCode === undefined && this.#step(endUs));
    return {
      stdout: toText(written.stdout),
      stderr: toText(written.stderr),
      output: toText(written.output),
      exitCode: exitCode ?? TIMED_OUT,
    };
  }

  /** Runs the next event of the computer or the cluster. Both clocks show the same time. */
  #step(endUs: number): boolean {
    const ownUs = this.#kernel.nextUs() ?? Number.POSITIVE_INFINITY;
    const clusterUs = this.#cluster.nextUs() ?? Number.POSITIVE_INFINITY;
    if (Math.min(ownUs, clusterUs) > endUs) return false;
    if (ownUs < clusterUs) {
      if (ownUs > this.#cluster.nowUs) this.#cluster.runUntil(ownUs);
      return this.#kernel.step();
    }
    if (clusterUs > this.#kernel.nowUs) this.#kernel.advanceTo(clusterUs);
    this.#cluster.step();
    this.#afterStep?.();
    this.#kernel.settle();
    return true;
  }
}

function outputTo(act: (bytes: Bytes) => void): OpenFile {
  return {
    isTerminal: false,
    *read() {
      return '';
    },
    *write(bytes): Task<Attempt<number>> {
      act(bytes);
      return { ok: true, value: bytes.length };
    },
  };
}
