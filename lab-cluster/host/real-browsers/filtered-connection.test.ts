// Tests which credentials pass on a connection, and that nothing else about it changes.
import { expect, test } from 'vitest';
import { type ClientMessage, type ServerMessage, TLS_HELLO } from '../../index.ts';
import { BrowserCredentials } from './browser-credentials.ts';
import { FilteredConnection } from './filtered-connection.ts';
import { openFiltered } from './filtered-gateway.ts';

const head = (agent: string, ...lines: string[]): string =>
  ['POST / HTTP/1.1', 'Host: localhost:8080', `User-Agent: ${agent}`, ...lines, '', ''].join('\r\n');
const browser = (...lines: string[]): string => head('Mozilla/5.0', ...lines);
const createCredentials = (): BrowserCredentials => new BrowserCredentials(() => {});

/** A connection whose server has answered one request. */
function afterAnswer(answer: string, request = browser()): FilteredConnection {
  const connection = new FilteredConnection(createCredentials());
  connection.fromClient(request);
  for (const byte of `HTTP/1.1 200 OK\r\n${answer}`) connection.fromServer(byte);
  return connection;
}

test.each([1, 7, 10_000])(
  'removes foreign cookies from every request of a connection that arrives in pieces of %i bytes',
  (size) => {
    const body = browser('Cookie: in-a-body=1');
    const requests = (...cookie: string[]): string =>
      `${browser(...cookie, `Content-Length: ${body.length}`)}${body}` +
      `${browser(...cookie, 'Transfer-Encoding: chunked')}3\r\nabc\r\n0\r\n\r\n${browser(...cookie)}`;
    const connection = new FilteredConnection(createCredentials());
    const pieces = requests('Cookie: other=4711').match(new RegExp(`[^]{1,${size}}`, 'g')) ?? [];
    expect([TLS_HELLO.client, ...pieces].map((piece) => connection.fromClient(piece)).join('')).toBe(
      TLS_HELLO.client + requests(),
    );
  },
);

test('keeps a cookie that the application has set, but not another value under its name', () => {
  const connection = afterAnswer('Set-Cookie: id=ada; Expires=Wed, 21 Oct 2099 07:28:00 GMT\r\n\r\n');
  expect(connection.fromClient(browser('Cookie: a=1; id=ada; id=other'))).toBe(browser('Cookie: id=ada'));
});

test('keeps a cookie that a served script writes, but not the value that the browser had before', () => {
  const connection = afterAnswer(
    '\r\n<script>document.cookie = "theme=" + choice</script>',
    browser('Cookie: theme=other'),
  );
  expect(connection.fromClient(browser('Cookie: theme=other; theme=dark; a=1'))).toBe(browser('Cookie: theme=dark'));
});

test('passes a remembered password only to a site that has asked for one, and a token of a script always', () => {
  const [basic, bearer] = ['Authorization: Basic YTpi', 'Authorization: Bearer abc'];
  expect(afterAnswer('\r\n').fromClient(browser(basic, 'Proxy-Authorization: Basic YTpi'))).toBe(browser());
  expect(afterAnswer('\r\n').fromClient(browser(bearer))).toBe(browser(bearer));
  const asked = afterAnswer('WWW-Authenticate: Basic realm="shop"\r\n\r\n');
  expect(asked.fromClient(browser(basic))).toBe(browser(basic));
  expect(asked.fromClient(browser(basic).replace('8080', '9090'))).not.toContain('Basic');
});

test.each([
  head('curl/8.5.0', 'cookie:a=1', 'Authorization: Basic YTpi'),
  'PING\r\n',
  'GET key\r\n',
  '*1\r\n$4\r\nPING\r\n',
  '\0\0\0\b',
])('passes the bytes of another client at once and unchanged: %j', (bytes) =>
  expect(new FilteredConnection(createCredentials()).fromClient(bytes)).toBe(bytes),
);

test('passes no cookie of a head that is cut off or too long', () => {
  const cut = new FilteredConnection(createCredentials());
  expect(cut.fromClient(browser('Cookie: other=4711').trimEnd()) + cut.finish()).not.toContain('4711');
  const long = new FilteredConnection(createCredentials());
  const start = browser(`Cookie: a=4711${'x'.repeat(200_000)}`).trimEnd();
  expect(long.fromClient(start) + long.fromClient('; b=4711\r\n\r\n')).not.toContain('4711');
});

test('tells the client that the removed bytes are taken, so that a long connection never stalls', () => {
  const [sent, told]: [ClientMessage[], ServerMessage[]] = [[], []];
  const link = openFiltered(
    createCredentials(),
    () => ({ send: (messages) => sent.push(...messages), close: () => {} }),
    {
      opened: () => {},
      message: (message) => told.push(message),
      end: () => {},
    },
  );
  link.send([{ type: 'data', stream: 1, bytes: browser('Cookie: a=1') }]);
  expect(sent).toEqual([{ type: 'data', stream: 1, bytes: browser() }]);
  expect(told).toEqual([{ type: 'taken', stream: 1, count: 'Cookie: a=1\r\n'.length }]);
});
