// Tests streams and calls between processes: their order, their ends, and what cuts, pauses and power failures do to
// them.
import { describe, expect, test } from 'vitest';
import { Backend } from './backend.ts';
import { createKernel } from './kernel.ts';
import type { Context, Exchange, Sim, Stream } from './sim.ts';

const CTX: Context = { span: 0, background: false };

/** A client and a server on two machines. The test acts for both. */
class Pair {
  readonly kernel = createKernel({ seed: 1 });
  readonly here = this.kernel.machine('here', '10.0.0.1');
  readonly there = this.kernel.machine('there', '10.0.0.2');
  readonly served: Exchange[] = [];
  readonly #log: string[] = [];
  client!: Sim;

  constructor(onlyFrom?: readonly string[]) {
    const serve = (exchange: Exchange): void => {
      this.served.push(exchange);
      exchange.onClose(() => this.note('server: closed'));
    };
    this.kernel.start(this.there, { name: 'server', run: (sim) => sim.net.listen('server:1', serve, onlyFrom) });
    this.kernel.start(this.here, { name: 'client/a', run: (sim) => void (this.client = sim) });
  }

  get exchange(): Exchange {
    return this.served.at(-1) as Exchange;
  }

  note(text: string): void {
    this.#log.push(`${Math.floor(this.kernel.nowUs / 1_000_000)} s ${text}`);
  }

  /** Runs, and returns what has happened. */
  run(seconds = 0.01): readonly string[] {
    this.kernel.runUntil(this.kernel.nowUs + seconds * 1_000_000);
    return this.#log.splice(0);
  }

  stream(address = 'server:1'): Stream {
    return this.client.net.stream<string, string>(address, 'request', CTX, {
      reply: (reply) => this.note(`reply ${reply}`),
      frame: (frame) => this.note(`frame ${frame}`),
      close: (fault, cause) => this.note(`closed: ${fault ?? 'end'}${cause?.span ? ` by ${cause.span}` : ''}`),
    });
  }

  open(): Stream {
    const stream = this.stream();
    this.run();
    return stream;
  }

  call(timeoutMs?: number): void {
    const { client } = this;
    const note = (text: string): void => this.note(text);
    client.spawn(
      (function* () {
        const result = yield* client.net.call<string>('server:1', 'request', CTX, timeoutMs);
        note(result.ok ? result.value : result.fault);
      })(),
    );
    this.kernel.settle();
  }
}

const NUMBERS = Array.from({ length: 20 }, (_, index) => index);

describe('a stream', () => {
  test('delivers the reply, all frames in order, and the end, but nothing after it', () => {
    const pair = new Pair();
    pair.open();
    const { exchange } = pair;
    expect([exchange.from, exchange.fromAddress, exchange.request, exchange.open]).toEqual([
      'client/a',
      '10.0.0.1',
      'request',
      true,
    ]);
    expect([...pair.kernel.exchanges()].map(({ address }) => address)).toEqual(['server:1']);
    exchange.reply('ok', CTX);
    for (const number of NUMBERS) exchange.send(number, CTX);
    exchange.end(CTX);
    exchange.send('late', CTX);
    expect([exchange.open, ...pair.kernel.exchanges()]).toEqual([false]);
    expect(pair.run()).toEqual(['0 s reply ok', ...NUMBERS.map((number) => `0 s frame ${number}`), '0 s closed: end']);
    expect(() => exchange.reply('again', CTX)).toThrow('bug in the lab: two replies to one request from client/a');
  });

  test('keeps the frames of the client until the server wants them, and closes after the last one', () => {
    const pair = new Pair();
    const stream = pair.stream();
    for (const number of NUMBERS) stream.write(number, CTX);
    pair.run();
    pair.exchange.onFrame((frame) => pair.note(String(frame)));
    stream.write('last', CTX);
    stream.cancel();
    stream.write('late', CTX);
    pair.exchange.reply('unheard', CTX);
    pair.exchange.send('unheard', CTX);
    expect(pair.run()).toEqual([...NUMBERS, 'last', 'server: closed'].map((text) => `0 s ${text}`));
    expect([...pair.kernel.exchanges()]).toEqual([]);
  });

  test('drops frames that reach a server which has ended it', () => {
    const pair = new Pair();
    const stream = pair.open();
    pair.exchange.onFrame((frame) => pair.note(String(frame)));
    stream.write('late', CTX);
    pair.exchange.end(CTX);
    expect(pair.run()).toEqual(['0 s closed: end']);
  });

  test('never reaches the server if the client cancels it at once', () => {
    const pair = new Pair();
    pair.stream().cancel();
    expect([pair.run(), pair.served]).toEqual([[], []]);
  });

  test.each([
    [['client'], []],
    [['other', 'client/a'], []],
    [['cli'], ['0 s closed: refused']],
  ])('to a server that allows only %j gives %j', (onlyFrom, log) => {
    const pair = new Pair(onlyFrom);
    pair.stream();
    expect(pair.run()).toEqual(log);
  });

  test('is refused by a machine that has started again without its server', () => {
    const pair = new Pair();
    pair.kernel.start(pair.there, {
      name: 'container',
      run: (sim) => sim.net.listen('container:1', () => {}),
      onEnd: () => {},
    });
    pair.kernel.switchOff(pair.there);
    pair.kernel.switchOn(pair.there);
    pair.stream('container:1');
    expect(pair.run()).toEqual(['0 s closed: refused']);
  });

  test('is refused without a listener', () => {
    const pair = new Pair();
    pair.stream('nobody:1');
    expect(pair.run()).toEqual(['0 s closed: refused']);
  });

  test('is reset with the cause of the end of its server, and closed at the server when its client ends', () => {
    const pair = new Pair();
    pair.open();
    pair.kernel.kill('server', { span: 8, background: false });
    expect(pair.run()).toEqual(['0 s closed: reset by 8']);
    pair.kernel.restart('server');
    pair.open();
    pair.kernel.kill('client/a');
    expect(pair.run()).toEqual(['0 s server: closed']);
  });

  const silences: [string, (pair: Pair) => unknown][] = [
    ['a cut link', ({ kernel }) => kernel.setLink('here', 'there', false)],
    ['a cut of the requests', ({ kernel }) => kernel.damageLinks({ machine: 'here', peer: undefined, cuts: 'out' })],
    ['a cut of the answers', ({ kernel }) => kernel.damageLinks({ machine: 'here', peer: 'there', cuts: 'in' })],
    ['an unplugged server', ({ kernel, there }) => kernel.setPlugged(there, false)],
    ['a paused server', ({ kernel }) => kernel.pause('server')],
    ['a server without power', ({ kernel, there }) => kernel.switchOff(there)],
  ];

  test.each(silences)('ends 45 s after %s, and a call after 30 s, and a new stream after 30 s', (_, silence) => {
    const pair = new Pair();
    pair.open();
    pair.call();
    pair.run();
    silence(pair);
    pair.run(1);
    pair.stream();
    expect(pair.run(60).filter((line) => !line.includes('server'))).toEqual([
      '30 s timeout',
      '31 s closed: timeout',
      '45 s closed: timeout',
    ]);
  });

  test('survives a short cut, and then gets the frames that waited', () => {
    const pair = new Pair();
    pair.open();
    pair.kernel.setPlugged(pair.here, false);
    pair.kernel.setLink('there', 'here', false);
    pair.exchange.send('held', CTX);
    pair.kernel.setPlugged(pair.here, true);
    expect(pair.run(10)).toEqual([]);
    pair.kernel.setLink('here', 'there', true);
    expect(pair.run(60)).toEqual(['10 s frame held']);
  });

  test('is reset when the machine of its server starts again, and is closed there when the client loses power', () => {
    const pair = new Pair();
    pair.open();
    pair.kernel.switchOff(pair.there);
    expect(pair.run(5)).toEqual([]);
    pair.kernel.switchOn(pair.there);
    expect(pair.run()).toEqual(['5 s closed: reset']);
    pair.open();
    pair.kernel.switchOff(pair.here);
    pair.kernel.switchOn(pair.here);
    expect(pair.run()).toEqual(['5 s server: closed']);
  });
});

describe('a call', () => {
  test('waits for a slow server without a limit, unless the caller sets one', () => {
    const pair = new Pair();
    pair.call();
    expect(pair.run(100)).toEqual([]);
    pair.exchange.reply('done', CTX);
    expect([pair.run(), ...pair.kernel.exchanges()]).toEqual([['100 s done']]);
    pair.call(2000);
    expect(pair.run(5)).toEqual(['102 s timeout', '102 s server: closed']);
  });

  test('is reset if the server ends it without a reply, and leaves no timer', () => {
    const pair = new Pair();
    pair.call(9000);
    pair.run();
    pair.exchange.end(CTX);
    expect([pair.run(), pair.kernel.idle]).toEqual([['0 s reset'], true]);
  });

  test('has a timeout on a link that loses packets, but not on a slow one', () => {
    const pair = new Pair();
    pair.kernel.setLinkDelay('here', 'there', 1000);
    pair.call();
    expect(pair.run(40)).toEqual([]);
    pair.kernel.damageLinks({ machine: 'here', peer: 'there', loss: 0.0001 });
    expect(pair.run(40)).toEqual(['70 s timeout', '70 s server: closed']);
  });
});

describe('a backend', () => {
  function opened(pair: Pair, address = 'server:1'): Backend<string, string> {
    const backend = new Backend<string, string>();
    pair.client.spawn(
      (function* () {
        pair.note(yield* backend.open(pair.client.net, address, 'request', CTX));
      })(),
    );
    pair.kernel.settle();
    return backend;
  }

  test('keeps early frames for its sink, passes later ones and the end, and sends frames', () => {
    const pair = new Pair();
    const backend = opened(pair);
    pair.run();
    pair.exchange.onFrame((frame) => pair.note(String(frame)));
    pair.exchange.reply('open', CTX);
    pair.exchange.send('early', CTX);
    expect(pair.run()).toEqual(['0 s open']);
    backend.pass({ send: (frame) => pair.note(frame), end: (_, fault) => pair.note(`end: ${fault}`) });
    backend.send('up', CTX);
    expect(pair.run()).toEqual(['0 s early', '0 s up']);
    pair.kernel.kill('server');
    expect(pair.run()).toEqual(['0 s end: reset']);
  });

  test('returns the fault if no reply arrives, and can be cancelled', () => {
    const pair = new Pair();
    opened(pair, 'nobody:1');
    expect(pair.run()).toEqual(['0 s refused']);
    const backend = opened(pair);
    pair.run();
    backend.cancel();
    expect(pair.run()).toEqual(['0 s server: closed']);
  });
});
