// Collects the problems of the Application picture: those of the verdicts, workloads that fail, calls that a policy drops,
// and entrances that stay closed.
import type { KubeObject } from '../../api/shared/object/object.ts';
import { parseDateMs } from '../../base/sim/parse-date.ts';
import type { Micros } from '../../base/sim/sim.ts';
import type { Application } from '../../clients/application/application.ts';
import type { Failure } from '../../clients/application/diagram/problems.ts';
import type { Sketch } from '../../clients/application/diagram/sketch.ts';
import { droppedSeenCalls } from '../../clients/application/hazards/network/blocked-call.ts';
import type { Mistake } from '../../clients/application/model-types.ts';
import { workloadOf } from '../../clients/application/workload.ts';
import { lineKey } from '../../clients/drawing/line-key.ts';
import { closedEntrance } from '../view/closed-entrance.ts';
import type { ProblemRow, Verdicts } from '../view/picture-types.ts';
import type { RunningWorkload } from '../view/running-workloads.ts';
import { withCauses } from '../view/shared-causes.ts';
import { OBSERVED, problemKey } from '../view/verdict-rows.ts';
import { crashLine } from '../view/why/container-end.ts';
import type { WhySource } from '../view/why/question.ts';
import { whyOf } from '../view/why/why.ts';
import { quoted, sentence } from '../view/why/words.ts';
import { failureOf, type WorkloadFailure } from '../view/workload-failure.ts';
import { SETTLE_US } from './observe-verdicts.ts';
import { createWhySource, type WhyParts } from './why-source.ts';

export interface FoundProblems {
  readonly problems: readonly (Mistake | Failure)[];
  /** Time alone may add or end a problem. */
  readonly dependsOnTime: boolean;
}

export interface ProblemSources {
  readonly parts: WhyParts;
  readonly sketch: Sketch;
  readonly verdicts: Verdicts;
  readonly running: (key: string) => RunningWorkload;
  /** The problems of the last time. They have lasted already. */
  readonly earlier: FoundProblems['problems'];
}

/** Simplified: further failing workloads get Kubernetes' own reason instead of an answer of "why?". */
const MAX_ASKED = 20;
/** A cloud or a Gateway's controller gets this long to open an entrance. */
const OPENING_MS = 30_000;

export function diagramProblems(sources: ProblemSources, timeUs: Micros | undefined): FoundProblems {
  const { parts, sketch, verdicts, running } = sources;
  const { application } = sketch;
  const source = createWhySource(parts, timeUs);
  const dropped = droppedCalls(sources, timeUs);
  const settled = verdicts.problems.flatMap((row) => (row.isNew ? [] : (ofRow(row, sketch) ?? [])));
  const problems = [...settled, ...dropped.problems, ...refusingPorts(sources)];
  const before = new Map(sources.earlier.map((each) => [sketch.keyOf(each.object), each]));
  // A mistake that is still new will explain a failure, but it must not hide a problem that is shown already.
  const explained = new Set(verdicts.problems.flatMap(({ object, isNew }) => (isNew && before.has(object) ? [] : [object])));
  let { dependsOnTime } = dropped;
  let asked = 0;
  for (const [key, object] of sketch.objects) {
    if (workloadOf(object) === undefined || explained.has(key) || object.metadata.deletionTimestamp !== undefined) continue;
    const failure = failureOf(object, running(key), source.dateMs);
    dependsOnTime ||= failure === 'undecided' || failure?.reason === 'CrashLoopBackOff';
    // A new pod with the same template is no repair.
    const lasting = failure === 'undecided' ? before.get(key) : undefined;
    if (lasting?.name === OBSERVED && lasting.object.metadata.generation === object.metadata.generation) problems.push(lasting);
    if (failure === undefined || failure === 'undecided') continue;
    const needed = application.linksOf(object).flatMap(({ role, targets }) => (role === 'needs' ? targets : []));
    // The problem of its claim or Secret is the cause, and has the cross.
    if (needed.some((each) => explained.has(sketch.keyOf(each)))) continue;
    const found = asked++ < MAX_ASKED ? answered(object, failure, source, application) : unanswered(object, failure);
    if (found !== undefined) problems.push(found);
  }
  const closed = closedEntrances(sketch, source, new Set([...explained, ...problems.map(({ object }) => sketch.keyOf(object))]));
  return { problems: [...withCauses([...new Set(problems)]), ...closed.problems], dependsOnTime: dependsOnTime || closed.dependsOnTime };
}

/** A port that an unknown image does not declare is a problem from the first failed call until its repair. */
function refusingPorts({ sketch, earlier }: ProblemSources): readonly Mistake[] {
  const { application } = sketch;
  const isUndeclared = ({ name }: Mistake | Failure): boolean => name === 'port-not-declared';
  const called = application.around.calls.flatMap(({ to, hasFailed }) => (hasFailed ? application.around.named(to) : []));
  const known = earlier.filter(isUndeclared).flatMap(({ object }) => sketch.objects.get(sketch.keyOf(object)) ?? []);
  return [...new Set([...called, ...known])].flatMap((service) => application.mistakesOf(service).filter(isUndeclared));
}

function closedEntrances(sketch: Sketch, source: WhySource, explained: ReadonlySet<string>): FoundProblems {
  const troubled = new Set([...explained].map((key) => sketch.cardOf(key)));
  const closed = [...sketch.objects].flatMap(([key, object]) => {
    const title = closedEntrance(object);
    // A Gateway says itself what its proxy lacks.
    const isProxy = sketch.cards.get(sketch.hosts.get(key) ?? '')?.role === 'route';
    return title === undefined || isProxy || troubled.has(sketch.cardOf(key)) ? [] : [{ object, title }];
  });
  const late = closed.filter(({ object }) => source.dateMs - parseDateMs(object.metadata.creationTimestamp) >= OPENING_MS);
  const problems = late.slice(0, MAX_ASKED).flatMap(({ object, title }): Failure[] => {
    const { isProblem, text, because, next } = whyOf(source, object);
    const found = { object, path: ['spec'], state: 'is closed', because, sentence: text, repair: { text: next }, note: { title } };
    return isProblem ? [{ name: OBSERVED, isAtEntrance: true, ...found }] : [];
  });
  return { problems, dependsOnTime: late.length < closed.length };
}

/** Undefined if the model is newer than the row, and the mistake is repaired. */
function ofRow(row: ProblemRow, sketch: Sketch): Mistake | Failure | undefined {
  const object = sketch.objects.get(row.object);
  if (object === undefined) return undefined;
  const mistakes = sketch.application.mistakesOf(object);
  if (row.mistake !== OBSERVED) return mistakes.find(({ name, path }) => problemKey({ ...row, mistake: name, path }) === problemKey(row));
  const { path, state, because, repair } = row;
  const note = { title: `It ${state}.` };
  return confirmed(mistakes, because, repair) ?? { name: OBSERVED, object, path, state, because, repair: { text: repair }, note };
}

/** The mistake that might fail, and whose cause or repair the answer of "why?" gives. */
function confirmed(mistakes: readonly Mistake[], cause: string, next: string): Mistake | undefined {
  return mistakes.find(({ because, repair }) => cause.includes(because) || sentence(next) === sentence(repair.text));
}

function answered(
  object: KubeObject,
  failure: WorkloadFailure,
  source: WhySource,
  application: Application,
): Mistake | Failure | undefined {
  const own = whyOf(source, object);
  // Between two crashes, the workload has all its pods.
  const why = own.isProblem || failure.pod === undefined ? own : whyOf(source, failure.pod);
  if (!why.isProblem) return undefined;
  const mistakes = application.mistakesOf(object);
  // A mistake about the same value may know what was meant.
  const near = mistakes.find(({ path }) => path.join() === failure.path.join() && path.at(-1) === 'image')?.note?.near;
  const { pod, crash } = failure;
  const said = pod && crash ? crashLine(pod, crash.container, crash.end, source) : '';
  const note = { ...failure.note, ...(near && { near }), ...(said !== '' && { log: quoted(said) }) };
  const found = { ...unanswered(object, failure), note, because: why.because, sentence: why.text, repair: { text: why.next } };
  return confirmed(mistakes, why.because, why.next) ?? found;
}

function unanswered(object: KubeObject, { path, note, reason }: WorkloadFailure): Failure {
  return { name: OBSERVED, object, path, note, state: 'fails', because: `Kubernetes reports ${reason}`, repair: { text: '' } };
}

/** Policies arrive one after the other, so a dropped call counts when it has lasted, as a broken link does. */
function droppedCalls({ parts, sketch, earlier }: ProblemSources, timeUs: Micros | undefined): FoundProblems {
  if (sketch.application.around.ofKind('NetworkPolicy').length === 0) return { problems: [], dependsOnTime: false };
  const isDrop = ({ name }: Mistake | Failure): boolean => name === 'policy-blocks-call' || name === 'egress-blocks-dns';
  const idOf = ({ name, object, other }: Mistake | Failure): string => `${name} ${object.metadata.uid} ${other?.metadata.uid}`;
  const cardOf = (object: KubeObject): string => sketch.cardOf(sketch.keyOf(object)) ?? '';
  // A call that is too doubtful for a line gets no cross.
  const isDrawn = ({ name, object, other }: Mistake): boolean =>
    name !== 'policy-blocks-call' || other === undefined || sketch.lines.has(lineKey(cardOf(object), cardOf(other)));
  const all = [...sketch.objects.values()]
    .filter((object) => sketch.cards.has(sketch.keyOf(object)) || object.kind === 'NetworkPolicy')
    .flatMap((object) => sketch.application.mistakesOf(object).filter((mistake) => isDrop(mistake) && isDrawn(mistake)));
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
