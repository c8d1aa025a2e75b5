// Connects the clients of exec and attach with the processes of containers.
import type { Context, Sim, Task } from '../../../base/sim/sim.ts';
import { Promised, sleep } from '../../../base/sim/task.ts';
import { toBytes } from '../../../unix/bytes.ts';
import type { OpenFile } from '../../../unix/open-file.ts';
import { isListeningAt } from '../../../unix/sockets/machine-sockets.ts';
import type { ContainerSystem } from '../../../unix/system/container-system.ts';
import type { GapNotes } from '../../../unix/system/gap-notes.ts';
import { ClientOutput, ClientTerminal, emptyInput, inputFrom, outputTo, typeInto } from './client-streams.ts';
import type { CommandEnd, ContainerProcesses, ProcessStreams } from './container-processes.ts';
import type { ContainerUnix } from './container-unix.ts';
import { imageGapNotes } from './image-gaps.ts';
import type { RuntimeProduct } from './products/product.ts';

type FindSystem = (containerId: string) => ContainerUnix | undefined;

const GONE: CommandEnd = { exitCode: 137 };
/** The server of a container has its ports after this time, if it opens any. */
const OPENS_PORTS_US = 100_000;
/**
 * How long a command on a terminal waits for the client to send its size. kubectl does so as soon as it is connected.
 */
const SENDS_SIZE_US = 300_000;

export function unixProcesses(
  sim: Sim,
  product: RuntimeProduct,
  find: FindSystem,
): Pick<ContainerProcesses, 'exec' | 'attach'> {
  return {
    *exec({ id }, command, streams, client) {
      const system = find(id);
      if (system === undefined) return GONE;
      yield* whenServing(sim, system, client);
      const order = { system, command, client, product, notes: imageGapNotes(system.options) };
      return yield* runForClient(sim, order, streams);
    },
    *attach({ id }, streams, client) {
      const system = find(id);
      if (system === undefined) return GONE;
      yield* system.streams.attach(streams, system.end, client);
      return { exitCode: 0 };
    },
  };
}

/** Waits until a server that was idle has its ports, because the command could be a server that takes them first. */
export function* whenServing(
  sim: Sim,
  { options, end, openedAtUs }: ContainerUnix,
  { background }: Context,
): Task<void> {
  const { computed, sandbox } = options;
  const ports = computed?.ports ?? [];
  const isWaiting = (): boolean => !end.settled && !ports.some((port) => isListeningAt(sim.machine, sandbox.ip, port));
  while (ports.length > 0 && sim.clock.nowUs < openedAtUs + OPENS_PORTS_US && isWaiting())
    yield* sleep(sim, 1, background);
}

/** A command that a client runs in a container, or on a node. */
interface Order {
  readonly system: ContainerSystem & Pick<ContainerUnix, 'runFor'>;
  readonly command: readonly string[];
  readonly client: Context;
  readonly product: RuntimeProduct;
  readonly notes?: GapNotes;
}

export function runForClient(sim: Sim, order: Order, streams: ProcessStreams): Task<CommandEnd> {
  return streams.terminal === undefined ? runPlain(order, streams) : runOnTerminal(sim, order, streams);
}

function* runPlain(order: Order, { stdin, stdout, stderr }: ProcessStreams): Task<CommandEnd> {
  const { system } = order;
  const descriptors = new Map<number, OpenFile>([
    [0, stdin === undefined ? emptyInput : inputFrom(stdin)],
    [1, outputTo(system, stdout)],
    [2, outputTo(system, stderr)],
  ]);
  return yield* run(order, descriptors);
}

function* runOnTerminal(sim: Sim, order: Order, streams: ProcessStreams): Task<CommandEnd> {
  const { system } = order;
  yield* untilSized(sim, streams, order.client);
  const output = new ClientOutput(streams.stdout);
  const terminal = new ClientTerminal(system, output);
  sim.spawn(output.run());
  sim.spawn(typeUntilHangUp(terminal, streams));
  const end = yield* run(
    order,
    new Map([0, 1, 2].map((number) => [number, terminal])),
    (pid) => (terminal.foreground = pid),
  );
  yield* output.finish();
  return end;
}

function* typeUntilHangUp(terminal: ClientTerminal, streams: ProcessStreams): Task<void> {
  yield* typeInto(terminal, streams);
  // A client that has left gets no output either.
  if (!(yield* streams.stdout.write(''))) terminal.hangUp();
}

/** Real containers start a command more slowly than kubectl sends its size. */
function* untilSized(sim: Sim, { terminal }: ProcessStreams, { background }: Context): Task<void> {
  if (terminal === undefined || terminal.hasSize) return;
  const isSized = new Promised<undefined>();
  terminal.onResize(() => isSized.settle(undefined));
  const timer = sim.clock.after(SENDS_SIZE_US, background, () => isSized.settle(undefined));
  yield* isSized.wait();
  timer.cancel();
}

function* run(
  { system, command, client, product, notes }: Order,
  descriptors: ReadonlyMap<number, OpenFile>,
  onStart: (pid: number) => void = () => {},
): Task<CommandEnd> {
  const end = new Promised<number>();
  const started = system.runFor(client, command, descriptors, (code) => end.settle(code));
  if (!started.ok) {
    const [name = ''] = command;
    const isAbsent = started.error === 'ENOENT' && started.missing === undefined;
    const note = !isAbsent
      ? undefined
      : name.startsWith('/')
        ? notes?.onPath?.(toBytes(name))
        : notes?.onCommand?.(toBytes(name));
    const errors = descriptors.get(2);
    if (note !== undefined && errors !== undefined) yield* errors.write(`kubelab: ${note}\n`);
    const startError = product.commandError(name, started.error);
    const failure = product.execFailure?.(startError);
    if (failure === undefined) return { startError };
    if (errors !== undefined) yield* errors.write(toBytes(failure.text));
    return { exitCode: failure.exitCode };
  }
  onStart(started.value.pid);
  return { exitCode: yield* end.wait() };
}
