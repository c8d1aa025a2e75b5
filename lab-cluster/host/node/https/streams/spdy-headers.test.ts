// Tests the compressed headers of SPDY with the zlib streams that real clients send.
import { constants, deflateSync, inflateSync } from 'node:zlib';
import { describe, expect, test } from 'vitest';
import { ProtocolError } from './protocol-error.ts';
import { DICTIONARY, HeaderReader, HeaderWriter } from './spdy-headers.ts';

function block(headers: Readonly<Record<string, string>>): Buffer {
  const number = (value: number): Buffer => Buffer.from([0, 0, value >> 8, value & 255]);
  const texts = Object.entries(headers).flatMap(([name, value]) =>
    [name, value].flatMap((text) => [number(text.length), Buffer.from(text)]),
  );
  return Buffer.concat([number(Object.keys(headers).length), ...texts]);
}

/** Compresses blocks as one zlib stream that is flushed after each block, and returns the part for each. */
function compressed(blocks: readonly Buffer[]): readonly Buffer[] {
  const ends = blocks.map((_, index) => {
    const all = Buffer.concat(blocks.slice(0, index + 1));
    return deflateSync(all, { dictionary: DICTIONARY, finishFlush: constants.Z_SYNC_FLUSH, level: 0 });
  });
  // Without compression, each longer stream begins with the shorter one.
  return ends.map((end, index) => end.subarray(ends[index - 1]?.length ?? 0));
}

describe('SPDY headers', () => {
  test('are read from a single compressed block that refers to the dictionary', () => {
    const headers = { streamtype: 'data', port: '8080', requestid: '0', 'user-agent': 'kubectl' };
    const bytes = deflateSync(block(headers), { dictionary: DICTIONARY, finishFlush: constants.Z_SYNC_FLUSH });
    expect(Object.fromEntries(new HeaderReader().read(bytes))).toEqual(headers);
  });

  test('are written so that a zlib reader gets an empty list for each block', () => {
    const writer = new HeaderWriter();
    const stream = Buffer.concat([writer.emptyBlock(), writer.emptyBlock()]);
    expect(inflateSync(stream, { finishFlush: constants.Z_SYNC_FLUSH })).toEqual(Buffer.alloc(8));
  });

  test('that are damaged are a protocol error', () => {
    const [first = Buffer.alloc(0)] = compressed([block({ port: '80' })]);
    expect(() => new HeaderReader().read(first.subarray(0, 12))).toThrow(ProtocolError);
    expect(() => new HeaderReader().read(Buffer.from('no headers at all'))).toThrow(ProtocolError);
  });
});
