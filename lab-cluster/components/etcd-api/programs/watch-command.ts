// `etcdctl watch`, and the loop with which other commands wait for changes, too.
import type { Task } from '../../../base/sim/sim.ts';
import { errorText } from '../../../unix/files/error-text.ts';
import type { Process } from '../../../unix/program.ts';
import { type Bytes, EVENT_TYPES, type Message } from '../messages.ts';
import type { Command } from './command.ts';
import { badArguments, EXIT, Failure } from './command-line.ts';
import type { Connection } from './connection.ts';
import { jsonOf } from './formats.ts';
import { keysText, prefixRange } from './key-commands.ts';

export const watchCommand: Command = {
  name: 'watch',
  operands: '[options] <key> [range_end] [-- command]',
  summary: 'Prints each change of a key or a range of keys',
  flags: ['prefix', 'rev=', 'prev-kv'],
  *run({ process, line, etcd, show }) {
    const [key, end] = line.operands;
    if (key === undefined) throw badArguments('bad number of arguments');
    if (end !== undefined && line.has('prefix'))
      throw badArguments('`range_end` and `--prefix` are mutually exclusive');
    const range = line.has('prefix') ? prefixRange(key) : { key, range_end: end };
    yield* follow(
      etcd,
      { ...range, start_revision: line.number('rev'), prev_kv: line.has('prev-kv') },
      function* ({ header, events = [] }) {
        const simple = events
          .map(({ type = 0, kv, prev_kv: previous }) => `${EVENT_TYPES[type]}\n${keysText(line, [previous, kv])}`)
          .join('');
        const list = (): Bytes => events.map((event) => jsonOf('Event', event)).join(',');
        const json = (): Bytes =>
          `{"Header":${jsonOf('Header', header)},"Events":[${list()}],"CompactRevision":0,"Canceled":false,"Created":false}`;
        yield* show({ simple, json });
        for (const { type = 0, kv } of line.rest.length > 0 ? events : []) {
          const quoted = { EVENT_TYPE: EVENT_TYPES[type], KEY: kv?.key, VALUE: kv?.value };
          const variables = Object.entries(quoted).map(
            ([name, text = '']) => [`ETCD_WATCH_${name}`, JSON.stringify(text)] as const,
          );
          yield* runProgram(process, line.rest, [['ETCD_WATCH_REVISION', String(header?.revision)], ...variables]);
        }
        return 'continue';
      },
    );
  },
};

/** Passes each response with events to `take`. After a lost connection, it continues with the next revision. */
export function* follow(
  etcd: Connection,
  options: Message<'WatchCreate'>,
  take: (response: Message<'WatchResponse'>) => Task<'continue' | 'stop'>,
): Task<void> {
  for (let nextRevision = options.start_revision ?? 0; ;) {
    const { first, rest } = yield* etcd.stream('Watch', { create: { ...options, start_revision: nextRevision } });
    if (nextRevision === 0) nextRevision = (first.header?.revision ?? 0) + 1;
    for (let response: typeof first | undefined = first; response !== undefined; response = yield* rest.next()) {
      if (response.canceled === true) {
        yield* etcd.process.complain(
          `watch was canceled (${response.cancel_reason ?? 'etcdserver: mvcc: required revision has been compacted'})\n`,
        );
        throw new Failure('watch is canceled by the server', EXIT.interrupted);
      }
      const last = response.events?.at(-1)?.kv?.mod_revision;
      if (last === undefined) continue;
      nextRevision = last + 1;
      if ((yield* take(response)) === 'stop') return rest.close();
    }
    rest.close();
  }
}

/** Throws if the program fails. */
export function* runProgram(
  process: Process,
  argv: readonly Bytes[],
  variables: readonly (readonly [Bytes, Bytes])[],
): Task<void> {
  const child = process.start(argv, { environment: new Map([...process.environment, ...variables]) });
  if (!child.ok) throw new Failure(`exec: ${JSON.stringify(argv[0])}: ${errorText(child.error).toLowerCase()}`);
  const code = yield* child.value.wait();
  if (code !== 0) throw new Failure(`exit status ${code}`, code);
}
