// Keeps a step from telling one act in place of others that read differently, whatever topic their step rule has given
// them.
import { readsAlike } from '../../base/sim/decision.ts';
import { sentenceText } from '../../pictures/sequence/texts.ts';
import type { Act, Acts, StepRule } from './step-rule.ts';
import type { SpanTree } from './span-tree.ts';
import { nameOf, shapeOf } from './wording.ts';

/** Describing thousands of pods is slow. Further acts rely on their topic, and stay with the first. */
const MAX_DESCRIBED = 200;

/** Divides the acts of one topic. They all stay together if their sentence is a sum. */
export function equalActs(
  tree: SpanTree,
  stepRule: Pick<StepRule, 'describe'>,
  acts: Acts,
): readonly [Act, ...Act[]][] {
  const told = (some: Acts): string => {
    const { sentence, isFailed } = stepRule.describe(some, tree);
    return `${isFailed} ${sentenceText(sentence)}`;
  };
  const [first, ...others] = acts;
  if (others.length === 0 || !readsAlike(told([first]), told([first, ...others.slice(0, MAX_DESCRIBED)])))
    return [[...acts]];
  const names = [...new Set(acts.slice(0, MAX_DESCRIBED).flatMap((act) => namesIn(tree, act)))];
  const shapes = acts.slice(0, MAX_DESCRIBED).map((act) => shapeOf(told([act]), names));
  const groups = new Map<string | undefined, [Act, ...Act[]]>();
  for (const [index, act] of acts.entries()) {
    const shape = shapes[index] ?? shapes[0];
    if (groups.get(shape)?.push(act) === undefined) groups.set(shape, [act]);
  }
  return [...groups.values()];
}

function namesIn(tree: SpanTree, { span, writes }: Act): readonly string[] {
  const objects = [span, ...writes.slice(0, 1), ...tree.children(span, 'runtime')].flatMap(({ object }) =>
    object.split('/').slice(1),
  );
  return [span.host, ...objects, ...objects.map(nameOf)];
}
