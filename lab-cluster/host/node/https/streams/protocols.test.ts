// Tests exec and port-forward over SPDY and WebSocket on a connection in memory: the frames for the client, and the
// messages for the cluster.
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { type ServerMessage, STREAM_WINDOW_BYTES } from '../../../../index.ts';
import { control, data, masked, MemoryLink, newStream, number } from '../../../../testing/fixtures/client-frames.ts';
import type { SessionLink } from '../../../gateway.ts';
import { batchedLink } from './batched-link.ts';
import { ClientSession } from './client-session.ts';
import { serveExecChannels } from './exec-channels.ts';
import { serveExecSpdy } from './exec-spdy.ts';
import { SizeReader } from './exit-status.ts';
import { serveForwardChannels } from './forward-channels.ts';
import { serveForwardSpdy } from './forward-spdy.ts';
import { OPCODES, WebSocketConnection } from './websocket.ts';

beforeEach(() => void vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'setImmediate'] }));
afterEach(() => void vi.useRealTimers());

const QUARTER = STREAM_WINDOW_BYTES / 4;
const CONTROLS: Readonly<Record<number, string>> = { 2: 'reply', 3: 'reset', 6: 'ping', 7: 'goaway' };
const short = (text: string): string => (text.length > 100 ? `(${text.length})` : text);

function spdyText(frame: Buffer): string {
  if (frame[0] !== 0x80)
    return `${frame.readUInt32BE(0)}: ${frame[4] === 1 ? 'FIN' : short(frame.toString('latin1', 8))}`;
  return `${CONTROLS[frame[3] ?? 0]} ${frame.readUInt32BE(8)}${frame.length === 16 ? ` ${frame.readUInt32BE(12)}` : ''}`;
}

function socketText(frame: Buffer): string {
  if (frame[0] === 0x89) return 'ping';
  if (frame[0] === 0x88) return `close ${frame.readUInt16BE(2)}`;
  const content = frame.subarray(frame[1] === 127 ? 10 : 2);
  return frame[0] === 0x81 ? `text ${content.toString()}` : `${content[0]}: ${short(content.toString('latin1', 1))}`;
}

function connection(print: (frame: Buffer) => string = spdyText) {
  const client = new MemoryLink();
  const inputs: string[] = [];
  const link: SessionLink = {
    send: (messages) =>
      void inputs.push(
        ...messages.map(
          (message) =>
            `> ${Object.values(message)
              .map((value) => short(String(value)))
              .join(' ')}`,
        ),
      ),
    close: () => void inputs.push('> closed'),
  };
  /** The frames for the client, then what the cluster has got, since the last call. */
  const log = async (afterMs = 0): Promise<readonly string[]> => {
    await Promise.resolve();
    vi.advanceTimersByTime(afterMs);
    return [...client.written.splice(0).map(print), ...inputs.splice(0)];
  };
  return { client, link, log };
}

const output = (stream: number, bytes: string): ServerMessage => ({ type: 'data', stream, bytes });
const FAILURE = { type: 'exit', status: { status: 'Failure', message: 'code 1' } } as ServerMessage;
const SUCCESS = { type: 'exit', status: { status: 'Success' } } as ServerMessage;
const reset = (stream: number): Buffer => control(3, Buffer.concat([number(stream), number(5)]));
const SIZE = '{"Width":80,"Height":24}';

describe('exec over SPDY', () => {
  const streams = (...types: readonly string[]): readonly Buffer[] =>
    types.map((streamtype, index) => newStream(index * 2 + 1, { streamtype }));

  test('holds output until all streams are open, passes input and sizes, and ends with the status', async () => {
    const { client, link, log } = connection();
    const server = serveExecSpdy(
      client,
      { expected: new Set(['stdin', 'stdout', 'resize']), protocol: 'v4.channel.k8s.io' },
      link,
    );
    server.take(output(1, 'early'));
    server.take(output(2, 'x'.repeat(QUARTER)));
    client.receive(...streams('error', 'stdin', 'stdin', 'other', 'stdout'));
    expect(await log()).toEqual(['reply 1', 'reply 3', 'reset 5 5', 'reset 7 5', 'reply 9', `> taken 2 ${QUARTER}`]);
    client.receive(
      newStream(11, { StreamType: 'resize' }),
      data(11, SIZE),
      data(9, 'ignored', true),
      data(3, 'in', true),
      data(3, 'late'),
    );
    expect(await log(30_000)).toEqual(['reply 11', '9: early', '> resize 80 24', '> data 0 in', '> end 0']);
    server.take(SUCCESS);
    server.end();
    expect(await log()).toEqual([
      '1: {"status":"Success"}',
      '1: FIN',
      '3: FIN',
      '9: FIN',
      '11: FIN',
      'goaway 11 0',
      '> closed',
    ]);
    expect([client.isEnded, client.isDestroyed]).toEqual([true, false]);
  });

  test('of an old version sends an error as text, and takes a reset of the input for its end', async () => {
    const { client, link, log } = connection();
    const server = serveExecSpdy(
      client,
      { expected: new Set(['stdin', 'stderr']), protocol: 'v2.channel.k8s.io' },
      link,
    );
    client.receive(
      ...streams('error', 'stdin', 'stderr'),
      data(3, 'x'.repeat(STREAM_WINDOW_BYTES + 1)),
      reset(3),
      reset(3),
    );
    expect([(await log()).slice(3), client.isPaused]).toEqual([
      [`> data 0 (${STREAM_WINDOW_BYTES + 1})`, '> end 0'],
      true,
    ]);
    server.take({ type: 'taken', stream: 0, count: STREAM_WINDOW_BYTES });
    server.take(output(2, 'x'.repeat(QUARTER)));
    client.receive(reset(5));
    server.take(output(2, 'dropped'));
    server.take(FAILURE);
    client.close();
    expect([await log(), client.isPaused]).toEqual([
      [`5: (${QUARTER})`, '1: code 1', `> taken 2 ${QUARTER}`, '> closed'],
      false,
    ]);
  });

  test('gives a client 30 s for its streams', async () => {
    const { client, link, log } = connection();
    serveExecSpdy(client, { expected: new Set(), protocol: '' }, link);
    await log(29_999);
    expect(client.isDestroyed).toBe(false);
    await log(1);
    expect(client.isDestroyed).toBe(true);
  });

  test.each<[string, readonly Buffer[], readonly string[]]>([
    ['only its own pings', [control(6, number(3)), control(6, number(2)), control(6, Buffer.of(1))], ['ping 3']],
    ['an even stream', [newStream(2, {}), control(6, number(3))], ['goaway 1 1']],
    ['a stream whose number does not rise', [newStream(3, {}), newStream(3, {})], ['reset 3 5', 'goaway 3 1']],
    ['a stream without headers', [control(1, number(3))], ['goaway 1 1']],
    ['another version', [Buffer.of(0x80, 2, 0, 6, 0, 0, 0, 0)], ['goaway 1 1']],
    ['the longest control frame', [control(6, Buffer.alloc(65_536, 1))], ['ping 16843009']],
    ['a longer control frame', [control(6, Buffer.alloc(65_537))], ['goaway 1 1']],
  ])('answers a client that sends %s', async (_, frames, answers) => {
    const { client, link, log } = connection();
    serveExecSpdy(client, { expected: new Set(), protocol: '' }, link);
    client.receive(...streams('error'), ...frames);
    expect(await log()).toEqual(['reply 1', ...answers]);
  });
});

describe('port-forward over SPDY', () => {
  const pair = (first: number, headers: Readonly<Record<string, string>>): readonly Buffer[] => [
    newStream(first, { streamtype: 'error', ...headers }),
    newStream(first + 2, { streamtype: 'data', ...headers }),
  ];

  test('joins two streams to a connection, and ends each connection by itself', async () => {
    const { client, link, log } = connection();
    const server = serveForwardSpdy(client, link);
    client.receive(
      ...pair(1, { port: '1', requestid: 'a' }),
      ...pair(5, { port: '65535' }),
      ...pair(9, { port: '80', requestid: 'a' }),
    );
    expect((await log()).slice(6)).toEqual(['> connect 3 1', '> connect 7 65535', '> connect 11 80']);
    client.receive(data(1, 'ignored', true), data(3, 'in', true), reset(9), reset(11));
    expect(await log()).toEqual(['> data 3 in', '> end 3', '> abort 11']);
    server.take(output(3, 'x'.repeat(QUARTER)));
    server.take({ type: 'end', stream: 3 } as ServerMessage);
    server.take(output(3, 'late'));
    server.take(SUCCESS);
    server.take({ type: 'failed', stream: 7, message: 'refused' });
    server.end();
    expect(await log()).toEqual([
      `3: (${QUARTER})`,
      '3: FIN',
      '1: FIN',
      '5: refused',
      '7: FIN',
      '5: FIN',
      'goaway 11 0',
      `> taken 3 ${QUARTER}`,
      '> closed',
    ]);
  });

  test('rejects streams with a wrong port or type, and a second one of a type', async () => {
    const { client, link, log } = connection();
    serveForwardSpdy(client, link);
    const fields = [{ port: '0' }, { port: '65536' }, { port: '1.5' }, { streamtype: 'stdin' }, {}, {}];
    client.receive(
      ...fields.map((each, index) =>
        newStream(index * 2 + 1, { streamtype: 'data', port: '80', requestid: 'a', ...each }),
      ),
    );
    client.close();
    expect(await log()).toEqual([
      'reset 1 5',
      'reset 3 5',
      'reset 5 5',
      'reset 7 5',
      'reply 9',
      'reset 11 5',
      '> closed',
    ]);
  });
});

describe('exec over WebSocket', () => {
  function connected(protocol: string, expected: readonly string[], hasTerminal = false) {
    const made = connection(socketText);
    return {
      ...made,
      server: serveExecChannels(
        new WebSocketConnection(made.client),
        { protocol, hasTerminal, expected: new Set(expected) },
        made.link,
      ),
    };
  }

  /** The client has answered the first ping. */
  function exec(protocol: string, expected: readonly string[], hasTerminal = false) {
    const made = connected(protocol, expected, hasTerminal);
    made.client.written.splice(0);
    made.client.receive(masked(OPCODES.pong, ''));
    return made;
  }

  test('keeps a quick exit until a late client has had the time to create its streams', async () => {
    const { client, server, log } = connected('v5.channel.k8s.io', ['stdout']);
    server.take(SUCCESS);
    expect(await log(1_000)).toEqual(['ping']);
    client.receive(masked(OPCODES.pong, ''));
    expect(await log(19)).toEqual([]);
    expect(await log(1)).toEqual(['1: ', '3: {"status":"Success"}']);
  });

  test('also serves a client that answers no ping', async () => {
    const { server, log } = connected('v5.channel.k8s.io', ['stdout']);
    server.take(output(1, 'text'));
    expect(await log(2_000)).toEqual(['ping', '1: ', '1: text']);
  });

  test('with a terminal waits for its size, and ends with the status', async () => {
    const { client, server, log } = exec('v5.channel.k8s.io', ['stdout'], true);
    server.take(output(1, 'early'));
    server.take(output(2, 'x'.repeat(QUARTER)));
    expect(await log(299)).toEqual([]);
    client.receive(
      ...[`\x04${SIZE}`, '\0in', '\xff\x01', '\x01\0', '\xff\0'].map((text) => masked(OPCODES.binary, text)),
    );
    expect(await log()).toEqual([
      '1: ',
      '1: early',
      '> resize 80 24',
      `> taken 2 ${QUARTER}`,
      '> data 0 in',
      '> end 0',
    ]);
    server.take(SUCCESS);
    server.end();
    expect([await log(), client.isEnded, client.isDestroyed]).toEqual([
      ['3: {"status":"Success"}', 'close 1000', '> closed'],
      true,
      false,
    ]);
  });

  test('in base64 has text messages, and an error as text in the first version', async () => {
    const { client, server, log } = exec('base64.channel.k8s.io', ['stderr']);
    client.receive(masked(OPCODES.text, '0aW4='));
    for (const message of [output(2, 'in'), SUCCESS, FAILURE]) server.take(message);
    expect(await log(20)).toEqual(['text 2', 'text 2aW4=', 'text 3Y29kZSAx', '> data 0 in']);
  });

  test('breaks the connection if the session ends without a status', async () => {
    const { client, server, log } = exec('', []);
    server.end();
    expect([await log(20), client.isDestroyed]).toEqual([['3: ', '> closed'], true]);
  });

  test.each<[string, Buffer, number]>([
    ['a close', masked(OPCODES.close, ''), 1000],
    ['a frame without a mask', Buffer.of(0x82, 0), 1002],
    ['reserved bits', Buffer.of(0xc2, 0x80), 1002],
    ['an unknown opcode', Buffer.of(0x83, 0x80), 1002],
    ['a ping in parts', masked(OPCODES.ping, '', false), 1002],
    ['a long ping', masked(OPCODES.ping, 'x'.repeat(126)), 1002],
    ['a continuation of nothing', masked(OPCODES.continuation, ''), 1002],
    ['a message of more than 4 MiB', Buffer.of(0x82, 0xff, 0, 0, 0, 0, 0, 0x40, 0, 1, 1, 2, 3, 4), 1002],
  ])('closes after %s, and reads and sends nothing more', async (_, frame, code) => {
    const { client, log } = exec('', []);
    client.receive(masked(OPCODES.pong, '\0ignored'), frame);
    client.receive(masked(OPCODES.binary, '\0late'));
    client.close();
    expect(await log(20)).toEqual([`close ${code}`, '> closed']);
  });
});

test('port-forward over WebSocket has two channels for each port, and ends with the last port', async () => {
  const { client, link, log } = connection(socketText);
  const server = serveForwardChannels(new WebSocketConnection(client), { protocol: '', ports: [0x4241, 0x4443] }, link);
  expect(await log()).toEqual(['0: AB', '1: AB', '2: CD', '3: CD', '> connect 0 16961', '> connect 1 17475']);
  for (const message of [
    SUCCESS,
    output(1, 'x'.repeat(QUARTER)),
    { type: 'failed', stream: 0, message: 'refused' } as const,
  ])
    server.take(message);
  client.receive(...['\0ended', '\x02in', '\x03error'].map((text) => masked(OPCODES.binary, text)));
  expect(await log()).toEqual([`2: (${QUARTER})`, '1: refused', `> taken 1 ${QUARTER}`, '> data 1 in']);
  server.take({ type: 'end', stream: 1 } as ServerMessage);
  expect(await log()).toEqual(['close 1000', '> closed']);
});

test('a session stops reading above the window, and continues when each stream is down to half of it', async () => {
  const { client, link, log } = connection();
  const session = new ClientSession(link, client);
  const steps = [
    () => session.data(0, Buffer.alloc(STREAM_WINDOW_BYTES)),
    () => session.data(0, Buffer.alloc(1)),
    () => session.taken(0, STREAM_WINDOW_BYTES / 2),
    () => session.taken(0, 1),
    () => [0, 1].forEach((stream) => session.data(stream, Buffer.alloc(STREAM_WINDOW_BYTES + 1))),
    () => session.forget(0),
    () => session.forget(1),
    () => session.data(1, Buffer.alloc(1)),
  ];
  expect(steps.map((step) => (step(), client.isPaused))).toEqual([false, true, true, false, true, true, false, false]);
  await log();
  session.data(0, Buffer.alloc(0));
  for (const count of [QUARTER - 1, 2, QUARTER - 1]) session.written(1, count);
  session.close();
  session.close();
  session.send({ type: 'end', stream: 0 });
  expect(await log()).toEqual([`> taken 1 ${QUARTER + 1}`, '> closed']);
});

test('small writes of one turn leave together, and 64 KiB or an end send them at once', async () => {
  const { client, log } = connection((frame) => short(frame.toString()));
  const batched = batchedLink(client);
  const done: string[] = [];
  const write = (text: string): void => batched.write(Buffer.from(text), () => done.push(short(text)));
  ['a', 'b'].forEach(write);
  expect([done.length, await log(), done]).toEqual([0, ['ab'], ['a', 'b']]);
  ['x'.repeat(65_535), 'y', 'c'].forEach(write);
  batched.end();
  write('d');
  batched.destroy();
  expect([client.written.length, await log(), client.isDestroyed]).toEqual([3, ['(65536)', 'c', 'd'], true]);
});

test('terminal sizes may arrive in parts, and must fit into 16 bits', () => {
  const reader = new SizeReader();
  const sizes = [
    [0, 1],
    [1, 0],
    [65_536, 1],
    [1, 65_536],
    [65_535, 1],
  ].map(([width, height]) => JSON.stringify({ width, height }));
  const parts = [SIZE.slice(0, 9), SIZE.slice(9) + sizes.join(''), `{"width":1,${' '.repeat(1000)}`, '"height":1}'];
  expect(parts.flatMap((part) => [...reader.read(Buffer.from(part))])).toEqual([
    { columns: 80, rows: 24 },
    { columns: 65_535, rows: 1 },
  ]);
});
