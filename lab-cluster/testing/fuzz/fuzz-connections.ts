// Opens damaged connections to the HTTPS server, many at a time. After each round, a valid request must succeed, and
// the server must not have executed a hidden request. At the end, no socket may be left. The seed reproduces a run.
import { readFileSync } from 'node:fs';
import type https from 'node:https';
import net from 'node:net';
import path from 'node:path';
import process from 'node:process';
import tls from 'node:tls';
import type { TimeLimits } from '../../host/node/https/connections.ts';
import { LIMITS } from '../../host/node/https/limits.ts';
import { createRng } from '../../base/sim/rng.ts';
import type { Rng } from '../../base/sim/sim.ts';
import { isUpstreamError } from './fuzz.ts';
import { damagedHttp1, pick, SMUGGLED } from './http1-damage.ts';
import { damagedHttp2, noise } from './http2-damage.ts';
import { ServedLab } from '../fixtures/served-lab.ts';

export interface ConnectionReport {
  readonly connections: number;
  /**
   * Connections by result: status of the first response, `fault` (an error that no real server returns), `closed` or
   * `left open`.
   */
  readonly ends: ReadonlyMap<string, number>;
  readonly problems: readonly string[];
}

const ROUND_SIZE = 40;
/** The server may wait for more bytes. Then the client closes the connection after this time and two later requests. */
const WAIT_MS = 120;
const HANDSHAKE_MS = 300_000;
/** Shorter time limits for the end of the run. The server detects some damaged sessions only by their inactivity. */
const FINAL_LIMITS: Partial<TimeLimits> = { idleMs: 1_000, probeMs: 500, stallMs: 1_000 };
const SETTLED_MS = 300_000;
const MAX_SHOWN = 400;
const MAX_READ = 4_000;

/** The bytes of one damaged connection, and how the client sends them. */
interface DamagedConnection {
  readonly how: 'tls' | 'tcp';
  readonly alpn: readonly string[];
  readonly bytes: Buffer;
  /** The number of writes. */
  readonly pieces: number;
  readonly ending: 'wait' | 'half-close' | 'destroy';
}

export async function fuzzConnections(seed: number, connections: number): Promise<ConnectionReport> {
  // The server reads `stallMs` at its start. It also limits how long the last stalled connections remain at the end.
  const timeLimits: TimeLimits = { ...LIMITS, stallMs: 10_000, sweepMs: 250 };
  const lab = await new ServedLab(timeLimits).start();
  const ends = new Map<string, number>();
  const problems: string[] = [];
  const crash = (error: unknown): void =>
    void problems.push(
      `CRASH seed ${seed}: ${error instanceof Error ? (error.stack ?? error.message) : String(error)}`,
    );
  process.on('uncaughtException', crash);
  process.on('unhandledRejection', crash);
  const written = process.stderr.write.bind(process.stderr);
  process.stderr.write = ((text: string | Uint8Array) => {
    problems.push(`seed ${seed}: the server printed an error: ${String(text)}`);
    return true;
  }) as typeof process.stderr.write;
  const before = openSockets();
  try {
    const rng = createRng(seed, 'wire');
    const later = lab.agent({ maxSockets: 1 });
    for (let made = 0; made < connections; made += ROUND_SIZE) {
      const damaged = Array.from({ length: Math.min(ROUND_SIZE, connections - made) }, () =>
        damagedConnection(rng, hostOf(lab)),
      );
      for (const end of await Promise.all(damaged.map((connection) => run(lab, connection, later)))) {
        ends.set(end, (ends.get(end) ?? 0) + 1);
        if (end === 'fault') problems.push(`seed ${seed}, connections from ${made}: unexpected server error`);
      }
      const problem = await validRequest(lab);
      if (problem !== '') problems.push(`seed ${seed}, connections from ${made}: ${problem}`);
    }
    later.destroy();
    Object.assign(timeLimits, FINAL_LIMITS);
    const left = await socketsLeft(before);
    if (left > 0) problems.push(`seed ${seed}: ${left} sockets are left`);
  } finally {
    process.stderr.write = written;
    await lab.stop();
    process.off('uncaughtException', crash);
    process.off('unhandledRejection', crash);
  }
  return { connections, ends, problems };
}

export function connectionsText({ connections, problems }: ConnectionReport): string {
  return [
    ...problems.map((line) => line.slice(0, MAX_SHOWN)),
    `fuzz: ${connections} connections, ${problems.length} problems`,
  ].join('\n');
}

const hostOf = (lab: ServedLab): string => `127.0.0.1:${new URL(lab.server).port}`;

function damagedConnection(rng: Rng, host: string): DamagedConnection {
  const shared = { pieces: 1 + rng.below(3), ending: pick(rng, ['wait', 'wait', 'half-close', 'destroy'] as const) };
  switch (rng.below(10)) {
    case 0:
      return { ...shared, how: 'tcp', alpn: [], bytes: notTls(rng, host) };
    case 1:
      // Negotiates HTTP/2 but sends HTTP/1.1.
      return { ...shared, how: 'tls', alpn: ['h2'], bytes: Buffer.from(damagedHttp1(rng, host), 'latin1') };
    case 2:
      return { ...shared, how: 'tls', alpn: pick(rng, [['spdy/9'], [], ['http/1.1']]), bytes: damagedHttp2(rng, host) };
    case 3:
    case 4:
    case 5:
      return { ...shared, how: 'tls', alpn: ['h2'], bytes: damagedHttp2(rng, host) };
    default:
      return { ...shared, how: 'tls', alpn: ['http/1.1'], bytes: Buffer.from(damagedHttp1(rng, host), 'latin1') };
  }
}

/** Bytes without a TLS handshake: plain requests, records that are too long, invalid hello messages. */
function notTls(rng: Rng, host: string): Buffer {
  return pick(rng, [
    (): Buffer => Buffer.from(damagedHttp1(rng, host), 'latin1'),
    (): Buffer => noise(rng, rng.below(500)),
    (): Buffer => Buffer.concat([Buffer.from([22, 3, 1, 255, 255]), noise(rng, 300)]),
    (): Buffer => Buffer.concat([Buffer.from([22, 3, 1, 0, 100, 1, 0, 0, 96, 3, 3]), noise(rng, 94)]),
    (): Buffer => Buffer.from([21, 3, 3, 0, 2, 2, 40]),
    (): Buffer => Buffer.alloc(0),
  ])();
}

/** Sends the bytes and returns the result of the connection. */
function run(lab: ServedLab, connection: DamagedConnection, later: https.Agent): Promise<string> {
  return new Promise((resolve) => {
    const port = Number(new URL(lab.server).port);
    const socket =
      connection.how === 'tcp'
        ? net.connect(port, '127.0.0.1', () => sendBytes())
        : tls.connect(
            { host: '127.0.0.1', port, secureContext: credentials(lab), ALPNProtocols: [...connection.alpn] },
            () => sendBytes(),
          );
    let answer = '';
    let end = 'closed';
    const sendBytes = (): void => {
      const size = Math.max(1, Math.ceil(connection.bytes.length / connection.pieces));
      for (let at = 0; at < connection.bytes.length; at += size) socket.write(connection.bytes.subarray(at, at + size));
      clearTimeout(timer);
      timer = setTimeout(() => void twoRequests(later, lab).then(giveUp), WAIT_MS);
      if (connection.ending === 'half-close') socket.end();
      if (connection.ending === 'destroy') setImmediate(() => socket.destroy());
    };
    const giveUp = (): void => {
      end = 'left open';
      socket.destroy();
    };
    let timer = setTimeout(giveUp, HANDSHAKE_MS);
    socket.on('data', (part: Buffer) => {
      if (answer.length < MAX_READ) answer += part.toString('latin1');
    });
    socket.on('error', () => {});
    socket.on('close', () => {
      clearTimeout(timer);
      resolve(endOf(answer) ?? end);
    });
  });
}

/** Sends two requests. When they are done, the server has also responded to everything that arrived before. */
async function twoRequests(later: https.Agent, lab: ServedLab): Promise<void> {
  for (let sent = 0; sent < 2; sent++) await lab.request('GET', '/version', {}, later).catch(() => undefined);
}

function endOf(answer: string): string | undefined {
  const status = /^HTTP\/1\.1 (\d\d\d)/.exec(answer)?.[1];
  if (status?.startsWith('5') !== true || status === '501') return status;
  const message = /"message":("(?:[^"\\]|\\.)*")/.exec(answer)?.[1];
  return message !== undefined && isUpstreamError(JSON.parse(message) as string) ? status : 'fault';
}

const credentialsOf = new WeakMap<ServedLab, tls.SecureContext>();

/** Cached, because parsing keys and certificates takes longer than a handshake. */
function credentials(lab: ServedLab): tls.SecureContext {
  const known = credentialsOf.get(lab);
  if (known !== undefined) return known;
  const read = (name: string): Buffer => readFileSync(path.join(lab.dir, name));
  const made = tls.createSecureContext({ ca: read('ca.crt'), cert: read('admin.crt'), key: read('admin.key') });
  credentialsOf.set(lab, made);
  return made;
}

/** Returns the problem, or an empty text. */
async function validRequest(lab: ServedLab): Promise<string> {
  const agent = lab.agent({ keepAlive: false });
  try {
    const { code, text } = await lab.request('GET', '/api/v1/namespaces/default/configmaps', {}, agent);
    if (code !== 200) return `a valid request returns ${code}`;
    return text.includes(`"name":"${SMUGGLED}"`) ? 'the server executed a request that was hidden in a body' : '';
  } catch (error) {
    return `a valid request fails: ${error instanceof Error ? error.message : String(error)}`;
  }
}

function openSockets(): number {
  return process.getActiveResourcesInfo().filter((name) => /^(?:TCPSocket|TLS)/.test(name)).length;
}

async function socketsLeft(before: number): Promise<number> {
  const until = performance.now() + SETTLED_MS;
  while (openSockets() > before && performance.now() < until) await new Promise((resolve) => setTimeout(resolve, 20));
  return Math.max(0, openSockets() - before);
}
