// `kubelab serve`: runs a cluster behind HTTPS until a signal or a failure ends it.
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { LabCalls } from '../host/lab-calls.ts';
import type { LabExtras } from '../host/lab-extras.ts';
import { LabHost } from '../host/lab-host.ts';
import { createSecret, nodePlatform } from '../host/node/platform.ts';
import type { LabMethod, LabMethods, LabState, ServicePort } from '../host/protocol.ts';
import {
  checkedWarnings,
  choiceOrUsual,
  gateWarnings,
  newClusterWarnings,
  chosenRelease,
  type Cluster,
  COMPACTION_INTERVAL_MS,
  DEFAULT_PRESET,
  defaultWorkers,
  DEFAULT_RUNTIME,
  releaseToInstall,
  memoryQuantity,
  type NodeSize,
  nodeSizeIn,
  USUAL_NODE_SIZE,
} from '../index.ts';
import { keyWarning, modeWarnings, PLAIN_ETCD_WARNING, refusedCallWarning } from './access-warnings.ts';
import type { ServeArguments } from './arguments.ts';
import { AuditFile } from './audit-file.ts';
import { certificatesIn, flushCertificates, STATE_FILE } from '../host/node/disk/data-directory.ts';
import { holdDirectory, isHeld } from '../host/node/disk/directory-lock.ts';
import { loadEtcdPorts } from '../host/node/grpc/load-ports.ts';
import type { EtcdPorts } from '../host/node/grpc/ports.ts';
import { counted } from '../base/text/phrases.ts';
import { readUserImages } from './image-folder.ts';
import type { Output } from '../host/node/terminal-output.ts';
import { listenLocally } from '../host/node/ports/local-port.ts';
import { callLoopback } from '../host/node/ports/loopback-call.ts';
import type { BrowserCredentials } from '../host/real-browsers/browser-credentials.ts';
import { splitCredentials, withCredentials } from './saved-credentials.ts';
import { savedDate } from './saved-date.ts';
import { warningsAbout } from '../host/node/disk/saved-warnings.ts';
import { serveHeldDirectory } from '../host/node/https/serve-directory.ts';
import { createServiceLines } from './service-lines.ts';
import { readStateFile } from '../host/node/disk/read-state-file.ts';
import { StateFile } from '../host/node/disk/state-file.ts';
import type { StateHead } from '../host/node/disk/state-format.ts';
import type { SavedCluster } from '../host/node/disk/state-lines.ts';
import { shareKubeconfig } from './user-kubeconfig.ts';
import { readStartFiles } from './session-commands.ts';
import { podLimitWarnings } from './pod-limit-argument.ts';
import { clusterStopped, expectedMessage } from '../base/text/internal-error.ts';
import { refuseForeignData } from './foreign-data.ts';
import { ServedFaults } from './served-faults.ts';
import { END_SIGNALS } from '../host/node/end-signals.ts';
import type { Leftover } from './server-thread/messages.ts';

/** A served cluster logs its inputs only for `kubelab save`. */
function historyLimits(megabytes = 16): NonNullable<LabExtras['historyLimits']> {
  return {
    inputLimit: { count: megabytes * 4096, bytes: megabytes * 1024 * 1024 },
    compactionIntervalMs: COMPACTION_INTERVAL_MS,
  };
}

/** Resolves with the exit code when a signal or a failure has ended the server. */
export async function serve(args: ServeArguments, output: Output, signals: Signals = processSignals): Promise<0 | 1> {
  const temporary = args.data === undefined ? mkdtempSync(path.join(tmpdir(), 'kubelab-')) : undefined;
  const dir = path.resolve(args.data ?? temporary ?? '');
  const removeTemporary = (): void => {
    if (temporary !== undefined) rmSync(temporary, { recursive: true, force: true });
  };
  // Removes the keys also when something else ends the process, for example a bug.
  process.once('exit', removeTemporary);
  const { noteLeftover = () => {} } = signals;
  if (temporary !== undefined) noteLeftover({ type: 'folder', path: temporary });
  let ended = (_how: 0 | Error): void => {};
  const end = new Promise<0 | Error>((resolve) => {
    ended = resolve;
  });
  const stopListening = signals.onEnd(() => ended(0));
  try {
    const how = await serveIn(dir, args, output, { end, ended, noteLeftover });
    if (how !== 0) throw how;
    return 0;
  } catch (error) {
    output.err(`error: ${expectedMessage(error)}`);
    return 1;
  } finally {
    removeTemporary();
    process.off('exit', removeTemporary);
    stopListening();
  }
}

/** The signals with which other programs end the server. */
export interface Signals {
  /** Calls `act` for each signal. The result stops that. */
  onEnd(act: () => void): () => void;
  /** Names something that must be removed if the server is ended by force. */
  readonly noteLeftover?: (leftover: Leftover) => void;
}

/** A second Ctrl-C must not end the process while it saves the cluster or has locked the kubeconfig. */
export const processSignals: Signals = {
  onEnd: (act) => {
    for (const signal of END_SIGNALS) process.on(signal, act);
    return () => {
      for (const signal of END_SIGNALS) process.off(signal, act);
    };
  },
};

interface Ending {
  readonly end: Promise<0 | Error>;
  readonly ended: (how: 0 | Error) => void;
  readonly noteLeftover: (leftover: Leftover) => void;
}

/** A saved cluster keeps its own version, and goes on from its own date. */
function versionAndDate(args: ServeArguments, saved: ReturnType<typeof readStateFile>) {
  return { ...(saved === undefined && choiceOrUsual(args)), ...savedDate(saved?.state) };
}

async function serveIn(
  dir: string,
  args: ServeArguments,
  output: Output,
  { end, ended, noteLeftover }: Ending,
): Promise<0 | Error> {
  const images = readUserImages(args.images, ['.']);
  const useStartFiles = await readStartFiles(args, output);
  const complain = (problem: string): void => output.err(`warning: ${problem}`);
  const stateFile = path.join(dir, STATE_FILE);
  const release = holdDirectory(dir);
  try {
    const saved = readStateFile(stateFile);
    if (saved === undefined) refuseForeignData(dir);
    const settings = settingsOf(args, saved, dir);
    for (const warning of startWarnings(dir, saved, args)) complain(warning);
    const audit = args.auditLog === undefined ? undefined : await AuditFile.open(args.auditLog, complain);
    const state =
      args.data === undefined
        ? undefined
        : new StateFile(stateFile, { ...settings, isHeld: () => isHeld(dir), report: complain });
    const { state: continued, credentials } = splitCredentials(saved?.state);
    const faults = new ServedFaults(continued, complain);
    let clusters = 0;
    const newLines = createServiceLines();
    let etcdPorts: EtcdPorts | undefined;
    const lab: LabInProcess = new LabInProcess({
      // Programs read the line of JSON from the standard output, so these lines go to the other one.
      onServices: (ports) => newLines(ports).forEach((line) => output.err(line)),
      onRefusedCall: (port) => complain(refusedCallWarning(port)),
      allowedPorts: args.allowedPorts,
      serve: async (gateway, options) => {
        if (args.etcdPort !== undefined)
          etcdPorts = new (loadEtcdPorts())(gateway, args.hasEtcdTls ? certificatesIn(dir, Date.now()) : undefined);
        const serving = await serveHeldDirectory(gateway, options);
        if (args.kubeconfig === undefined) return serving;
        return shareKubeconfig(serving, args.kubeconfig, complain, (entries) =>
          noteLeftover({ type: 'kubeconfig', entries }),
        );
      },
      ...(faults.resume && { resume: faults.resume, feature: faults }),
      ...(state === undefined ? {} : { saver: state }),
      historyLimits: historyLimits(args.historyMegabytes),
      onCluster: (cluster, options) => {
        audit?.follow(cluster);
        // The cluster of a session replaces the first one, which is not saved.
        const isFirst = ++clusters === 1;
        const nodes = options.workers ?? defaultWorkers(options.preset);
        const source = withCredentials(faults.sourceOf(cluster), lab.credentials);
        if (args.session === undefined) state?.follow(source);
        else if (!isFirst) state?.follow(source, { ...options, seed: options.seed ?? 1, nodes });
        if (isFirst && saved?.end !== undefined) state?.continueAt(saved.end);
      },
      onState: ({ failure }) => void (failure !== '' && ended(clusterStopped(failure))),
    });
    if (credentials !== undefined) lab.credentials.restore(credentials);
    try {
      // Listen before the cluster starts, so that a taken port is reported at once.
      const { server, kubeconfig } = await lab.call('serve', { port: args.port, dir });
      const etcd = await etcdPorts?.listen(args.etcdPort ?? 0);
      // Before the start, because a cluster that is starting cannot be stopped.
      if (state !== undefined) await flushCertificates(dir);
      const { failure } = await lab.call('start', {
        ...startOptions(args, settings),
        ...versionAndDate(args, saved),
        images,
      });
      if (failure !== '') return clusterStopped(failure);
      await useStartFiles(lab);
      if (args.hasNewKeys) await lab.call('replaceKeys', null);
      if (state !== undefined) await firstSave(state, stateFile);
      for (const warning of await lab.accessWarnings()) complain(warning);
      await lab.call('reachServices', { on: true });
      const etcdEndpoints = await etcdPorts?.urls();
      output.out(
        JSON.stringify({
          ready: true,
          server,
          kubeconfig,
          pid: process.pid,
          kubernetes: lab.version,
          etcd,
          etcdEndpoints,
        }),
      );
      if (etcd !== undefined && !args.hasEtcdTls) complain(PLAIN_ETCD_WARNING);
      return await end;
    } finally {
      etcdPorts?.close();
      await lab.stop().catch((error: Error) => complain(error.message));
      await state?.close();
      await closeAudit(audit, complain);
    }
  } finally {
    release();
  }
}

async function closeAudit(audit: AuditFile | undefined, complain: (problem: string) => void): Promise<void> {
  const lost = (await audit?.close()) ?? 0;
  if (lost > 0) complain(`${lost} audit events were lost because the disk was too slow`);
}

function startWarnings(dir: string, saved: SavedCluster | undefined, args: ServeArguments): readonly string[] {
  const { etcdMembers, podLimit } = args;
  const file = path.join(dir, STATE_FILE);
  return [
    ...warningsAbout(file, saved, etcdMembers),
    ...podLimitWarnings(saved?.state, podLimit),
    ...modeWarnings(dir),
    ...releaseWarnings(dir, saved, args),
  ];
}

/** Throws if a gate is wrong, or if the flags ask a saved cluster for another release. */
function releaseWarnings(dir: string, saved: SavedCluster | undefined, args: ServeArguments): readonly string[] {
  if (saved === undefined) return newClusterWarnings(args);
  const release = releaseToInstall({ resume: saved.state });
  const { version, minor, switches } = release;
  const refuse = (what: string, flag: string): never => {
    throw new Error(
      `${dir} has a saved cluster that was created with ${what}: leave out ${flag}, or use another directory`,
    );
  };
  const textOf = (gates: typeof switches): string =>
    Object.entries(gates)
      .map((pair) => pair.join('='))
      .sort()
      .join();
  if (args.kubernetes !== undefined && chosenRelease(args).minor !== minor)
    refuse(`Kubernetes ${minor}`, '--kubernetes');
  if (textOf(args.featureGates ?? switches) !== textOf(switches))
    refuse(textOf(switches) || 'the default feature gates', '--feature-gates');
  return args.kubernetes === undefined
    ? gateWarnings(release)
    : checkedWarnings({ kubernetes: version, featureGates: switches });
}

async function firstSave(state: StateFile, file: string): Promise<void> {
  const problem = await new Promise<string | undefined>((resolve) => state.afterSave(resolve));
  if (problem !== undefined) throw new Error(`the server did not start, because it cannot write ${file}: ${problem}`);
}

function startOptions(
  args: ServeArguments,
  { nodes, ...choices }: ReturnType<typeof settingsOf>,
): LabMethods['start']['params'] {
  return {
    workers: nodes,
    ...(args.maxNodes === undefined ? {} : { maxWorkers: args.maxNodes }),
    ...(args.podLimit === undefined ? {} : { podLimit: args.podLimit }),
    ...(args.etcdMembers === undefined ? {} : { etcdMembers: args.etcdMembers }),
    ...(args.etcdQuotaBytes === undefined ? {} : { etcdQuotaBytes: args.etcdQuotaBytes }),
    ...choices,
    speed: args.speed,
    timeOfDay: true,
  };
}

/** For a saved cluster, throws if the arguments ask for other values. */
function settingsOf(
  args: ServeArguments,
  saved: SavedCluster | undefined,
  dir: string,
): StateHead & Required<Pick<StateHead, 'preset' | 'runtime'>> {
  if (saved !== undefined && args.session !== undefined)
    throw new Error(
      `${dir} has a saved cluster, which the session would replace: leave out --session, or use another directory`,
    );
  const seed = args.seed ?? saved?.seed ?? 1;
  const nodes = args.nodes ?? saved?.nodes ?? defaultWorkers(args.preset);
  const savedPreset = saved?.preset ?? DEFAULT_PRESET.name;
  const preset = args.preset ?? savedPreset;
  const savedRuntime = saved?.runtime ?? DEFAULT_RUNTIME;
  const runtime = args.runtime ?? savedRuntime;
  if (saved !== undefined && (seed !== saved.seed || nodes !== saved.nodes || preset !== savedPreset))
    throw new Error(
      `${dir} has a saved cluster of ${saved.nodes} nodes with seed ${saved.seed} and preset ${savedPreset}: ` +
        'leave out --nodes, --seed and --preset, or use another directory',
    );
  if (saved !== undefined && runtime !== savedRuntime)
    throw new Error(
      `${dir} has a saved cluster with the runtime ${savedRuntime}: leave out --runtime, or use another directory`,
    );
  return { seed, nodes, preset, runtime, ...nodeSizeOf(args, saved, dir) };
}

function nodeSizeOf(args: ServeArguments, saved: SavedCluster | undefined, dir: string): NodeSize {
  if (saved === undefined) return nodeSizeIn(args);
  const kept = { ...USUAL_NODE_SIZE, ...nodeSizeIn(saved) };
  const wanted = { ...kept, ...nodeSizeIn(args) };
  if (wanted.nodeCpus !== kept.nodeCpus || wanted.nodeMemoryGi !== kept.nodeMemoryGi)
    throw new Error(
      `${dir} has a saved cluster whose nodes have ${counted(kept.nodeCpus, 'CPU')} and ${memoryQuantity(kept.nodeMemoryGi)}: ` +
        'leave out --node-cpus and --node-memory, or use another directory',
    );
  return nodeSizeIn(saved);
}

interface Listeners {
  readonly onState: (state: LabState) => void;
  readonly onServices: (ports: readonly ServicePort[]) => void;
  readonly onRefusedCall: (port: number) => void;
}

/** Runs the cluster in this process. */
class LabInProcess {
  readonly credentials: BrowserCredentials;
  readonly #calls: LabCalls;
  #cluster: Cluster | undefined;

  constructor({ onState, onServices, onRefusedCall, ...extras }: LabExtras & Listeners) {
    const onCluster: LabExtras['onCluster'] = (cluster, options) => {
      this.#cluster = cluster;
      extras.onCluster?.(cluster, options);
    };
    const host: LabHost = new LabHost(
      (message) => {
        if (!('event' in message)) this.#calls.take(message);
        else if (message.event === 'state') onState(message.state);
        else if (message.event === 'services') onServices(message.ports);
        else if (message.event === 'refusedCall') onRefusedCall(message.port);
      },
      nodePlatform,
      { listen: listenLocally, callLoopback, createSecret, ...extras, onCluster },
    );
    this.credentials = host.lab.gateway.credentials;
    this.#calls = new LabCalls((call) => void host.receive(call));
  }

  get version(): string | undefined {
    return this.#cluster?.parts.store.release.version;
  }

  async accessWarnings(): Promise<readonly string[]> {
    const risk = this.#cluster?.keyRisk;
    const anonymous = await this.call('anonymousAccess', null);
    return [...(risk === undefined ? [] : [keyWarning(risk)]), ...(anonymous === null ? [] : [anonymous])];
  }

  /** Closes the ports and pauses the cluster, so that no timer keeps the process alive. */
  async stop(): Promise<void> {
    try {
      await this.call('reachServices', { on: false });
      await this.call('unserve', null);
    } finally {
      if (this.#cluster !== undefined) await this.call('pause', null);
    }
  }

  call<M extends LabMethod>(method: M, params: LabMethods[M]['params']): Promise<LabMethods[M]['result']> {
    return this.#calls.call(method, params);
  }
}
