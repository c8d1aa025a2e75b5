// Why does a workload not work although its pods are ready? They restart, or the calls of their programs fail.
import { isPodReady } from '../../../../api/core/pod/readiness.ts';
import type { Pod } from '../../../../api/core/pod/types.ts';
import { podsBehind, REPLICATED_KINDS, restartsOf } from '../../owned-pods.ts';
import { defineQuestion, hasRecovered, isHarmless } from '../../question.ts';
import { inState, passedOn } from '../../wording/shared.ts';
import { programFault } from '../pods/program-fault.ts';

/** The replicas of a workload have the same errors. */
const MAX_PODS = 3;
/** A single restart often comes from the order in which an application starts. */
const REPEATED_RESTARTS = 2;

export const readyPodsFail = defineQuestion({
  kinds: [...REPLICATED_KINDS, 'Job'],
  cause: 'call-fails',
  answer(workload, source, ask) {
    const hasFaults = Boolean(source.activeFaults?.().length);
    const hasFault = (pod: Pod): number => Number(hasFaults && programFault.answer(pod, source, ask) !== undefined);
    const hasFailedCall = (pod: Pod): number => Number(Boolean(source.failedRequests?.(pod).length));
    const failing = podsBehind(workload, source)
      .filter(isPodReady)
      .toSorted(
        (a, b) => hasFault(b) - hasFault(a) || restartsOf(b) - restartsOf(a) || hasFailedCall(b) - hasFailedCall(a),
      )
      .slice(0, MAX_PODS)
      .flatMap((pod) => {
        const found = ask(pod);
        if (found?.symptom === undefined || isHarmless(found)) return [];
        if (hasRecovered(found) && restartsOf(pod) < REPEATED_RESTARTS) return [];
        return inState('podFails', passedOn(found, pod));
      });
    return failing.find((found) => !hasRecovered(found)) ?? failing[0];
  },
});
