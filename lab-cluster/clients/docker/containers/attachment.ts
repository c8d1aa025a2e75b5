// Connects a command in a container with the streams of `docker run` or `docker exec`, with or without a terminal.
import type { Task } from '../../../base/sim/sim.ts';
import { emptyInput, signalGroup } from '../../../components/node/runtime/client-streams.ts';
import type { ContainerUnix } from '../../../components/node/runtime/container-unix.ts';
import type { Errno } from '../../../unix/open-file.ts';
import type { Bytes, OpenFile, Process } from '../../../unix/program.ts';
import { Terminal } from '../../../unix/system/terminal.ts';
import { type Call, hasFlag } from '../command.ts';
import { EngineError } from '../engine.ts';
import { onInterrupt, Relay, type Stream } from './relay.ts';

export interface AttachOrder {
  readonly argv: readonly string[];
  readonly onOutput?: (stream: Stream, bytes: Bytes) => void;
  readonly onEnd?: (code: number) => void;
  /** Gets the signals of the client. Without it, they end the client and leave the command running. */
  readonly onSignal?: (signal: 'INT' | 'TERM') => void;
}

/**
 * After this many signals the client leaves, because process 1 of a container ignores those that it does not handle.
 */
const MAX_SIGNALS = 3;

export function checkTerminal(call: Call): void {
  const wantsTerminal = hasFlag(call, 'tty') && hasFlag(call, 'interactive') && !hasFlag(call, 'detach');
  if (wantsTerminal && call.tool === 'docker' && call.process.descriptors.get(0)?.isTerminal !== true)
    throw new EngineError('the input device is not a TTY');
}

/**
 * Starts the command as the flags -i, -t and -d say. Returns its exit code, 0 at once for -d, or why it did not start.
 */
export function* runAttached(call: Call, system: ContainerUnix, order: AttachOrder): Task<number | Errno> {
  const { process } = call;
  const relay = new Relay();
  const outer = process.descriptors.get(0)?.terminal;
  const show = (bytes: Bytes): void => {
    order.onOutput?.(1, bytes);
    relay.push(1, bytes);
  };
  const terminal = hasFlag(call, 'tty')
    ? new Terminal({
        output: show,
        signal: signalGroup(system),
        ...(outer && { columns: outer.columns, rows: outer.rows }),
      })
    : undefined;
  const pipe = hasFlag(call, 'interactive') && terminal === undefined ? system.createPipe() : undefined;
  pipe?.writer.retain?.();
  const output = (stream: Stream): OpenFile => ({
    ...emptyInput,
    write(bytes) {
      order.onOutput?.(stream, bytes);
      return relay.write(stream, bytes);
    },
  });
  if (hasFlag(call, 'detach')) relay.end(0);
  const descriptors = new Map(
    (terminal === undefined
      ? [pipe?.reader ?? emptyInput, output(1), output(2)]
      : [terminal, terminal, terminal]
    ).entries(),
  );
  const started = system.run(order.argv, descriptors, (code) => {
    order.onEnd?.(code);
    relay.end(code);
  });
  if (!started.ok) return started.error;
  if (terminal !== undefined) terminal.foreground = started.value.pid;
  if (hasFlag(call, 'detach')) return 0;
  const feeder = hasFlag(call, 'interactive')
    ? process.fork((child) => feed(child, terminal, pipe?.writer), { isDetached: true })
    : undefined;
  const raw = feeder !== undefined && terminal !== undefined ? outer : undefined;
  if (raw !== undefined) raw.isRaw = true;
  let signals = 0;
  const stopListening = onInterrupt(process, (signal) => {
    order.onSignal?.(signal);
    if (order.onSignal === undefined || ++signals >= MAX_SIGNALS) relay.end(130);
  });
  const code = yield* relay.drain((stream, bytes) => printTo(process, stream, bytes));
  stopListening();
  if (feeder?.isRunning === true) process.system.kill(feeder.pid, 'KILL', process);
  if (raw !== undefined) raw.isRaw = false;
  return code;
}

export function printTo(process: Process, stream: Stream, bytes: Bytes): Task<unknown> {
  return stream === 1 ? process.print(bytes) : process.complain(bytes);
}

function* feed(process: Process, terminal: Terminal | undefined, pipe: OpenFile | undefined): Task<number> {
  for (let bytes = yield* process.read(); bytes !== ''; bytes = yield* process.read()) {
    terminal?.type(bytes);
    if (pipe !== undefined && !(yield* pipe.write(bytes)).ok) break;
  }
  terminal?.type('\x04');
  pipe?.release?.();
  return 0;
}
