// Why does a pod not work, whatever its status says? A fault lets its program hang or fail.
import { isPodReady } from '../../../../api/core/pod/readiness.ts';
import type { Pod } from '../../../../api/core/pod/types.ts';
import { podsBehind } from '../../owned-pods.ts';
import { defineQuestion } from '../../question.ts';
import { programFaultCauses } from '../../wording/pod-not-ready.ts';
import { inState, passedOn } from '../../wording/shared.ts';

export const programFault = defineQuestion<Pod>({
  kinds: ['Pod'],
  cause: 'program-fault',
  answer(pod, source) {
    const concerns = source.activeFaults?.().flatMap((fault) => fault.concerns) ?? [];
    if (concerns.length === 0) return undefined;
    const isReady = isPodReady(pod);
    for (const { name } of [...pod.spec.containers, ...(pod.spec.initContainers ?? [])]) {
      const fault = (['hang', 'fail'] as const).find((each) =>
        concerns.includes(`${each}/${pod.metadata.uid}/${name}`),
      );
      if (fault === undefined) continue;
      return {
        ...programFaultCauses.brokenProgram({ name, fault, isReady }),
        container: name,
        symptom: { kind: 'silent' },
      };
    }
    return undefined;
  },
});

/** A pod gets requests for as long as it is ready. */
export const programFaultOfService = defineQuestion({
  kinds: ['Service'],
  cause: 'program-fault',
  answer(service, source, ask) {
    if (!source.activeFaults?.().length) return undefined;
    const pod = podsBehind(service, source).find((each) => isPodReady(each) && programFault.answer(each, source, ask));
    const found = pod && ask(pod);
    return pod && found && inState('podFails', passedOn(found, pod));
  },
});
