// Places the problems of the verdicts in the Application picture, and adds a cross to each call that a policy or a
// closed port stops.
import type { KubeObject } from '../../api/shared/object/object.ts';
import type { ObservedName } from '../../base/causes/catalogue.ts';
import type { Micros } from '../../base/sim/sim.ts';
import { reworded } from '../../base/text/repair-harm.ts';
import type { Failure } from '../../manifests/application/diagram/problems.ts';
import type { Sketch } from '../../manifests/application/diagram/sketch.ts';
import { droppedSeenCalls } from '../../manifests/application/hazards/network/blocked-call.ts';
import type { Mistake } from '../../manifests/application/model-types.ts';
import { workloadOf } from '../../manifests/application/workload.ts';
import { lineKey } from '../../pictures/line-key.ts';
import type { ProblemRow, Verdicts } from '../../explain/view-model/picture-types.ts';
import { OBSERVED } from '../../explain/view-model/problem-rows.ts';
import { problemKey } from '../../explain/view-model/verdict-rows.ts';
import { chainOf } from '../../explain/judge/cause.ts';
import { SETTLE_US } from './observe-verdicts.ts';
import type { WhyParts } from './why-source.ts';

export interface FoundProblems {
  readonly problems: readonly (Mistake | Failure)[];
  /** Those that stand for no root cause. */
  readonly uncounted?: ReadonlySet<Mistake | Failure>;
  /** Time alone may add or end a problem. */
  readonly dependsOnTime: boolean;
}

export interface ProblemSources {
  readonly parts: WhyParts;
  readonly sketch: Sketch;
  readonly verdicts: Verdicts;
  /** The problems of the last time. They have lasted already. */
  readonly earlier: FoundProblems['problems'];
}

const AT_ENTRANCE: ReadonlySet<ObservedName> = new Set(['no-load-balancer', 'gateway-invalid', 'route-rejected']);

export function diagramProblems(sources: ProblemSources, timeUs: Micros | undefined): FoundProblems {
  const { sketch, verdicts } = sources;
  const dropped = droppedCalls(sources, timeUs);
  const placed = verdicts.problems.flatMap((row) => {
    const found = row.isNew ? undefined : ofRow(row, sketch);
    return found === undefined ? [] : [{ row, found }];
  });
  const roots = new Map(placed.toReversed().map(({ row, found }) => [row.object, found]));
  const counted = new Set<Mistake | Failure>();
  const problems = placed.flatMap(({ row: { follows, cause }, found }): (Mistake | Failure)[] => {
    const isDropped = chainOf(cause).some(({ name }) => name === 'policy-drops-request');
    const drop = isDropped
      ? dropped.problems.find(({ object, other }) => [object, other].includes(found.object))
      : undefined;
    if (follows === undefined) counted.add(found.name === OBSERVED ? (drop ?? found) : found);
    if (found.name !== OBSERVED) return [found];
    if (follows === undefined) return [drop === undefined ? found : { ...found, cause: drop }];
    // The lines show already what a Service or a route leads to.
    return workloadOf(found.object) !== undefined && roots.has(follows)
      ? [{ ...found, cause: roots.get(follows) }]
      : [];
  });
  const all = [...new Set([...problems, ...dropped.problems, ...refusingPorts(sources)])];
  return { ...dropped, problems: all, uncounted: new Set(all.filter((each) => !counted.has(each))) };
}

/** A port that an unknown image does not declare is a problem from the first failed call until its repair. */
function refusingPorts({ sketch, earlier }: ProblemSources): readonly Mistake[] {
  const { application } = sketch;
  const isUndeclared = ({ name }: Mistake | Failure): boolean => name === 'port-not-declared';
  const called = application.around.calls.flatMap(({ to, hasFailed }) =>
    hasFailed ? application.around.named(to) : [],
  );
  const known = earlier.filter(isUndeclared).flatMap(({ object }) => sketch.objects.get(sketch.keyOf(object)) ?? []);
  return [...new Set([...called, ...known])].flatMap((service) => application.mistakesOf(service).filter(isUndeclared));
}

/** Undefined if the model is newer than the row, and the mistake is repaired. */
function ofRow(row: ProblemRow, sketch: Sketch): Mistake | Failure | undefined {
  const object = sketch.objects.get(row.object);
  if (object === undefined || object.kind === 'Node') return undefined;
  const mistakes = sketch.application.mistakesOf(object);
  const { path, state, because, repair, cause, note } = row;
  const mistake = mistakes.find(
    (each) => problemKey({ ...row, mistake: each.name, path: each.path }) === problemKey(row),
  );
  if (mistake !== undefined && row.since?.isOtherSide) return { ...mistake, repair: reworded(mistake.repair, repair) };
  if (mistake !== undefined || note === undefined) return mistake;
  // A mistake about the same value may know what was meant.
  const near = mistakes.find((each) => each.path.join() === path.join() && path.at(-1) === 'image')?.note?.near;
  const found = {
    name: OBSERVED,
    object,
    path,
    state,
    because,
    repair: { text: repair },
    note: { ...note, ...(near && { near }) },
  } as const;
  return cause !== undefined && AT_ENTRANCE.has(cause.name) ? { ...found, isAtEntrance: true } : found;
}

/** Policies arrive one after the other, so a dropped call counts when it has lasted, as a broken link does. */
function droppedCalls({ parts, sketch, earlier }: ProblemSources, timeUs: Micros | undefined): FoundProblems {
  if (sketch.application.around.ofKind('NetworkPolicy').length === 0) return { problems: [], dependsOnTime: false };
  const isDrop = ({ name }: Mistake | Failure): boolean =>
    name === 'policy-blocks-call' || name === 'egress-blocks-dns';
  const idOf = ({ name, object, other }: Mistake | Failure): string =>
    `${name} ${object.metadata.uid} ${other?.metadata.uid}`;
  const cardOf = (object: KubeObject): string => sketch.cardOf(sketch.keyOf(object)) ?? '';
  // A call that is too doubtful for a line gets no cross.
  const isDrawn = ({ name, object, other }: Mistake): boolean =>
    name !== 'policy-blocks-call' || other === undefined || sketch.lines.has(lineKey(cardOf(object), cardOf(other)));
  const all = [...sketch.objects.values()]
    .filter((object) => sketch.cards.has(sketch.keyOf(object)) || object.kind === 'NetworkPolicy')
    .flatMap((object) =>
      sketch.application.mistakesOf(object).filter((mistake) => isDrop(mistake) && isDrawn(mistake)),
    );
  const lasting = new Set(earlier.filter(isDrop).map(idOf));
  const earlierUs = Math.max(0, (timeUs ?? parts.kernel.nowUs) - SETTLE_US);
  const problems = all.filter((mistake) => {
    if (lasting.has(idOf(mistake))) return true;
    const stored = parts.store.objectAt(sketch.keyOf(mistake.object), earlierUs);
    return stored !== undefined && parts.application.at(earlierUs).mistakesOf(stored).map(idOf).includes(idOf(mistake));
  });
  const named = new Set(problems.map(idOf));
  const seen = droppedSeenCalls(sketch.application.around).filter((mistake) => !named.has(idOf(mistake)));
  return { problems: [...problems, ...seen], dependsOnTime: problems.length < all.length };
}
