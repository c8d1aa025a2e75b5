// Reads what several causes and repairs need: hooks, budgets, events, and the mistakes that the model knows.
import type { Container } from '../../../api/core/pod/spec/container.ts';
import type { LabelSelector } from '../../../api/shared/selectors/label-selector.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { valueAt } from '../../../api/shared/schema/field-path.ts';
import { matchesSelector } from '../../../api/shared/selectors/selector.ts';
import type { Mistake } from '../../../manifests/application/model-types.ts';
import { type Workload, workloadOf } from '../../../manifests/application/workload.ts';
import type { RehearsalRun } from '../run/rehearsal-run.ts';
import { defineWording, type Explanation } from './cause.ts';
import type { Failure } from '../../runner/answers.ts';
import type { Ruled } from '../../../explain/judge/settled/ruling.ts';
import { adviceForFiles, type Why } from '../../../explain/judge/why-types.ts';
import { NO_ADVICE, reworded, safe } from '../../../base/text/repair-harm.ts';

/** An explanation that several causes can have. */
type Reason = Omit<Explanation, 'cause'>;

const words = defineWording({
  answer: ({ why }: { why: Why }) => ({
    because: why.because || why.short?.because || why.text,
    advice: why.repair !== undefined && why.repair.forFiles === undefined ? why.repair : safe(adviceForFiles(why)),
  }),
  failure: ({ failure }: { failure: Failure }) => {
    const { advice = NO_ADVICE } = failure.cause;
    return { because: failure.because, advice: reworded(advice, advice.forFiles ?? advice.text) };
  },
  mistake: ({ mistake }: { mistake: Mistake }) => ({ because: mistake.because, advice: mistake.repair }),
});

/** Undefined if the container has no preStop hook that sleeps. */
export function preStopSeconds({ lifecycle }: Container): number | undefined {
  const [, written] = /\bsleep (\d+(?:\.\d+)?)/.exec(lifecycle?.preStop?.exec?.command?.join(' ') ?? '') ?? [];
  return lifecycle?.preStop?.sleep?.seconds ?? (written === undefined ? undefined : Number(written));
}

export function budgetsOf({ store }: RehearsalRun, { object, labels }: Workload): readonly KubeObject[] {
  const selects = (budget: KubeObject): boolean =>
    matchesSelector(valueAt(budget, ['spec', 'selector']) as LabelSelector | undefined, labels);
  return store
    .listAt('poddisruptionbudgets')
    .filter((budget) => budget.metadata.namespace === object.metadata.namespace && selects(budget));
}

/** The messages of the events about these objects. */
export function eventsOf({ store }: RehearsalRun, objects: readonly KubeObject[], reason: string): readonly string[] {
  const uids = new Set<unknown>(objects.map(({ metadata }) => metadata.uid));
  const events = store
    .listAt('events')
    .filter((event) => valueAt(event, ['reason']) === reason && uids.has(valueAt(event, ['involvedObject', 'uid'])));
  return events.map((event) => String(valueAt(event, ['message'])));
}

/**
 * The same for these pods and the other pods of their owners, except those that the run has made hang. An evicted pod
 * is gone, so only its generated name tells its owner.
 */
export function eventsOfReplicas(
  { store, hungPods }: RehearsalRun,
  pods: readonly KubeObject[],
  reason: string,
): readonly string[] {
  const uids = new Set<unknown>(pods.map(({ metadata }) => metadata.uid));
  const prefixes = new Set(pods.map(({ metadata }) => `${metadata.namespace}/${metadata.generateName}`));
  const isWanted = (event: KubeObject): boolean => {
    const uid = valueAt(event, ['involvedObject', 'uid']);
    const prefix = String(valueAt(event, ['involvedObject', 'name'])).replace(/[^-]+$/, '');
    return !hungPods.has(uid) && (uids.has(uid) || prefixes.has(`${event.metadata.namespace}/${prefix}`));
  };
  const events = store.listAt('events').filter((event) => valueAt(event, ['reason']) === reason && isWanted(event));
  return events.map((event) => String(valueAt(event, ['message'])));
}

/** The mistakes of the object, and of the claims that its pods need. Certain ones come first. */
export function mistakesOf({ application }: RehearsalRun, object: KubeObject): readonly Mistake[] {
  const needed = application
    .linksOf(object)
    .flatMap(({ role, targets }) => (role === 'needs' && workloadOf(object) ? targets : []));
  const all = [object, ...needed].flatMap((each) => application.mistakesOf(each));
  return all.toSorted((a, b) => Number(b.outcome === 'fails') - Number(a.outcome === 'fails'));
}

/** The answer is about the object or one of its pods. */
export function fromAnswer(object: KubeObject, { why, ruling: { mistake } }: Ruled): Reason {
  if (mistake !== undefined) return fromMistake(mistake);
  const field = why.place?.object.uid === object.metadata.uid ? why.place.path : [];
  return { object, field, ...words.answer({ why }) };
}

export function fromMistake(mistake: Mistake): Reason {
  return { mistake, object: mistake.object, field: mistake.path, ...words.mistake({ mistake }) };
}

export function fromFailure(failure: Failure): Reason {
  return { object: failure.place.object, field: failure.place.path, ...words.failure({ failure }) };
}
