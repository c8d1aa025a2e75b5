// Starts a cluster that is served over HTTPS, for tests. It runs in this process. Clients use the administrator's certificate.
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import https from 'node:https';
import { tmpdir } from 'node:os';
import path from 'node:path';
import type { LabMethod, LabMethods } from '../host/protocol.ts';
import { LabCalls } from '../host/lab-calls.ts';
import type { LabExtras } from '../host/lab.ts';
import { LabHost } from '../host/lab-host.ts';
import { createSecret, nodePlatform } from '../host/node/platform.ts';
import type { Cluster } from '../index.ts';
import type { TimeLimits } from '../host/node/https/connections.ts';
import { callLoopback } from '../host/node/ports/loopback-call.ts';
import { serveDirectory } from '../host/node/https/serve-directory.ts';

export interface HttpResponse {
  readonly code: number;
  readonly headers: Readonly<Record<string, string | string[] | undefined>>;
  readonly text: string;
}

export interface RequestOptions {
  readonly body?: unknown;
  readonly headers?: Readonly<Record<string, string>>;
  /** Sends the request without a client certificate. */
  readonly isAnonymous?: boolean;
}

export class ServedLab {
  readonly dir = mkdtempSync(path.join(tmpdir(), 'kubelab-test-'));
  readonly host: LabHost;
  readonly #calls: LabCalls;
  readonly #agents: https.Agent[] = [];
  /** The running cluster. */
  cluster: Cluster | undefined;
  #close: () => Promise<void> = () => Promise.resolve();
  server = '';
  kubeconfig = '';

  /** `timeLimits`: the server's time limits for inactive connections, if they differ from the defaults. */
  constructor(timeLimits?: TimeLimits, extras: Pick<LabExtras, 'processes' | 'openKept'> = {}) {
    // Messages are cloned, as between a worker and its parent.
    this.host = new LabHost((message) => 'id' in message && this.#calls.take(structuredClone(message)), nodePlatform, {
      ...extras,
      callLoopback,
      createSecret,
      onCluster: (cluster) => (this.cluster = cluster),
      serve: (gateway, options) => serveDirectory(gateway, { ...options, ...(timeLimits && { timeLimits }) }),
    });
    this.#calls = new LabCalls((call) => void this.host.receive(call));
  }

  async start(options: LabMethods['start']['params'] = {}): Promise<this> {
    await this.call('start', { seed: 1, ...options });
    const { server, kubeconfig } = await this.call('serve', { dir: this.dir });
    this.server = server;
    this.kubeconfig = kubeconfig;
    this.#close = async () => {
      await this.call('unserve', null);
      await this.call('pause', null);
    };
    return this;
  }

  async stop(): Promise<void> {
    for (const agent of this.#agents) agent.destroy();
    await this.#close();
    rmSync(this.dir, { recursive: true, force: true });
  }

  call<M extends LabMethod>(method: M, params: LabMethods[M]['params']): Promise<LabMethods[M]['result']> {
    return this.#calls.call(method, params);
  }

  /** Connections with the administrator's certificate, or without one (`isAnonymous`). */
  agent(options: https.AgentOptions = {}, isAnonymous = false): https.Agent {
    const read = (name: string): Buffer => readFileSync(path.join(this.dir, name));
    const credentials = isAnonymous ? {} : { cert: read('admin.crt'), key: read('admin.key') };
    const agent = new https.Agent({ keepAlive: true, ca: read('ca.crt'), ...credentials, ...options });
    this.#agents.push(agent);
    return agent;
  }

  request(
    method: string,
    target: string,
    options: RequestOptions = {},
    agent = this.agent({}, options.isAnonymous),
  ): Promise<HttpResponse> {
    return ask(agent, method, `${this.server}${target}`, options);
  }
}

/** Sends one request and reads the complete response. */
export function ask(agent: https.Agent, method: string, url: string, { body, headers = {} }: RequestOptions): Promise<HttpResponse> {
  const text = body === undefined || typeof body === 'string' || body instanceof Uint8Array ? body : JSON.stringify(body);
  const type = text === undefined || headers['content-type'] !== undefined ? {} : { 'content-type': 'application/json' };
  // Node sends no content-length for the body of a DELETE.
  const length = text === undefined ? {} : { 'content-length': String(Buffer.byteLength(text)) };
  return new Promise((resolve, reject) => {
    const request = https.request(url, { method, agent, headers: { ...type, ...length, ...headers } }, (response) => {
      const parts: Buffer[] = [];
      response.on('data', (part: Buffer) => parts.push(part));
      response.on('end', () =>
        resolve({ code: response.statusCode ?? 0, headers: response.headers, text: Buffer.concat(parts).toString('utf8') }),
      );
      response.on('error', reject);
    });
    request.on('error', reject);
    request.end(text);
  });
}
