// What `require` and `import` find: modules of Node, JSON files, and the program's own files.
import type { Task } from '../../../base/sim/sim.ts';
import { toBytes, toText as decode } from '../../bytes.ts';
import { parseJson } from '../builtins/json.ts';
import { isBuiltIn, markAs } from '../missing-parts.ts';
import { constantFor } from '../properties.ts';
import type { Realm } from '../realm.ts';
import type { Statement } from '../syntax.ts';
import { JsObject, NotSimulated, type Scope, type Value } from '../values.ts';

export interface Library {
  readonly built: Readonly<Record<string, (realm: Realm) => JsObject>>;
  readonly runFile: (path: string, source: string) => Task<Value>;
  /** The folder of the file that runs. */
  folder: string;
}

const libraries = new WeakMap<Realm, { readonly library: Library; readonly loaded: Map<string, Value> }>();

export function setLibrary(realm: Realm, library: Library): void {
  libraries.set(realm, { library, loaded: new Map() });
}

/** Modules of Node that the interpreter does not have. */
const MISSING =
  /^(?:assert|async_hooks|buffer|cluster|console|constants|crypto|dgram|diagnostics_channel|dns|domain|events|http2|inspector|module|net|perf_hooks|path|punycode|querystring|readline|repl|sqlite|stream|string_decoder|test|timers|tls|trace_events|tty|url|util|v8|vm|wasi|worker_threads|zlib)(?:\/|$)/;

export function* load(realm: Realm, name: string): Task<Value> {
  const found = libraries.get(realm);
  if (found === undefined) throw new NotSimulated('modules');
  const { library, loaded } = found;
  const plain = name.replace(/^node:/, '');
  const make = Object.hasOwn(library.built, plain) ? library.built[plain] : undefined;
  const path = /^\.{0,2}\//.test(name) ? resolvePath(library.folder, name) : plain;
  if (loaded.has(path)) return loaded.get(path);
  if (make !== undefined) {
    const module = make(realm);
    loaded.set(path, isBuiltIn(plain) ? markAs(module, plain) : module);
    return module;
  }
  if (MISSING.test(plain)) throw new NotSimulated(`the module ${plain}`);
  const candidates = path.startsWith('/') ? [path, `${path}.js`, `${path}.json`, `${path}/index.js`] : [];
  for (const file of candidates) {
    const content = realm.process.files.readFile(toBytes(file));
    if (!content.ok) continue;
    const source = decode(content.value);
    if (file.endsWith('.json')) return parseJson(realm, source);
    const before = library.folder;
    library.folder = file.replace(/\/[^/]*$/, '');
    const module = yield* library.runFile(file, source);
    library.folder = before;
    loaded.set(path, module);
    return module;
  }
  throw realm.error(
    'Error',
    `Cannot find module '${name}'\nRequire stack:\n- ${realm.place().replace(/:\d+:\d+$/, '')}`,
    {
      code: 'MODULE_NOT_FOUND',
    },
  );
}

function resolvePath(folder: string, name: string): string {
  const parts: string[] = [];
  for (const part of (name.startsWith('/') ? name : `${folder}/${name}`).split('/')) {
    if (part === '..') parts.pop();
    else if (part !== '' && part !== '.') parts.push(part);
  }
  return `/${parts.join('/')}`;
}

export function* importNames(
  realm: Realm,
  { module: name, names }: Extract<Statement, { readonly kind: 'import' }>,
  scope: Scope,
): Task<void> {
  const module = yield* load(realm, name);
  for (const { name: wanted, as } of names) {
    const own =
      module instanceof JsObject && module.properties.has('default') ? module.properties.get('default') : module;
    const whole = { value: wanted === '*' ? module : own, isConstant: true, isReady: true };
    scope.variables.set(as, wanted === '*' || wanted === 'default' ? whole : constantFor(realm, module, wanted));
  }
}
