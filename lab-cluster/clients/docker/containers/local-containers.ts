// The containers that docker or podman runs on the computer. They have the same files and programs as on a node, and no
// part in the cluster.
import type { Task } from '../../../base/sim/sim.ts';
import { Promised } from '../../../base/sim/task.ts';
import type { BuiltImage } from '../../../components/node/images/built/built-image.ts';
import type { ImageDefinition } from '../../../components/node/images/image-definition.ts';
import { ContainerLog } from '../../../components/node/runtime/container-log.ts';
import { COMPUTED_ENTRY } from '../../../components/node/runtime/container-setup.ts';
import { ContainerUnix } from '../../../components/node/runtime/container-unix.ts';
import {
  OWN_PROGRAM,
  putProgram,
  SERVER_ENTRY,
  UNKNOWN_PROGRAM,
} from '../../../components/node/runtime/image-files.ts';
import { runStartScript } from '../../../components/node/runtime/start/start-script.ts';
import type { Bytes, Process } from '../../../unix/program.ts';
import { NetworkNamespace } from '../../../unix/sockets/network-namespace.ts';
import { DAEMON, EngineError, type EngineHost, type EngineName, nowMs } from '../engine.ts';
import { bridgedNetwork, publishPort } from './bridge.ts';
import { type ListedContainer, writeContainerList } from './container-list.ts';
import type { Relay, Stream } from './relay.ts';
import type { StartPlan } from './start-plan.ts';

export interface ContainerOrder {
  readonly id: string;
  readonly name: string;
  readonly image: BuiltImage;
  /** As `ps` shows it. */
  readonly imageName: string;
  readonly definition: ImageDefinition;
  readonly plan: StartPlan;
  readonly ports: readonly { readonly outer: number; readonly inner: number }[];
  readonly removesItself: boolean;
  readonly createdMs: number;
}

/** The command that makes a container. */
interface Call {
  readonly tool: EngineName;
  readonly host: EngineHost;
  readonly process: Process;
  readonly containers: LocalContainers;
  readonly flags: ReadonlyMap<string, readonly string[]>;
  readonly operands: readonly string[];
}

const MAX_CONTAINERS = 100;
const MAX_LOG_BYTES = 1 << 20;
const MAX_LISTED_LOG_BYTES = 4096;

export function runsPlaceholder({ plan: { runs }, image }: ContainerOrder): boolean {
  return runs === 'placeholder' || (runs === 'own' && image.unknowns.program !== undefined);
}

export class LocalContainers {
  /** Newest first. */
  all: readonly LocalContainer[] = [];

  /** By its name, or by the beginning of its id. */
  find(word: string): LocalContainer | undefined {
    return this.all.find(({ name }) => name === word) ?? this.all.find(({ id }) => word !== '' && id.startsWith(word));
  }

  get(word: string): LocalContainer {
    const found = this.find(word);
    if (found === undefined)
      throw new EngineError(
        `${DAEMON}No such container: ${word}`,
        `no container with name or ID "${word}" found: no such container`,
      );
    return found;
  }

  create(call: Call, order: ContainerOrder): LocalContainer {
    if (this.all.length >= MAX_CONTAINERS)
      throw new EngineError(`kubelab keeps at most ${MAX_CONTAINERS} containers. Remove some with ${call.tool} rm`);
    let last = 2;
    while (this.all.some(({ namespace, end }) => !end.settled && namespace.address === `172.17.0.${last}`)) last++;
    const container = new LocalContainer(call, order, new NetworkNamespace(`172.17.0.${last}`));
    this.all = [container, ...this.all];
    this.save(call);
    return container;
  }

  remove(call: Call, container: LocalContainer): void {
    this.all = this.all.filter((other) => other !== container);
    this.save(call);
  }

  /** Leaves out the containers that could not start. */
  save({ tool, process }: Call): void {
    const started = this.all.filter(({ end, endedMs }) => !end.settled || endedMs !== undefined);
    writeContainerList(
      tool,
      process.files,
      started.map(({ listed }) => listed),
    );
  }
}

export class LocalContainer {
  readonly id: string;
  readonly name: string;
  readonly image: BuiltImage;
  readonly order: ContainerOrder;
  readonly namespace: NetworkNamespace;
  readonly system: ContainerUnix;
  readonly createdMs: number;
  readonly end = new Promised<number>();
  /** Undefined while it runs, and if it never started. */
  endedMs: number | undefined;
  exitCode = 0;
  /** The newest output. */
  readonly log: (readonly [Stream, Bytes])[] = [];
  /** Those of `logs -f`. */
  readonly followers = new Set<Relay>();
  readonly #call: Call;
  readonly #closers: (() => void)[] = [];
  readonly #noteEnd: ((code: number | undefined) => void) | undefined;
  #logBytes = 0;

  constructor(call: Call, order: ContainerOrder, namespace: NetworkNamespace) {
    const { id, name, image, definition, plan } = order;
    [this.id, this.name, this.image, this.order, this.namespace, this.#call] = [
      id,
      name,
      image,
      order,
      namespace,
      call,
    ];
    this.createdMs = order.createdMs;
    this.#noteEnd = call.host.onContainer?.({
      name,
      image: order.imageName,
      command: plan.argv.join(' '),
      isAssumed: runsPlaceholder(order),
      ip: namespace.address,
      ports: order.ports,
      readLog: () => (call.containers.all.includes(this) ? this.log.map(([, bytes]) => bytes).join('') : undefined),
    });
    const hostname = id.slice(0, 12);
    const settings = {
      podUid: id,
      podName: hostname,
      namespace: '',
      attempt: 0,
      hostNetwork: false,
      hostname,
      resolvConf: 'nameserver 192.0.2.53\n',
    };
    const sandbox = {
      id,
      config: { ...settings, qosClass: 'BestEffort' },
      ip: namespace.address,
      state: 'ready',
      createdAtUs: 0,
    } as const;
    const setup = { id, sim: call.host.sim, image: definition, config: plan.config, sandbox };
    const running = (): readonly NetworkNamespace[] =>
      call.containers.all.flatMap((other) => (other.end.settled ? [] : [other.namespace]));
    this.system = new ContainerUnix({
      ...setup,
      podName: hostname,
      cpuClock: call.host.cpuClock,
      network: bridgedNetwork(namespace, call.process.system.network, running),
      log: new ContainerLog(),
      serverMemoryBytes: 0,
      start: undefined,
      runStartScript: (env, command) =>
        runStartScript({ ...setup, config: { ...plan.config, env }, isAlive: () => false }, command),
      isStarting: () => false,
      onServe: () => {},
      onEnd: () => {},
    });
  }

  get listed(): ListedContainer {
    const { id, name, image, order, createdMs, endedMs, exitCode } = this;
    const output = endedMs === undefined ? '' : this.log.map(([, bytes]) => bytes).join('');
    const command = {
      imageName: order.imageName,
      flags: Object.fromEntries(this.#call.flags),
      operands: this.#call.operands,
    };
    return {
      id,
      name,
      imageId: image.id,
      ...command,
      createdMs,
      endedMs,
      exitCode,
      log: output.slice(-MAX_LISTED_LOG_BYTES),
    };
  }

  /** The command line of its first process. A described program, which a node only computes, needs a file here. */
  entry(): readonly string[] {
    const { definition, plan } = this.order;
    if (plan.runs === 'command') return plan.argv;
    if (plan.runs === 'own' && (definition.server !== undefined || Boolean(definition.conditions?.length)))
      return [SERVER_ENTRY, ...plan.argv];
    putProgram(this.system.root.volume, COMPUTED_ENTRY, plan.runs === 'own' ? OWN_PROGRAM : UNKNOWN_PROGRAM);
    return [COMPUTED_ENTRY, ...plan.argv.slice(1)];
  }

  /** Returns a port of the computer that is taken. */
  publish(): number | undefined {
    const { host, process } = this.#call;
    for (const { outer, inner } of this.order.ports) {
      const listener = process.system.network.listen(outer);
      if (!listener.ok) return outer;
      this.#closers.push(() => listener.value.close());
      host.sim.spawn(publishPort(host.sim, listener.value, this.namespace, inner));
    }
    return undefined;
  }

  record(stream: Stream, bytes: Bytes): void {
    this.log.push([stream, bytes]);
    this.#logBytes += bytes.length;
    if (this.#logBytes > MAX_LOG_BYTES)
      for (const [, old] of this.log.splice(0, this.log.length >> 1)) this.#logBytes -= old.length;
    for (const follower of this.followers) follower.push(stream, bytes);
  }

  /** Without a code, it has not started. */
  finish(code: number | undefined, atMs = nowMs(this.#call)): void {
    if (code !== undefined) this.endedMs = atMs;
    this.#noteEnd?.(code);
    for (const close of this.#closers) close();
    this.namespace.close();
    if (this.order.removesItself) this.#call.containers.remove(this.#call, this);
    for (const follower of this.followers) follower.end(0);
    this.exitCode = code ?? 0;
    this.end.settle(this.exitCode);
    this.#call.containers.save(this.#call);
  }

  /** Sends SIGTERM, and SIGKILL after the time. Returns whether it needed SIGKILL. */
  *stop(timeoutMs: number): Task<boolean> {
    if (this.end.settled) return false;
    let isKilled = false;
    const kill = (): void => {
      isKilled = true;
      this.system.signalEntry('KILL');
    };
    const timer = timeoutMs > 0 ? this.system.after(timeoutMs, kill) : undefined;
    if (timer === undefined) kill();
    else this.system.signalEntry('TERM');
    yield* this.end.wait();
    timer?.cancel();
    return isKilled;
  }
}
