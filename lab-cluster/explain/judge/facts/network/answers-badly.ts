// Why does an application answer with errors although its pods are ready? Its database refuses it, or a mount hides its
// page.
import { isPodReady } from '../../../../api/core/pod/readiness.ts';
import type { Pod } from '../../../../api/core/pod/types.ts';
import { keyOf, type KubeObject } from '../../../../api/shared/object/object.ts';
import { ANSWER_CAUSES } from '../../../../base/causes/catalogue.ts';
import { kindsWithPods } from '../../../../manifests/application/workload.ts';
import { assumptionsOf } from '../../assumptions.ts';
import { suspectField } from '../../call-cause.ts';
import { podsBehind } from '../../owned-pods.ts';
import {
  type BadAnswer,
  defineQuestion,
  type Facts,
  type Finding,
  type Remark,
  type WhySource,
} from '../../question.ts';
import { callOf } from '../../request/failed-call.ts';
import { hiddenPage } from '../../request/hidden-page.ts';
import { refusedByDatabase } from '../../request/logins.ts';
import { type Reason, requestCauseOf } from '../../request/reason.ts';
import { answerCauses } from '../../wording/failed-calls.ts';
import { ranAt } from './outgoing-calls.ts';

interface Explained {
  readonly pod: Pod;
  readonly reason: Reason;
  readonly facts: Facts;
  /** A disk may get its page later, and the real database may get users from what the simulation only assumes. */
  readonly isCertain: boolean;
}

export const answersBadly = defineQuestion({
  kinds: [...kindsWithPods, 'Service'],
  cause: 'call-fails',
  answer(object, source) {
    const found = explainedAnswers(object, source).find(({ pod, isCertain }) => isCertain && isPodReady(pod));
    return found && { ...found.facts, ...answerCauses.badAnswer(found) };
  },
});

/** For an answer that leaves the verdict open, or that is behind another problem, such as a failing probe. */
export function answerRemarks(object: KubeObject, finding: Finding | undefined, source: WhySource): readonly Remark[] {
  const [found] = explainedAnswers(object, source);
  if (found === undefined || found.facts.cause === finding?.cause || finding?.cause === 'invented-content') return [];
  return [{ ...answerCauses.badAnswer(found), outcome: 'may-fail', facts: found.facts }];
}

function explainedAnswers(object: KubeObject, source: WhySource): readonly Explained[] {
  const answers = source.badAnswers?.() ?? [];
  if (answers.length === 0) return [];
  return podsBehind(object, source).flatMap((pod) =>
    answers.filter((answer) => answer.pod === keyOf(pod)).flatMap((answer) => explained(answer, pod, source) ?? []),
  );
}

function explained({ request, dateMs }: BadAnswer, pod: Pod, source: WhySource): Explained | undefined {
  const call = callOf(request, source);
  const { fault } = request;
  const { receiver } = call;
  // A repair of either end starts new containers.
  if (receiver === undefined || !ranAt(pod, dateMs) || !ranAt(receiver, dateMs)) return undefined;
  const isLogin = fault?.type === 'login' || fault?.type === 'database';
  const ofPage = fault?.type === 'file' ? hiddenPage(call, fault) : undefined;
  const reason = isLogin ? refusedByDatabase(call, fault) : ofPage;
  const cause = ANSWER_CAUSES.find((each) => each === reason?.type);
  if (reason === undefined || cause === undefined) return undefined;
  const isCertain = isLogin
    ? assumptionsOf(receiver, source).length === 0
    : cause === 'mount-hides-page' && !servesOtherPage(pod);
  return {
    pod,
    reason,
    facts: { cause, subject: pod, request, ...suspectField(requestCauseOf(reason), pod, source) },
    isCertain,
  };
}

/** A server whose probe asks for a file may be meant to have no start page. */
function servesOtherPage({ spec }: Pod): boolean {
  return spec.containers.some(({ readinessProbe, livenessProbe }) =>
    (readinessProbe ?? livenessProbe)?.httpGet?.path?.includes('.'),
  );
}
