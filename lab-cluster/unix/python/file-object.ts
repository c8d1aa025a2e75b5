// Open files, pipes and connections as Python programs see them.
import type { Task } from '../../base/sim/sim.ts';
import { toBytes, toText } from '../bytes.ts';
import type { Bytes, OpenFile } from '../open-file.ts';
import { raise, typeName } from './errors.ts';
import type { Interpreter } from './interpreter.ts';
import { itemsOf } from './iteration.ts';
import { type Call, type Methods, numberArgument, textArgument } from './methods/methods.ts';
import { checkEncoding } from './missing-parts.ts';
import { defineClass } from './native.ts';
import { checked, systemError } from './system-errors.ts';
import { Instance, PyBytes, type PyClass, PyIterator, END, type Value, plain } from './values.ts';

const BUFFER = 8192;

export class FileObject extends Instance {
  readonly file: OpenFile;
  readonly isBinary: boolean;
  readonly mayRead: boolean;
  readonly mayWrite: boolean;
  isClosed = false;
  encoding: Value | undefined;
  /** A byte order mark at the start is left out. */
  skipsMark = false;
  #received: Bytes = '';
  #hasEnded = false;
  #output: Bytes = '';

  constructor(type: PyClass, file: OpenFile, mode: string) {
    super(type);
    this.file = file;
    this.isBinary = mode.includes('b');
    this.mayRead = /[r+]/.test(mode);
    this.mayWrite = /[wax+]/.test(mode);
  }

  /** Up to `size` bytes, or all. */
  *read(size = Number.POSITIVE_INFINITY): Task<Value> {
    while (this.#received.length < size && (yield* this.#receive()) !== '');
    return this.#take(size);
  }

  *readLine(): Task<Value> {
    // Only the new part is searched, because searching a long line again and again would take quadratic time.
    let part = this.#received;
    while (!part.includes('\n')) {
      part = yield* this.#receive();
      if (part === '') break;
    }
    const end = this.#received.indexOf('\n');
    return this.#take(end < 0 ? this.#received.length : end + 1);
  }

  *write(run: Interpreter, value: Value): Task<Value> {
    if (!this.mayWrite) raise('OSError', 'not writable');
    if (!this.isBinary && typeof value !== 'string')
      raise('TypeError', `write() argument must be str, not ${typeName(value)}`);
    if (this.isBinary && !(value instanceof PyBytes))
      raise('TypeError', `a bytes-like object is required, not '${typeName(value)}'`);
    const bytes = value instanceof PyBytes ? value.data : toBytes(plain(value));
    checkEncoding(this.encoding, bytes);
    this.#output += bytes;
    run.hold(bytes.length);
    if (this.#output.length > BUFFER) yield* this.flush();
    return BigInt(typeof value === 'string' ? value.length : bytes.length);
  }

  *flush(): Task<void> {
    const bytes = this.#output;
    this.#output = '';
    if (bytes !== '') checked(yield* this.file.write(bytes));
  }

  /** Writes what is left in the buffer, as Python does when it drops the last reference. It ignores an error then. */
  *drop(): Task<void> {
    const bytes = this.#output;
    this.#output = '';
    if (bytes !== '') yield* this.file.write(bytes);
  }

  *close(): Task<void> {
    if (this.isClosed) return;
    this.isClosed = true;
    yield* this.flush();
  }

  seek(position: number): void {
    if (this.file.seek === undefined) throw systemError('EINVAL');
    this.file.seek(position);
    this.#received = '';
    this.#hasEnded = false;
  }

  /** Returns the bytes that have arrived, which are empty at the end. */
  *#receive(): Task<Bytes> {
    if (!this.mayRead) raise('OSError', 'not readable');
    if (this.isClosed) raise('ValueError', 'I/O operation on closed file.');
    if (this.#hasEnded) return '';
    const bytes = yield* this.file.read();
    this.#hasEnded = bytes === '';
    this.#received += this.skipsMark ? bytes.replace(/^\xef\xbb\xbf/, '') : bytes;
    this.skipsMark = false;
    return bytes;
  }

  #take(size: number): Value {
    const bytes = this.#received.slice(0, size);
    this.#received = this.#received.slice(bytes.length);
    checkEncoding(this.encoding, bytes);
    return this.isBinary ? new PyBytes(bytes) : toText(bytes);
  }
}

function fileOf(self: Value): FileObject {
  return self instanceof FileObject ? self : raise('TypeError', 'descriptor requires a file');
}

const methods: Methods = {
  __enter__: (_, self) => self,
  *__exit__(_, self) {
    yield* fileOf(self).close();
    return false;
  },
  __iter__: (_, self) =>
    new PyIterator('file', function* () {
      const line = yield* fileOf(self).readLine();
      return line === '' || (line instanceof PyBytes && line.data === '') ? END : line;
    }),
  *close(_, self) {
    yield* fileOf(self).close();
    return null;
  },
  *flush(_, self) {
    yield* fileOf(self).flush();
    return null;
  },
  fileno: () => 3n,
  isatty: (_, self) => fileOf(self).file.isTerminal,
  *read(call: Call, self) {
    const size = numberArgument(call, 0, 'size', -1);
    const value = yield* fileOf(self).read(size < 0 ? undefined : size);
    call.run.hold(typeof value === 'string' ? value.length : value instanceof PyBytes ? value.data.length : 0);
    return value;
  },
  readline: (_, self) => fileOf(self).readLine(),
  readlines: ({ run }, self) => itemsOf(run, self),
  seek(call, self) {
    fileOf(self).seek(numberArgument(call, 0, 'offset'));
    return null;
  },
  write: ({ run, given }, self) => fileOf(self).write(run, given[0] ?? null),
  *writelines({ run, given }, self) {
    for (const line of yield* itemsOf(run, given[0] ?? null)) yield* fileOf(self).write(run, line);
    return null;
  },
};

const classes = new WeakMap<Interpreter, PyClass>();

export function createFile(run: Interpreter, file: OpenFile, mode: string): FileObject {
  const type = classes.get(run) ?? defineClass(run, 'TextIOWrapper', methods, { module: '_io' });
  classes.set(run, type);
  return new FileObject(type, file, mode);
}

/**
 * The file that was last opened for writing, by its path.
 * Simplified: references are not counted. An unclosed file is flushed when its path is opened for writing again, or
 * when the program ends.
 */
const openFiles = new WeakMap<Interpreter, Map<string, FileObject>>();

export function* flushOpenFiles(run: Interpreter): Task<void> {
  for (const file of openFiles.get(run)?.values() ?? []) yield* file.drop();
}

/** The function `open`. */
export function* openFile(call: Call): Task<Value> {
  const { run } = call;
  const path = textArgument(call, 0, 'file');
  const mode = plain(call.given[1] ?? call.named.get('mode') ?? 'r');
  if (!/^[rwax][bt+]*$/.test(mode)) raise('ValueError', `invalid mode: '${mode}'`);
  const byPath = openFiles.get(run) ?? new Map<string, FileObject>();
  openFiles.set(run, byPath);
  const writes = !mode.startsWith('r');
  if (writes || mode.includes('+')) yield* byPath.get(path)?.drop() ?? [];
  const opened = run.process.files.open(toBytes(path), {
    read: /[r+]/.test(mode),
    write: writes || mode.includes('+'),
    append: mode.startsWith('a'),
    create: writes,
    truncate: mode.startsWith('w'),
    exclusive: mode.startsWith('x'),
  });
  const facts = run.process.files.facts(toBytes(path));
  if (facts.ok && facts.value.type === 'folder') throw systemError('EISDIR', path);
  const file = createFile(run, checked(opened, path), mode);
  const encoding = call.named.get('encoding');
  file.skipsMark = encoding === 'utf-8-sig' && !file.mayWrite;
  if (!file.skipsMark) file.encoding = encoding;
  file.attributes.set('name', path);
  file.attributes.set('mode', mode);
  if (file.mayWrite) byPath.set(path, file);
  return file;
}
