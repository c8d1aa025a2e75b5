// crictl: shows the pods, containers and images of a node's container runtime.
import type { Task } from '../../../base/sim/sim.ts';
import { toBytes, toText } from '../../../unix/bytes.ts';
import type { Process } from '../../../unix/program.ts';
import { type ContainerRecord, containerTable, imageStore } from '../runtime/container-table.ts';
import { loggedBetween } from '../runtime/container-output.ts';
import type { CriSandbox } from '../runtime/cri.ts';
import { seccompProfileOf } from '../runtime/isolation/seccomp.ts';
import { runtimeOf } from '../runtime/products/registry.ts';
import type { CommandHost, NodeCommand } from './command.ts';
import { decimalSize, formatTable, humanAge } from './table.ts';

const ID = 13;
const VERSION = 'v1.34.0';

interface Arguments {
  readonly operands: readonly string[];
  has(...names: readonly string[]): boolean;
  value(...names: readonly string[]): string | undefined;
}

const WITH_VALUE =
  /^(?:--(?:name|pod|label|state|namespace|image|tail|since|last|output|runtime-endpoint|image-endpoint|config)|-[prnlocs])$/;

function parse(words: readonly string[]): Arguments {
  const operands: string[] = [];
  const options = new Map<string, string>();
  for (let at = 0; at < words.length; at++) {
    const word = words[at] ?? '';
    const [name = '', value] = word.split('=', 2);
    if (!word.startsWith('-')) operands.push(word);
    else if (value !== undefined || !WITH_VALUE.test(word)) options.set(name, value ?? '');
    else options.set(word, words[++at] ?? '');
  }
  return {
    operands,
    has: (...names) => names.some((name) => options.has(name)),
    value: (...names) => names.map((name) => options.get(name)).find((value) => value !== undefined),
  };
}

export const crictl: NodeCommand = (host) =>
  function* run(process) {
    const words = process.argv.slice(1).map(toText);
    const { operands } = parse(words);
    const [command = 'help', ...rest] = operands;
    const given = { ...parse(words), operands: rest };
    const act = COMMANDS[command];
    if (act !== undefined) return yield* act(host, process, given);
    yield* process.complain(toBytes(`crictl: kubelab does not simulate \`crictl ${command}\`, only ${Object.keys(COMMANDS).join(', ')}\n`));
    return 1;
  };

type Act = (host: CommandHost, process: Process, given: Arguments) => Task<number>;

/** Simplified: the container runtime answers also while it is down. */
const COMMANDS: Readonly<Record<string, Act>> = {
  ps: listContainers,
  pods: listPods,
  images: listImages,
  img: listImages,
  logs: printLog,
  inspect,
  *version({ sim }, process) {
    const { name, release } = runtimeOf(sim.machine);
    yield* process.print(`Version:  0.1.0\nRuntimeName:  ${name}\nRuntimeVersion:  ${release}\nRuntimeApiVersion:  v1\n`);
    return 0;
  },
  *info(_, process) {
    const conditions = ['RuntimeReady', 'NetworkReady'].map((type) => ({ type, status: true, reason: '', message: '' }));
    yield* process.print(`${JSON.stringify({ status: { conditions }, version: VERSION }, undefined, 2)}\n`);
    return 0;
  },
};

function* listContainers({ sim }: CommandHost, process: Process, given: Arguments): Task<number> {
  const { containers, sandboxes } = containerTable(sim.machine);
  const name = given.value('--name');
  const pod = given.value('--pod', '-p');
  const wanted = [...containers.values()]
    .filter(({ state }) => given.has('-a', '--all') || state === 'running')
    .filter((container) => name === undefined || container.name.includes(name))
    .filter(({ sandboxId }) => pod === undefined || sandboxId.startsWith(pod))
    .sort((a, b) => b.createdAtUs - a.createdAtUs);
  if (given.has('-q', '--quiet')) {
    yield* process.print(wanted.map(({ id }) => `${id}\n`).join(''));
    return 0;
  }
  const rows = wanted.map((container) => {
    const { podName = '', namespace = '' } = sandboxes.get(container.sandboxId)?.config ?? {};
    const image = container.imageRef.replace(/^.*sha256:/, '').slice(0, ID);
    const state = container.state.charAt(0).toUpperCase() + container.state.slice(1);
    const age = `${humanAge(sim.clock.nowUs - container.createdAtUs)} ago`;
    const { id, name: own, attempt, sandboxId } = container;
    return [id.slice(0, ID), image, age, state, own, String(attempt), sandboxId.slice(0, ID), podName, namespace];
  });
  yield* process.print(
    toBytes(formatTable([['CONTAINER', 'IMAGE', 'CREATED', 'STATE', 'NAME', 'ATTEMPT', 'POD ID', 'POD', 'NAMESPACE'], ...rows])),
  );
  return 0;
}

function* listPods({ sim }: CommandHost, process: Process, given: Arguments): Task<number> {
  const { sandboxes } = containerTable(sim.machine);
  const name = given.value('--name');
  const namespace = given.value('--namespace');
  const wanted = [...sandboxes.values()]
    .filter(
      ({ config }) => (name === undefined || config.podName.includes(name)) && (namespace === undefined || config.namespace === namespace),
    )
    .sort((a, b) => b.createdAtUs - a.createdAtUs);
  if (given.has('-q', '--quiet')) {
    yield* process.print(wanted.map(({ id }) => `${id}\n`).join(''));
    return 0;
  }
  const row = ({ id, config, state, createdAtUs }: CriSandbox): readonly string[] => {
    const age = `${humanAge(sim.clock.nowUs - createdAtUs)} ago`;
    return [
      id.slice(0, ID),
      age,
      state === 'ready' ? 'Ready' : 'NotReady',
      config.podName,
      config.namespace,
      String(config.attempt),
      '(default)',
    ];
  };
  yield* process.print(
    toBytes(formatTable([['POD ID', 'CREATED', 'STATE', 'NAME', 'NAMESPACE', 'ATTEMPT', 'RUNTIME'], ...wanted.map(row)])),
  );
  return 0;
}

function* listImages({ sim }: CommandHost, process: Process): Task<number> {
  const rows = [...imageStore(sim.machine).values()].map(({ name, ref, sizeBytes }) => {
    const colon = name.lastIndexOf(':');
    return [name.slice(0, colon), name.slice(colon + 1), ref.replace(/^.*sha256:/, '').slice(0, ID), decimalSize(sizeBytes)];
  });
  rows.sort(([a = ''], [b = '']) => (a < b ? -1 : 1));
  yield* process.print(toBytes(formatTable([['IMAGE', 'TAG', 'IMAGE ID', 'SIZE'], ...rows])));
  return 0;
}

/** The container that an argument names with the beginning of its id. */
function* find({ sim }: CommandHost, process: Process, id = ''): Task<ContainerRecord | undefined> {
  const found =
    id === '' ? undefined : [...containerTable(sim.machine).containers.values()].find((container) => container.id.startsWith(id));
  if (found !== undefined) return found;
  const status = `rpc error: code = NotFound desc = an error occurred when try to find container "${id}": not found`;
  yield* process.complain(toBytes(id === '' ? 'FATA[0000] ID cannot be empty\n' : `FATA[0000] getting container status: ${status}\n`));
  return undefined;
}

function* printLog(host: CommandHost, process: Process, given: Arguments): Task<number> {
  const container = yield* find(host, process, given.operands[0]);
  if (container === undefined) return 1;
  const { clock, machine } = host.sim;
  const table = containerTable(machine);
  const name = table.sandboxes.get(container.sandboxId)?.config.podName ?? '';
  const lines = loggedBetween(table, container, { name, calendar: clock.calendar }, 0, clock.nowUs);
  const tail = given.value('--tail');
  yield* process.print(toBytes((tail === undefined ? lines : lines.slice(-Number(tail))).map(({ text }) => `${text}\n`).join('')));
  return 0;
}

/** Simplified: the profile of the runtime comes without its list of allowed calls. */
function seccompOf({ sim }: CommandHost, { config: { security } }: ContainerRecord): object | undefined {
  if (security?.seccomp?.type === 'RuntimeDefault' && security.isPrivileged !== true)
    return { defaultAction: 'SCMP_ACT_ERRNO', architectures: ['SCMP_ARCH_X86_64', 'SCMP_ARCH_X86', 'SCMP_ARCH_X32'] };
  const profile = seccompProfileOf(sim.machine, security);
  return typeof profile === 'object' ? profile : undefined;
}

function* inspect(host: CommandHost, process: Process, { operands }: Arguments): Task<number> {
  const container = yield* find(host, process, operands[0]);
  if (container === undefined) return 1;
  const { calendar } = host.sim.clock;
  const time = (us: number): string => (us === 0 ? '0001-01-01T00:00:00Z' : calendar.timestamp(us));
  const { id, name, attempt, state, createdAtUs, startedAtUs, finishedAtUs, exitCode, image, imageRef, reason, message } = container;
  const status = {
    id,
    metadata: { attempt, name },
    state: `CONTAINER_${state.toUpperCase()}`,
    createdAt: time(createdAtUs),
    startedAt: time(startedAtUs),
    finishedAt: time(finishedAtUs),
    exitCode,
    image: { image },
    imageRef,
    reason,
    message,
  };
  const { memoryLimitBytes, cpuShares } = container.config;
  const runtimeSpec = { process: { args: container.argv }, linux: { seccomp: seccompOf(host, container) } };
  const info = { sandboxID: container.sandboxId, args: container.argv, resources: { memoryLimitBytes, cpuShares }, runtimeSpec };
  yield* process.print(toBytes(`${JSON.stringify({ status, info }, undefined, 2)}\n`));
  return 0;
}
