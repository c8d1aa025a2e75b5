// How a program in a pod asks the API server: with the address, token and certificate that Kubernetes gives to each
// container.
import type { Task } from '../../../base/sim/sim.ts';
import { toBytes, toText } from '../../bytes.ts';
import { exchange } from '../../http/client.ts';
import type { Connection } from '../../network.ts';
import type { Bytes, Process } from '../../program.ts';
import { startTls } from '../../sockets/tls.ts';

export const SERVICE_ACCOUNT = '/var/run/secrets/kubernetes.io/serviceaccount';

export interface ApiAnswer {
  /** 0: the API server did not answer. */
  readonly status: number;
  readonly body: unknown;
}

/** Keeps one connection open. A second request waits for the first. */
export class ApiClient {
  readonly #process: Process;
  readonly #name: string;
  #connection: Connection | undefined;
  #isBusy = false;

  /** `name`: the client's User-Agent. */
  constructor(process: Process, name: string) {
    this.#process = process;
    this.#name = name;
  }

  *ask(method: 'GET' | 'POST' | 'PUT', path: string, body?: unknown): Task<ApiAnswer> {
    while (this.#isBusy) yield* this.#process.sleep(1);
    this.#isBusy = true;
    const answer = yield* this.#exchange(method, path, body);
    this.#isBusy = false;
    return answer;
  }

  *#exchange(method: Bytes, path: string, body: unknown): Task<ApiAnswer> {
    const { environment, files } = this.#process;
    const host = environment.get('KUBERNETES_SERVICE_HOST') ?? 'kubernetes.default.svc';
    const port = Number(environment.get('KUBERNETES_SERVICE_PORT') ?? 443);
    const none: ApiAnswer = { status: 0, body: undefined };
    if (this.#connection === undefined) {
      const opened = yield* this.#process.system.network.connect(host, port, 'tcp', { isUpkeep: true });
      if (!opened.ok) return none;
      this.#connection = opened.value;
      yield* startTls(this.#connection);
    }
    const token = files.readFile(`${SERVICE_ACCOUNT}/token`);
    const text = body === undefined ? '' : toBytes(JSON.stringify(body));
    const headers = [
      ['Host', `${host}:${port}`],
      ['User-Agent', this.#name],
      ['Accept', 'application/json'],
      ...(token.ok ? [['Authorization', `Bearer ${token.value}`] as const] : []),
      ...(body === undefined
        ? []
        : ([
            ['Content-Type', 'application/json'],
            ['Content-Length', String(text.length)],
          ] as const)),
    ] as const;
    const reply = yield* exchange(this.#connection, { method, target: path, headers, body: text });
    if (!reply.ok) {
      this.#connection.close();
      this.#connection = undefined;
      return none;
    }
    return { status: reply.response.status, body: parsed(reply.response.body) };
  }
}

function parsed(body: Bytes): unknown {
  try {
    return JSON.parse(toText(body)) as unknown;
  } catch {
    return undefined;
  }
}
