// What Node adds to JavaScript: console, process, timers, fetch.
import type { Task } from '../../../base/sim/sim.ts';
import { toBytes, toText as decode } from '../../bytes.ts';
import type { Signal } from '../../program.ts';
import { formatLog } from '../inspect.ts';
import { markAs } from '../missing-parts.ts';
import { toText } from '../operators.ts';
import { createPromise, resolve } from '../promises.ts';
import type { Realm } from '../realm.ts';
import { type Call, JsBuffer, JsFunction, JsObject, type Value } from '../values.ts';

/** Thrown by `process.exit`. */
export class Exit extends Error {
  readonly code: number;

  constructor(code: number) {
    super('exit');
    this.code = code;
  }
}

const VERSION = 'v24.9.0';
const SIGNALS = ['HUP', 'INT', 'TERM', 'USR1', 'USR2', 'QUIT'] as const;

export function versionOf({ environment }: Realm['process']): string {
  const given = environment.get('NODE_VERSION');
  return given === undefined ? VERSION : `v${given}`;
}

export function addHost(realm: Realm, argv: readonly string[]): void {
  const { process } = realm;
  const print = (isError: boolean): Call =>
    function* (_, given) {
      const text = toBytes(`${formatLog(given)}\n`);
      if (isError) yield* process.complain(text);
      else yield* process.print(text);
      // Node's console ignores errors of its streams.
      process.lostOutput = undefined;
      return undefined;
    };
  const console = realm.functions({
    debug: print(false),
    error: print(true),
    info: print(false),
    log: print(false),
    trace: print(true),
    warn: print(true),
  });
  realm.globals.properties.set('console', console);
  addTimers(realm);
  realm.globals.properties.set('process', processObject(realm, argv));
}

interface TimerObject {
  cancel(): void;
}

function addTimers(realm: Realm): void {
  const timers = new Map<Value, TimerObject>();
  const start = (callback: Value, ms: number, given: readonly Value[], repeats: boolean): JsObject => {
    const id = new JsObject(realm.prototypes.Object);
    let isActive = true;
    const stop = (): void => {
      if (isActive) realm.handles--;
      isActive = false;
    };
    const fire = function* (): Task<void> {
      if (!isActive) return;
      if (repeats) schedule();
      else stop();
      yield* realm.call(callback, undefined, given);
    };
    const event = realm.serving(repeats ? undefined : realm.process.serves, fire);
    let timer: { cancel(): void };
    const schedule = (): void =>
      void (timer = realm.process.system.after(Math.max(1, ms || 1), () => realm.post(event)));
    schedule();
    realm.handles++;
    timers.set(id, {
      cancel: () => {
        timer.cancel();
        stop();
      },
    });
    realm.functions({ ref: () => id, unref: () => (stop(), id), hasRef: () => isActive }, id);
    return id;
  };
  const clear: Call = (_, [id]) => {
    timers.get(id)?.cancel();
    timers.delete(id);
    return undefined;
  };
  // Their names are texts, because the lab's own code must not use real timers.
  const timersByName: readonly (readonly [string, Call])[] = [
    ['clearImmediate', clear],
    ['clearInterval', clear],
    ['clearTimeout', clear],
    ['setImmediate', (_, [callback, ...given]) => start(callback, 0, given, false)],
    ['setInterval', (_, [callback, ms, ...given]) => start(callback, Number(ms), given, true)],
    ['setTimeout', (_, [callback, ms, ...given]) => start(callback, Number(ms), given, false)],
    ['queueMicrotask', (_, [callback]) => realm.jobs.push(() => realm.call(callback, undefined, []))],
  ];
  realm.functions(Object.fromEntries(timersByName), realm.globals);
}

function processObject(realm: Realm, argv: readonly string[]): JsObject {
  const { process } = realm;
  const { system } = process;
  const stream = (number: 1 | 2): JsObject =>
    realm.functions({
      *write(_, [text]) {
        const bytes = text instanceof JsBuffer ? text.bytes : toBytes(toText(realm, text));
        if (number === 1) yield* process.print(bytes);
        else yield* process.complain(bytes);
        return true;
      },
    });
  const environment = realm.object(
    Object.fromEntries([...process.environment].map(([name, value]) => [decode(name), decode(value)])),
  );
  const seconds = (): number => system.clock.nowUs / 1e6;
  const startS = seconds();
  const made = realm.functions({
    cwd: () => decode(process.folder),
    exit: (_, [code]) => {
      const own = code ?? made.properties.get('exitCode') ?? 0;
      throw new Exit(Number(own) & 255);
    },
    hrtime: () => realm.array([Math.floor(seconds()), Math.round((seconds() % 1) * 1e9)]),
    memoryUsage: () =>
      realm.object({
        rss: realm.memoryBytes,
        heapTotal: 6_000_000,
        heapUsed: 4_000_000,
        external: 1_500_000,
        arrayBuffers: 10_000,
      }),
    nextTick: (_, [callback, ...given]) => void realm.ticks.push(() => realm.call(callback, undefined, given)),
    on: (self, [name, callback]) => {
      const signal: Signal | undefined = SIGNALS.find((each) => `SIG${each}` === name);
      if (signal !== undefined)
        process.onSignal(signal, () => realm.post(() => realm.call(callback, undefined, [name])));
      else if (callback instanceof JsFunction) made.properties.set(`on ${toText(realm, name)}`, callback);
      return self;
    },
    uptime: () => seconds() - startS,
  });
  const values: Readonly<Record<string, Value>> = {
    arch: 'x64',
    argv: realm.array([...argv]),
    env: environment,
    pid: process.pid,
    platform: 'linux',
    stderr: markAs(stream(2), 'stream'),
    stdin: markAs(realm.object({ fd: 0 }), 'stream'),
    stdout: markAs(stream(1), 'stream'),
    version: versionOf(process),
    versions: realm.object({ node: versionOf(process).slice(1) }),
  };
  for (const [key, value] of Object.entries(values)) made.properties.set(key, value);
  return made;
}

/** A promise that is fulfilled after some time. */
export function delay(realm: Realm, ms: number): Value {
  const promise = createPromise(realm);
  realm.handles++;
  realm.process.system.after(Math.max(1, ms), () =>
    realm.post(function* () {
      realm.handles--;
      resolve(realm, promise, undefined);
    }),
  );
  return promise;
}
