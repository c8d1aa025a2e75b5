// Turns what the runs of the new version have found, and the run of the previous version has not, into effects.
import { deepEqual } from '../../../api/shared/object/equal-and-clone.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { reworded, safe } from '../../../base/text/repair-harm.ts';
import type { Ruled } from '../../../explain/judge/settled/ruling.ts';
import { isDone } from '../../../explain/judge/settled/workload-state.ts';
import { objectsBehind } from '../../../manifests/application/links/objects-behind.ts';
import { nameKey, titleOf } from '../../../manifests/application/object-names.ts';
import type { MadeUpValue } from '../../../manifests/project/values/made-up-uses.ts';
import type { Reason } from '../change-types.ts';
import {
  addedTroubles,
  followsFromChange,
  isFailing,
  mistakesIn,
  rulingBehind,
  type Trouble,
} from '../watch/comparison.ts';
import { isAltered } from '../watch/object-changes.ts';
import type { Finding, Observed } from '../watch/observed.ts';
import type { Restarted } from '../watch/restart.ts';
import { idOf, type Snapshot } from '../watch/snapshot.ts';
import { titlesOf } from '../watch/words.ts';
import { deletedTargetOf, failureOf } from './failures.ts';

type Moment = 'now' | 'restart' | 'next run';

/** The id of the question about the values that charts require. */
const MADE_UP_FOR_CHARTS = 'made-up value';
const DELAYS: Readonly<Record<Moment, string>> = {
  now: '',
  restart: ' This shows only when its pods restart.',
  'next run': ' This shows at its next run.',
};

export function newTroubles(observed: Observed, restarted: Restarted): readonly Finding[] {
  const { after, runs } = observed;
  const now = addedTroubles(runs.next, after, observed).filter(
    (each) => !failsOnlyAfterRestart(each, observed, restarted),
  );
  const failed = new Set(now.flatMap(({ type, objects }) => (type === 'failure' ? objects.map(nameKey) : [])));
  const later = addedTroubles(restarted.run, restarted, observed).filter((each) =>
    isOwnFailure(each, restarted, failed),
  );
  return [
    ...now.map((each) => findingOf(each, momentOf(each, observed), after, observed)),
    ...later.map((each) => laterFindingOf(each, restarted, observed)),
  ];
}

/** The judge foresees some failures while the old pods still work. The restart then shows them. */
function failsOnlyAfterRestart(trouble: Trouble, { changes }: Observed, restarted: Snapshot): boolean {
  const later = rulingBehind(trouble, restarted);
  if (later === undefined || !isFailing(later)) return false;
  // A running container keeps the file of its subPath.
  if (trouble.name === 'sub-path-not-a-key') return !isAltered(changes.get(idOf(later.object)));
  return !isDone(later.object);
}

/** It doesn't just follow from a failure that was there before the restart. */
function isOwnFailure(trouble: Trouble, restarted: Snapshot, failed: ReadonlySet<string>): boolean {
  const ruled = rulingBehind(trouble, restarted);
  if (ruled === undefined) return false;
  return (
    ruled.ruling.mistake !== undefined ||
    !objectsBehind(ruled.object, restarted.model).some((each) => failed.has(idOf(each)))
  );
}

function momentOf({ objects: [object] }: Trouble, { before, changes }: Observed): Moment {
  if (object === undefined) return 'now';
  if (object.kind === 'CronJob') return 'next run';
  // The user's nodes still have an image that cannot be pulled here, so its old pods run.
  const runsOnlyThere = before.rulings.get(nameKey(object))?.why.cause?.name === 'image-not-pulled';
  return runsOnlyThere && !isAltered(changes.get(nameKey(object))) ? 'restart' : 'now';
}

function laterFindingOf(trouble: Trouble, restarted: Snapshot, observed: Observed): Finding {
  const finding = findingOf(
    trouble,
    trouble.objects[0]?.kind === 'CronJob' ? 'next run' : 'restart',
    restarted,
    observed,
  );
  const ruled = rulingBehind(trouble, restarted);
  if (ruled !== undefined && followsFromChange(ruled, observed)) return finding;
  return { ...finding, kind: 'may-fail', fails: false, isQuestion: false };
}

function findingOf(trouble: Trouble, moment: Moment, snapshot: Snapshot, observed: Observed): Finding {
  const { type, objects } = trouble;
  const ruled = rulingBehind(trouble, snapshot);
  const words =
    ruled !== undefined && isFailing(ruled) && !isFurtherMistake(trouble, ruled, observed)
      ? ofRuling(trouble, ruled, observed)
      : ofRun(trouble, ruled, observed);
  const finding = { ...words, others: objects.slice(1), subjects: objects, timeUs: snapshot.timeUs };
  const isObstacle = type === 'unclear-failure' || type === 'pending';
  // A question with a name of its own can be accepted by that name.
  if (isObstacle && trouble.name === 'outside-simulation') return { ...finding, kind: 'not-judged' };
  const madeUp = type === 'made-up-value' ? madeUpValueOf(trouble, observed) : undefined;
  if (madeUp !== undefined)
    return { ...finding, kind: 'not-judged', text: `${trouble.text} ${trouble.advice}.`, madeUp };
  if (type !== 'failure') return { ...finding, kind: 'may-fail' };
  return {
    ...finding,
    kind: moment === 'now' ? 'fails-now' : 'fails-at-restart',
    text: words.text + DELAYS[moment],
    fails: true,
  };
}

/**
 * A cluster that is already running needs other advice than a first installation, so this takes the judge's own words.
 */
function ofRuling(trouble: Trouble, ruled: Ruled, observed: Observed): Omit<Finding, 'kind'> {
  const failure = failureOf(ruled, observed);
  const alike = trouble.objects.slice(1).filter(({ kind }) => kind === ruled.object.kind);
  const more = alike.length === 0 ? '' : ` This also affects ${titlesOf(alike)}.`;
  const isSure = trouble.type === 'failure' || deletedTargetOf(ruled, observed) !== undefined;
  return { ...failure, text: (isSure ? failure.text : trouble.text) + more, provenText: failure.text + more };
}

/**
 * A certain warning that the judge's cause doesn't name. It outlasts a repair of that cause: with a disk that two nodes
 * can mount, a second database would start, but still use the same data folder.
 */
function isFurtherMistake({ name }: Trouble, { object, ruling }: Ruled, { after, next }: Observed): boolean {
  const isSure = mistakesIn(after, next, object).some((each) => each.name === name && each.outcome === 'fails');
  return isSure && ruling.mistake === undefined;
}

function ofRun(trouble: Trouble, ruled: Ruled | undefined, observed: Observed): Omit<Finding, 'kind'> {
  const { name, text, advice, places } = trouble;
  const object = objectOf(trouble, observed);
  const reason = trouble.id === MADE_UP_FOR_CHARTS ? 'value-required' : (name as Reason);
  const words = { reason, object, text, advice: safe(advice), lines: places };
  const mistake = object && mistakesIn(observed.after, observed.next, object).find((each) => each.name === name);
  if (object === undefined || mistake === undefined)
    return { ...words, isOfRequest: ruled === undefined && isUnnamed(trouble, object) };
  return {
    ...words,
    fields: [mistake.path],
    provenText: `${titleOf(object)} ${mistake.state}: ${mistake.because}.`,
    advice: reworded(mistake.repair, advice),
  };
}

/** Undefined if nothing has failed through the value. */
function madeUpValueOf({ objects }: Trouble, { runs }: Observed): MadeUpValue | undefined {
  return runs.next.causes.find((cause) => cause.madeUp !== undefined && deepEqual(cause.objects, objects))?.madeUp;
}

function isUnnamed({ name, type }: Trouble, object: KubeObject | undefined): boolean {
  const isNameless = name === 'broken' || name === 'outside-simulation';
  return isNameless && type !== 'made-up-value' && object !== undefined && object.kind !== 'CronJob';
}

function objectOf({ objects: [name] }: Trouble, { changes }: Observed): KubeObject | undefined {
  const change = name && changes.get(nameKey(name));
  return change?.after ?? change?.next;
}
