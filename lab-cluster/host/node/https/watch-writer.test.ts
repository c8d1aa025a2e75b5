// Tests how the frames of a watch wait for a slow client.
import { Writable } from 'node:stream';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { HttpResponse } from './http-answer.ts';
import { WatchWriter } from './watch-writer.ts';

beforeEach(() => void vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'setImmediate'] }));
afterEach(() => void vi.useRealTimers());

/** The client takes one write at a time, when the test calls `read`. */
function slowClient() {
  const got: string[] = [];
  let next = (): void => {};
  const write = (bytes: Buffer, _: string, done: () => void): void => {
    got.push(bytes.toString());
    next = done;
  };
  const to = new Writable({ highWaterMark: 1, write });
  const writer = new WatchWriter(to as HttpResponse, () => got.push('too slow'));
  const send = async (...texts: readonly string[]): Promise<void> => {
    for (const text of texts) writer.write({ text });
    await Promise.resolve();
  };
  return { got, to, writer, send, read: () => next() };
}

test('frames of one turn leave together, later ones wait for the client, and the end comes after them', async () => {
  const { got, to, writer, send, read } = slowClient();
  await send('a', 'b');
  await send('c');
  writer.end();
  await send('late');
  expect([got, to.writableEnded]).toEqual([['ab'], false]);
  read();
  expect([got, to.writableEnded]).toEqual([['ab', 'c'], false]);
  read();
  vi.advanceTimersByTime(20_000);
  expect([got, to.writableEnded]).toEqual([['ab', 'c'], true]);
});

test('a client that reads nothing for 10 s is too slow', async () => {
  const { got, send } = slowClient();
  await send('a');
  vi.advanceTimersByTime(9999);
  expect(got).toEqual(['a']);
  vi.advanceTimersByTime(10);
  expect(got).toEqual(['a', 'too slow']);
});

test('a client may be 50,000 frames behind', async () => {
  const { got, writer, send } = slowClient();
  await send('a');
  for (let count = 0; count < 50_000; count++) writer.write({ text: 'b' });
  expect(got).toEqual(['a']);
  await send('c', 'd');
  expect(got).toEqual(['a', 'too slow']);
});
