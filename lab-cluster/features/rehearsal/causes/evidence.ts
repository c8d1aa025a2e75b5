// Reads what several causes and repairs need: hooks, budgets, events, and the mistakes that the model knows.
import type { Container } from '../../../api/core/pod/spec/container.ts';
import type { LabelSelector } from '../../../api/shared/selectors/label-selector.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { valueAt } from '../../../api/shared/schema/field-path.ts';
import { matchesSelector } from '../../../api/shared/selectors/selector.ts';
import type { Mistake } from '../../../clients/application/model-types.ts';
import { type Workload, workloadOf } from '../../../clients/application/workload.ts';
import { isCausedBy, isSameMistake, mistakeIdentityOf } from '../../../cluster/view/why/cause.ts';
import type { Run } from '../run/run.ts';
import { lastingStatuses } from '../run/workloads.ts';
import type { Explanation } from './cause.ts';

const NEEDS_UPDATE: readonly Mistake['name'][] = ['disk-blocks-update', 'no-room-for-update', 'release-label-is-immutable'];

/** Undefined if the container has no preStop hook that sleeps. */
export function preStopSeconds({ lifecycle }: Container): number | undefined {
  const [, written] = /\bsleep (\d+(?:\.\d+)?)/.exec(lifecycle?.preStop?.exec?.command?.join(' ') ?? '') ?? [];
  return lifecycle?.preStop?.sleep?.seconds ?? (written === undefined ? undefined : Number(written));
}

export function budgetsOf({ store }: Run, { object, labels }: Workload): readonly KubeObject[] {
  const selects = (budget: KubeObject): boolean =>
    matchesSelector(valueAt(budget, ['spec', 'selector']) as LabelSelector | undefined, labels);
  return store
    .listAt('poddisruptionbudgets')
    .filter((budget) => budget.metadata.namespace === object.metadata.namespace && selects(budget));
}

/** The field that limits evictions, and its words: `minAvailable: 2`. */
export function limitOf(budget: KubeObject): { readonly field: readonly string[]; readonly text: string } {
  const name = valueAt(budget, ['spec', 'minAvailable']) === undefined ? 'maxUnavailable' : 'minAvailable';
  const value = valueAt(budget, ['spec', name]) as number | string | undefined;
  return { field: ['spec', name], text: value === undefined ? 'no limit' : `${name}: ${value}` };
}

/** The messages of the events about these objects. */
export function eventsOf({ store }: Run, objects: readonly KubeObject[], reason: string): readonly string[] {
  const uids = new Set<unknown>(objects.map(({ metadata }) => metadata.uid));
  const events = store
    .listAt('events')
    .filter((event) => valueAt(event, ['reason']) === reason && uids.has(valueAt(event, ['involvedObject', 'uid'])));
  return events.map((event) => String(valueAt(event, ['message'])));
}

/** The mistakes of the object, and of the claims that its pods need. Certain ones come first. */
export function mistakesOf({ application }: Run, object: KubeObject): readonly Mistake[] {
  const needed = application.linksOf(object).flatMap(({ role, targets }) => (role === 'needs' && workloadOf(object) ? targets : []));
  const all = [object, ...needed].flatMap((each) => application.mistakesOf(each));
  return all.toSorted((a, b) => Number(b.outcome === 'fails') - Number(a.outcome === 'fails'));
}

/** The mistake that `why` has found in the state of the cluster. */
export function shownMistake(run: Run, object: KubeObject): Mistake | undefined {
  const why = run.cluster.why(run.keyOf(object));
  const isRemarked = (mistake: Mistake): boolean => (why?.remarked ?? []).some((each) => isSameMistake(each, mistakeIdentityOf(mistake)));
  const mistakes = mistakesOf(run, object).filter((mistake) => fitsState(run, object, mistake));
  return (
    mistakes.find((mistake) => isCausedBy(why?.cause, mistake) || isRemarked(mistake)) ??
    mistakes.find(({ outcome }) => outcome === 'fails')
  );
}

/** `why` also remarks on risks for later. They explain neither a crash nor a failure outside the event that they need. */
function fitsState(run: Run, object: KubeObject, { name, outcome }: Mistake): boolean {
  if (name === 'data-outside-volume') return outcome === 'fails';
  if (outcome !== 'can-hang') return true;
  if (NEEDS_UPDATE.includes(name) && run.disturbance !== 'update') return false;
  const pods = run.podsOf({ object });
  return pods.length === 0 || !pods.every((pod) => lastingStatuses(pod).some(({ restartCount }) => restartCount > 0));
}

export function fromMistake(mistake: Mistake): Explanation {
  return { mistake, object: mistake.object, field: mistake.path, because: mistake.because, advice: mistake.repair.text };
}
