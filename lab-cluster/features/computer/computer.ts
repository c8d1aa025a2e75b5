// The user's computer: a shell with its tools and files, kubectl, and a network. It has a simulation of its own, so it
// is no part of the cluster's history: only its requests are inputs. Its owner runs the kernel.
import { createCompanions } from '../../clients/kubectl/companions/registry.ts';
import { createKubectl } from '../../clients/kubectl/kubectl.ts';
import { INTERNET_CLIENT } from '../../components/network/walk.ts';
import { DiskVolume } from '../../components/node/disk-volume.ts';
import { writeEntries } from '../../components/node/saved-files.ts';
import { invariant } from '../../base/sim/invariant.ts';
import { createKernel, type Kernel } from '../../base/sim/kernel.ts';
import type { Clock, Sim, Timer } from '../../base/sim/sim.ts';
import { toBytes, toText } from '../../unix/bytes.ts';
import { createBaseImage } from '../../unix/files/base-image.ts';
import type { Files } from '../../unix/files/files.ts';
import { ProcessFiles } from '../../unix/files/process-files.ts';
import type { Volume } from '../../unix/files/volume.ts';
import { loadPrograms } from '../../unix/load-programs.ts';
import type { Network } from '../../unix/network.ts';
import type { Bytes, Process } from '../../unix/program.ts';
import { ContainerSystem } from '../../unix/system/container-system.ts';
import { startInit } from '../../unix/system/init.ts';
import { defineTool, programsOf, type Tool } from '../../unix/tool.ts';
import { reportingAnswers, reportingConnections } from './answers.ts';
import { computerGapNotes } from './computer-gaps.ts';
import { type ComputerLink } from './computer-link.ts';
import { ComputerNetwork } from './computer-network.ts';
import { withNodeNotes } from './node-notes.ts';
import { notingOtherLabs } from './other-labs.ts';
import { announceImages, announcingImages, createEngines } from './programs/docker.ts';
import { createEtcdTools } from './programs/etcd.ts';
import { git } from './programs/git.ts';
import { createHelm } from './programs/helm.ts';
import { createKustomize } from './programs/kustomize.ts';
import { createKubelab } from './programs/kubelab.ts';
import { createCrictl, createSsh } from './programs/ssh.ts';
import { type SavedDisk, saveDisk } from './saved-disk.ts';
import { waitingForFirstMetrics } from './first-metrics.ts';
import { withStartTime } from './start-time.ts';
import { createLocalClusterTools } from './programs/local-clusters.ts';
import { noteOnUnlisted } from '../../unix/unsimulated.ts';
import { withServerNotes } from './server-notes.ts';
import { CONTAINER_LISTS, type ContainerRun } from '../../clients/docker/engine.ts';
import { withNamedLogins } from './named-logins.ts';

export interface ComputerOptions {
  /** Programs that replace the usual ones of the same name. */
  readonly tools?: readonly Tool[];
  /** Calls `act` when a process has had its CPU time. Without it, that takes virtual time. */
  readonly afterCpu?: (act: () => void) => Timer;
  /** Called before each program runs. The builtins of the shell are no programs. */
  readonly onProgram?: (process: Process) => void;
  readonly onApplied?: ComputerLink['noteApplied'];
  /** Without it, programs cannot download. */
  readonly download?: Network['download'];
}

export const HOME = '/root';
const HOSTNAME = 'computer';

export const ENVIRONMENT: ReadonlyMap<Bytes, Bytes> = new Map([
  ['PATH', '/usr/local/bin:/usr/bin:/bin:/usr/sbin:/sbin'],
  ['HOME', HOME],
  ['USER', 'root'],
  ['SHELL', '/bin/bash'],
  ['XDG_RUNTIME_DIR', '/run/user/0'],
]);

/** Simplified: the user is root already, so sudo only runs the command. */
const sudo = defineTool({
  names: ['sudo'],
  folder: '/usr/bin',
  *run(process) {
    const words = process.argv.slice(1);
    while (words[0]?.startsWith('-') === true) {
      const [option = ''] = words.splice(0, words[0] === '-u' ? 2 : 1);
      if (!/^-(?:[EHSinsu]+|-|-login|-preserve-env.*|-shell)$/.test(option))
        yield* process.complain(noteOnUnlisted('sudo', option));
    }
    yield* process.exec(words.length === 0 ? ['bash'] : /^\w+=/.test(words[0] ?? '') ? ['env', ...words] : words);
    yield* process.complain(`sudo: ${words[0]}: command not found\n`);
    return 1;
  },
});

export class Computer {
  readonly kernel: Kernel;
  readonly system: ContainerSystem;
  /** With the rights of root. */
  readonly files: Files;
  readonly #link: ComputerLink;
  readonly #installed: Volume;
  /** The newest containers of docker and podman, oldest first. */
  readonly containerRuns: ContainerRun[] = [];
  readonly #volume: DiskVolume;
  #saved: { readonly changes: number; readonly disk: SavedDisk } | undefined;

  constructor(link: ComputerLink, options: ComputerOptions = {}) {
    this.#link = link;
    // A later computer must not generate the same names in the same cluster again.
    this.kernel = createKernel({ seed: Math.floor(link.dateMs) % 2 ** 31, traceLimit: 1 });
    const sim = startProcess(this.kernel);
    const cpuClock = options.afterCpu && clockWith(sim.clock, options.afterCpu);
    const kubectl = notingOtherLabs(
      createKubectl,
      Object.assign(withServerNotes(link), { noteApplied: options.onApplied }),
    );
    const toNodes = withNamedLogins(link, () => this.system.current);
    const own = [
      withStartTime(announcingImages(waitingForFirstMetrics(kubectl, link), link), link),
      announcingImages(notingOtherLabs(createHelm, link), link),
      ...createEngines(link, { sim, cpuClock }, () => this.files, this.containerRuns),
      ...createCompanions(link),
      createKustomize(link),
      createKubelab(link),
      announcingImages(createSsh(toNodes), link),
      createCrictl(toNodes),
      ...createLocalClusterTools(toNodes),
      ...createEtcdTools(link),
      git,
      sudo,
      ...(options.tools ?? []),
    ];
    const ownNames = new Set(own.flatMap(({ names }) => names));
    const { tools, servers } = loadPrograms();
    const usual = [...tools, ...servers.filter(({ names }) => names.includes('python3'))];
    const others = usual.map((tool) => ({
      ...tool,
      program: tool.program ?? tool.names[0] ?? '',
      names: tool.names.filter((name) => !ownNames.has(name)),
    }));
    this.#installed = createBaseImage([...others, ...own], 'gnu');
    this.#volume = new DiskVolume({ base: this.#installed });
    const network = new ComputerNetwork(
      sim,
      link,
      reportingConnections(link, () => this.system),
      options.download,
    );
    network.current = () => this.system.current;
    network.explain = (note) => this.system.current?.complain(`kubelab: ${note}\n`);
    this.system = new ContainerSystem(sim, {
      hostname: HOSTNAME,
      network,
      volume: this.#volume,
      programs: programsOf(
        withNodeNotes([...servers, ...tools, ...own], link).map((tool) =>
          announcingStart(reportingAnswers(tool, link), options.onProgram),
        ),
      ),
      background: false,
      gapNotes: computerGapNotes(link),
      ...(cpuClock && { cpuClock }),
    });
    this.files = new ProcessFiles(this.system, {
      pid: 0,
      uid: 0,
      gid: 0,
      groups: [],
      folder: '/',
      umask: 0o022,
      descriptors: new Map(),
    });
    this.files.writeFile('/etc/hosts', `127.0.0.1\tlocalhost ${HOSTNAME}\n`);
    startInit(this.system);
  }

  /** Sets the computer's date to that of the cluster, in whole seconds. */
  followDate(): void {
    const { calendar, nowUs } = this.kernel;
    const seconds = Math.trunc((this.#link.dateMs * 1000 - calendar.dateUs(nowUs)) / 1_000_000);
    if (seconds !== 0) calendar.setForward(nowUs, seconds);
  }

  /** `shared`: the folders to leave out. */
  save(shared: readonly Bytes[]): SavedDisk {
    const { changes } = this.#volume;
    if (this.#saved?.changes !== changes)
      this.#saved = { changes, disk: saveDisk(this.#volume, this.#installed, shared) };
    return this.#saved.disk;
  }

  load({ files }: SavedDisk): void {
    writeEntries(this.#volume, files);
    // Any command of an engine brings back its containers, whose ports must answer before the user types one.
    for (const [engine, list] of Object.entries(CONTAINER_LISTS))
      if (this.files.facts(list).ok)
        this.system.launch({
          argv: ['sh', '-c', `${engine} version > /dev/null`],
          environment: ENVIRONMENT,
          descriptors: new Map(),
        });
  }

  /** Tells the cluster which images exist only here. */
  announceImages(): void {
    announceImages(this.#link, this.files);
  }

  /** `path` is absolute. */
  makeFolders(path: string): void {
    const whole = toBytes(`${path}/`);
    for (let at = whole.indexOf('/', 1); at > 0; at = whole.indexOf('/', at + 1))
      this.files.makeFolder(whole.slice(0, at));
  }

  /** Also creates the folders above the file. */
  writeText(path: string, text: string): void {
    this.makeFolders(path.slice(0, path.lastIndexOf('/')));
    this.files.writeFile(toBytes(path), toBytes(text));
  }

  readText(path: string): string | undefined {
    const read = this.files.readFile(toBytes(path));
    return read.ok ? toText(read.value) : undefined;
  }
}

function announcingStart(tool: Tool, onProgram: ComputerOptions['onProgram']): Tool {
  if (onProgram === undefined) return tool;
  return {
    ...tool,
    run(process) {
      onProgram(process);
      return tool.run(process);
    },
  };
}

function startProcess(kernel: Kernel): Sim {
  let started: Sim | undefined;
  kernel.start(kernel.machine(HOSTNAME, INTERNET_CLIENT), { name: 'shell', run: (sim) => void (started = sim) });
  invariant(started !== undefined, () => 'the computer did not start');
  return started;
}

function clockWith(clock: Clock, after: (act: () => void) => Timer): Clock {
  return {
    get nowUs() {
      return clock.nowUs;
    },
    get timestamp() {
      return clock.timestamp;
    },
    calendar: clock.calendar,
    after: (_us, _background, act) => after(act),
  };
}
