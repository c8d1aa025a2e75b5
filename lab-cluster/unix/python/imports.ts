// Finds the modules that a Python program imports: those of the interpreter, those of its library, and files beside the
// program.
import type { Task } from '../../base/sim/sim.ts';
import { toBytes, toText } from '../bytes.ts';
import { createException, NotSimulated, PyError } from './errors.ts';
import type { Interpreter } from './interpreter.ts';
import { parsePython } from './parse.ts';
import type { Statement } from './syntax.ts';
import { LIBRARY_FOLDER, Module, type Value } from './values.ts';

export type LoadModule = (run: Interpreter) => Module;
export type RunModule = (run: Interpreter, name: string, file: string, body: readonly Statement[]) => Task<Module>;

/** What programs can import. */
export interface Library {
  readonly built: Readonly<Record<string, LoadModule>>;
  /** Sources in Python. */
  readonly written: Readonly<Record<string, string>>;
  readonly runModule: RunModule;
  /** Where the program's own modules are. */
  readonly folder: string;
}

const libraries = new WeakMap<Interpreter, Library>();

export function setLibrary(run: Interpreter, library: Library): void {
  libraries.set(run, library);
}

/** Modules of Python that the interpreter does not have. */
const MISSING = `abc array ast asyncio atexit bdb binascii bisect builtins bz2 cProfile calendar cmath cmd
  code codecs codeop collections.abc colorsys compileall concurrent configparser contextvars copyreg csv ctypes
  curses dbm decimal difflib dis doctest email encodings ensurepip enum errno faulthandler fcntl filecmp
  fileinput fnmatch fractions ftplib gc genericpath getopt getpass gettext glob graphlib grp gzip heapq hmac
  html http.client http.cookiejar http.cookies imaplib importlib inspect ipaddress json.decoder json.tool
  keyword linecache locale logging.config logging.handlers lzma mailbox marshal mimetypes mmap modulefinder
  multiprocessing.dummy multiprocessing.pool netrc ntpath numbers opcode operator optparse pathlib pdb pickle
  pickletools pkgutil plistlib poplib posix posixpath pprint profile pstats pty pwd py_compile pyclbr pydoc
  pyexpat queue quopri readline reprlib resource rlcompleter runpy sched secrets select selectors shelve shlex
  site smtplib sqlite3 stat stringprep struct symtable sysconfig syslog tabnanny tarfile telnetlib tempfile
  termios textwrap timeit tkinter token tokenize tomllib trace tracemalloc tty turtle types unicodedata unittest
  urllib.response urllib.robotparser venv warnings wave weakref webbrowser wsgiref xml xmlrpc zipapp zipfile
  zipimport zlib zoneinfo`.split(/\s+/);

export function* importModule(run: Interpreter, name: string): Task<Module> {
  const known = run.modules.get(name);
  if (known !== undefined) return known;
  const dot = name.lastIndexOf('.');
  const parent = dot < 0 ? undefined : yield* importModule(run, name.slice(0, dot));
  const module = yield* loadModule(run, name);
  run.modules.set(name, module);
  parent?.attributes.set(name.slice(dot + 1), module);
  return module;
}

function* loadModule(run: Interpreter, name: string): Task<Module> {
  const library = libraries.get(run);
  if (library === undefined) throw new NotSimulated('imports');
  const load = Object.hasOwn(library.built, name) ? library.built[name] : undefined;
  if (load !== undefined) return load(run);
  const source = Object.hasOwn(library.written, name) ? library.written[name] : undefined;
  yield* run.work(20);
  if (source !== undefined) {
    const file = `${LIBRARY_FOLDER}${name.replaceAll('.', '/')}.py`;
    const { attributes } = yield* library.runModule(run, name, file, parsePython(source));
    return new Module(name, attributes);
  }
  const isPackage = Object.keys({ ...library.built, ...library.written }).some((each) => each.startsWith(`${name}.`));
  if (isPackage) return new Module(name, new Map<string, Value>());
  const path = `${library.folder}/${name.replaceAll('.', '/')}`;
  for (const file of [`${path}.py`, `${path}/__init__.py`]) {
    const content = run.process.files.readFile(toBytes(file));
    if (content.ok) return yield* library.runModule(run, name, file, parsePython(toText(content.value)));
  }
  // The program's own files come first, as in `sys.path`.
  if (MISSING.includes(name)) throw new NotSimulated(`the module ${name}`);
  throw new PyError(createException('ModuleNotFoundError', `No module named '${name}'`));
}
