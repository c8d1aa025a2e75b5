// Gives one test the storage of a browser in memory, with the failures of a real one.
import { IDBFactory, IDBKeyRange, IDBObjectStore } from 'fake-indexeddb';
import { onTestFinished } from 'vitest';

/** Chromium keeps a value above 64 KiB in a file of its own. The length of its JSON stands for its size. */
const LARGE_VALUE_CHARACTERS = 65_536;

interface Request {
  readonly request: IDBRequest;
  readonly operation: () => unknown;
}

export function useBrowserStorage({ hasLocks = true } = {}) {
  const faults = {
    /** A read fails if the JSON of its result has this text, as after the loss of a large value's file. */
    lostText: undefined as string | undefined,
    failingReads: 0,
    /** The names of errors. */
    ofOpening: undefined as string | undefined,
    ofWriting: undefined as string | undefined,
  };
  const factory = new IDBFactory();
  const connections: IDBDatabase[] = [];
  const channels: BroadcastChannel[] = [];
  const [locks, session, local] = [new Set<string>(), new Map<string, string>(), new Map<string, string>()];
  const page = new EventTarget();
  const open = (name: string, version: number): IDBOpenDBRequest => {
    if (faults.ofOpening !== undefined) throw new DOMException('Cannot open.', faults.ofOpening);
    const request = factory.open(name, version);
    request.addEventListener('success', () => connections.push(request.result));
    return request;
  };
  const request = async (
    name: string,
    { signal }: LockOptions,
    use: (lock: object | null) => unknown,
  ): Promise<unknown> => {
    while (locks.has(name)) {
      if (signal === undefined) return use(null);
      await new Promise((resolve) => setTimeout(resolve, 10));
      signal.throwIfAborted();
    }
    locks.add(name);
    await use({});
    return locks.delete(name);
  };
  replace(globalThis, {
    indexedDB: { open },
    IDBKeyRange,
    navigator: hasLocks ? { locks: { request } } : {},
    sessionStorage: webStorage(session),
    localStorage: webStorage(local),
    addEventListener: page.addEventListener.bind(page),
    BroadcastChannel: class extends BroadcastChannel {
      constructor(name: string) {
        super(name);
        channels.push(this);
      }
    },
  });
  for (const method of ['get', 'getAll', 'getAllKeys'])
    checkResults(method, (result, read) => {
      const json = JSON.stringify([result]);
      const isLost = method !== 'getAllKeys' && faults.lostText !== undefined && json.includes(faults.lostText);
      if (faults.failingReads-- > 0 || isLost) throw new DOMException('Cannot read.', 'NotReadableError');
      if (json.length > LARGE_VALUE_CHARACTERS) delayIfCommitted(read);
    });
  checkResults('put', () => {
    if (faults.ofWriting !== undefined) throw new DOMException('Cannot write.', faults.ofWriting);
  });
  /** The open tabs hear no more of each other. */
  const dropMessages = (): void => channels.forEach((channel) => (channel.onmessage = null));
  /** The open tabs are busy, and read each message this much later. */
  const delayMessages = (ms: number): void => {
    for (const channel of channels) {
      const read = channel.onmessage?.bind(channel);
      channel.onmessage = (event) => setTimeout(() => read?.(event), ms);
    }
  };
  onTestFinished(() => channels.forEach((channel) => Object.assign(channel, { postMessage() {} }).close()));
  return { faults, connections, locks, session, local, page, dropMessages, delayMessages };
}

function webStorage(items: Map<string, string>) {
  return {
    getItem: (key: string) => items.get(key) ?? null,
    setItem: items.set.bind(items),
    removeItem: items.delete.bind(items),
  };
}

/** fake-indexeddb has no public way to fail a request, so this wraps the one that it has just queued. */
function checkResults(method: string, check: (result: unknown, request: IDBRequest) => void): void {
  const original = Reflect.get(IDBObjectStore.prototype, method) as () => unknown;
  replace(IDBObjectStore.prototype, {
    [method](this: { transaction: { _requests: Request[] } }, ...args: []) {
      const request = original.apply(this, args);
      const queued = this.transaction._requests.at(-1) as Request;
      const { operation } = queued;
      Object.assign(queued, {
        operation() {
          const result = operation();
          check(result, queued.request);
          return result;
        },
      });
      return request;
    },
  });
}

/** After `commit()`, Chromium completes a transaction while its request for a large value is still pending. */
function delayIfCommitted(request: IDBRequest): void {
  const { transaction } = request;
  if (transaction === null || Reflect.get(transaction, '_state') !== 'committing') return;
  const dispatch = request.dispatchEvent.bind(request);
  const finish = (success: Event): void => {
    Object.assign(request, { readyState: 'done' });
    dispatch(success);
  };
  request.dispatchEvent = (success) => {
    Object.assign(request, { readyState: 'pending' });
    transaction.addEventListener('complete', () => void setTimeout(() => finish(success), 0));
    return true;
  };
}

function replace(target: object, members: object): void {
  for (const [name, value] of Object.entries(members)) {
    const before = Object.getOwnPropertyDescriptor(target, name);
    Object.defineProperty(target, name, { value, configurable: true, writable: true });
    onTestFinished(
      () => void (before ? Object.defineProperty(target, name, before) : Reflect.deleteProperty(target, name)),
    );
  }
}
