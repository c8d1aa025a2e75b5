// Sends damaged requests to an API server. The server must not crash, and may return only server errors that Kubernetes
// returns too. Its store must stay consistent, and watches must receive each change. Failures contain the seed that
// reproduces them.
import type { Kind } from '../../api/kind.ts';
import { kinds } from '../../api/registry.ts';
import { deepEqual } from '../../api/shared/object/equal-and-clone.ts';
import type { KubeObject } from '../../api/shared/object/object.ts';
import { BASE_RELEASE } from '../../api/shared/releases/release.ts';
import type { ApiRequest, ApiResponse } from '../../api/shared/requests/request.ts';
import { isStored } from '../../api/stored-version.ts';
import { validateUpdate } from '../../api/validate-object.ts';
import { decodeEntries } from '../../components/apiserver/fields/managed-entries.ts';
import { REGISTRY, registryKey } from '../../components/apiserver/storage/registry-key.ts';
import { readStore } from '../../components/etcd/data.ts';
import { createRng } from '../../base/sim/rng.ts';
import { ADMIN, type ApiLab, createApiLab, type WatchedStream } from '../fixtures/api-lab.ts';
import { RequestMaker } from './fuzz-requests.ts';

/** Each server receives this many requests, so that a failure can be reproduced with few requests. */
const REQUESTS_PER_SERVER = 2000;
const SHOWN_LENGTH = 1500;

/** Server errors that a real API server returns too. */
const UPSTREAM_ERRORS: readonly { readonly message: RegExp; readonly why: string }[] = [
  {
    message: /strconv\.ParseUint/,
    why: 'the storage layer parses the version of a get or watch, and reports an internal error',
  },
  {
    message: /^\[?target\.(?:kind: Unsupported value|name: Required value)/,
    why: 'Binding returns its validation errors as a plain error',
  },
  {
    message: /^(?:no endpoints available|no service port|error trying to reach) /,
    why: 'a proxy reports that no server answers',
  },
  { message: /Too large resource version/, why: 'the server waits for a future version until the request times out' },
  {
    message: /^list element types are not identical: /,
    why: 'a strategic merge of a list of strings with a list of maps returns a plain error',
  },
  { message: /unknown patch type: /, why: 'a strategic merge patch with an unknown directive returns a plain error' },
  {
    message: /failed to allocate a serviceIP .*range is full/,
    why: 'no address is free while the only ServiceCIDR is being deleted',
  },
  {
    message: /does not contain declared merge key: /,
    why: 'a strategic merge patch with a list item without merge key returns a plain error',
  },
  {
    message: /^failed to (?:create typed (?:patch|live) object|convert (?:new object|to unversioned)) /,
    why: 'for an apply that does not match the schema or has unreadable values, the field manager returns a plain error',
  },
  {
    message: /^resourceVersion should not be set on objects to be created$/,
    why: 'the storage layer returns a plain error',
  },
  {
    message:
      /^(?:couldn't get version\/kind|yaml: |json: cannot unmarshal .* DeleteOptions|json: unsupported value: |no kind .* in scheme "pkg\/apis\/meta\/)/,
    why: 'in 1.34, delete options that cannot be decoded return a plain error',
  },
  { message: /without impersonating a user/, why: 'the impersonation filter returns an internal error' },
];

export interface FuzzReport {
  readonly requests: number;
  readonly codes: ReadonlyMap<number, number>;
  readonly crashes: readonly string[];
  readonly unexpected: readonly string[];
  readonly broken: readonly string[];
}

export function runFuzz(seed: number, requests: number): FuzzReport {
  const report = {
    requests,
    codes: new Map<number, number>(),
    crashes: [] as string[],
    unexpected: [] as string[],
    broken: [] as string[],
  };
  for (let done = 0, lab = seed; done < requests; done += REQUESTS_PER_SERVER, lab++) {
    fuzzOneServer(lab, Math.min(REQUESTS_PER_SERVER, requests - done), report);
  }
  return report;
}

export function fuzzText({ requests, crashes, unexpected, broken }: FuzzReport): string {
  const lines = [...crashes, ...unexpected, ...broken].map((line) => line.slice(0, SHOWN_LENGTH));
  const totals = `fuzz: ${requests} requests, ${crashes.length} crashes, ${unexpected.length} unexpected 5xx, ${broken.length} broken invariants`;
  return [...lines, totals].join('\n');
}

type Collected = {
  readonly codes: Map<number, number>;
  readonly crashes: string[];
  readonly unexpected: string[];
  readonly broken: string[];
};

function fuzzOneServer(seed: number, count: number, report: Collected): void {
  const lab = createApiLab({ seed });
  const maker = new RequestMaker(createRng(seed, 'fuzz'));
  lab.post('/api/v1/namespaces/default/serviceaccounts', { metadata: { name: 'default' } });
  lab.post('/api/v1/namespaces', { metadata: { name: 'team' } });
  const observer = new Observer(lab);
  for (let sent = 0; sent < count; sent++) {
    const request = maker.next();
    const shown = (): string => `seed ${seed} request ${sent}: ${shownRequest(request)}`;
    let response: ApiResponse;
    try {
      response = lab.ask({ ...request, user: ADMIN });
    } catch (error) {
      report.crashes.push(
        `CRASH ${error instanceof Error ? (error.stack ?? error.message) : String(error)}\n${shown()}`,
      );
      return;
    }
    report.codes.set(response.code, (report.codes.get(response.code) ?? 0) + 1);
    if (response.code < 200) report.crashes.push(`NO RESPONSE ${shown()}`);
    const message = (response.body as { message?: string } | undefined)?.message ?? '';
    if (response.code >= 500 && !isUpstreamError(message))
      report.unexpected.push(`FAULT ${shown()} → ${JSON.stringify(response.body)}`);
    if (response.code < 300) maker.remember(response);
    else if (response.code === 404) maker.forget(request);
    observer.update();
  }
  lab.settle();
  observer.update();
  const problems = [...observer.problems(), ...storeProblems(lab, observer)];
  report.broken.push(...problems.map((problem) => `BROKEN seed ${seed}: ${problem}`));
}

function shownRequest(request: ApiRequest): string {
  const plain = request as ApiRequest | undefined;
  const body: unknown = plain?.body;
  return JSON.stringify(body instanceof Uint8Array ? { ...plain, body: [...body] } : request) ?? 'nothing';
}

export function isUpstreamError(message: string): boolean {
  return UPSTREAM_ERRORS.some((fault) => fault.message.test(message));
}

/** Watches all kinds. Also keeps the text of each received object, to detect code that modifies a shared object. */
class Observer {
  readonly #streams = new Map<Kind, WatchedStream>();
  readonly #seen = new Map<WatchedStream, number>();
  readonly #texts = new Map<object, string>();
  readonly #state = new Map<Kind, Map<string, KubeObject>>();
  readonly #problems: string[] = [];
  readonly removedNamespaces = new Set<string>();

  constructor(lab: ApiLab) {
    for (const kind of lab.server.cache.catalog.kinds.filter(isStored)) {
      this.#streams.set(kind, lab.watch(`${kind.basePath}/${kind.plural}`, { timeoutSeconds: '1000000' }));
      this.#state.set(kind, new Map());
    }
    lab.settle();
  }

  update(): void {
    for (const [kind, stream] of this.#streams) {
      const from = this.#seen.get(stream) ?? 0;
      if (stream.events.length === from) continue;
      for (const event of stream.events.slice(from)) this.#take(kind, event.type, event.object as KubeObject);
      this.#seen.set(stream, stream.events.length);
    }
  }

  #take(kind: Kind, type: string, object: KubeObject): void {
    const state = this.#state.get(kind) as Map<string, KubeObject>;
    const key = registryKey(kind, object.metadata.namespace, object.metadata.name);
    const before = state.get(key);
    this.#texts.set(object, JSON.stringify(object));
    if (type === 'ADDED' && before !== undefined) this.#problems.push(`${key} was added twice`);
    if (type !== 'ADDED' && before === undefined) this.#problems.push(`${key} changed before it was added`);
    if (before !== undefined && Number(before.metadata.resourceVersion) >= Number(object.metadata.resourceVersion))
      this.#problems.push(
        `${key} went from version ${before.metadata.resourceVersion} to ${object.metadata.resourceVersion}`,
      );
    if (type === 'DELETED') state.delete(key);
    else state.set(key, object);
    if (type === 'DELETED' && kind.kind === 'Namespace') this.removedNamespaces.add(object.metadata.name);
  }

  /** The latest version of an object that the watch received. */
  latest(kind: Kind, key: string): KubeObject | undefined {
    return this.#state.get(kind)?.get(key);
  }

  get size(): number {
    return [...this.#state.values()].reduce((sum, { size }) => sum + size, 0);
  }

  problems(): readonly string[] {
    const written = [...this.#texts]
      .filter(([object, text]) => JSON.stringify(object) !== text)
      .map(([, text]) => `a shared object was modified: ${text}`);
    const closed = [...this.#streams]
      .filter(([, stream]) => stream.closed)
      .map(([kind]) => `the watch of ${kind.plural} ended`);
    return [...this.#problems, ...written, ...closed];
  }
}

function storeProblems(lab: ApiLab, observer: Observer): readonly string[] {
  const range = readStore(lab.controlPlane.disk)?.range(REGISTRY, '/registry0');
  const items = range?.ok === true ? range.value.items : [];
  const problems = items.flatMap(({ key, value, modRevision }) =>
    objectProblems(lab, observer, key, value as KubeObject, modRevision),
  );
  if (items.length < 50) problems.push(`the store has only ${items.length} objects`);
  if (items.length !== observer.size)
    problems.push(`${items.length} objects are stored, but the watches received ${observer.size}`);
  return problems;
}

function objectProblems(
  lab: ApiLab,
  observer: Observer,
  key: string,
  object: KubeObject,
  modRevision: number,
): readonly string[] {
  const kind = kinds.find((candidate) => candidate.kind === object.kind && candidate.apiVersion === object.apiVersion);
  if (kind === undefined) return [`${key} has an unknown kind`];
  const { namespace, name, resourceVersion, uid, managedFields } = object.metadata;
  const problems: (string | false)[] = [
    registryKey(kind, namespace, name) !== key && `is stored under ${key}, which does not match its name`,
    resourceVersion !== String(modRevision) &&
      `has resourceVersion ${resourceVersion}, but was written at ${modRevision}`,
    !/^[0-9a-f-]{36}$/.test(uid) && `has the invalid uid ${uid}`,
    lab.server.cache.get(kind, key) !== object && 'differs between the cache and etcd',
    observer.latest(kind, key) !== object && 'differs from the version that its watch received',
    !deepEqual(JSON.parse(JSON.stringify(object)), object) && 'is not plain JSON',
    decodeEntries(JSON.parse(JSON.stringify(managedFields ?? []))) === undefined &&
      'has managedFields that cannot be decoded',
    namespace !== undefined &&
      !observer.removedNamespaces.has(namespace) &&
      lab.get(`/api/v1/namespaces/${namespace}`).code !== 200 &&
      'is in a namespace that does not exist',
    ...validateUpdate(kind, object, object, BASE_RELEASE).map(({ field, detail }) => `is invalid: ${field}: ${detail}`),
  ];
  return problems
    .filter((problem) => problem !== false)
    .map((problem) => `${key} ${problem}: ${JSON.stringify(object)}`);
}
