// Runs the workers of the extension in the test's own thread, with the test's clock. Starting a real thread would take
// most of its time.
import { EventEmitter } from 'node:events';
import { syncBuiltinESMExports } from 'node:module';
import workerThreads from 'node:worker_threads';
import { diskFiles } from '../../../lab-cluster/manifests/sources/disk-files.node.ts';
import { gitReader } from '../../../lab-cluster/manifests/sources/git/git-reader.node.ts';
import { LabHost } from '../../../lab-cluster/host/lab-host.ts';
import { openSavedFolder } from '../../../lab-cluster/host/node/disk/saved-folder.ts';
import * as userFiles from '../../../lab-cluster/host/node/disk/session-file.ts';
import { serveDirectory } from '../../../lab-cluster/host/node/https/serve-directory.ts';
import { listenLocally } from '../../../lab-cluster/host/node/ports/local-port.ts';
import type { Platform } from '../../../lab-cluster/host/pace.ts';
import { createManifestServer } from '../../editor/manifest-server.ts';
import { workerDisk } from '../../editor/worker-disk.node.ts';

const chosenPorts = new Set<number>();

export class Thread extends EventEmitter {
  readonly name: string;
  /** The methods of all requests so far, without the confirmations of events. */
  readonly methods: string[] = [];
  hasEnded = false;
  /** How much the clock advances each time the thread reads it. With more than 0, long work pauses for messages. */
  tickMs = 0;
  #ticksMs = 0;
  readonly #receive: (request: never) => unknown;
  readonly #listeners: { close(): void }[] = [];
  #held: (() => void)[] | undefined;

  constructor(file: string, name: string) {
    super();
    this.name = name;
    const post = (message: unknown): void => this.#pass(message, (copy) => this.emit('message', copy));
    this.#receive = file.endsWith('manifest-worker.cjs')
      ? createManifestServer(post, workerDisk)
      : this.#createHost(post);
  }

  postMessage(request: { readonly id: number; readonly method: string; readonly params: unknown }): void {
    if (request.method !== 'confirmEvents') this.methods.push(request.method);
    const deliver = (): void => this.#pass(request, (copy) => this.#receive(copy as never));
    if (this.#held === undefined) deliver();
    else this.#held.push(deliver);
  }

  /** Until `release`, the thread takes no request, like a busy one. */
  hold(): void {
    this.#held ??= [];
  }

  release(): void {
    const held = this.#held ?? [];
    this.#held = undefined;
    for (const deliver of held) deliver();
  }

  crash(reason: string): void {
    this.emit('error', new Error(reason));
    void this.terminate();
  }

  terminate(): Promise<void> {
    this.hasEnded = true;
    for (const listener of this.#listeners) listener.close();
    this.emit('exit', 1);
    return Promise.resolve();
  }

  #pass(message: unknown, take: (copy: unknown) => unknown): void {
    const copy = structuredClone(message);
    setImmediate(() => this.hasEnded || take(copy));
  }

  #createHost(post: (message: unknown) => void): (request: never) => unknown {
    const platform: Platform = {
      nowMs: () => performance.now() + (this.#ticksMs += this.tickMs),
      dateMs: () => Date.now(),
      after: (ms, act) => {
        let isCancelled = false;
        const run = (): void => {
          if (!isCancelled && !this.hasEnded) act();
        };
        const timer = ms === 0 ? void setImmediate(run) : setTimeout(run, ms);
        return () => {
          isCancelled = true;
          clearTimeout(timer);
        };
      },
    };
    let secrets = 0;
    const host = new LabHost(post, platform, {
      createSecret: () => String(++secrets).padStart(64, '0'),
      serve: serveDirectory,
      openSaved: (request, report) => Promise.resolve(openSavedFolder(request, report)),
      callLoopback: () => Promise.reject(new Error('Tests call no server.')),
      diskFiles,
      git: () => Promise.resolve(gitReader),
      userFiles: () => Promise.resolve(userFiles),
      listen: async (options) => {
        // Any free port, because other programs may need the usual ones. After a reload, the one that the system chose
        // before.
        const local = await listenLocally({ ...options, ports: options.ports.filter((port) => chosenPorts.has(port)) });
        chosenPorts.add(local.port);
        this.#listeners.push(local);
        return local;
      },
    });
    return (request) => host.receive(request);
  }
}

/** Until the returned function is called, `new Worker` creates a `Thread`, and adds it to `threads`. */
export function replaceWorkers(threads: Thread[]): () => void {
  const { Worker } = workerThreads;
  const use = (replacement: unknown): void => {
    Object.assign(workerThreads, { Worker: replacement });
    syncBuiltinESMExports();
  };
  use(
    class extends Thread {
      constructor(file: string, { name }: { readonly name: string }) {
        super(file, name);
        threads.push(this);
      }
    },
  );
  return () => use(Worker);
}
