// Runs commands in a small container on a simulated kernel of its own, for tests.
import { invariant } from '../base/sim/invariant.ts';
import { createKernel } from '../base/sim/kernel.ts';
import type { Sim, Task } from '../base/sim/sim.ts';
import { createBaseImage } from './files/base-image.ts';
import type { Attempt } from './files/files.ts';
import { contentFile } from './files/open-regular-file.ts';
import { ProcessFiles } from './files/process-files.ts';
import { Volume } from './files/volume.ts';
import type { Network } from './network.ts';
import type { Bytes, Credentials, OpenFile, Toolkit } from './program.ts';
import { ContainerSystem, type SystemOptions } from './system/container-system.ts';
import { createTestNetwork } from './testing-network.ts';
import { programsOf, type Tool } from './tool.ts';
import { tools as registeredTools } from './tools/registry.ts';

export interface RunOptions extends Partial<Credentials> {
  /** Standard input. */
  readonly stdin?: Bytes;
  /** Files that exist before, by absolute path. A missing folder is created. */
  readonly files?: Readonly<Record<string, Bytes>>;
  readonly environment?: Readonly<Record<string, Bytes>>;
  readonly folder?: Bytes;
  /** Whose tools the container has. busybox's without it. */
  readonly toolkit?: Toolkit;
  /** More tools than the registered ones. */
  readonly tools?: readonly Tool[];
  readonly network?: Network;
  /** Virtual time after which the run counts as endless. 1 hour without it. */
  readonly timeoutMs?: number;
  /** The command is pid 1, to which signals without a handler do nothing. Without it, pid 1 sleeps. */
  readonly isInit?: boolean;
  readonly system?: Partial<SystemOptions>;
}

export interface RunResult {
  readonly stdout: Bytes;
  readonly stderr: Bytes;
  readonly exitCode: number;
  /** How long it took in virtual time. */
  readonly durationMs: number;
  readonly system: ContainerSystem;
}

const HOUR_MS = 3_600_000;
const baseImages = {
  busybox: new Map<readonly Tool[] | undefined, Volume>(),
  gnu: new Map<readonly Tool[] | undefined, Volume>(),
};

/** Runs a command to its end. It fails if the command cannot start, or does not end. */
export function runCommand(argv: readonly Bytes[], options: RunOptions = {}): RunResult {
  const { kernel, system } = createTestSystem(options);
  const output = { stdout: '', stderr: '' };
  let exitCode: number | undefined;
  kernel.input('run', argv[0] ?? '', () => {
    const descriptors = new Map([
      [0, contentFile(options.stdin ?? '')],
      [1, outputTo((bytes) => (output.stdout += bytes))],
      [2, outputTo((bytes) => (output.stderr += bytes))],
    ]);
    const environment = new Map(
      Object.entries({ PATH: '/usr/local/bin:/usr/bin:/bin:/usr/sbin:/sbin', ...options.environment }),
    );
    const { uid = 0, gid = 0, groups = [gid], folder = '/' } = options;
    if (options.isInit !== true) system.launch({ argv: ['/bin/sleep', 'infinity'] });
    const started = system.launch({
      argv,
      environment,
      folder,
      descriptors,
      uid,
      gid,
      groups,
      onEnd: (code) => (exitCode = code),
    });
    invariant(started.ok, () => `${argv[0]} does not start`);
  });
  const endUs = (options.timeoutMs ?? HOUR_MS) * 1000;
  while (exitCode === undefined && (kernel.nextUs() ?? Number.POSITIVE_INFINITY) <= endUs) kernel.step();
  invariant(
    exitCode !== undefined,
    () => `${argv.join(' ')} does not end. Output: ${output.stdout.slice(0, 1000)} ${output.stderr}`,
  );
  return { ...output, exitCode, durationMs: kernel.nowUs / 1000, system };
}

/** A container without processes, and the simulation in which it runs. */
export function createTestSystem(options: RunOptions = {}): {
  kernel: ReturnType<typeof createKernel>;
  system: ContainerSystem;
} {
  const kernel = createKernel({ seed: 1, traceLimit: 1 });
  let system: ContainerSystem | undefined;
  const run = (sim: Sim): void => {
    const tools = [...registeredTools, ...(options.tools ?? [])];
    system = new ContainerSystem(sim, {
      hostname: 'test',
      network: options.network ?? createTestNetwork(),
      volume: new Volume({ base: baseImage(options.tools, options.toolkit) }),
      programs: programsOf(tools),
      background: false,
      ...options.system,
    });
  };
  kernel.start(kernel.machine('node', '10.0.0.1'), { name: 'container', run });
  invariant(system !== undefined, () => 'the container did not start');
  const files = new ProcessFiles(system, {
    pid: 0,
    uid: 0,
    gid: 0,
    groups: [],
    folder: '/',
    umask: 0o022,
    descriptors: new Map(),
  });
  for (const [path, content] of Object.entries(options.files ?? {})) {
    for (let at = path.indexOf('/', 1); at > 0; at = path.indexOf('/', at + 1)) files.makeFolder(path.slice(0, at));
    const written = files.writeFile(path, content);
    invariant(written.ok, () => `cannot write ${path}`);
  }
  return { kernel, system };
}

function baseImage(tools: readonly Tool[] | undefined, toolkit: Toolkit = 'busybox'): Volume {
  let image = baseImages[toolkit].get(tools);
  if (image === undefined) {
    image = createBaseImage([...registeredTools, ...(tools ?? [])], toolkit);
    baseImages[toolkit].set(tools, image);
  }
  return image;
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
