// Finds out what a client gets on its connection. A packet walk ends when a server accepts the connection, which is not
// yet an answer.
import type { Connection } from '../../unix/network.ts';
import type { Bytes } from '../../unix/open-file.ts';
import type { PacketWalk, Reply } from './packet-walk-types.ts';
import { withText } from './walk-notes.ts';
import { changedWalk, replyOf } from './worded-walk.ts';

export const REQUEST_LINE = /^[A-Z]+ \S+ HTTP\//;
export const STATUS_LINE = /^HTTP\/[\d.]+ ([1-5]\d\d)( [ -~]{1,60})?/;
/** The first bytes of a record of the TLS handshake. */
export const HANDSHAKE = '\x16\x03';
export const CONTINUE = 'HTTP/1.1 100 Continue\r\n\r\n';

/**
 * The walk of a connection that a server has accepted, before the client has received anything. Other walks stay as
 * they are.
 */
export function awaitingReply(walk: PacketWalk): PacketWalk {
  return walk.outcome === 'answered' ? withReply(walk, replyOf('pending', { type: 'accepted' })) : walk;
}

/** The walk of a connection that the server's socket did not take, although the port was open. */
export function withoutConnection(walk: PacketWalk): PacketWalk {
  return withReply(walk, replyOf('failed', { type: 'unaccepted' }));
}

/** Calls `report` with the result of the first request on the connection, and with that of each later HTTP request. */
export function watchReplies(
  connection: Connection,
  walk: PacketWalk,
  nowUs: () => number,
  report: (walk: PacketWalk) => void,
): void {
  let askedUs: number | undefined;
  let isFirst = true;
  let isOver = false;
  let isInHandshake = false;
  const isPreamble = (bytes: Bytes): boolean => bytes !== '' && (isInHandshake || bytes === CONTINUE);
  const end = (reply: Reply, speaksHttp = false): void => {
    askedUs = undefined;
    isFirst = false;
    isOver = !speaksHttp;
    report(withReply(walk, reply));
  };
  connection.observer = {
    onWrite(bytes) {
      if (isOver) return;
      // A client reads the server's part of the handshake in pieces, and asks only after it.
      isInHandshake = bytes.startsWith(HANDSHAKE);
      // A client that has its answer may still be sending the body of its request.
      if (isFirst || REQUEST_LINE.test(bytes)) askedUs ??= nowUs();
    },
    onRead(bytes) {
      if ((!isFirst && askedUs === undefined) || isPreamble(bytes)) return;
      if (bytes === '') return end(replyOf('failed', { type: 'closed' }));
      const [line, code, reason = ''] = STATUS_LINE.exec(bytes) ?? [];
      if (line === undefined) return end(replyOf('received', { type: 'answered' }));
      end(replyOf(Number(code) >= 400 ? 'failed' : 'received', { type: 'status', status: `${code}${reason}` }), true);
    },
    onEnd() {
      // A client that asks nothing only tests the port.
      if (askedUs === undefined) return;
      const seconds = Math.round((nowUs() - askedUs) / 1_000_000);
      // A client that ends its output right after its request still waits for the answer.
      if (seconds > 0) end(replyOf('failed', { type: 'silent', seconds }));
    },
  };
}

function withReply(walk: PacketWalk, reply: Reply): PacketWalk {
  const hops = walk.hops.map((hop) => {
    if (hop.act?.type === 'answers') return withText({ ...hop, act: { ...hop.act, onlyAccepts: true } });
    return hop.act?.type === 'arrives' ? withText({ ...hop, act: { ...hop.act, what: 'packets' } }) : hop;
  });
  return changedWalk(walk, { hops: reply.result === 'failed' ? hops : walk.hops, reply });
}
