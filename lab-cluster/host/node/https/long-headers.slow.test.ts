// Tests requests with long headers over HTTP/1.1 and HTTP/2: the server accepts them up to a limit and rejects longer
// ones at once.
import { readFileSync } from 'node:fs';
import http2 from 'node:http2';
import path from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { ServedLab } from '../../../testing/fixtures/served-lab.ts';
import { LIMITS } from './limits.ts';

let lab: ServedLab;
beforeAll(async () => {
  lab = await new ServedLab().start({ workers: 1 });
});
afterAll(() => lab.stop());

/** Splits the headers into pieces, because Node's HTTP/2 reads no single header over 64 KiB. */
function headersOf(bytes: number): Record<string, string> {
  const piece = 32 * 1024;
  return Object.fromEntries(
    Array.from({ length: bytes / piece }, (_, index) => [`x-${index}`, 'a'.repeat(piece - 100)]),
  );
}

describe('a request with long headers', () => {
  test.each([32, 128, 960])('is answered over HTTP/1.1: %d KiB', async (kilobytes) => {
    const { code } = await lab.request('GET', '/version', { headers: headersOf(kilobytes * 1024) });
    expect(code).toBe(200);
  });

  test.each([1.25, 8])('is refused with 431 over HTTP/1.1: %d MiB', async (megabytes) => {
    const { code, text } = await lab.request('GET', '/version', { headers: headersOf(megabytes * 1024 * 1024) });
    expect([code, text]).toEqual([431, '431 Request Header Fields Too Large']);
  });

  test('is answered over HTTP/2 up to 128 KiB, and refused with 431 beyond', async () => {
    const file = (name: string): Buffer => readFileSync(path.join(lab.dir, name));
    const session = http2.connect(lab.server, {
      ca: file('ca.crt'),
      cert: file('admin.crt'),
      key: file('admin.key'),
      maxSendHeaderBlockLength: LIMITS.headerBytes,
    });
    const ask = (kilobytes: number): Promise<unknown> =>
      new Promise((resolve, reject) => {
        const request = session.request({ ':path': '/version', ...headersOf(kilobytes * 1024) });
        request.on('response', (headers) => resolve(headers[':status']));
        request.on('error', reject);
        request.resume();
      });
    expect([await ask(32), await ask(96), await ask(160), await ask(32)]).toEqual([200, 200, 431, 200]);
    session.destroy();
  });
});
