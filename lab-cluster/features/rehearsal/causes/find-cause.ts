// Finds the cause of a symptom. Special causes come first, and the judge explains the rest.
import type { Ruling } from '../../../explain/judge/settled/ruling.ts';
import { hasFinding } from '../../../explain/judge/why-types.ts';
import { failureOfTraffic, lastRuledOn } from '../../runner/answers.ts';
import type { RehearsalRun } from '../run/rehearsal-run.ts';
import type { Loss, Symptom, SymptomOf } from '../run/symptom.ts';
import { defineWording, type Explanation } from './cause.ts';
import { whyDataIsLost } from './data.ts';
import { fromAnswer, fromFailure } from './evidence.ts';
import { explainGap } from './gaps.ts';
import { whyRequestIsLost } from './lost-requests.ts';
import { whyNotEvicted } from './missing-pods.ts';
import { whyPortIsClosed } from './ports.ts';
import { failedHook, lateNamespace, whyRejected } from './rejections.ts';
import { outsideCause, whyStuck } from './stuck.ts';

const words = defineWording({
  lost: ({ service, isRace, failure }: Loss) => ({
    because: `requests to Service ${service.metadata.name} ${isRace ? 'can fail' : 'failed'} (${failure}), and kubelab has not found the cause`,
  }),
  unsettled: () => ({ because: 'its pods did not settle, and kubelab has not found the cause' }),
});

const START_FAILURES: readonly Explanation['cause'][] = ['broken', 'keeps-restarting'];

export function findCause(symptom: Symptom, run: RehearsalRun): Explanation {
  const found = specialCause(symptom, run) ?? askJudge(symptom, run);
  // The simulation itself may be the reason, so this is neither a finding nor a pass.
  if (found === undefined)
    return { cause: 'unexplained', ...(symptom.type === 'loss' ? words.lost(symptom) : words.unsettled()) };
  return START_FAILURES.includes(found.cause) && rulingsOn(symptom, run).some((each) => each.restsOnPlaceholder)
    ? { ...found, isUnproven: true }
    : found;
}

function rulingsOn(symptom: Symptom, run: RehearsalRun): readonly Ruling[] {
  const objects = [symptom.type === 'loss' ? symptom.service : [], symptom.object ?? []].flat();
  return objects.flatMap((object) => lastRuledOn(run.cluster, run.keyOf(object))?.ruling ?? []);
}

function specialCause(symptom: Symptom, run: RehearsalRun): Explanation | undefined {
  switch (symptom.type) {
    case 'loss':
      return whyRequestIsLost(symptom, run);
    case 'stuck':
      return symptom.isHook ? whyHookFails(symptom, run) : whyStuck(symptom, run);
    case 'rejected':
      return whyRejected(symptom, run);
    case 'late-namespace':
      return lateNamespace(symptom);
    case 'bad-answer':
      return { cause: 'broken', isUnproven: symptom.failure.certainty === 'unproven', ...fromFailure(symptom.failure) };
    case 'closed-port':
      return whyPortIsClosed(symptom);
    case 'not-evicted':
      return whyNotEvicted(symptom, run);
    case 'data-lost':
      return whyDataIsLost(symptom, run);
    default:
      return explainGap(symptom, run);
  }
}

function whyHookFails(symptom: SymptomOf<'stuck'>, run: RehearsalRun): Explanation {
  return outsideCause(symptom, run) ?? failedHook(askJudge(symptom, run));
}

/** Takes the answer of `why` with the mistake that it names, or else the cause of the failed request. */
function askJudge(symptom: Symptom, run: RehearsalRun): Explanation | undefined {
  const loss = symptom.type === 'loss' ? symptom : undefined;
  for (const object of [loss?.service ?? [], symptom.object ?? []].flat()) {
    const answer = lastRuledOn(run.cluster, run.keyOf(object));
    if (answer === undefined || !hasFinding(answer.why)) continue;
    const { mistake } = answer.ruling;
    // The simulated program opens only the declared ports, so a run can neither show this mistake nor prove its repair.
    if (mistake?.name === 'port-not-declared') return undefined;
    // In the middle of a scenario, `why` would blame any pod that is starting.
    const isPassing = loss !== undefined && loss.fate !== 'no-pods' && run.disturbance !== 'none';
    if (mistake !== undefined || !isPassing) return { cause: 'broken', ...fromAnswer(object, answer) };
  }
  // Undisturbed traffic counts like the request of `try`, so its failure is a finding if the judge can prove its cause.
  if (loss?.request === undefined || run.disturbance !== 'none') return undefined;
  const failure = failureOfTraffic(run.cluster, loss.service, loss.request);
  return failure?.certainty === 'proven' ? { cause: 'broken', ...fromFailure(failure) } : undefined;
}
