// Assigns a value to a variable, an attribute, an item, or to several of them.
import type { Task } from '../../base/sim/sim.ts';
import { setAttribute } from './attributes.ts';
import { raise, typeName } from './errors.ts';
import { callCarefully, type Frame, type Interpreter } from './interpreter.ts';
import { setItem } from './items.ts';
import { itemsOf } from './iteration.ts';
import { setName } from './names.ts';
import type { Expression } from './syntax.ts';
import { Instance, type Value } from './values.ts';

type Evaluate = (run: Interpreter, node: Expression, frame: Frame) => Task<Value>;

export function* assign(
  run: Interpreter,
  target: Expression,
  value: Value,
  frame: Frame,
  evaluate: Evaluate,
): Task<void> {
  if (target.kind === 'name') setName(frame, target.name, value);
  else if (target.kind === 'attribute') {
    const object = yield* evaluate(run, target.object, frame);
    frame.at = target.at;
    setAttribute(object, target.name, value);
  } else if (target.kind === 'subscript') {
    const object = yield* evaluate(run, target.object, frame);
    const index = yield* evaluate(run, target.index, frame);
    frame.at = target.at;
    callCarefully(() => setItem(run, object, index, value));
  } else if (target.kind === 'tuple' || target.kind === 'list')
    yield* unpack(run, target.items, value, frame, evaluate);
}

function* unpack(
  run: Interpreter,
  targets: readonly Expression[],
  value: Value,
  frame: Frame,
  evaluate: Evaluate,
): Task<void> {
  if (
    value === null ||
    typeof value === 'bigint' ||
    (value instanceof Instance && value.type.find('__iter__') === undefined)
  )
    raise('TypeError', `cannot unpack non-iterable ${typeName(value)} object`);
  const items = yield* itemsOf(run, value);
  const star = targets.findIndex(({ kind }) => kind === 'starred');
  const least = star < 0 ? targets.length : targets.length - 1;
  if (items.length < least) {
    raise(
      'ValueError',
      `not enough values to unpack (expected ${star < 0 ? '' : 'at least '}${least}, got ${items.length})`,
    );
  }
  if (star < 0 && items.length > least)
    raise('ValueError', `too many values to unpack (expected ${least}, got ${items.length})`);
  for (const [index, target] of targets.entries()) {
    if (target.kind !== 'starred') {
      const from = star >= 0 && index > star ? items.length - targets.length + index : index;
      yield* assign(run, target, items[from] ?? null, frame, evaluate);
    } else
      yield* assign(
        run,
        target.value,
        items.slice(index, items.length - (targets.length - 1 - index)),
        frame,
        evaluate,
      );
  }
}
