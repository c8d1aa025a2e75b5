// Tests what counts as the result of a request, on a pair of connected sockets.
import { expect, test } from 'vitest';
import type { Task } from '../../base/sim/sim.ts';
import { connectEnds } from '../../unix/sockets/connection.ts';
import { TLS_HELLO } from '../../unix/sockets/tls.ts';
import { awaitingReply, watchReplies } from './client-reply.ts';
import type { PacketWalk } from './packet-walk-types.ts';
import { withText } from './walk-notes.ts';

const hop = { node: 'node-1', rule: '', source: '', destination: '', assignedBy: '' };
const walk: PacketWalk = {
  span: 2,
  title: 'Request',
  outcome: 'answered',
  verdict: 'Pod shop/web on node-1 answered.',
  namedBy: [],
  hops: [
    withText({ ...hop, place: 'shop/web', title: 'web', act: { type: 'answers', port: 80 }, direction: 'out' }),
    withText({
      ...hop,
      place: 'client',
      title: 'Client',
      act: { type: 'arrives', what: 'answer', address: '10.0.0.1', port: 80 },
      direction: 'back',
    }),
  ],
};

/** `>` the client writes, `<` the server writes and the client reads. A number is seconds that pass. */
type Move = `>${string}` | `<${string}` | 'server closes' | 'client closes' | 'client ends' | number;

function finish(task: Task<unknown>): void {
  expect(task.next().done).toBe(true);
}

function reported(moves: readonly Move[]): readonly PacketWalk[] {
  const [client, server] = connectEnds('a:1', 'b:80', () => {});
  const walks: PacketWalk[] = [];
  let nowUs = 0;
  watchReplies(client, walk, () => nowUs, walks.push.bind(walks));
  for (const move of moves) {
    if (typeof move === 'number') nowUs += move * 1_000_000;
    else if (move === 'client closes') client.close();
    else if (move === 'client ends') client.endOutput();
    else if (move.startsWith('>')) finish(client.write(move.slice(1)));
    else {
      if (move === 'server closes') server.close();
      else finish(server.write(move.slice(1)));
      finish(client.read());
    }
  }
  return walks;
}

const GET = '>GET / HTTP/1.1\r\n\r\n';
const OK = '<HTTP/1.1 200 OK\r\n\r\n';

test.each<[string, readonly Move[], readonly string[]]>([
  ['a page', [GET, OK, '<body', 'server closes', 'client closes'], ['received: answered 200 OK']],
  ['an error of a proxy', [GET, '<HTTP/1.1 502 Bad Gateway\r\n\r\n'], ['failed: answered 502 Bad Gateway']],
  ['a redirect', [GET, '<HTTP/1.1 308\r\n\r\n'], ['received: answered 308']],
  ['a timeout', [GET, 3, 'client closes'], ['failed: sent no answer: the client gave up after 3 s']],
  ['a reset', [GET, 'server closes', 'client closes'], ['failed: closed the connection without an answer']],
  ['a test of the port', [5, 'client closes'], []],
  ['a client that does not wait', ['>hello', 'client closes'], []],
  ['an answer after the client has ended its output', [GET, 'client ends', 2, OK], ['received: answered 200 OK']],
  [
    'a timeout of a client on the computer, whose close arrives as an end',
    [GET, 4, 'client ends'],
    ['failed: sent no answer: the client gave up after 4 s'],
  ],
  ['another protocol, only once', ['>PING', '<+PONG', '>PING', 9, 'client closes'], ['received: answered']],
  ['a server that speaks first', ['<220 ready'], ['received: answered']],
  [
    'a second request',
    [GET, OK, 60, GET, '<HTTP/1.1 404 Not Found\r\n'],
    ['received: answered 200 OK', 'failed: answered 404 Not Found'],
  ],
  ['an idle connection that ends', [GET, OK, 60, 'server closes'], ['received: answered 200 OK']],
  [
    'an error after 100 Continue',
    [GET, '<HTTP/1.1 100 Continue\r\n\r\n', '>body', '<HTTP/1.1 413\r\n'],
    ['failed: answered 413'],
  ],
  [
    'a timeout after a TLS handshake',
    [`>${TLS_HELLO.client}`, `<${TLS_HELLO.server}`, '<certificate', GET, 2, 'client closes'],
    ['failed: sent no answer: the client gave up after 2 s'],
  ],
])('reports %s', (_, moves, expected) => {
  expect(reported(moves).map(({ reply }) => `${reply?.result}: ${reply?.text}`)).toEqual(expected);
});

test('neither the verdict nor a hop says "answer" for a request that has none', () => {
  expect(awaitingReply(walk).verdict).toBe('Pod shop/web on node-1 accepted the connection.');
  expect(reported([GET, 3, 'client closes'])[0]?.hops.map(({ text }) => text)).toEqual([
    'accepts the connection on port 80',
    'gets packets back from 10.0.0.1:80, to which it connected',
  ]);
  const refused = { ...walk, outcome: 'refused' } as const;
  expect(awaitingReply(refused)).toBe(refused);
});
