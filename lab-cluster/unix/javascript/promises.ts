// Promises and async functions.
import type { Task, Wait } from '../../base/sim/sim.ts';
import type { Realm } from './realm.ts';
import { JsFunction, JsObject, JsPromise, Thrown, type Value } from './values.ts';

export function createPromise(realm: Realm): JsPromise {
  return new JsPromise(realm.prototypes.Promise);
}

export function resolve(realm: Realm, promise: JsPromise, value: Value): undefined {
  if (promise.state !== 'pending') return undefined;
  if (value instanceof JsPromise) {
    return react(realm, value, {
      done: (result) => settle(promise, 'fulfilled', result),
      failed: (reason) => reject(realm, promise, reason),
    });
  }
  const then = value instanceof JsObject ? value.properties.get('then') : undefined;
  if (!(then instanceof JsFunction)) return settle(promise, 'fulfilled', value);
  const done = realm.function('', (_, [result]) => resolve(realm, promise, result));
  const failed = realm.function('', (_, [reason]) => reject(realm, promise, reason));
  realm.jobs.push(() => realm.call(then, value, [done, failed]));
}

export function reject(realm: Realm, promise: JsPromise, reason: Value): undefined {
  if (promise.state !== 'pending') return undefined;
  settle(promise, 'rejected', reason);
  if (!promise.isHandled) realm.rejected.add(promise);
}

function settle(promise: JsPromise, state: 'fulfilled' | 'rejected', value: Value): undefined {
  promise.state = state;
  promise.value = value;
  for (const reaction of promise.reactions.splice(0)) reaction();
}

interface Reactions {
  readonly done: (value: Value) => Task<unknown> | void;
  readonly failed: (reason: Value) => Task<unknown> | void;
}

/** Calls one of the functions as a job, when the promise is settled. */
export function react(realm: Realm, promise: JsPromise, { done, failed }: Reactions): undefined {
  promise.isHandled = true;
  realm.rejected.delete(promise);
  const run = function* (): Task<void> {
    const task = promise.state === 'fulfilled' ? done(promise.value) : failed(promise.value);
    if (task !== undefined) yield* task;
  };
  const job = realm.serving(realm.process.serves, run);
  const schedule = (): void => void realm.jobs.push(job);
  if (promise.state === 'pending') promise.reactions.push(schedule);
  else schedule();
}

/** `promise.then(done, failed)` */
export function chain(realm: Realm, promise: JsPromise, done: Value, failed: Value): JsPromise {
  const next = createPromise(realm);
  const pass = (handler: Value, otherwise: (value: Value) => void) =>
    function* (value: Value): Task<void> {
      if (!(handler instanceof JsFunction)) return otherwise(value);
      try {
        resolve(realm, next, yield* realm.call(handler, undefined, [value]));
      } catch (error) {
        if (!(error instanceof Thrown)) throw error;
        reject(realm, next, error.value);
      }
    };
  react(realm, promise, {
    done: pass(done, (value) => resolve(realm, next, value)),
    failed: pass(failed, (reason) => reject(realm, next, reason)),
  });
  return next;
}

/** Leaves the async function until the value is there. */
export function* awaitValue(realm: Realm, value: Value): Task<Value> {
  const wait: Wait = () => {};
  realm.awaited = { wait, value };
  return (yield wait) as Value;
}

/** Runs an async function up to its first `await`. The rest follows as jobs. */
export function* runAsync(realm: Realm, task: Task<Value>): Task<JsPromise> {
  const promise = createPromise(realm);
  yield* proceed(realm, task, promise, () => task.next());
  return promise;
}

function* proceed(
  realm: Realm,
  task: Task<Value>,
  promise: JsPromise,
  begin: () => IteratorResult<Wait, Value>,
): Task<void> {
  try {
    let step = begin();
    while (step.done !== true) {
      const { awaited } = realm;
      if (awaited !== undefined && step.value === awaited.wait) {
        realm.awaited = undefined;
        const source = createPromise(realm);
        resolve(realm, source, awaited.value);
        return react(realm, source, {
          done: (value) => proceed(realm, task, promise, () => task.next(value)),
          failed: (reason) => proceed(realm, task, promise, () => task.throw(new Thrown(reason))),
        });
      }
      const sent: unknown = yield step.value;
      step = task.next(sent);
    }
    resolve(realm, promise, step.value);
  } catch (error) {
    if (!(error instanceof Thrown)) throw error;
    reject(realm, promise, error.value);
  }
}
