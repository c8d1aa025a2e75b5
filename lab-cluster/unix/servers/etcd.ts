// etcd: keeps keys for clients of its JSON interface, and tells its health over HTTP and gRPC.
// Simplified: one member, only the newest version of each key, and no gRPC besides its health.
import type { Task } from '../../base/sim/sim.ts';
import { latinOfBase64 } from '../../base/text/base64.ts';
import { healthyServices } from '../http/grpc-health.ts';
import { type HttpRequest, type HttpResponse, textResponse } from '../http/server.ts';
import type { Bytes, Process } from '../program.ts';
import { defineServer } from '../tool.ts';
import { writeDataFile } from './data-file.ts';
import { runHttpServer } from './http-program.ts';
import { optionValue } from './option-values.ts';

const VERSION = '3.6.5';
const CLIENT_URL = 'http://localhost:2379';
const PEER_URL = 'http://localhost:2380';
/** Where a key begins in the file of the data folder. */
const FILE = 'kubelab-keys.json';

export const etcd = defineServer({
  names: ['etcd'],
  folder: '/usr/local/bin',
  *run(process) {
    const { argv, environment, files } = process;
    if (argv.includes('--version')) {
      yield* process.print(`etcd Version: ${VERSION}\nGo OS/Arch: linux/amd64\n`);
      return 0;
    }
    const urls = ['listen-client-urls', 'listen-metrics-urls'].flatMap((name) => {
      const given = optionValue(argv, name) ?? environment.get(`ETCD_${name.toUpperCase().replaceAll('-', '_')}`);
      return (given ?? (name === 'listen-client-urls' ? CLIENT_URL : '')).split(',').filter((url) => url !== '');
    });
    const peers = (optionValue(argv, 'listen-peer-urls') ?? PEER_URL).split(',');
    const folder =
      optionValue(argv, 'data-dir') ?? environment.get('ETCD_DATA_DIR') ?? `${process.folder}/default.etcd`;
    const keys = new Keys(process, folder);
    files.makeFolder(folder);
    return yield* runHttpServer(process, {
      ports: [...new Set([...urls, ...peers].map(portOf))],
      tlsPorts: [...urls, ...peers].filter((url) => url.startsWith('https:')).map(portOf),
      grpcHealth: healthyServices(''),
      handle: (request) => answer(request, keys),
    });
  },
});

function portOf(url: Bytes): number {
  return Number(/:(\d+)\/?$/.exec(url)?.[1] ?? 2379);
}

function* answer({ path, body }: HttpRequest, keys: Keys): Task<HttpResponse> {
  switch (path) {
    case '/health':
      return json({ health: 'true', reason: '' });
    case '/livez':
    case '/readyz':
      return textResponse('ok\n');
    case '/version':
      return json({ etcdserver: VERSION, etcdcluster: '3.6.0', storage: '3.6.0' });
    case '/metrics':
      return textResponse('# TYPE etcd_server_has_leader gauge\netcd_server_has_leader 1\n');
    case '/v3/kv/put':
    case '/v3/kv/range':
    case '/v3/kv/deleterange': {
      const request = parsed(body);
      if (request?.key === undefined) return json({ error: 'etcdserver: key is not provided', code: 3 }, 400);
      const result = keys.run(path.slice(7), request);
      // Simplified: a real etcd exits when its disk is full. This one answers as if it had reached its quota.
      return result === undefined
        ? json({ error: 'etcdserver: mvcc: database space exceeded', code: 8 }, 429)
        : json(result);
    }
    default:
      return textResponse('404 page not found\n', 404);
  }
}

function json(value: object, status = 200): HttpResponse {
  return textResponse(JSON.stringify(value), status, 'application/json');
}

/** Keys and values are Base64. */
interface KeyRequest {
  readonly key?: Bytes;
  readonly range_end?: Bytes;
  readonly value?: Bytes;
}

function parsed(body: Bytes): KeyRequest | undefined {
  try {
    return JSON.parse(body) as KeyRequest;
  } catch {
    return undefined;
  }
}

class Keys {
  readonly #process: Process;
  readonly #path: Bytes;
  #values: Map<Bytes, Bytes>;
  #revision: number;

  constructor(process: Process, folder: Bytes) {
    this.#process = process;
    this.#path = `${folder}/${FILE}`;
    const saved = process.files.readFile(this.#path);
    this.#values = new Map(saved.ok ? (JSON.parse(saved.value) as [Bytes, Bytes][]) : []);
    this.#revision = 1 + this.#values.size;
  }

  /** Undefined if a write finds the disk full. */
  run(action: Bytes, { key = '', range_end: end, value = '' }: KeyRequest): object | undefined {
    const chosen = [...this.#values].filter(([each]) =>
      end === undefined ? each === key : latinOfBase64(each) >= latinOfBase64(key) && isBefore(each, end),
    );
    if (action !== 'range') {
      const values = new Map(this.#values);
      if (action === 'put') values.set(key, value);
      else for (const [each] of chosen) values.delete(each);
      if (writeDataFile(this.#process, this.#path, JSON.stringify([...values])) !== undefined) return undefined;
      this.#values = values;
      this.#revision++;
    }
    const header = {
      cluster_id: '14841639068965178418',
      member_id: '10276657743932975437',
      revision: String(this.#revision),
      raft_term: '2',
    };
    if (action === 'put') return { header };
    if (action === 'deleterange') return { header, ...(chosen.length === 0 ? {} : { deleted: String(chosen.length) }) };
    const found = chosen
      .sort(([a], [b]) => (latinOfBase64(a) < latinOfBase64(b) ? -1 : 1))
      .map(([each, text]) => ({ key: each, value: text }));
    return { header, ...(found.length === 0 ? {} : { kvs: found, count: String(found.length) }) };
  }
}

/** The end `\0` stands for all further keys. */
function isBefore(key: Bytes, end: Bytes): boolean {
  return latinOfBase64(end) === '\0' || latinOfBase64(key) < latinOfBase64(end);
}
