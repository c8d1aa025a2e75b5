// The module readline. Simplified: it only passes on the lines of standard input, as events.
import type { Task } from '../../../base/sim/sim.ts';
import { Promised } from '../../../base/sim/task.ts';
import { toText as decode } from '../../bytes.ts';
import type { Process } from '../../program.ts';
import { LineReader } from '../../text/line-reader.ts';
import { markAs } from '../missing-parts.ts';
import { getProperty } from '../properties.ts';
import type { Realm } from '../realm.ts';
import { type JsObject, NotSimulated, type Value } from '../values.ts';
import { addEvents, emit } from './events.ts';

export function readlineModule(realm: Realm): JsObject {
  return realm.functions({ createInterface: (_, [options]) => createInterface(realm, options) });
}

function createInterface(realm: Realm, options: Value): JsObject {
  const stdin = getProperty(realm, realm.globals.properties.get('process'), 'stdin');
  if (options !== stdin && getProperty(realm, options, 'input') !== stdin)
    throw new NotSimulated('readline for any input but process.stdin');
  const reader = markAs(addEvents(realm, realm.object()), 'interface');
  let isOpen = true;
  const close = function* (): Task<Value> {
    if (!isOpen) return undefined;
    isOpen = false;
    realm.handles--;
    yield* emit(realm, reader, 'close', []);
    return undefined;
  };
  const passOn = function* (line: string): Task<void> {
    if (isOpen) yield* emit(realm, reader, 'line', [decode(line).replace(/\r$/, '')]);
  };
  const readLines = function* (thread: Process): Task<number> {
    const lines = new LineReader(() => thread.read());
    while (isOpen) {
      const line = yield* lines.next();
      if (line === undefined) break;
      // The next line waits for this one, so that an endless input can't fill the memory.
      const done = new Promised<undefined>();
      realm.post(function* () {
        yield* passOn(line);
        done.settle(undefined);
      });
      yield* done.wait();
    }
    realm.post(close);
    return 0;
  };
  realm.handles++;
  realm.process.fork(readLines, { isThread: true });
  return realm.functions({ close }, reader);
}
