// The modules fs, os, path, child_process, util and timers/promises.
import type { Task } from '../../../base/sim/sim.ts';
import { toBytes, toText as decode } from '../../bytes.ts';
import { errorText } from '../../files/error-text.ts';
import type { Attempt, OpenFile } from '../../open-file.ts';
import { readAll } from '../../read-all.ts';
import { delay } from '../builtins/host.ts';
import { formatLog, inspect } from '../inspect.ts';
import { markAs } from '../missing-parts.ts';
import { toText } from '../operators.ts';
import { createPromise, reject, resolve } from '../promises.ts';
import { getProperty } from '../properties.ts';
import type { Realm } from '../realm.ts';
import { type Call, JsBuffer, JsFunction, JsObject, Thrown, type Value } from '../values.ts';

const NUMBERS: Readonly<Record<string, number>> = {
  EPERM: -1,
  ENOENT: -2,
  EACCES: -13,
  EEXIST: -17,
  ENOTDIR: -20,
  EISDIR: -21,
  ENOSPC: -28,
  EROFS: -30,
};

function checked<T>(realm: Realm, result: Attempt<T>, syscall: string, path: string): T {
  if (result.ok) return result.value;
  const { error: code } = result;
  const text = errorText(code).toLowerCase();
  throw realm.error('Error', `${code}: ${text}, ${syscall} '${path}'`, {
    errno: NUMBERS[code] ?? -5,
    code,
    syscall,
    path,
  });
}

function fileCalls(realm: Realm): Readonly<Record<string, Call>> {
  const { files } = realm.process;
  const path = (value: Value): string => toText(realm, value);
  const bytes = (value: Value): string => (value instanceof JsBuffer ? value.bytes : toBytes(toText(realm, value)));
  const isText = (options: Value): boolean =>
    options !== undefined && (!(options instanceof JsObject) || getProperty(realm, options, 'encoding') !== undefined);
  return {
    appendFile(_, [name, text]) {
      const before = files.readFile(toBytes(path(name)));
      checked(
        realm,
        files.writeFile(toBytes(path(name)), (before.ok ? before.value : '') + bytes(text)),
        'open',
        path(name),
      );
    },
    mkdir(_, [name, options]) {
      const whole = toBytes(path(name));
      const isDeep = options instanceof JsObject && getProperty(realm, options, 'recursive') === true;
      for (let at = whole.indexOf('/', 1); isDeep && at > 0; at = whole.indexOf('/', at + 1))
        files.makeFolder(whole.slice(0, at));
      if (!(isDeep && files.facts(whole).ok)) checked(realm, files.makeFolder(whole), 'mkdir', path(name));
    },
    readFile(_, [name, options]) {
      const content = checked(realm, files.readFile(toBytes(path(name))), 'open', path(name));
      realm.hold(content.length);
      return isText(options) ? decode(content) : new JsBuffer(realm.prototypes.Buffer, content);
    },
    readdir: (_, [name]) =>
      realm.array(checked(realm, files.list(toBytes(path(name))), 'scandir', path(name)).map(decode)),
    stat(_, [name]) {
      const facts = checked(realm, files.facts(toBytes(path(name))), 'stat', path(name));
      const made = realm.functions({ isDirectory: () => facts.type === 'folder', isFile: () => facts.type === 'file' });
      for (const [key, value] of Object.entries({
        size: facts.sizeBytes,
        mode: facts.mode,
        uid: facts.uid,
        gid: facts.gid,
      }))
        made.properties.set(key, value);
      return markAs(made, 'stats');
    },
    unlink(_, [name]) {
      checked(realm, files.remove(toBytes(path(name))), 'unlink', path(name));
      return undefined;
    },
    writeFile(_, [name, text]) {
      checked(realm, files.writeFile(toBytes(path(name)), bytes(text)), 'open', path(name));
      return undefined;
    },
  };
}

/** Node creates the errors for callbacks outside of the program, so their stack names no places in it. */
function dropPlaces(error: Value): void {
  const stack = error instanceof JsObject ? error.properties.get('stack') : undefined;
  if (error instanceof JsObject && typeof stack === 'string')
    error.properties.set('stack', stack.replace(/\n {4}at [^]*$/, ''));
}

/** Each function in three forms: `readFileSync`, `readFile` with a callback, and `promises.readFile`. */
export function fileModule(realm: Realm): JsObject {
  const calls = Object.entries(fileCalls(realm));
  const module = realm.functions({
    existsSync: (_, [name]) => realm.process.files.facts(toBytes(toText(realm, name))).ok,
  });
  const attempt = (
    call: Call,
    given: readonly Value[],
    done: (value: Value) => void,
    failed: (reason: Value) => void,
  ): void => {
    try {
      done(call(undefined, given) as Value);
    } catch (error) {
      if (!(error instanceof Thrown)) throw error;
      failed(error.value);
    }
  };
  for (const [name, call] of calls) {
    const later: Call = (_, given) => {
      const callback = given.at(-1);
      attempt(
        call,
        given.slice(0, -1),
        (value) => realm.post(() => realm.call(callback, undefined, [null, value])),
        (reason) => {
          dropPlaces(reason);
          realm.post(() => realm.call(callback, undefined, [reason]));
        },
      );
    };
    realm.functions({ [`${name}Sync`]: call, [name]: later }, module);
  }
  const promises = calls.map(([name, call]): [string, Call] => [
    name,
    (_, given) => {
      const promise = createPromise(realm);
      attempt(
        call,
        given,
        (value) => resolve(realm, promise, value),
        (reason) => reject(realm, promise, reason),
      );
      return promise;
    },
  ]);
  module.properties.set('promises', markAs(realm.functions(Object.fromEntries(promises)), 'fs/promises'));
  return module;
}

export function osModule(realm: Realm): JsObject {
  const { system } = realm.process;
  const made = realm.functions({
    arch: () => 'x64',
    cpus: () =>
      realm.array(
        Array.from({ length: Math.max(1, Math.ceil(system.cpus)) }, () =>
          realm.object({ model: 'kubelab', speed: 2400 }),
        ),
      ),
    freemem: () => system.memory.limitBytes - system.memory.usedBytes,
    hostname: () => decode(system.hostname),
    loadavg: () => realm.array([0, 0, 0]),
    networkInterfaces: () =>
      realm.object({
        eth0: realm.array(
          system.network.addresses.map((address) => realm.object({ address, family: 'IPv4', internal: false })),
        ),
      }),
    platform: () => 'linux',
    release: () => '6.8.0-lab',
    totalmem: () => system.memory.limitBytes,
    type: () => 'Linux',
    uptime: () => system.clock.nowUs / 1e6,
  });
  made.properties.set('EOL', '\n');
  return made;
}

export function pathModule(realm: Realm): JsObject {
  const normal = (text: string): string => {
    const parts: string[] = [];
    for (const part of text.split('/')) {
      if (part === '..' && parts.length > 0 && parts.at(-1) !== '..') parts.pop();
      else if (part !== '' && part !== '.') parts.push(part);
    }
    return (text.startsWith('/') ? '/' : '') + parts.join('/') || '.';
  };
  const texts = (given: readonly Value[]): readonly string[] => given.map((value) => toText(realm, value));
  const made = realm.functions({
    basename: (_, [text, end]) =>
      toText(realm, text)
        .replace(/^.*\//, '')
        .replace(new RegExp(`${typeof end === 'string' ? end.replace(/\W/g, '\\$&') : '$^'}$`), ''),
    dirname: (_, [text]) =>
      toText(realm, text).replace(/(?:\/|^)[^/]*$/, '') || (toText(realm, text).startsWith('/') ? '/' : '.'),
    extname: (_, [text]) => /[^/](\.[^./]*)$/.exec(toText(realm, text))?.[1] ?? '',
    join: (_, given) =>
      normal(
        texts(given)
          .filter((part) => part !== '')
          .join('/'),
      ),
    resolve: (_, given) =>
      normal(
        texts(given).reduce(
          (path, part) => (part.startsWith('/') ? part : `${path}/${part}`),
          decode(realm.process.folder),
        ),
      ),
  });
  made.properties.set('sep', '/');
  return made;
}

export function childProcessModule(realm: Realm): JsObject {
  const run = function* (command: string): Task<{ readonly output: string; readonly code: number }> {
    const { process } = realm;
    const { reader, writer } = process.system.createPipe();
    const started = process.start(['sh', '-c', toBytes(command)], {
      descriptors: new Map<number, OpenFile>([[1, writer]]),
    });
    if (!started.ok) return { output: '', code: 127 };
    const output = yield* readAll(process, reader);
    return { output, code: yield* started.value.wait() };
  };
  return realm.functions({
    *exec(_, given) {
      const { output, code } = yield* run(toText(realm, given[0]));
      const callback = given.find((value) => value instanceof JsFunction);
      const error =
        code === 0 ? null : realm.error('Error', `Command failed: ${toText(realm, given[0])}`, { code }).value;
      if (callback !== undefined) realm.post(() => realm.call(callback, undefined, [error, decode(output), '']));
      return undefined;
    },
    *execSync(_, [command, options]) {
      const { output, code } = yield* run(toText(realm, command));
      if (code !== 0) throw realm.error('Error', `Command failed: ${toText(realm, command)}`, { status: code });
      return options instanceof JsObject ? decode(output) : new JsBuffer(realm.prototypes.Buffer, output);
    },
  });
}

export function utilModule(realm: Realm): JsObject {
  return realm.functions({ format: (_, given) => formatLog(given), inspect: (_, [value]) => inspect(value) });
}

export function timersModule(realm: Realm): JsObject {
  return realm.functions(
    Object.fromEntries([['setTimeout', (_: Value, [ms]: readonly Value[]) => delay(realm, Number(ms))]]),
  );
}
