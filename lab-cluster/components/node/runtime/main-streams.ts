// Standard input, output and error of a container's entry point. The output goes to the log and to all attached
// clients.
import type { Context, Task } from '../../../base/sim/sim.ts';
import { Promised, sleep } from '../../../base/sim/task.ts';
import type { Attempt, Bytes, OpenFile } from '../../../unix/open-file.ts';
import type { ContainerSystem } from '../../../unix/system/container-system.ts';
import { Terminal } from '../../../unix/system/terminal.ts';
import { ClientOutput, emptyInput, signalGroup, typeInto } from './client-streams.ts';
import type { ContainerLog } from './container-log.ts';
import type { ProcessStreams } from './container-processes.ts';
import type { ContainerConfig } from './cri.ts';

/** A client that has ended its input still gets the output of this time. */
const DETACH_MS = 100;

type Outputs = readonly [stdout: ClientOutput, stderr: ClientOutput];

export class MainStreams {
  readonly descriptors: ReadonlyMap<number, OpenFile>;
  readonly terminal: Terminal | undefined;
  readonly #system: ContainerSystem;
  readonly #log: ContainerLog;
  readonly #endsWithClient: boolean;
  readonly #clients = new Set<Outputs>();
  /** Where clients send input, without a terminal. */
  readonly #input: OpenFile | undefined;

  constructor(system: ContainerSystem, log: ContainerLog, { tty, stdin, stdinOnce }: ContainerConfig) {
    this.#system = system;
    this.#log = log;
    this.#endsWithClient = stdinOnce && !tty;
    this.terminal = tty
      ? new Terminal({ output: (bytes) => this.#take(0, bytes), signal: signalGroup(system) })
      : undefined;
    const pipe = stdin && !tty ? system.createPipe() : undefined;
    this.#input = pipe?.writer;
    this.#input?.retain?.();
    const input = this.terminal ?? pipe?.reader ?? emptyInput;
    this.descriptors = new Map([
      [0, input],
      [1, this.terminal ?? this.#output(0)],
      [2, this.terminal ?? this.#output(1)],
    ]);
  }

  /**
   * Connects a client until it leaves or the entry point has ended. A terminal outlasts its clients.
   * Models Attach of containerd's internal/cri/io/container_io.go.
   */
  *attach(streams: ProcessStreams, end: Promised<number>, client: Context): Task<void> {
    const { sim } = this.#system;
    const outputs: Outputs = [new ClientOutput(streams.stdout), new ClientOutput(streams.stderr)];
    const over = new Promised<undefined>();
    this.#clients.add(outputs);
    const settleAfter = function* (task: Task<unknown>): Task<void> {
      yield* task;
      over.settle(undefined);
    };
    for (const output of outputs) sim.spawn(settleAfter(output.run()));
    sim.spawn(settleAfter(end.wait()));
    const input = this.terminal === undefined ? this.#feed(streams) : typeInto(this.terminal, streams);
    const detach = function* (): Task<void> {
      yield* input;
      yield* sleep(sim, DETACH_MS, client.background);
    };
    sim.spawn(streams.stdin === undefined || this.#endsWithClient ? input : settleAfter(detach()));
    yield* over.wait();
    this.#clients.delete(outputs);
    for (const output of outputs) yield* output.finish();
  }

  *#feed({ stdin }: ProcessStreams): Task<void> {
    const input = this.#input;
    if (stdin === undefined || input === undefined) return;
    for (let bytes = yield* stdin.read(); bytes !== ''; bytes = yield* stdin.read()) yield* input.write(bytes);
    if (this.#endsWithClient) input.release?.();
  }

  #output(stream: 0 | 1): OpenFile {
    const take = (bytes: Bytes): void => this.#take(stream, bytes);
    return {
      ...emptyInput,
      *write(bytes): Task<Attempt<number>> {
        take(bytes);
        return { ok: true, value: bytes.length };
      },
    };
  }

  #take(stream: 0 | 1, bytes: Bytes): void {
    this.#log.write(stream, bytes, this.#system.clock.nowUs);
    for (const outputs of this.#clients) outputs[stream].push(bytes);
  }
}
