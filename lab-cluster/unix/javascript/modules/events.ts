// Event emitters, which servers, requests and responses are.
import type { Task } from '../../../base/sim/sim.ts';
import { markAs } from '../missing-parts.ts';
import { toText } from '../operators.ts';
import type { Realm } from '../realm.ts';
import { JsFunction, JsObject, Thrown, type Value } from '../values.ts';

const listeners = new WeakMap<JsObject, Map<string, Value[]>>();

function listenersOf(object: Value): Map<string, Value[]> {
  if (!(object instanceof JsObject)) return new Map();
  const known = listeners.get(object) ?? new Map<string, Value[]>();
  listeners.set(object, known);
  return known;
}

/** Gives an object the methods `on`, `once`, `off` and `emit`. They do not show in its text. */
export function addEvents(realm: Realm, object: JsObject): JsObject {
  const methods = new JsObject(object.prototype);
  const on = (self: Value, [name, callback]: readonly Value[]): Value => {
    const all = listenersOf(self);
    all.set(toText(realm, name), [...(all.get(toText(realm, name)) ?? []), callback]);
    return self;
  };
  const off = (self: Value, [name, callback]: readonly Value[]): Value => {
    const all = listenersOf(self);
    all.set(
      toText(realm, name),
      (all.get(toText(realm, name)) ?? []).filter((each) => each !== callback),
    );
    return self;
  };
  realm.functions(
    {
      addListener: on,
      emit: (self, [name, ...given]) =>
        self instanceof JsObject ? emit(realm, self, toText(realm, name), given) : false,
      off,
      on,
      once(self, [name, callback]) {
        const once = realm.function('', function* (_, given) {
          off(self, [name, once]);
          return yield* realm.call(callback, self, given);
        });
        return on(self, [name, once]);
      },
      removeListener: off,
    },
    methods,
  );
  object.prototype = markAs(methods, 'emitter');
  return object;
}

/** Calls the listeners. An error that nothing listens to ends the program. */
export function* emit(realm: Realm, object: JsObject, name: string, given: readonly Value[]): Task<Value> {
  const called = listenersOf(object).get(name) ?? [];
  if (called.length === 0 && name === 'error') throw new Thrown(given[0]);
  for (const callback of called) if (callback instanceof JsFunction) yield* realm.call(callback, object, given);
  return called.length > 0;
}
