// Sends one HTTPS request of the API server to a server on this computer. It connects only to 127.0.0.1 and ::1, asks
// no DNS server and follows no redirect. Errors have the words of Go's HTTP client.
import { type IncomingMessage, request as httpRequest } from 'node:http';
import { isIP, type Socket } from 'node:net';
import { performance } from 'node:perf_hooks';
import { connect as connectTls, type TLSSocket } from 'node:tls';
import { gunzipSync } from 'node:zlib';
import type { CallLoopback, LoopbackAnswer } from '../../loopback-types.ts';
import { type DialRequest, hostWithPort, isComputer, MAX_ANSWER_BYTES, TIMED_OUT, TOO_LARGE } from '../../../index.ts';
import { certificateProblem, connectionProblem } from './loopback-problems.ts';

type Reply = Omit<Extract<LoopbackAnswer, { ok: true }>, 'tookMs'>;

/** An error whose message is Go's already. */
class GoError extends Error {}

export const callLoopback: CallLoopback = async (request, signal) => {
  const startMs = performance.now();
  const took = (): { tookMs: number } => ({ tookMs: Math.round((performance.now() - startMs) * 10) / 10 });
  const sockets: Socket[] = [];
  let timer: NodeJS.Timeout | undefined;
  const ended = new Promise<never>((_, reject) => {
    const end = (): void => reject(new GoError(TIMED_OUT));
    signal.cancel = end;
    // A pending request does not keep the process alive after the server has been closed.
    timer = setTimeout(end, request.timeoutMs).unref();
  });
  const close = (): void => {
    for (const socket of sockets) socket.destroy();
  };
  try {
    if (signal.isCancelled) throw new GoError('context canceled');
    const reply = await Promise.race([ended, exchange(request, sockets)]);
    if (reply.follow === undefined) close();
    else signal.cancel = close;
    return { ...reply, ...took() };
  } catch (error) {
    close();
    return { ok: false, problem: error instanceof GoError ? error.message : connectionProblem(error), ...took() };
  } finally {
    clearTimeout(timer);
  }
};

/** Adds the sockets that it opens to `sockets`. */
async function exchange(request: DialRequest, sockets: Socket[]): Promise<Reply> {
  const secure = await connect(request, sockets);
  const problem =
    request.caBundle === undefined ? undefined : certificateProblem(secure, request.serverName, new Date());
  if (problem !== undefined) throw new GoError(`tls: failed to verify certificate: x509: ${problem}`);
  const { method, target: path, body } = request;
  const length = body === '' ? [] : [['Content-Length', String(body.length)] as const];
  const encoding = request.headers.some(([name]) => name === 'Accept-Encoding')
    ? []
    : [['Accept-Encoding', 'gzip'] as const];
  const response = await new Promise<IncomingMessage>((resolve, reject) => {
    const sent = httpRequest({ method, path, setHost: false, createConnection: () => secure }, resolve);
    sent.on('error', reject);
    // Like Go's client, it sends no such header by itself.
    sent.removeHeader('connection');
    for (const [name, value] of [...request.headers, ...length, ...encoding]) sent.appendHeader(name, value);
    sent.end(Buffer.from(body, 'latin1'));
  });
  const { 'content-length': bytes, 'content-encoding': packing } = response.headers;
  const isStream = request.canStream && response.statusCode === 200 && bytes === undefined && packing === undefined;
  return isStream ? streamOf(response) : replyOf(response);
}

/** `certificateProblem` verifies the certificate afterwards, before the request is sent. */
async function connect(request: DialRequest, sockets: Socket[]): Promise<TLSSocket> {
  const { host, port, serverName, caBundle = '', clientCertificate } = request;
  if (!isComputer(host)) throw new GoError(`dial tcp ${hostWithPort(host, port)}: connect: network is unreachable`);
  const options = {
    port,
    ...(isIP(serverName) === 0 && { servername: serverName }),
    ...(caBundle !== '' && { ca: Buffer.from(caBundle, 'base64') }),
    ...(clientCertificate && { cert: clientCertificate.certificate, key: clientCertificate.key }),
    // Go trusts every certificate of the bundle, also one that is no root.
    allowPartialTrustChain: true,
    rejectUnauthorized: false,
    checkServerIdentity: () => undefined,
    ALPNProtocols: ['http/1.1'],
  };
  const addresses = isIP(host) === 0 ? ['127.0.0.1', '::1'] : [host];
  for (const address of addresses) {
    const socket = connectTls({ ...options, host: address })
      .setNoDelay()
      .unref();
    sockets.push(socket);
    const error = await new Promise<NodeJS.ErrnoException | undefined>((resolve) =>
      socket.on('error', resolve).on('secureConnect', () => resolve(undefined)),
    );
    if (error === undefined) return socket;
    if (error.syscall !== 'connect') throw error;
  }
  throw new GoError(`dial tcp ${hostWithPort(addresses[0] ?? host, port)}: connect: connection refused`);
}

async function replyOf(response: IncomingMessage): Promise<Reply> {
  if (Number(response.headers['content-length']) > MAX_ANSWER_BYTES) throw new GoError(TOO_LARGE);
  const parts: Buffer[] = [];
  let size = 0;
  try {
    for await (const part of response as AsyncIterable<Buffer>) {
      size += part.length;
      if (size > MAX_ANSWER_BYTES) break;
      parts.push(part);
    }
  } catch {
    throw new GoError('unexpected EOF');
  }
  if (size > MAX_ANSWER_BYTES) throw new GoError(TOO_LARGE);
  const isPacked = response.headers['content-encoding'] === 'gzip' && size > 0;
  const body = isPacked ? unpacked(Buffer.concat(parts)) : Buffer.concat(parts);
  const headers = headersOf(response).filter(([name]) => !isPacked || !/^content-(?:encoding|length)$/i.test(name));
  return { ok: true, code: response.statusCode ?? 0, headers, body: body.toString('latin1') };
}

/**
 * Each part is a logged input, so a stream ends at the limit of an answer. The client of a watch then opens a new one.
 */
function streamOf(response: IncomingMessage): Reply {
  response.on('error', () => {});
  const follow = async (take: (part: string) => void): Promise<void> => {
    let size = 0;
    try {
      for await (const part of response as AsyncIterable<Buffer>) {
        take(part.toString('latin1'));
        size += part.length;
        if (size > MAX_ANSWER_BYTES) break;
      }
    } catch {
      // A broken connection ends the stream, too.
    }
  };
  return { ok: true, code: 200, headers: headersOf(response), body: '', follow };
}

function headersOf({ rawHeaders }: IncomingMessage): Reply['headers'] {
  return rawHeaders.flatMap((name, at, all) => (at % 2 === 0 ? [[name, all[at + 1] ?? ''] as const] : []));
}

function unpacked(bytes: Buffer): Buffer {
  try {
    return gunzipSync(bytes, { maxOutputLength: MAX_ANSWER_BYTES });
  } catch (error) {
    throw new GoError(error instanceof RangeError ? TOO_LARGE : 'gzip: invalid header');
  }
}
