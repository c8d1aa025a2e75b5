// The commands of crictl that print the log of a container, and run a command in it.
import type { Task } from '../../../../base/sim/sim.ts';
import { TaskGroup } from '../../../../base/sim/task-group.ts';
import { Signal } from '../../../../base/sim/task.ts';
import { atExit } from '../../../../unix/at-exit.ts';
import { toBytes } from '../../../../unix/bytes.ts';
import type { Bytes } from '../../../../unix/program.ts';
import { loggedBetween } from '../../runtime/container-output.ts';
import {
  type ByteReader,
  type ByteWriter,
  containerProcessesOf,
  type ProcessStreams,
} from '../../runtime/container-processes.ts';
import { containersOf, containerTable } from '../../runtime/container-table.ts';
import { joinLog, tailOf } from '../../runtime/log-chunks.ts';
import type { Call } from '../node-tool.ts';
import { parseTime } from '../systemd/times.ts';
import { type CriCommand, Fatal, findContainer } from './cri-call.ts';

const POLL_MS = 500;

export const logs: CriCommand = {
  options: 'f,follow p,previous t,timestamps tail= since=',
  *run(call) {
    const { clock } = call.sim;
    const table = containerTable(call.machine);
    const named = findContainer(call, call.operands[0]);
    const earlier = containersOf(table, named.sandboxId).find(
      ({ name, attempt }) => name === named.name && attempt === named.attempt - 1,
    );
    const id = call.has('previous') ? earlier?.id : named.id;
    if (id === undefined) throw new Fatal(`previous terminated container ${named.name} not found`);
    const pod = { name: table.sandboxes.get(named.sandboxId)?.config.podName ?? '', calendar: clock.calendar };
    const stamp = (atUs: number): string => `${clock.calendar.microTimestamp(atUs)} `;
    let fromUs = sinceUs(call);
    let tail = Number(call.value('tail') ?? -1);
    for (let container = table.containers.get(id); container !== undefined; container = table.containers.get(id)) {
      const lines = loggedBetween(table, container, pod, fromUs, clock.nowUs);
      fromUs = clock.nowUs;
      const shown = tail >= 0 ? tailOf(lines, tail) : lines;
      const text = joinLog(shown, call.has('timestamps') ? stamp : undefined);
      if (text !== '') yield* call.process.print(toBytes(text));
      if (!call.has('follow') || container.state === 'exited') break;
      tail = -1;
      yield* call.process.sleep(POLL_MS);
    }
    return 0;
  },
};

export const exec: CriCommand = {
  options: 'i,interactive t,tty s,sync timeout=',
  stopsAtOperand: true,
  *run(call) {
    const [id, ...rest] = call.operands;
    const command = rest[0] === '--' ? rest.slice(1) : rest;
    const container = findContainer(call, id);
    const processes = containerProcessesOf(call.machine);
    if (command.length === 0) throw new Fatal('execing command in container: no command is given');
    if (container.state !== 'running' || processes === undefined)
      throw new Fatal(`execing command in container: container is in CONTAINER_${container.state.toUpperCase()} state`);
    const group = new TaskGroup();
    const terminal = call.has('tty') ? call.process.descriptors.get(0)?.terminal : undefined;
    const restore = atExit(call.process, () => void (terminal !== undefined && (terminal.isRaw = false)));
    if (terminal !== undefined) terminal.isRaw = call.has('interactive');
    const relay = new Relay(call, group);
    const streams: ProcessStreams = {
      stdin: call.has('interactive') ? relay.input() : undefined,
      stdout: relay.output(1),
      stderr: relay.output(2),
      terminal: terminal && {
        hasSize: true,
        size: terminal,
        onResize: (act) => call.process.onSignal('WINCH', () => act(terminal)),
      },
    };
    const end = yield* group.run(processes.exec(container, command, streams, call.ctx));
    relay.end();
    restore();
    if ('startError' in end) throw new Fatal(`execing command in container: ${end.startError}`);
    if (end.exitCode !== 0)
      throw new Fatal(`execing command in container: command terminated with exit code ${end.exitCode}`);
    return 0;
  },
};

/**
 * Passes bytes between the streams of crictl and the processes of another container. Only tasks of crictl touch its
 * streams.
 */
class Relay {
  readonly #call: Call;
  readonly #group: TaskGroup;
  readonly #changed = new Signal();
  #typed: Bytes = '';
  #hasInputEnded = false;
  #hasEnded = false;

  constructor(call: Call, group: TaskGroup) {
    this.#call = call;
    this.#group = group;
    atExit(call.process, () => this.end());
  }

  input(): ByteReader {
    this.#group.spawn(this.#readAll());
    return { read: (maxBytes) => this.#take(maxBytes) };
  }

  output(descriptor: 1 | 2): ByteWriter {
    return { write: (bytes) => this.#write(descriptor, bytes) };
  }

  end(): void {
    this.#hasEnded = true;
    this.#changed.wake();
  }

  *#readAll(): Task<void> {
    while (!this.#hasInputEnded) {
      this.#typed = yield* this.#call.process.read();
      this.#hasInputEnded = this.#typed === '';
      this.#changed.wake();
      while (this.#typed !== '') yield* this.#changed.wait();
    }
  }

  *#take(maxBytes = Infinity): Task<Bytes> {
    while (this.#typed === '' && !this.#hasInputEnded && !this.#hasEnded) yield* this.#changed.wait();
    const bytes = this.#typed.slice(0, maxBytes);
    this.#typed = this.#typed.slice(bytes.length);
    this.#changed.wake();
    return bytes;
  }

  *#write(descriptor: 1 | 2, bytes: Bytes): Task<boolean> {
    const { process } = this.#call;
    const changed = this.#changed;
    let isWritten = false;
    this.#group.spawn(
      (function* (): Task<void> {
        yield* descriptor === 1 ? process.print(bytes) : process.complain(bytes);
        isWritten = true;
        changed.wake();
      })(),
    );
    const isWaiting = (): boolean => !isWritten && !this.#hasEnded;
    while (isWaiting()) yield* changed.wait();
    return isWritten;
  }
}

function sinceUs(call: Call): number {
  const since = call.value('since');
  if (since === undefined) return 0;
  const { nowUs, calendar } = call.sim.clock;
  const nowMs = calendar.dateUs(nowUs) / 1000;
  const ms = parseTime(/^\d{4}-/.test(since) ? since : `-${since}`, nowMs);
  if (ms === undefined) throw new Fatal(`failed to parse value as time or duration: "${since}"`);
  return nowUs - (nowMs - ms) * 1000;
}
