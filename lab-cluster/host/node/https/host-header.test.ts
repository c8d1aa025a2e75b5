// Tests which host names the servers on this computer accept. The names are only text here: nothing connects.
import { expect, test } from 'vitest';
import { checkFirstBytes, hostProblem } from './host-header.ts';

const OTHER = 'this server is https://127.0.0.1:443 and answers for no other host';

test.each([
  ['LOCALHOST', undefined],
  ['[::1]:443', undefined],
  ['127.0.0.1:444', OTHER],
  ['page.example', OTHER],
  ['localhost:443:443', OTHER],
  ['', 'this request names no host'],
  [undefined, 'this request names no host'],
])('the host %j at port 443 has the problem %j', (host, problem) => expect(hostProblem(host, 443)).toBe(problem));

const fromBrowser = (host: string): string => `GET / HTTP/1.1\r\nHost: ${host}\r\nAccept-Language: en\r\n\r\n`;

test.each([
  ...['LOCALHOST:80', 'shop.localhost', '192.0.2.1', 'proxy.example:1'].map((host) => [fromBrowser(host), 'http']),
  [fromBrowser('page.example'), 'foreign'],
  ['GET / HTTP/1.0\r\nHost: page.example\r\n\r\naccept-language: body', 'http'],
  ['GE', 'more'],
  ['GET '.padEnd(256 * 1024 - 1), 'more'],
  ['GET '.padEnd(256 * 1024), 'foreign'],
  ['GET key\r\n\r\n', 'other'],
  ['\x16\x03\x01', 'other'],
])('first bytes %# are told apart', (bytes = '', verdict) =>
  expect(checkFirstBytes(bytes, new Set(['proxy.example']))).toBe(verdict),
);
