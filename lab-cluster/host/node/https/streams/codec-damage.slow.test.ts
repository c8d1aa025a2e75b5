// Tests the codecs with written-out frames of a client, whole, in pieces and damaged. Damage must close the connection,
// not throw.
import { describe, expect, test } from 'vitest';
import type { Rng } from '../../../../base/sim/sim.ts';
import { createRng } from '../../../../base/sim/rng.ts';
import { control, data, masked, MemoryLink, newStream, number } from '../../../../testing/fixtures/client-frames.ts';
import { SpdyConnection } from './spdy-connection.ts';
import { OPCODES, WebSocketConnection } from './websocket.ts';

const ping = control(6, number(1));

interface Codec {
  /** What a client sends, frame by frame. */
  readonly frames: readonly Buffer[];
  readonly log: readonly string[];
  /** Serves a client, and logs what it does. */
  serve(link: MemoryLink, log: string[]): void;
}

const codecs: Readonly<Record<string, Codec>> = {
  WebSocket: {
    frames: [
      masked(OPCODES.binary, 'whole'),
      masked(OPCODES.binary, 'in ', false),
      masked(OPCODES.ping, 'still there?'),
      masked(OPCODES.continuation, 'parts'),
      masked(OPCODES.binary, 'x'.repeat(300)),
      masked(OPCODES.binary, 'y'.repeat(70_000)),
    ],
    log: ['whole', 'in parts', 'x'.repeat(300), 'y'.repeat(70_000)],
    serve: (link, log) =>
      new WebSocketConnection(link).start({
        message: (message) => log.push(message.toString()),
        close: () => log.push('close'),
      }),
  },
  SPDY: {
    frames: [
      newStream(1, { streamtype: 'data' }),
      ping,
      data(1, 'some'),
      data(1, ' bytes', true),
      data(3, 'unknown'),
      control(3, Buffer.concat([number(1), number(5)])),
    ],
    log: ['open 1 data', 'data 1 some', 'data 1  bytes', 'end 1', 'reset 1'],
    serve: (link, log) => {
      const joined = (text: string): void => void log.push(text);
      new SpdyConnection(link).start({
        open: (id, headers) => log.push(`open ${id} ${headers.get('streamtype')}`) > 0,
        data: (id, bytes) => joined(`data ${id} ${bytes.toString()}`),
        end: (id) => joined(`end ${id}`),
        reset: (id) => joined(`reset ${id}`),
        close: () => joined('close'),
      });
    },
  },
};

describe.each(Object.entries(codecs))('%s', (_name, { frames, log, serve }) => {
  test('frames have their effects in order, and a ping is answered', () => {
    const link = new MemoryLink();
    const done: string[] = [];
    serve(link, done);
    for (const frame of frames) link.receive(frame);
    expect(done).toEqual(log);
    expect(link.written.length).toBeGreaterThan(0);
    expect(link.isEnded).toBe(false);
  });

  test('frames that arrive byte by byte have the same content', () => {
    const link = new MemoryLink();
    const done: string[] = [];
    serve(link, done);
    for (const byte of Buffer.concat(frames.slice(0, 4))) link.receive(Buffer.from([byte]));
    const content = (lines: readonly string[]): string => lines.join('').replace(/data 1 /g, '');
    expect(content(log)).toContain(content(done));
    expect(done.length).toBeGreaterThan(1);
  });

  test('random damage closes the connection or is ignored, and never throws', () => {
    const rng = createRng(1, 'damage');
    let closed = 0;
    for (let run = 0; run < 2_000; run++) {
      const link = new MemoryLink();
      serve(link, []);
      for (const part of pieces(damaged(Buffer.concat(frames.slice(0, 4)), rng), rng)) link.receive(part);
      if (link.isEnded) closed++;
    }
    expect(closed).toBeGreaterThan(100);
  });
});

function damaged(bytes: Buffer, rng: Rng): Buffer {
  const copy = Buffer.from(bytes);
  for (let change = 0; change <= rng.below(4); change++) copy[rng.below(copy.length)] = rng.below(256);
  return rng.below(4) === 0 ? copy.subarray(rng.below(copy.length)) : copy;
}

function* pieces(bytes: Buffer, rng: Rng): Iterable<Buffer> {
  for (let at = 0; at < bytes.length;) {
    const end = at + 1 + rng.below(40);
    yield bytes.subarray(at, end);
    at = end;
  }
}
