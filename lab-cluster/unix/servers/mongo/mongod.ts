// mongod: keeps documents for mongosh, in a file of its data folder.
// Simplified: it runs what people type into mongosh, and sends what mongosh prints. It does not speak the protocol of
// MongoDB.
import type { Task } from '../../../base/sim/sim.ts';
import type { Connection } from '../../network.ts';
import type { Bytes, Process } from '../../program.ts';
import { refusedLogin } from '../database-faults.ts';
import { serveConnections } from '../../sockets/serve-connections.ts';
import { defineServer } from '../../tool.ts';
import { optionValue, portNumber } from '../option-values.ts';
import { encodeReply, type Reply, RespReader } from '../redis/protocol.ts';
import { isDocument, matchesFilter, projected, sorted, updated } from './documents.ts';
import { notSimulated, ShellError, unknownName } from './missing-parts.ts';
import { type Document, parseShell, plainText, printed, type Step, type Value } from './shell-language.ts';
import { writeDataFile } from '../data-file.ts';
import { isLimitError } from '../../unsimulated.ts';

export const MONGO_PORT = 27_017;
const INITIAL_SCRIPTS = '/docker-entrypoint-initdb.d';
const VERSION = '8.0.13';
/** mongosh shows only so many documents of a result. */
const SHOWN_DOCUMENTS = 20;

export const mongod = defineServer({
  names: ['mongod'],
  folder: '/usr/bin',
  *run(process) {
    if (process.argv.some((word) => /^--?version$/.test(word))) {
      yield* process.print(`db version v${versionOf(process)}\n`);
      return 0;
    }
    const store = new DocumentStore(process, optionValue(process.argv, 'dbpath') ?? '/data/db');
    if (store.isNew) yield* runInitialScripts(process, store);
    return yield* serveConnections(process, {
      ports: [portNumber(optionValue(process.argv, 'port'), MONGO_PORT)],
      serve: (worker, connection) => serve(worker, connection, store),
    });
  },
});

/** Simplified: only `.js` files run, and the server also starts after one that fails. */
function* runInitialScripts(worker: Process, store: DocumentStore): Task<void> {
  const database = worker.environment.get('MONGO_INITDB_DATABASE') || 'test';
  const names = worker.files.list(INITIAL_SCRIPTS);
  for (const name of names.ok ? [...names.value].sort() : []) {
    const script = name.endsWith('.js') ? worker.files.readFile(`${INITIAL_SCRIPTS}/${name}`) : undefined;
    if (script?.ok !== true) continue;
    yield* worker.print(`docker-entrypoint.sh: running ${INITIAL_SCRIPTS}/${name}\n`);
    const reply = run({ worker, store, database, isKnown: true, onRefused: () => {} }, script.value, 'file');
    if (typeof reply !== 'object' || reply === null) continue;
    if ('error' in reply) yield* worker.complain(`${reply.error}\n`);
    if ('status' in reply) yield* worker.complain(`${reply.status}\n`);
  }
}

function versionOf({ environment }: Process): Bytes {
  return environment.get('MONGO_VERSION') ?? VERSION;
}

/**
 * A request has the user, the password, the name of the database and the text. The word `file` follows the text of a
 * script.
 */
function* serve(worker: Process, connection: Connection, store: DocumentStore): Task<void> {
  const reader = new RespReader(connection);
  for (;;) {
    const words = yield* reader.command();
    if (words === undefined) return;
    if (/^(?:GET|HEAD|POST)$/.test(words[0] ?? '')) {
      const hint = 'It looks like you are trying to access MongoDB over HTTP on the native driver port.\r\n';
      yield* connection.write(
        `HTTP/1.0 200 OK\r\nConnection: close\r\nContent-Type: text/plain\r\nContent-Length: ${hint.length}\r\n\r\n${hint}`,
      );
      return;
    }
    const [user = '', password = '', database = '', text = '', origin] = words;
    yield* worker.work(50);
    const owner = worker.environment.get('MONGO_INITDB_ROOT_USERNAME');
    const isKnown =
      owner === undefined || (user === owner && password === worker.environment.get('MONGO_INITDB_ROOT_PASSWORD'));
    const login = { isKnown: user === '' || user === owner, hasPassword: password !== '' };
    const onRefused = (): void => connection.carries?.onFault(refusedLogin('MongoDB', user, login));
    const isRefused = user !== '' && !isKnown;
    if (isRefused) onRefused();
    else if (isKnown) connection.carries?.onFault(undefined);
    const reply = isRefused
      ? { error: 'MongoServerError: Authentication failed.' }
      : run({ worker, store, database, isKnown, onRefused }, text, origin);
    if (!(yield* connection.write(encodeReply(reply))).ok) return;
  }
}

interface Request {
  readonly worker: Process;
  readonly store: DocumentStore;
  readonly database: Bytes;
  /** Everybody may ask whether the server is alive. */
  readonly isKnown: boolean;
  readonly onRefused: () => void;
}

function requireLogin({ isKnown, onRefused }: Request, command: string | undefined): void {
  if (isKnown) return;
  onRefused();
  throw new ShellError(`MongoServerError[Unauthorized]: Command ${command} requires authentication`);
}

/** The usual form of probes: `if (!(A || B)) { throw new Error('not ready') }`. */
const ASSERTION = /^if \(!(.{1,500})\) \{ throw new Error\(["'](.{0,500})["']\);? \}$/;

/**
 * The output of all statements. A limit of the simulation is sent as a status, so that the client can tell it from an
 * error.
 */
function run(request: Request, text: Bytes, origin: Bytes | undefined): Reply {
  try {
    const [, condition, message] = ASSERTION.exec(text) ?? [];
    if (condition !== undefined) return holds(request, condition) ? '' : { error: `Error: ${message}` };
    return parseShell(text)
      .map((steps) => {
        const result = runSteps(request, steps);
        // A script shows only what it prints.
        return origin !== 'file' || steps[0]?.name.startsWith('print') === true ? result : '';
      })
      .filter((line) => line !== '')
      .join('\n');
  } catch (error) {
    if (isLimitError(error)) return { status: error.message };
    if (error instanceof ShellError) return { error: error.message };
    throw error;
  }
}

function holds(request: Request, condition: Bytes): boolean {
  const alternatives = condition.replace(/^\((.*)\)$/, '$1').split('||');
  return alternatives
    .flatMap(parseShell)
    .some((steps) => !['', 'false', '0', 'null'].includes(runSteps(request, steps)));
}

function runSteps(request: Request, [first, ...steps]: readonly Step[]): Bytes {
  if (first?.name === 'quit' || first?.name === 'exit') return '';
  if (first?.name === 'print' || first?.name === 'printjson')
    return (first.args ?? []).map((each) => (typeof each === 'string' ? each : printed(each))).join(' ');
  if (first?.name !== 'db')
    throw first?.args === undefined
      ? unknownName('global', first?.name ?? '', `ReferenceError: ${first?.name} is not defined`)
      : notSimulated(first.name);
  const [next, ...rest] = steps;
  if (next === undefined) return request.database;
  if (next.name === 'getSiblingDB')
    return runSteps({ ...request, database: plainText(next.args?.[0]) }, [first, ...rest]);
  const ofDatabase = next.args === undefined ? undefined : runOnDatabase(request, next);
  if (ofDatabase !== undefined) return shown(ofDatabase, rest);
  if (next.args !== undefined && next.name !== 'getCollection')
    throw unknownName('database', next.name, `TypeError: db.${next.name} is not a function`);
  const target = next.name === 'getCollection' ? plainText(next.args?.[0]) : next.name;
  const [method, ...further] = rest;
  if (method?.args === undefined) return `${request.database}.${target}`;
  requireLogin(request, method.name);
  return shown(new Collection(request, target).run(method, further), method.name.startsWith('find') ? [] : further);
}

/** `.ok` takes one field of the result. Texts are shown without quotes. */
function shown(value: Value | undefined, steps: readonly Step[]): Bytes {
  const chosen = steps
    .filter(({ args }) => args === undefined)
    .reduce<Value | undefined>((each, { name }) => (isDocument(each) ? each[name] : undefined), value);
  return chosen === undefined ? '' : typeof chosen === 'string' ? chosen : printed(chosen);
}

/** Undefined: not a method of databases. */
function runOnDatabase(request: Request, { name, args = [] }: Step): Value | undefined {
  const { worker, store, database } = request;
  const [first = null] = args;
  const command = typeof first === 'string' ? first : isDocument(first) ? Object.keys(first)[0] : '';
  switch (name) {
    case 'runCommand':
    case 'adminCommand':
      if (command === 'ping') return { ok: 1 };
      if (command === 'hello' || command === 'isMaster') return runOnDatabase(request, { name: command });
      if (command === 'buildInfo') return { version: versionOf(worker), ok: 1 };
      requireLogin(request, command);
      if (command === 'listDatabases') return { databases: store.databaseNames.map((each) => ({ name: each })), ok: 1 };
      throw notSimulated(`the command ${command}`);
    case 'hello':
      return { isWritablePrimary: true, maxWireVersion: 25, ok: 1 };
    case 'isMaster':
      return { ismaster: true, maxWireVersion: 25, ok: 1 };
    case 'version':
      return versionOf(worker);
    case 'getName':
      return database;
    case 'getCollectionNames':
      return store.collectionNames(database);
    case 'createCollection':
      store.set(database, plainText(first), store.documents(database, plainText(first)));
      return { ok: 1 };
    case 'dropDatabase':
      store.drop(database);
      return { ok: 1, dropped: database };
    case 'hostInfo':
      return { system: { hostname: worker.system.hostname }, ok: 1 };
    default:
      return undefined;
  }
}

class Collection {
  readonly #request: Request;
  readonly #name: Bytes;

  constructor(request: Request, name: Bytes) {
    this.#request = request;
    this.#name = name;
  }

  run({ name, args = [] }: Step, further: readonly Step[]): Value {
    const [first = {}, second = {}] = args.map((each) => (isDocument(each) ? each : {}));
    const matching = this.#documents.filter((document) => matchesFilter(document, first));
    switch (name) {
      case 'insertOne':
      case 'insertMany':
        return this.#insert(args[0] ?? null);
      case 'insert':
        return this.#insertAsOldShell(args[0] ?? null);
      case 'find':
        return this.#find(matching, second, further);
      case 'findOne':
        return matching[0] === undefined ? null : projected(matching[0], second);
      case 'countDocuments':
      case 'count':
      case 'estimatedDocumentCount':
        return matching.length;
      case 'distinct':
        return [...new Set(this.#documents.flatMap((document) => document[plainText(args[0])] ?? []))];
      case 'updateOne':
      case 'updateMany':
      case 'replaceOne':
        return this.#update(
          name === 'updateMany' ? matching : matching.slice(0, 1),
          [first, second],
          isDocument(args[2]) && args[2]['upsert'] === true,
        );
      case 'deleteOne':
      case 'deleteMany': {
        const gone = new Set(name === 'deleteOne' ? matching.slice(0, 1) : matching);
        this.#save(this.#documents.filter((document) => !gone.has(document)));
        return { acknowledged: true, deletedCount: gone.size };
      }
      case 'drop':
        this.#request.store.remove(this.#request.database, this.#name);
        return true;
      case 'createIndex':
        return Object.entries(first)
          .map(([field, direction]) => `${field}_${plainText(direction)}`)
          .join('_');
      default:
        throw unknownName('collection', name, `TypeError: db.${this.#name}.${name} is not a function`);
    }
  }

  get #documents(): readonly Document[] {
    return this.#request.store.documents(this.#request.database, this.#name);
  }

  #save(documents: readonly Document[]): void {
    this.#request.store.set(this.#request.database, this.#name, documents);
  }

  #insert(given: Value): Value {
    const added = (Array.isArray(given) ? (given as readonly Value[]) : [given]).map((each): Document => {
      if (!isDocument(each))
        throw new ShellError('MongoInvalidArgumentError: Argument "docs" must be an array of documents');
      return '_id' in each ? each : { _id: this.#newId(), ...each };
    });
    const known = new Set(this.#documents.map((document) => JSON.stringify(document['_id'])));
    const double = added.find((document) => known.has(JSON.stringify(document['_id'])));
    if (double !== undefined) {
      const place = `${this.#request.database}.${this.#name} index: _id_ dup key: { _id: ${printed(double['_id'] ?? null)} }`;
      throw new ShellError(`MongoServerError: E11000 duplicate key error collection: ${place}`);
    }
    this.#save([...this.#documents, ...added]);
    const ids = added.map((document) => document['_id'] ?? null);
    return Array.isArray(given)
      ? { acknowledged: true, insertedIds: Object.fromEntries(ids.entries()) }
      : { acknowledged: true, insertedId: ids[0] ?? null };
  }

  /** The old `insert` takes one document or a list. Images before MongoDB 5 have only the shell `mongo`. */
  #insertAsOldShell(given: Value): Value {
    const documents = Array.isArray(given) ? (given as readonly Value[]) : [given];
    const result = this.#insert(documents);
    if (!/^[1-4]\b/.test(versionOf(this.#request.worker))) return result;
    // Simplified: the real result for a list has further counts, which are all 0.
    return `${Array.isArray(given) ? 'BulkWriteResult' : 'WriteResult'}({ "nInserted" : ${documents.length} })`;
  }

  /** The time in seconds, then random digits. */
  #newId(): Document {
    const { clock, rng } = this.#request.worker.system;
    const seconds = Math.floor(clock.calendar.dateUs(clock.nowUs) / 1_000_000);
    return {
      $oid:
        seconds.toString(16).padStart(8, '0') + Array.from({ length: 16 }, () => rng.below(16).toString(16)).join(''),
    };
  }

  #find(matching: readonly Document[], fields: Document, further: readonly Step[]): Value {
    let found = matching;
    for (const { name, args = [] } of further) {
      const [value = null] = args;
      if (name === 'sort' && isDocument(value)) found = sorted(found, value);
      else if (name === 'limit') found = found.slice(0, Number(value));
      else if (name === 'skip') found = found.slice(Number(value));
      else if (name === 'count' || name === 'size') return found.length;
      else if (!['pretty', 'toArray'].includes(name)) throw notSimulated(name);
    }
    const chosen = found.map((document) => projected(document, fields));
    return further.some(({ name }) => name === 'toArray') ? chosen : chosen.slice(0, SHOWN_DOCUMENTS);
  }

  #update(chosen: readonly Document[], [filter, update]: readonly [Document, Document], upserts: boolean): Value {
    if (chosen.length === 0 && upserts) {
      const added = updated({ _id: this.#newId(), ...filter }, update);
      this.#save([...this.#documents, added]);
      return {
        acknowledged: true,
        insertedId: added['_id'] ?? null,
        matchedCount: 0,
        modifiedCount: 0,
        upsertedCount: 1,
      };
    }
    const next = new Map(chosen.map((document) => [document, updated(document, update)]));
    const count = [...next].filter(([before, after]) => JSON.stringify(before) !== JSON.stringify(after)).length;
    this.#save(this.#documents.map((document) => next.get(document) ?? document));
    return {
      acknowledged: true,
      insertedId: null,
      matchedCount: chosen.length,
      modifiedCount: count,
      upsertedCount: 0,
    };
  }
}

class DocumentStore {
  /** Its folder had no data at the start. */
  readonly isNew: boolean;
  readonly #process: Process;
  readonly #path: Bytes;
  #databases: Map<Bytes, Map<Bytes, readonly Document[]>>;
  /** The data after the last change that succeeded. */
  #committed: Bytes;

  constructor(process: Process, folder: Bytes) {
    this.#process = process;
    this.#path = `${folder}/kubelab-documents.json`;
    const saved = process.files.readFile(this.#path);
    this.isNew = !saved.ok;
    this.#committed = saved.ok ? saved.value : '[]';
    this.#databases = databasesIn(this.#committed);
  }

  get databaseNames(): readonly Bytes[] {
    return [...new Set(['admin', 'config', 'local', ...this.#databases.keys()])].sort();
  }

  collectionNames(database: Bytes): readonly Bytes[] {
    return [...(this.#databases.get(database)?.keys() ?? [])].sort();
  }

  documents(database: Bytes, collection: Bytes): readonly Document[] {
    return this.#databases.get(database)?.get(collection) ?? [];
  }

  set(database: Bytes, collection: Bytes, documents: readonly Document[]): void {
    const collections = this.#databases.get(database) ?? new Map<Bytes, readonly Document[]>();
    this.#databases.set(database, collections.set(collection, documents));
    this.#save();
  }

  remove(database: Bytes, collection: Bytes): void {
    this.#databases.get(database)?.delete(collection);
    this.#save();
  }

  drop(database: Bytes): void {
    this.#databases.delete(database);
    this.#save();
  }

  /** On a full disk, it takes the change back and throws the server's error. */
  #save(): void {
    const text = JSON.stringify([...this.#databases].map(([name, collections]) => [name, [...collections]]));
    const problem = writeDataFile(this.#process, this.#path, text);
    if (problem === undefined) return void (this.#committed = text);
    this.#databases = databasesIn(this.#committed);
    throw new ShellError(`MongoServerError[OutOfDiskSpace]: 28: ${problem}`);
  }
}

function databasesIn(text: Bytes): Map<Bytes, Map<Bytes, readonly Document[]>> {
  return new Map(
    (JSON.parse(text) as [Bytes, [Bytes, Document[]][]][]).map(([name, collections]) => [name, new Map(collections)]),
  );
}
