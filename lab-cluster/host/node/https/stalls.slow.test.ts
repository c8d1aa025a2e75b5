// Tests that a stalled request is aborted while other streams of the same connection continue. The tests trigger the
// checks themselves, so the speed of the computer does not matter.
import http2 from 'node:http2';
import http from 'node:http';
import type { AddressInfo } from 'node:net';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { type HttpResponse, sendAnswer } from './http-answer.ts';
import type { HttpIncoming } from './request-handler.ts';
import { Stalls } from './stalls.ts';

const STALL_MS = 150;
const LARGE = 'x'.repeat(2_000_000);
/** More than the buffers of the sockets can take. */
const HUGE = 'x'.repeat(40_000_000);
const ended: (() => void)[] = [];
beforeEach(() => void vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] }));
afterEach(() => {
  for (const end of ended.splice(0)) end();
  endedPaths.splice(0);
  drains = 0;
  vi.useRealTimers();
});

/** Paths of the requests that have ended, with or without an error. */
const endedPaths: (string | undefined)[] = [];
/** How often a client had read everything that was written. */
let drains = 0;

/** Triggers the server's check for stalled requests. */
async function checkStalls(): Promise<void> {
  vi.advanceTimersByTime(STALL_MS);
  await new Promise((resolve) => setImmediate(resolve));
}

function answer(stalls: Stalls, request: HttpIncoming, response: HttpResponse): void {
  const { url } = request;
  stalls.watch(request, response);
  response.once('close', () => endedPaths.push(url));
  response.on('drain', () => drains++);
  request.resume();
  request.on('end', () => {
    const text = url === '/large' ? LARGE : url === '/huge' ? HUGE : 'ok';
    const sent = { code: 200, body: undefined, raw: { contentType: 'text/plain', text } };
    sendAnswer(response, sent, { head: false, acceptEncoding: undefined });
  });
}

async function http2Session(): Promise<http2.ClientHttp2Session> {
  const stalls = new Stalls(STALL_MS);
  const server = http2.createServer();
  server.on('request', (request: HttpIncoming, response: HttpResponse) => answer(stalls, request, response));
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const session = http2.connect(`http://127.0.0.1:${(server.address() as AddressInfo).port}`);
  ended.push(() => {
    session.destroy();
    server.close();
    stalls.close();
  });
  return session;
}

/** `came` returns the number of body bytes that the server has read. */
async function http1Server(): Promise<{ readonly port: number; came(): number }> {
  const stalls = new Stalls(STALL_MS);
  let bytes = 0;
  const server = http.createServer((request, response) => {
    request.on('data', (part: Buffer) => (bytes += part.length));
    answer(stalls, request, response);
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  ended.push(() => {
    server.closeAllConnections();
    server.close();
    stalls.close();
  });
  return { port: (server.address() as AddressInfo).port, came: () => bytes };
}

async function bytesRead(stream: http2.ClientHttp2Stream): Promise<number> {
  let bytes = 0;
  for await (const part of stream) bytes += (part as Buffer).length;
  return bytes;
}

test('aborts a stream whose response is not read, and continues a busy one beside it', async () => {
  const session = await http2Session();
  const stalled = session.request({ ':path': '/large' });
  stalled.on('error', () => {});
  await new Promise((resolve) => stalled.once('response', resolve));
  stalled.pause();
  let answered = 0;
  for (; !endedPaths.includes('/large'); answered++) {
    expect(await bytesRead(session.request({ ':path': '/small' }))).toBe(2);
    await checkStalls();
  }
  expect(answered).toBeGreaterThan(1);
  expect(await bytesRead(session.request({ ':path': '/small' }))).toBe(2);
});

test('aborts a body that never ends, and continues a busy stream beside it', async () => {
  const session = await http2Session();
  const upload = session.request({ ':method': 'POST', ':path': '/upload' });
  upload.on('error', () => {});
  upload.write('some');
  let answered = 0;
  for (; !endedPaths.includes('/upload'); answered++) {
    expect(await bytesRead(session.request({ ':path': '/small' }))).toBe(2);
    await checkStalls();
  }
  expect(answered).toBeGreaterThan(1);
});

test('sends the whole response to a client that reads a little between two checks', async () => {
  const session = await http2Session();
  let bytes = 0;
  let checks = 0;
  for await (const part of session.request({ ':path': '/large' })) {
    bytes += (part as Buffer).length;
    if (drains === checks) continue;
    checks = drains;
    await checkStalls();
  }
  expect(bytes).toBe(LARGE.length);
  expect(checks, 'more checks than a stalled client survives').toBeGreaterThan(4);
});

test('counts data that arrived while the thread was busy', async () => {
  const { port, came } = await http1Server();
  const request = http.request({ port, host: '127.0.0.1', method: 'POST', path: '/upload' });
  const answered = new Promise((resolve, reject) => request.on('response', resolve).on('error', reject));
  request.write('some');
  while (came() === 0) await new Promise((resolve) => setImmediate(resolve));
  await checkStalls();
  request.write('more');
  // Now the data has been sent, but the server has not read it yet.
  await new Promise((resolve) => process.nextTick(resolve));
  expect(came()).toBe(4);
  await checkStalls();
  request.end();
  expect(await answered).toMatchObject({ statusCode: 200 });
  expect(came()).toBe(8);
});

test('aborts a response over HTTP/1.1 that is not read', async () => {
  const { port } = await http1Server();
  await new Promise<void>((resolve) => {
    http
      .get(`http://127.0.0.1:${port}/huge`, (response) => {
        response.pause();
        response.on('error', () => {});
        resolve();
      })
      .on('error', () => {});
  });
  while (!endedPaths.includes('/huge')) await checkStalls();
});
