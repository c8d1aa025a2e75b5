// The modules os and os.path.
import type { Task } from '../../../base/sim/sim.ts';
import { toBytes, toText } from '../../bytes.ts';
import type { FileFacts } from '../../files/files.ts';
import type { Signal } from '../../program.ts';
import { SIGNALS } from '../signal-numbers.ts';
import { createException, NotSimulated, objectClass, PyError, raise } from '../errors.ts';
import type { Interpreter } from '../interpreter.ts';
import { argument, type Call, numberArgument, textArgument } from '../methods/methods.ts';
import { defineModule, type Functions } from '../native.ts';
import { checked } from '../system-errors.ts';
import { truthOf } from '../operators.ts';
import { Dict, Instance, type Module, PyBytes, PyClass, Tuple, type Value, plain } from '../values.ts';
import { drawBytes } from '../../files/devices.ts';

const MAX_RANDOM_BYTES = 256 * 1024 * 1024;

function facts({ run, given, named }: Call): FileFacts | undefined {
  const found = run.process.files.facts(toBytes(textArgument({ given, named }, 0, 'path')));
  return found.ok ? found.value : undefined;
}

function join({ given }: Call): string {
  let path = '';
  for (const part of given.map(String))
    path = part.startsWith('/') || path === '' ? part : `${path.replace(/\/$/, '')}/${part}`;
  return path;
}

/** Without `.`, `..` and double slashes. */
function normal(path: string): string {
  const parts: string[] = [];
  for (const part of path.split('/')) {
    if (part === '..' && parts.length > 0 && parts.at(-1) !== '..') parts.pop();
    else if (part !== '' && part !== '.') parts.push(part);
  }
  return path.startsWith('/') ? `/${parts.join('/')}` : parts.join('/') || '.';
}

const fileName = (path: string): string => path.slice(path.lastIndexOf('/') + 1);
const endOf = (path: string): string => /(?<=[^.])\.[^.]*$/.exec(fileName(path))?.[0] ?? '';

const pathFunctions: Functions = {
  abspath: (call) =>
    normal(
      textArgument(call, 0).startsWith('/')
        ? textArgument(call, 0)
        : `${toText(call.run.process.folder)}/${textArgument(call, 0)}`,
    ),
  basename: (call) => fileName(textArgument(call, 0)),
  dirname: (call) =>
    textArgument(call, 0).replace(/(?:(?<!\/)\/+|^)[^/]*$/, '') || (textArgument(call, 0).startsWith('/') ? '/' : ''),
  exists: (call) => facts(call) !== undefined,
  getsize: (call) =>
    BigInt(checked(call.run.process.files.facts(toBytes(textArgument(call, 0))), textArgument(call, 0)).sizeBytes),
  isdir: (call) => facts(call)?.type === 'folder',
  isfile: (call) => facts(call)?.type === 'file',
  join,
  normpath: (call) => normal(textArgument(call, 0)),
  realpath: (call) => toText(checked(call.run.process.files.resolve(toBytes(textArgument(call, 0))))),
  splitext(call) {
    const path = textArgument(call, 0);
    const end = endOf(path);
    return new Tuple([path.slice(0, path.length - end.length), end]);
  },
};

function* system({ run, given }: Call): Task<Value> {
  yield* run.tryToFlush();
  const started = run.process.start(['sh', '-c', toBytes(plain(given[0]))]);
  return started.ok ? BigInt((yield* started.value.wait()) << 8) : BigInt(127 << 8);
}

function* walk(run: Interpreter, folder: string): Generator<Value, void, unknown> {
  const { files } = run.process;
  const names = files.list(toBytes(folder));
  const all = (names.ok ? names.value : []).map(toText);
  const isFolder = (name: string): boolean => {
    const found = files.linkFacts(toBytes(`${folder}/${name}`));
    return found.ok && found.value.type === 'folder';
  };
  const folders = all.filter(isFolder);
  yield new Tuple([folder, folders, all.filter((name) => !isFolder(name))]);
  for (const name of folders) yield* walk(run, `${folder.replace(/\/$/, '')}/${name}`);
}

function makeFolders(call: Call): Value {
  const { files } = call.run.process;
  const path = toBytes(textArgument(call, 0, 'name'));
  const mayExist = truthOf(call.run, argument(call, 2, 'exist_ok') ?? false);
  if (files.facts(path).ok && !mayExist) checked(files.makeFolder(path), toText(path));
  for (let at = path.indexOf('/', 1); at > 0; at = path.indexOf('/', at + 1)) files.makeFolder(path.slice(0, at));
  const mode = numberArgument(call, 1, 'mode', 0o777);
  if (!files.facts(path).ok) checked(files.makeFolder(path, mode), toText(path));
  return null;
}

function signalOf(value: Value): Signal {
  return SIGNALS.find(([, number]) => BigInt(number) === value)?.[0] ?? 'TERM';
}

const functions: Functions = {
  _exit: ({ given }) => {
    throw new PyError(createException('SystemExit', ...given));
  },
  chdir(call) {
    call.run.process.folder = checked(
      call.run.process.files.resolve(toBytes(textArgument(call, 0))),
      textArgument(call, 0),
    );
    return null;
  },
  chmod(call) {
    checked(
      call.run.process.files.changeMode(toBytes(textArgument(call, 0)), numberArgument(call, 1, 'mode')),
      textArgument(call, 0),
    );
    return null;
  },
  cpu_count: ({ run }) => BigInt(Math.max(1, Math.ceil(run.process.system.cpus))),
  getcwd: ({ run }) => toText(run.process.folder),
  getegid: ({ run }) => BigInt(run.process.gid),
  getenv(call) {
    const { run } = call;
    const [name, standard] = [argument(call, 0, 'key') ?? null, argument(call, 1, 'default') ?? null];
    const environment = run.modules.get('os')?.attributes.get('environ');
    return (environment instanceof Dict ? environment.get(name) : undefined) ?? standard;
  },
  geteuid: ({ run }) => BigInt(run.process.uid),
  getgid: ({ run }) => BigInt(run.process.gid),
  getgroups: ({ run }) => run.process.groups.map(BigInt),
  getpid: ({ run }) => BigInt(run.process.pid),
  getppid: ({ run }) => BigInt(run.process.parentPid),
  getuid: ({ run }) => BigInt(run.process.uid),
  kill(call) {
    checked(
      call.run.process.system.kill(numberArgument(call, 0, 'pid'), signalOf(call.given[1] ?? null), call.run.process),
    );
    return null;
  },
  listdir(call) {
    const path = plain(call.given[0] ?? '.');
    return checked(call.run.process.files.list(toBytes(path)), path).map(toText);
  },
  makedirs: makeFolders,
  mkdir(call) {
    const path = textArgument(call, 0);
    checked(call.run.process.files.makeFolder(toBytes(path), numberArgument(call, 1, 'mode', 0o777)), path);
    return null;
  },
  remove(call) {
    checked(call.run.process.files.remove(toBytes(textArgument(call, 0))), textArgument(call, 0));
    return null;
  },
  rename(call) {
    checked(
      call.run.process.files.rename(toBytes(textArgument(call, 0)), toBytes(textArgument(call, 1))),
      textArgument(call, 0),
    );
    return null;
  },
  rmdir(call) {
    checked(call.run.process.files.removeFolder(toBytes(textArgument(call, 0))), textArgument(call, 0));
    return null;
  },
  stat(call) {
    const found = checked(call.run.process.files.facts(toBytes(textArgument(call, 0))), textArgument(call, 0));
    const type = {
      file: 0o100000,
      folder: 0o040000,
      link: 0o120000,
      device: 0o020000,
      pipe: 0o010000,
      socket: 0o140000,
    }[found.type];
    return record('stat_result', {
      st_mode: BigInt(type | found.mode),
      st_uid: BigInt(found.uid),
      st_gid: BigInt(found.gid),
      st_size: BigInt(found.sizeBytes),
      st_mtime: found.modifiedAt,
    });
  },
  system,
  uname: ({ run }) =>
    record('uname_result', {
      sysname: 'Linux',
      nodename: toText(run.process.system.hostname),
      release: '6.8.0-lab',
      version: '#1 SMP',
      machine: 'x86_64',
    }),
  urandom(call) {
    const size = numberArgument(call, 0, 'size');
    return randomBytes(call.run, size);
  },
  walk: (call) => [...walk(call.run, textArgument(call, 0, 'top'))],
};

function* randomBytes(run: Interpreter, size: number): Task<Value> {
  if (size < 0) raise('ValueError', 'negative argument not allowed');
  run.hold(size);
  if (size > MAX_RANDOM_BYTES) throw new NotSimulated('more than 256 MiB of random bytes at once');
  let data = '';
  while (data.length < size) {
    const part = drawBytes(run.process.system.rng, size - data.length);
    data += part;
    yield* run.work(part.length >> 10);
  }
  return new PyBytes(data);
}

function record(name: string, fields: Readonly<Record<string, Value>>): Instance {
  const made = new Instance(Object.assign(new PyClass(name, [objectClass], new Map(), 'os'), { isPartial: true }));
  for (const [key, value] of Object.entries(fields)) made.attributes.set(key, value);
  return made;
}

export function osModule(run: Interpreter): Module {
  const environment = new Dict([...run.process.environment].map(([name, value]) => [toText(name), toText(value)]));
  // A missing variable has its own message.
  environment.standard = undefined;
  const path = osPathModule(run);
  const module = defineModule(
    run,
    'os',
    { ...functions, unlink: functions['remove'] ?? (() => raise('OSError', '')) },
    { environ: environment, path, sep: '/', linesep: '\n', name: 'posix' },
  );
  return module;
}

export function osPathModule(run: Interpreter): Module {
  return defineModule(run, 'os.path', pathFunctions, { sep: '/' });
}
