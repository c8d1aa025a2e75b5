// `kubelab why`: says why an object is in its state.
import type { WhyArguments } from './arguments.ts';
import { type Asking, call, type Printed } from './questions.ts';
import { keyOf, mustExist, targetOf } from './targets.ts';
import { whyLines } from './why-lines.ts';

export function* why(args: WhyArguments): Asking<Printed> {
  const target = targetOf(args.object, args.namespace);
  const answer = yield* call('why', { object: `${target.resource.plural}/${keyOf(target)}` });
  if (answer === undefined) yield* mustExist(target);
  return { lines: answer === undefined ? [`${args.object} has no known problem.`] : whyLines(answer), exitCode: 0 };
}
