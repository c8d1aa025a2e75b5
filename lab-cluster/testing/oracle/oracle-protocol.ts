// Repeats a recorded series of HTTP requests to a real API server with ours, over any connection, and compares the
// responses.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import {
  compareAnswer,
  compareWatch,
  type RecordedAnswer,
  type ReceivedResponse,
  type ReceivedWatch,
} from './protocol-compare.ts';
import { ValueMapping } from './value-mapping.ts';
import { oracleFolder } from './recordings.ts';

export type Caller = 'admin' | 'bob' | 'nobody';

export interface ConnectionRequest {
  readonly method: string;
  /** Includes the query. */
  readonly path: string;
  /** Lower-case names. */
  readonly headers: Readonly<Record<string, string>>;
  readonly body?: string;
  readonly caller: Caller;
}

/** A connection to a server: over HTTPS, or directly to a simulated server. */
export interface Connection {
  send(request: ConnectionRequest): Promise<ReceivedResponse>;
  /** Watches until the server ends the watch. Sends the requests `meanwhile` after `afterMs`. */
  watch(request: ConnectionRequest, meanwhile: readonly ConnectionRequest[], afterMs: number): Promise<ReceivedWatch>;
  /** Advances the server's time. */
  wait(ms: number): Promise<void>;
}

interface RecordedRequest {
  readonly method: string;
  readonly path: string;
  readonly headers?: Readonly<Record<string, string>>;
  readonly body?: unknown;
  readonly as_?: Caller;
}

export interface Transcript extends RecordedAnswer {
  readonly id: string;
  readonly request: RecordedRequest;
  readonly watch?: readonly {
    status?: number;
    headers?: Record<string, string>;
    atMs?: number;
    line?: unknown;
    closedAtMs?: number;
  }[];
}

export interface ProtocolResult {
  readonly id: string;
  readonly sameStatus: boolean;
  /** Empty if the responses are equal. */
  readonly differences: readonly string[];
}

const NAMESPACE = '/api/v1/namespaces/proto';
const MAPS = `${NAMESPACE}/configmaps`;
const MEANWHILE_MS = 700;
/** More changes, and an older history, than a watch cache keeps. */
const OLD_CHANGES = 120;
const OLD_CHANGES_MS = 80_000;

export function readTranscripts(): readonly Transcript[] {
  return JSON.parse(readFileSync(join(oracleFolder(), 'protocol/http.json'), 'utf8')) as Transcript[];
}

/** Sends all recorded requests to a server that has just started. */
export async function runProtocol(
  transcripts: readonly Transcript[],
  connection: Connection,
): Promise<ProtocolResult[]> {
  const player = new Player(connection);
  await player.prepare(transcripts);
  const results: ProtocolResult[] = [];
  for (const transcript of transcripts) results.push(await player.play(transcript));
  return results;
}

/** Reasons for accepted differences, by transcript. */
export const EXPLAINED: Readonly<Record<string, string>> = {};

/** Over HTTPS the requests go to a served cluster, which has other settings. */
export const EXPLAINED_SERVED: typeof EXPLAINED = {
  ...EXPLAINED,
  'list-rv-exact-compacted': 'a served cluster keeps its history for much longer than this test takes',
};

/** A line for each difference, then `protocol: exact E/N status S/N`. */
export function protocolReport(
  results: readonly ProtocolResult[],
  shown: number,
  title = 'protocol',
  explained = EXPLAINED,
): string {
  const lines: string[] = [];
  for (const { id, differences } of results) {
    if (differences.length === 0) continue;
    lines.push(explained[id] === undefined ? `DIFFERS ${id}` : `DIFFERS ${id}: ${explained[id]}`);
    for (const line of differences.slice(0, shown)) lines.push(`  ${line.slice(0, 1500)}`);
  }
  const exact = results.filter(({ differences }) => differences.length === 0).length;
  const status = results.filter(({ sameStatus }) => sameStatus).length;
  return [...lines, `${title}: exact ${exact}/${results.length} status ${status}/${results.length}`].join('\n');
}

class Player {
  readonly #connection: Connection;
  readonly #mapping = new ValueMapping();
  /** Objects before the first PUT. Recorded bodies have no metadata, so it comes from here. */
  readonly #before = new Map<string, object>();

  constructor(connection: Connection) {
    this.#connection = connection;
  }

  /** Creates a history that the server can compact, then the objects that existed before the recording. */
  async prepare(transcripts: readonly Transcript[]): Promise<void> {
    const scratch = '/api/v1/namespaces/default/configmaps';
    for (let round = 0; round < OLD_CHANGES; round++) {
      await this.#sendOrThrow('POST', scratch, { metadata: { name: `scratch-${round}` } });
      if (round === 0) await this.#connection.wait(OLD_CHANGES_MS);
    }
    for (let round = 0; round < OLD_CHANGES; round++) await this.#sendOrThrow('DELETE', `${scratch}/scratch-${round}`);
    await this.#sendOrThrow('POST', '/api/v1/namespaces', { metadata: { name: 'proto' } });
    const listed = transcripts.find(({ id }) => id === 'list-rv0')?.json as {
      items: { metadata: { name: string }; data: object }[];
    };
    // A controller creates the ConfigMap with the certificate. Without controllers it is created here, like the others.
    for (const { metadata, data } of [...listed.items].sort((left, right) => order(left) - order(right))) {
      const { name, labels, annotations } = metadata as { name: string; labels?: object; annotations?: object };
      const body = JSON.stringify({ metadata: { name, labels, annotations }, data });
      await this.#connection.send(request('POST', MAPS, body));
    }
  }

  async play(transcript: Transcript): Promise<ProtocolResult> {
    const { id, watch } = transcript;
    const sent = await this.#requestOf(transcript);
    if (watch !== undefined) {
      const recorded = recordedWatch(watch);
      const writes = recorded.lines.some(({ atMs }) => atMs > MEANWHILE_MS / 2) ? watchedWrites() : [];
      const ours = await this.#connection.watch(sent, writes, MEANWHILE_MS);
      return { id, sameStatus: recorded.status === ours.status, differences: compareWatch(recorded, ours) };
    }
    const ours = await this.#connection.send(sent);
    if (transcript.json !== undefined && ours.text.startsWith('{'))
      this.#mapping.learn(transcript.json, JSON.parse(ours.text));
    this.#mapping.learnHeader(transcript.headers['Etag'], ours.headers['etag']);
    return { id, sameStatus: transcript.status === ours.status, differences: compareAnswer(transcript, ours) };
  }

  async #requestOf({ id, request: recorded }: Transcript): Promise<ConnectionRequest> {
    const current = await this.#currentVersion();
    const headers: Record<string, string> = {};
    for (const [name, value] of Object.entries(recorded.headers ?? {}))
      headers[name.toLowerCase()] = this.#mapping.translate(value, current);
    // The recording contains no credentials.
    if (id === 'bad-token') headers['authorization'] = 'Bearer nonsense';
    const body = await this.#bodyOf(recorded);
    return {
      method: recorded.method,
      path: this.#mapping.translate(recorded.path, current),
      headers,
      ...(body === undefined ? {} : { body }),
      caller: id === 'bad-token' ? 'nobody' : (recorded.as_ ?? 'admin'),
    };
  }

  async #bodyOf({ method, path, body }: RecordedRequest): Promise<string | undefined> {
    if (body === undefined || body === null) return undefined;
    if (typeof body === 'string') {
      const megabytes = /^\(([\d.]+) MB value\)$/.exec(body)?.[1];
      if (megabytes === undefined) return body;
      return JSON.stringify({ metadata: { name: 'big' }, data: { k: 'x'.repeat(Number(megabytes) * 1_000_000) } });
    }
    if (method !== 'PUT' || typeof body !== 'object' || 'metadata' in body || !('data' in body))
      return JSON.stringify(body);
    const before = this.#before.get(path) ?? (JSON.parse((await this.#sendOrThrow('GET', path)).text) as object);
    this.#before.set(path, before);
    return JSON.stringify({ ...before, ...body });
  }

  async #currentVersion(): Promise<string> {
    const { text } = await this.#sendOrThrow('GET', MAPS);
    return (JSON.parse(text) as { metadata: { resourceVersion: string } }).metadata.resourceVersion;
  }

  async #sendOrThrow(method: string, path: string, body?: object): Promise<ReceivedResponse> {
    const answer = await this.#connection.send(
      request(method, path, body === undefined ? undefined : JSON.stringify(body)),
    );
    if (answer.status >= 300)
      throw new Error(`${method} ${path} returned ${answer.status}: ${answer.text.slice(0, 300)}`);
    return answer;
  }
}

function request(method: string, path: string, body?: string): ConnectionRequest {
  const type: Record<string, string> =
    body === undefined
      ? {}
      : { 'content-type': method === 'PATCH' ? 'application/merge-patch+json' : 'application/json' };
  return {
    method,
    path,
    headers: { 'user-agent': 'setup', ...type },
    ...(body === undefined ? {} : { body }),
    caller: 'admin',
  };
}

/** The writes that happened during the recorded watches. */
function watchedWrites(): readonly ConnectionRequest[] {
  const path = `${MAPS}/wa`;
  return [
    request('POST', MAPS, JSON.stringify({ metadata: { name: 'wa', labels: { sel: '1' } } })),
    request('PATCH', path, JSON.stringify({ data: { a: 'b' } })),
    request('PATCH', path, JSON.stringify({ metadata: { labels: { sel: '2' } } })),
    request('DELETE', path),
  ];
}

function recordedWatch(entries: NonNullable<Transcript['watch']>): ReceivedWatch {
  const [opening] = entries;
  return {
    status: opening?.status ?? 0,
    headers: opening?.headers ?? {},
    lines: entries.flatMap(({ atMs, line }) => (line === undefined ? [] : [{ atMs: atMs ?? 0, line }])),
    closedAtMs: entries.at(-1)?.closedAtMs ?? 0,
  };
}

function order({ metadata }: { readonly metadata: { readonly name: string } }): number {
  return /^c\d$/.test(metadata.name) ? Number(metadata.name.slice(1)) : -1;
}
