// Words the judge's verdict on the objects of an action as its last step.
import type { Pod } from '../../../api/core/pod/types.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import type { Micros } from '../../../base/sim/sim.ts';
import { counted, upperFirst } from '../../../base/text/phrases.ts';
import type { Actor, EvidenceCell, Phrase } from '../../../pictures/flow-types.ts';
import { objectTexts } from '../../view-model/object-texts.ts';
import type { ShortAnswer, Why } from '../../judge/why-types.ts';
import { sentence } from '../../judge/words.ts';
import { workloadCounts } from '../../view-model/workload-counts.ts';
import type { StepDraft } from '../step-rule.ts';
import type { FlowSource } from '../flow-source.ts';
import type { SpanTree } from '../span-tree.ts';
import { cell, nameOf, say, shortNames, strong, titleOf } from '../wording.ts';
import type { Change, StepChange } from '../changes/change.ts';
import { readsAlike } from '../../../base/sim/decision.ts';
import { type Ending, goneSentence, refusalSentence } from './plain-ending.ts';

export interface Judged {
  readonly object: string;
  readonly stored: KubeObject;
  readonly atUs: Micros;
  /** Undefined if a task hides causes from the learner. */
  readonly why: Why | undefined;
  /** It had this verdict before the action. */
  readonly isOld?: true;
  /** Its verdict is old, and the action has only touched it among others. */
  readonly isAside?: boolean;
}

const HOLDERS = new Map([
  ['Node', 'Ready'],
  ['Namespace', 'Active'],
]);
const MAX_CELLS = 3;
/** Controllers have written the status of their objects this long after the last step. */
const STATUS_US = 1_500_000;

export function verdictOn(
  tree: SpanTree,
  steps: readonly StepDraft[],
  all: readonly [Judged, ...Judged[]],
  changes: readonly Change[],
): Ending {
  const [worst, ...others] = all;
  const { source } = tree;
  const { object, why } = worst;
  const refusal = refusalSentence(tree, steps);
  const isIncomplete = refusal.length > 0;
  const isStuck = why?.verdict === 'broken';
  const parts = [isIncomplete ? refusal : goneSentence(tree), sentenceOn(source, worst)];
  const reasons = why?.isProblem && why.short ? reasonCells(why, why.short, isStuck) : [];
  const remarkable =
    why === undefined ? all : others.filter((each) => each.why?.verdict !== 'works' || each.why.hasRisk);
  const shown = remarkable.slice(0, MAX_CELLS - reasons.length);
  const cells = [
    ...reasons,
    ...shown.map((each) => stateCell(source, each)),
    ...changes.flatMap((change) => countCells(change)),
  ];
  const change = problemOf(source, worst);
  const rest = others.filter((each) => !shown.includes(each));
  const failing = rest.filter((each) => each.why?.verdict === 'broken').length;
  const caveat = caveatOn(why, steps);
  return {
    span: tree.workOn(object).at(-1)?.id ?? steps.at(-1)?.span ?? 0,
    atUs: why?.isProblem ? worst.atUs : reachedUs(source, worst, Math.max(...steps.map(({ atUs }) => atUs))),
    actors: [actorFor(worst)],
    name: isStuck ? 'Stuck' : why?.verdict === 'waiting' ? 'Waiting' : 'Result',
    sentence: parts.filter(({ length }) => length > 0).reduce((text, part) => say`${text} ${part}`),
    evidence: { cells: cells.slice(0, MAX_CELLS) },
    ...(change && { change }),
    note: failing > 0 ? `${counted(failing, 'more object')} ${failing === 1 ? 'has' : 'have'} a problem.` : undefined,
    objects: all.map((each) => each.object),
    ...((isStuck || isIncomplete) && { isFailed: true }),
    ...(caveat && { caveat }),
  };
}

/** Undefined if the headline needs no verdict. */
function problemOf(source: FlowSource, worst: Judged): StepChange | undefined {
  const { why, isOld, isAside } = worst;
  if (why?.verdict !== 'broken' && why?.verdict !== 'waiting') return undefined;
  const type = why.verdict === 'broken' ? 'stuck' : why.standing === 'idle' ? 'idle' : 'waiting';
  if (isOld && type === 'idle') return undefined;
  const told = say`${isOld && !isAside && type === 'stuck' ? 'As before, ' : ''}${sentenceOn(source, worst)}`;
  return { about: 'health', type, weight: 'main', sentence: told };
}

function countCells({ about, objects, before, after }: Change): readonly EvidenceCell[] {
  if (before === undefined || after === undefined) return [];
  const whose = objects.length === 1 ? nameOf(objects[0] ?? '') : counted(objects.length, 'workload');
  return [
    cell(`${about === 'pods' ? 'Pods' : 'Endpoints'} of ${whose}`, say`${before} before, ${strong(String(after))} now`),
  ];
}

function sentenceOn(source: FlowSource, { object, stored, why, isOld }: Judged): Phrase {
  const title = strong(upperFirst(titleOf(object, source.catalog)));
  if (why === undefined) return say`This is the state of ${title} afterwards.`;
  const outcome = why.outcome === undefined ? '' : ` ${why.outcome}`;
  if (why.short !== undefined)
    return say`${title}${shortNames(`${outcome ? '' : ` ${why.short.ownState}`}: ${sentence(reasonOf(why, why.short))}`)}${outcome}`;
  // The judge lists what these hold, which has nothing to do with the action.
  const state =
    why.verdict === 'works' && !why.hasRisk && !stored.metadata.deletionTimestamp && HOLDERS.get(stored.kind);
  if (state) return say`${title} is ${state}.`;
  if (isOld && why.hasRisk && readyClause(stored))
    return say`${title} ${readyClause(stored)}it has an older risk. ${shortNames(why.text)}`;
  return why.verdict === 'assumed' && !why.hasRisk
    ? say`${title} ${readyClause(stored)}is only assumed to work.`
    : say`${shortNames(why.text)}${outcome}`;
}

function readyClause(stored: KubeObject): string {
  if (stored.apiVersion !== 'apps/v1' || stored.kind === 'ControllerRevision') return '';
  const { ready, wanted } = workloadCounts(stored);
  return wanted === 0 ? '' : `has ${ready} of ${counted(wanted, 'pod')} ready, but `;
}

/** The cause if the judge is sure of it. Without one, a program's last output says more than its exit code. */
function reasonOf({ cause: found }: Why, { root, cause, symptom, headline }: ShortAnswer): string {
  if (found?.origin !== 'program' && root === undefined) return headline;
  return root ?? (cause === undefined ? symptom : `${headline}, probably because ${cause}`);
}

/** Only what the sentence leaves out. */
function reasonCells(why: Why, short: ShortAnswer, isStuck: boolean): readonly EvidenceCell[] {
  const { symptom, cause, root, because } = short;
  const reason = reasonOf(why, short);
  const hasFurtherCause =
    cause !== undefined && (root === undefined ? why.cause?.origin !== 'program' : !readsAlike(cause, root));
  const isTold = readsAlike(symptom, reason) || readsAlike(because, reason);
  return [
    ...(isTold ? [] : [cell('Observed', shortNames(symptom), isStuck ? 'failed' : undefined)]),
    ...(hasFurtherCause ? [cell('Cause', shortNames(cause))] : []),
  ];
}

function stateCell(source: FlowSource, { object, stored, why }: Judged): EvidenceCell {
  const state = why === undefined ? objectTexts(stored).state : (why.short?.ownState ?? plainState(why));
  return cell(
    upperFirst(titleOf(object, source.catalog)),
    shortNames(state),
    why?.verdict === 'broken' ? 'failed' : undefined,
  );
}

function plainState({ isProblem, hasRisk }: Why): string {
  return isProblem ? 'has a problem' : hasRisk ? 'has a risk' : 'assumed to work';
}

function caveatOn(why: Why | undefined, steps: readonly StepDraft[]): string | undefined {
  if (why?.short?.limit) return 'This may be a limit of the simulation, so a real cluster can differ.';
  if (why?.isProblem) return undefined;
  if (steps.some(({ isAssumed }) => isAssumed)) return 'The simulation only assumes that the app works.';
  const assumed = why?.assumptions?.find(({ isStated }) => !isStated || !(why.short ?? why.hasRisk));
  return assumed && shortNames(assumed.text);
}

/** The replay does not jump ahead for a result that has not changed since the last step. */
function reachedUs(source: FlowSource, { object, stored, atUs }: Judged, lastUs: Micros): Micros {
  const isReached = (timeUs: Micros): boolean =>
    source.objectAt(object, timeUs)?.metadata.resourceVersion === stored.metadata.resourceVersion;
  return [lastUs, lastUs + STATUS_US].find((timeUs) => timeUs <= atUs && isReached(timeUs)) ?? atUs;
}

/** No component is at fault for an Ingress without a class, or a Service with a wrong selector. */
function actorFor({ object, stored, why }: Judged): Actor {
  if (!why?.isProblem) return { part: 'you' };
  if (stored.kind === 'Pod') {
    const machine = (stored as Pod).spec.nodeName;
    return machine ? { part: 'pod', pod: object, machine } : { part: 'scheduler' };
  }
  return {
    part:
      /^(?:apps|batch|autoscaling)\//.test(stored.apiVersion) || why.cause?.name === 'component-down'
        ? 'controllers'
        : 'you',
  };
}
