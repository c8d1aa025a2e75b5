// The modules sys, time, signal, threading and subprocess.
import type { Task } from '../../../base/sim/sim.ts';
import { toBytes, toText } from '../../bytes.ts';
import type { Child, OpenFile, Process } from '../../program.ts';
import { readAll } from '../../read-all.ts';
import { formatTime } from '../../tools/shared/time-text.ts';
import { createException, NotSimulated, PyError, raise } from '../errors.ts';
import { createFile } from '../file-object.ts';
import type { Interpreter } from '../interpreter.ts';
import { itemsOf } from '../iteration.ts';
import { numberArgument, textArgument } from '../methods/methods.ts';
import { defineClass, defineFunctions, defineModule } from '../native.ts';
import { systemError } from '../system-errors.ts';
import { truthOf } from '../operators.ts';
import { SIGNALS } from '../signal-numbers.ts';
import { Dict, Instance, type Module, Tuple, type Value, plain } from '../values.ts';

const VERSION = '3.14.0';

/** The image says which version it has. */
export function versionOf(process: Process): string {
  return process.environment.get('PYTHON_VERSION') ?? VERSION;
}

export function sysModule(run: Interpreter, argv: readonly string[]): Module {
  const { process } = run;
  const [major = '3', minor = '14', micro = '0'] = versionOf(process).split('.');
  const input = process.descriptors.get(0);
  const output = (isError: boolean): Instance => {
    const type = defineClass(run, 'TextIOWrapper', {
      *write(_, _self) {
        const text = _.given[0] ?? null;
        if (typeof text !== 'string') return raise('TypeError', 'write() argument must be str');
        if (isError) yield* run.process.complain(toBytes(text));
        else yield* run.write(text);
        return BigInt(text.length);
      },
      *flush() {
        if (!isError) yield* run.flush();
        return null;
      },
      reconfigure({ named }) {
        const isPrompt = [named.get('line_buffering'), named.get('write_through')].includes(true);
        if (isPrompt && !isError) run.isUnbuffered = true;
        return null;
      },
      isatty: () => run.process.descriptors.get(isError ? 2 : 1)?.isTerminal === true,
    });
    return new Instance(type);
  };
  return defineModule(
    run,
    'sys',
    {
      exit: ({ given }) => {
        throw new PyError(createException('SystemExit', ...given));
      },
      exc_info: () => new Tuple([null, null, null]),
      getsizeof: ({ given: [value = null] }) =>
        BigInt(typeof value === 'string' ? 49 + value.length : Array.isArray(value) ? 56 + value.length * 8 : 56),
      getrecursionlimit: () => 1000n,
      setrecursionlimit: () => null,
    },
    {
      argv: [...argv],
      executable: '/usr/local/bin/python3',
      maxsize: 2n ** 63n - 1n,
      path: [''],
      platform: 'linux',
      stderr: output(true),
      stdin: createFile(run, input ?? EMPTY, 'r'),
      stdout: output(false),
      version: `${versionOf(process)} (main) [GCC 14.2.0]`,
      version_info: new Tuple([BigInt(major), BigInt(minor), BigInt(micro), 'final', 0n]),
    },
  );
}

const EMPTY: OpenFile = {
  isTerminal: false,
  *read() {
    return '';
  },
  *write() {
    return { ok: false, error: 'EBADF' };
  },
};

const nowS = ({ process: { system } }: Interpreter): number => system.clock.calendar.dateUs(system.clock.nowUs) / 1e6;

/** Year, month, day, hour, minute, second, weekday, day of the year, summer time. */
function timeTuple(seconds: number): Tuple {
  const parts = formatTime('%Y %m %d %H %M %S %u %j', seconds)
    .split(' ')
    .map((part) => BigInt(Number(part)));
  return new Tuple([...parts.map((part, index) => (index === 6 ? part - 1n : part)), 0n]);
}

function secondsOf(value: Value | undefined, run: Interpreter): number {
  if (!(value instanceof Tuple)) return value === undefined || value === null ? nowS(run) : Number(value);
  const [year = 1970, month = 1, day = 1, hour = 0, minute = 0, second = 0] = value.items.map(Number);
  return Date.UTC(year, month - 1, day, hour, minute, second) / 1000;
}

export function timeModule(run: Interpreter): Module {
  const sinceStart = (): number => run.process.system.clock.nowUs / 1e6;
  return defineModule(run, 'time', {
    ctime: ({ given }) => formatTime('%a %b %e %H:%M:%S %Y', secondsOf(given[0], run)),
    gmtime: ({ given }) => timeTuple(secondsOf(given[0], run)),
    localtime: ({ given }) => timeTuple(secondsOf(given[0], run)),
    mktime: ({ given }) => secondsOf(given[0], run),
    monotonic: sinceStart,
    perf_counter: sinceStart,
    process_time: sinceStart,
    *sleep(call) {
      const seconds = numberArgument(call, 0, 'secs');
      if (seconds < 0) raise('ValueError', 'sleep length must be non-negative');
      yield* run.sleep(seconds);
      return null;
    },
    strftime: (call) => formatTime(textArgument(call, 0), secondsOf(call.given[1], run)),
    time: () => nowS(run),
    time_ns: () => BigInt(Math.round(nowS(run) * 1e6)) * 1000n,
  });
}

export function signalModule(run: Interpreter): Module {
  const numbers = SIGNALS.map(([name, number]): [string, Value] => [`SIG${name}`, BigInt(number)]);
  return defineModule(
    run,
    'signal',
    {
      signal(call) {
        const [number = null, handler = null] = call.given;
        const name =
          SIGNALS.find(([, known]) => BigInt(known) === number)?.[0] ??
          raise('ValueError', 'signal number out of range');
        if (typeof handler === 'bigint') run.process.onSignal(name, handler === 0n ? 'default' : 'ignore');
        else run.onSignal(name, () => run.call(handler, [number, null]));
        return null;
      },
      *pause() {
        yield* run.process.pause();
        yield* run.handleSignals();
        return null;
      },
    },
    { ...Object.fromEntries(numbers), SIG_DFL: 0n, SIG_IGN: 1n },
  );
}

/** Runs a task as a process of its own, which shares everything with the others of the program. */
function* asThread(run: Interpreter, thread: Process, task: Task<Value>): Task<number> {
  let value: unknown;
  for (;;) {
    const before = run.process;
    run.process = thread;
    let step: ReturnType<typeof task.next>;
    try {
      step = task.next(value);
    } finally {
      run.process = before;
    }
    if (step.done === true) return 0;
    value = yield step.value;
  }
}

function* waitWhile(run: Interpreter, holds: () => boolean, seconds: number): Task<void> {
  const { clock } = run.process.system;
  const endUs = clock.nowUs + seconds * 1e6;
  while (holds() && clock.nowUs < endUs) yield* run.sleep(0.01);
}

export function threadModule(run: Interpreter, report: (error: PyError) => Task<unknown>): Module {
  const attempt = function* (target: Value, given: readonly Value[], named: ReadonlyMap<string, Value>): Task<Value> {
    try {
      return yield* run.call(target, given, named);
    } catch (error) {
      if (error instanceof NotSimulated) yield* run.reportMissing(error);
      else if (error instanceof PyError) yield* report(error);
      else throw error;
      return null;
    }
  };
  return defineModule(run, '_thread', {
    *start({ given: [target = null, given = null, named = null, isDaemon = false] }) {
      const names = new Map(
        named instanceof Dict ? [...named.entries.values()].map(({ key, value }) => [plain(key), value]) : [],
      );
      const task = attempt(target, yield* itemsOf(run, given), names);
      const child = run.process.fork((thread) => asThread(run, thread, task), { isThread: true });
      run.threads.push({ child, isDaemon: isDaemon === true });
      return BigInt(run.threads.length - 1);
    },
    *join({ given: [index = null, seconds = null] }) {
      const thread = run.threads[Number(index)]?.child;
      if (seconds === null) yield* thread?.wait() ?? run.work();
      else yield* waitWhile(run, () => thread?.isRunning === true, Number(seconds));
      return null;
    },
    get_ident: () => BigInt(run.process.pid),
    is_alive: ({ given: [index = null] }) => run.threads[Number(index)]?.child.isRunning === true,
  });
}

/** Kills the program if it is too slow. Its children may keep the pipes open after that, so a thread reads them. */
function* endsInTime(
  run: Interpreter,
  program: Child,
  communicate: (reader: Process) => Task<number>,
  seconds: number,
): Task<boolean> {
  const reader = run.process.fork(communicate, { isThread: true });
  const isRunning = (): boolean => reader.isRunning || program.isRunning;
  yield* waitWhile(run, isRunning, seconds);
  if (!isRunning()) return true;
  run.threads.push({ child: reader, isDaemon: true });
  if (program.isRunning) run.process.system.kill(program.pid, 'KILL', run.process);
  return false;
}

const STDOUT = -2n;

/** The part of `subprocess` that starts programs. Its `run` returns None after a timeout. */
export function processModule(run: Interpreter): Module {
  const functions = defineFunctions(run, {
    *run(call) {
      const [
        command = null,
        isShell = false,
        input = null,
        stdout = null,
        stderr = null,
        folder = null,
        environment = null,
        seconds = null,
      ] = call.given;
      const argv =
        typeof command === 'string'
          ? truthOf(run, isShell)
            ? ['sh', '-c', command]
            : [command]
          : (yield* itemsOf(run, command)).map(String);
      yield* run.tryToFlush();
      const { process } = run;
      const pipes = [process.system.createPipe(), process.system.createPipe(), process.system.createPipe()] as const;
      const descriptors = new Map<number, OpenFile>();
      if (input !== null) descriptors.set(0, pipes[0].reader);
      if (stdout !== null) descriptors.set(1, pipes[1].writer);
      if (stderr !== null)
        descriptors.set(
          2,
          stderr === STDOUT ? (descriptors.get(1) ?? process.descriptors.get(1) ?? EMPTY) : pipes[2].writer,
        );
      const variables =
        environment instanceof Dict
          ? {
              environment: new Map(
                [...environment.entries.values()].map(({ key, value }) => [toBytes(plain(key)), toBytes(plain(value))]),
              ),
            }
          : {};
      const started = process.start(argv.map(toBytes), {
        descriptors,
        ...variables,
        ...(folder === null ? {} : { folder: toBytes(plain(folder)) }),
      });
      if (!started.ok) throw systemError(started.error, argv[0]);
      const output = ['', ''];
      const communicate = function* (reader: Process): Task<number> {
        if (input !== null) {
          // As in Python, the program need not read its input.
          reader.onSignal('PIPE', 'ignore');
          yield* pipes[0].writer.write(toBytes(plain(input)));
          pipes[0].writer.release?.();
        }
        if (stdout !== null) output[0] = yield* readAll(reader, pipes[1].reader);
        if (stderr !== null && stderr !== STDOUT) output[1] = yield* readAll(reader, pipes[2].reader);
        return 0;
      };
      if (seconds === null) yield* communicate(process);
      else if (!(yield* endsInTime(run, started.value, communicate, Number(seconds)))) return null;
      const code = yield* started.value.wait();
      return new Tuple([BigInt(code > 128 ? 128 - code : code), ...output.map(toText)]);
    },
  });
  return defineModule(run, '_process', {}, Object.fromEntries(functions));
}
