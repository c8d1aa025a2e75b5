// memcached: keeps values for clients of its text protocol.
import type { Task } from '../../base/sim/sim.ts';
import type { Connection } from '../network.ts';
import type { Bytes, Process } from '../program.ts';
import { serveConnections } from '../sockets/serve-connections.ts';
import { LineReader } from '../text/line-reader.ts';
import { defineServer } from '../tool.ts';
import { optionValue, portNumber } from './option-values.ts';

interface Item {
  readonly flags: Bytes;
  readonly text: Bytes;
  readonly endsAtUs: number;
}

type Items = Map<Bytes, Item>;

export const memcached = defineServer({
  names: ['memcached'],
  folder: '/usr/local/bin',
  run(process) {
    const items: Items = new Map();
    const port = portNumber(optionValue(process.argv, 'p', 'port'), 11_211);
    return serveConnections(process, {
      ports: [port],
      serve: (worker, connection) => serve(worker, connection, items),
    });
  },
});

function* serve(worker: Process, connection: Connection, items: Items): Task<void> {
  const lines = new LineReader(() => connection.read(), '\r\n');
  for (;;) {
    const line = yield* lines.next();
    if (line === undefined || line === 'quit') return;
    yield* worker.work(2);
    const words = line.trim().split(/\s+/);
    const hasValue = /^(?:set|add|replace|append|prepend)$/.test(words[0] ?? '');
    const text = hasValue ? ((yield* lines.next()) ?? '') : '';
    const reply = answer(worker, items, words, text);
    if (words.at(-1) !== 'noreply' && !(yield* connection.write(`${reply}\r\n`)).ok) return;
  }
}

function answer({ system }: Process, items: Items, [command = '', ...words]: readonly Bytes[], text: Bytes): Bytes {
  const [key = '', second = '', seconds = '0', length = '0'] = words;
  const { nowUs } = system.clock;
  const find = (name: Bytes): Item | undefined => {
    const item = items.get(name);
    return item === undefined || item.endsAtUs <= nowUs ? undefined : item;
  };
  const found = find(key);
  switch (command) {
    case 'set':
    case 'add':
    case 'replace':
      if (text.length !== Number(length)) return 'CLIENT_ERROR bad data chunk';
      if (command !== 'set' && (found === undefined) !== (command === 'add')) return 'NOT_STORED';
      items.set(key, {
        flags: second,
        text,
        endsAtUs: Number(seconds) > 0 ? nowUs + Number(seconds) * 1_000_000 : Number.POSITIVE_INFINITY,
      });
      return 'STORED';
    case 'get':
    case 'gets':
      return `${words.map((name) => itemText(name, find(name))).join('')}END`;
    case 'incr':
    case 'decr': {
      if (found === undefined) return 'NOT_FOUND';
      const value = String(Math.max(0, Number(found.text) + Number(second) * (command === 'incr' ? 1 : -1)));
      items.set(key, { ...found, text: value });
      return value;
    }
    case 'delete':
      items.delete(key);
      return found === undefined ? 'NOT_FOUND' : 'DELETED';
    case 'flush_all':
      items.clear();
      return 'OK';
    case 'version':
      return 'VERSION 1.6.39';
    case 'stats':
      return `STAT uptime ${Math.floor(nowUs / 1_000_000)}\r\nSTAT curr_items ${items.size}\r\nEND`;
    default:
      return 'ERROR';
  }
}

function itemText(name: Bytes, item: Item | undefined): Bytes {
  return item === undefined ? '' : `VALUE ${name} ${item.flags} ${item.text.length}\r\n${item.text}\r\n`;
}
