// Says on a step what the user cannot take at face value: a guessed cause, a picture that is ahead, or an assumed result.
import type { Micros, SpanId } from '../../../base/sim/sim.ts';
import type { Act, StepDraft } from './card.ts';
import type { SpanTree } from './span-tree.ts';

/** `remark` is about the result of the whole action. */
export function withCaveats(tree: SpanTree, steps: readonly StepDraft[], remark?: string): readonly StepDraft[] {
  const told = new Set<SpanId | undefined>([undefined]);
  let pictureUs = 0;
  return steps.map((step, index) => {
    pictureUs = Math.max(pictureUs, step.atUs);
    // The steps that follow from a guessed one have recorded causes, so they do not repeat it.
    const guess = tree.guesses.get(step.spans[0] ?? 0);
    const ahead = steps.flatMap(({ shownUs = Infinity }, later) => (later > index && shownUs <= pictureUs ? [later + 1] : []));
    const texts = [
      index === steps.length - 1 ? (remark ?? step.caveat ?? assumedEnding(step, steps)) : step.caveat,
      !told.has(guess) && 'Only the timing links this step to your action.',
      ahead.length > 0 && `The picture already shows work from ${ahead.length === 1 ? `step ${ahead[0]}` : 'later steps'}.`,
    ];
    told.add(guess);
    const caveat = texts.filter(Boolean).join(' ');
    return caveat === '' ? step : { ...step, caveat };
  });
}

/** When an act first changes the tile of a pod or the state of a node. Infinite if it never does. */
export function firstShownUs({ span, writes, atUs }: Act): Micros {
  if (span.object.startsWith('pods/') && (span.kind === 'sync' || span.kind === 'runtime') && atUs !== undefined) return atUs;
  const shown = writes.find(({ object, verb }) =>
    object.startsWith('pods/') ? verb !== 'update' || span.kind === 'decide' : object.startsWith('nodes/') && span.did.startsWith('marked'),
  );
  return shown?.commit.endUs ?? Infinity;
}

function assumedEnding(last: StepDraft, steps: readonly StepDraft[]): string | undefined {
  const isHappy = !last.isFailed && last.name !== 'Waiting';
  return isHappy && steps.some(({ isAssumed }) => isAssumed) ? 'The simulation only assumes that the app works.' : undefined;
}
