// Why does the program of a known image not work? A start condition of its image file holds, or it ignores a changed
// variable.
import type { Pod } from '../../../../api/core/pod/types.ts';
import type { Service } from '../../../../api/core/service/types.ts';
import type { KubeObject } from '../../../../api/shared/object/object.ts';
import type { StartProblem } from '../../../../components/node/images/conditions/condition-types.ts';
import { definitionOf } from '../../../../manifests/application/assumptions/known-image.ts';
import { workloadOf } from '../../../../manifests/application/workload.ts';
import { mountFieldOf } from '../../causes/failure.ts';
import { HIDDEN, withoutSecretValues } from '../../hidden-secrets.ts';
import { allPodsOf, containerNamed } from '../../owned-pods.ts';
import { defineQuestion, type Finding, type WhySource } from '../../question.ts';
import { imageCauses } from '../../wording/start-condition.ts';
import { variablesOf } from '../../request/citations.ts';

export const startCondition = defineQuestion<Pod>({
  kinds: ['Pod'],
  cause: 'start-condition',
  answer: (pod, source) => findingOf(pod, source),
});

/** Such a server is ready, so its workload seems complete. */
export const startConditionOfPods = defineQuestion({
  kinds: ['Deployment', 'StatefulSet'],
  cause: 'start-condition',
  answer(object, source) {
    if (!keepsData(object, source)) return undefined;
    const pods = allPodsOf(source, object);
    return pods.map((pod) => findingOf(pod, source)).find((finding) => finding !== undefined);
  },
});

export const startConditionOfService = defineQuestion<Service>({
  kinds: ['Service'],
  cause: 'start-condition',
  answer({ metadata, spec: { selector = {} } }, source) {
    if (Object.keys(selector).length === 0) return undefined;
    const selected = source.application().around.selected(metadata.namespace, { matchLabels: selector });
    const pods = selected.flatMap(({ object }) =>
      object.kind === 'Pod' && keepsData(object, source) ? [object as Pod] : [],
    );
    const finding = pods
      .map((pod) => findingOf(pod, source, ['loopback', 'refuse']))
      .find((each) => each !== undefined);
    return finding && { ...finding, ...imageCauses.rejectsClients({ finding }) };
  },
});

/** The manifests alone decide the conditions of other workloads, so their pods are not searched. */
function keepsData(object: KubeObject, source: WhySource): boolean {
  const { around } = source.application();
  return (workloadOf(object)?.containers ?? []).some(
    ({ container }) => definitionOf(container, around)?.data !== undefined,
  );
}

function findingOf(pod: Pod, source: WhySource, effects?: readonly StartProblem['effect'][]): Finding | undefined {
  if (pod.metadata.deletionTimestamp !== undefined || pod.status.phase === 'Succeeded') return undefined;
  const { initContainerStatuses = [], containerStatuses = [] } = pod.status;
  for (const status of [...initContainerStatuses, ...containerStatuses]) {
    const { name, state } = status;
    const problem = source.startProblem?.(pod, name);
    if (problem === undefined || effects?.includes(problem.effect) === false) continue;
    const { effect, path } = problem;
    const container = containerNamed(pod, name);
    // Other containers of the pod reach a server on 127.0.0.1.
    if ((effect === 'loopback' || effect === 'refuse') && containerStatuses.length > 1) continue;
    const printed = effect === 'exit' && state?.running === undefined ? source.lastWords(pod, name).slice(-3) : [];
    const lines = printed.map((line) => withoutSecretValues(line, pod, source));
    return {
      ...imageCauses.conditionHolds({ problem: shownProblem(problem, pod, source), status, lines }),
      subject: pod,
      container: name,
      effect,
      field: path === undefined || container === undefined ? [] : mountFieldOf([path], container),
    };
  }
  return undefined;
}

/** An image file words its conditions itself, but takes its folders from variables such as PGDATA. */
function shownProblem(problem: StartProblem, pod: Pod, source: WhySource): StartProblem {
  const folders = variablesOf(source.application(), pod).filter(({ isSecret, text }) => isSecret && /^\/./.test(text));
  const shown = (sentence: string): string =>
    folders.reduce((rest, { text }) => rest.replaceAll(text, HIDDEN), sentence);
  return { ...problem, cause: shown(problem.cause), repair: shown(problem.repair) };
}
