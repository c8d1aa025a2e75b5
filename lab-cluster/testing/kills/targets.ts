// Starts and kills what saves a cluster: the built `kubelab serve`, and the built worker of the extension.
import { type ChildProcess, spawn } from 'node:child_process';
import type { EventEmitter } from 'node:events';
import { existsSync, readFileSync, rmSync } from 'node:fs';
import path from 'node:path';
import { Worker } from 'node:worker_threads';
import type { Client } from 'undici';
import { LabCalls } from '../../host/lab-calls.ts';
import type { LabMessage, LabRequest } from '../../host/protocol.ts';
import type { ApiRequest } from '../../index.ts';
import { connectionsOf, endServe, startServe } from '../fixtures/serve-process.ts';
import type { NumberedObject } from './known-objects.ts';

/** Rejects when the cluster was killed before its answer. */
export type Send = (
  request: Pick<ApiRequest, 'method' | 'path' | 'body'>,
) => Promise<{ readonly code: number; readonly body: unknown }>;

export interface Started {
  /** A client of its own. */
  connect(): Send;
  /** Reports changes until the cluster is killed. */
  watch(collection: string, seen: (type: string, object: NumberedObject) => void): Promise<void>;
  /** Whether the start has named a damaged file. Undefined if it does not have to. */
  readonly hasNamedDamage?: boolean;
}

export interface Starting {
  readonly started: Promise<Started>;
  kill(): Promise<void>;
}

export interface Target {
  readonly name: string;
  /**
   * `overHttps`: clients of a worker use its port, like a stock kubectl. Otherwise they send messages, like Apply.
   * A kill then ends the worker's whole process, like a crash of the extension host. Otherwise it ends only the thread.
   */
  start(dir: string, options: { readonly overHttps: boolean }): Starting;
}

export function serveTarget(dist: string, members: number): Target {
  return {
    name: `kubelab serve, ${membersText(members)}`,
    start(dir) {
      let child: ChildProcess | undefined;
      const clients: Client[] = [];
      const flags = existsSync(path.join(dir, 'state.jsonl'))
        ? []
        : ['--nodes', '1', ...(members > 1 ? ['--etcd-members', String(members)] : [])];
      const server = startServe(
        path.join(dist, 'serve/kubelab.cjs'),
        ['--data', dir, ...flags],
        (spawned) => (child = spawned),
      );
      return {
        started: server.then((ready) => httpsClients(() => ready.connect(), clients)),
        async kill() {
          if (child !== undefined) await endServe(child, 'SIGKILL');
          await Promise.all(clients.map((client) => client.destroy()));
        },
      };
    },
  };
}

export function workerTarget(dist: string, members: number): Target {
  return {
    name: `the extension's worker, ${membersText(members)}`,
    start(dir, { overHttps }) {
      const clients: Client[] = [];
      // The lock of a killed thread names this process, which still runs. Only a thread of the same process may take it
      // over.
      const lock = path.join(dir, 'holder.pid');
      if (overHttps && existsSync(lock) && Number.parseInt(readFileSync(lock, 'utf8'), 10) === process.pid)
        rmSync(lock);
      const { worker, post, end } = (overHttps ? inProcess : inThread)([
        path.join(dist, 'host/worker.cjs'),
        path.join(dir, 'compiled.v8'),
      ]);
      const calls = new LabCalls(post);
      worker.on('message', (message: LabMessage) => calls.take(message));
      const ended = new Promise<never>((_, reject) =>
        worker.on('error', reject).on('exit', () => reject(new Error('the worker ended'))),
      );
      const call: LabCalls['call'] = (method, params) => Promise.race([calls.call(method, params), ended]);
      const start = async (): Promise<Started> => {
        const kept = await call('keep', { dir, holder: 'kills' });
        if (kept.outcome !== 'kept') throw new Error(kept.problem);
        const { failure } = await call('start', {
          workers: 1,
          timeOfDay: true,
          ...(members > 1 && { etcdMembers: members }),
        });
        if (failure !== '') throw new Error(failure);
        const hasNamedDamage = kept.damagedFile !== undefined && existsSync(kept.damagedFile);
        if (overHttps) {
          const { server, kubeconfig } = await call('serve', { dir: path.join(dir, 'serve'), holder: 'kills' });
          return { ...httpsClients(connectionsOf(server, kubeconfig), clients), hasNamedDamage };
        }
        const send: Send = async (request) => {
          const { code, body } = await call('api', { ...request, headers: headersOf(request) });
          return { code, body };
        };
        // Watches of the editor only draw the picture. They confirm nothing.
        return { connect: () => send, watch: () => Promise.resolve(), hasNamedDamage };
      };
      return {
        started: start(),
        async kill() {
          await end();
          await Promise.all(clients.map((client) => client.destroy()));
        },
      };
    },
  };
}

interface Hosted {
  readonly worker: EventEmitter;
  readonly post: (call: LabRequest) => void;
  readonly end: () => Promise<unknown>;
}

/** The worker's bundle, and the file for its compiled code. */
type Files = readonly [bundle: string, compiled: string];

/** Runs the bundle with the compiled code of its first start, because compiling takes half of the time of a round. */
const LOADER = `const { existsSync, readFileSync, renameSync, writeFileSync } = require('node:fs');
  const { parentPort, workerData: [bundle, compiled] } = require('node:worker_threads');
  const { createRequire, wrap } = require('node:module');
  const cachedData = existsSync(compiled) ? readFileSync(compiled) : undefined;
  const script = new (require('node:vm').Script)(wrap(readFileSync(bundle, 'utf8')), { filename: bundle, cachedData });
  script.runInThisContext()({}, createRequire(bundle), {}, bundle, require('node:path').dirname(bundle));
  parentPort.on('message', ({ method }) => {
    if (method === 'keep' || method === 'start' || existsSync(compiled)) return;
    writeFileSync(compiled + '.tmp', script.createCachedData());
    renameSync(compiled + '.tmp', compiled);
  });`;

function inThread(files: Files): Hosted {
  const worker = new Worker(LOADER, {
    eval: true,
    workerData: files,
    resourceLimits: { maxYoungGenerationSizeMb: 64 },
  });
  return { worker, post: (call) => worker.postMessage(call), end: () => worker.terminate() };
}

/** A process that only passes messages to the worker and back. */
function inProcess(files: Files): Hosted {
  const program = `const worker = new (require('node:worker_threads').Worker)(process.argv[1], { eval: true, workerData: process.argv.slice(2) });
    worker.on('message', (message) => process.send(message));
    process.on('message', (call) => worker.postMessage(call)).on('disconnect', () => process.exit());`;
  const child = spawn(process.execPath, ['-e', program, LOADER, ...files], {
    stdio: ['ignore', 'ignore', 'inherit', 'ipc'],
  });
  return { worker: child, post: (call) => void child.send(call), end: () => endServe(child, 'SIGKILL') };
}

function membersText(members: number): string {
  return members === 1 ? '1 etcd member' : `${members} etcd members`;
}

function headersOf({ method }: Parameters<Send>[0]): Record<string, string> {
  return { 'content-type': method === 'PATCH' ? 'application/merge-patch+json' : 'application/json' };
}

/** Adds each connection to `opened`. */
function httpsClients(connect: () => Client, opened: Client[]): Started {
  const open = (): Client => opened[opened.push(connect()) - 1] as Client;
  return {
    connect() {
      const client = open();
      return async (request) => {
        const body = request.body === undefined ? null : JSON.stringify(request.body);
        const answer = await client.request({
          method: request.method,
          path: request.path,
          headers: headersOf(request),
          body,
        });
        return { code: answer.statusCode, body: await answer.body.json() };
      };
    },
    async watch(collection, seen) {
      try {
        const { body } = await open().request({ method: 'GET', path: `${collection}?watch=1` });
        let left = '';
        for await (const part of body.setEncoding('utf8')) {
          const lines = (left + String(part)).split('\n');
          left = lines.pop() ?? '';
          for (const line of lines) {
            const { type, object } = JSON.parse(line) as { readonly type: string; readonly object: NumberedObject };
            seen(type, object);
          }
        }
      } catch {
        // The server was killed.
      }
    },
  };
}
