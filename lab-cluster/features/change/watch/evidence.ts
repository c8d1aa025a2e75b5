// Says what the run has not shown: the workloads that did not run, and what the result assumes. The manual has what all results assume.
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { sharedAssumptions } from '../../../explain/judge/settled/shared-assumptions.ts';
import { isDown } from '../../../explain/judge/settled/workload-state.ts';
import { objectsBehind } from '../../../manifests/application/links/objects-behind.ts';
import type { WhyAssumption } from '../../../explain/judge/why-types.ts';
import type { AssumptionName } from '../../../manifests/application/model-types.ts';
import { kindsWithPods } from '../../../manifests/application/workload.ts';
import { hooksOf } from '../../try/order.ts';
import type { EnvironmentReport, Verdict } from '../change-types.ts';
import { delivers, hasActingOperator } from './custom-kinds.ts';
import { isAltered, isEdited, type ObjectChange } from './object-changes.ts';
import type { Observed } from './observed.ts';
import { idOf, isWell, judged } from './snapshot.ts';
import { titlesOf } from './words.ts';

type Assumed = WhyAssumption & { readonly objects: readonly KubeObject[] };

/** Every result assumes that the cluster has what the files need. A risk is an effect, and a CronJob that the change reaches runs once. */
const SAID_ELSEWHERE: readonly AssumptionName[] = ['stand-in', 'invented-content', 'despite-risk', 'not-run'];
const UNKNOWN_IMAGE: readonly AssumptionName[] = ['unknown-image', 'stand-in-image'];

export function evidenceOf(observed: Observed): Pick<EnvironmentReport, 'notRun' | 'workloads' | 'assumptions'> {
  const { changes, after, hide } = observed;
  const assumed = assumptionsOf(observed);
  const unknown = assumed.filter(({ name }) => UNKNOWN_IMAGE.includes(name)).flatMap(({ objects }) => objects);
  const verdictOf = ({ after: object, step }: ObjectChange): Verdict => {
    if (object === undefined) return step?.type === 'created' ? 'works' : 'not-run';
    if (step?.type === 'not applied' || !isWell(after.rulings.get(idOf(object)))) return 'not-run';
    return assumed.some(({ objects }) => objects.includes(object)) ? 'assumed' : 'works';
  };
  const workloads = [...changes.values()].filter(
    ({ name, next }) => next && kindsWithPods.includes(name.kind) && hooksOf(next) === undefined,
  );
  const hasWebhooks = [...changes.values()].some(({ name }) => name.kind.endsWith('WebhookConfiguration'));
  return {
    notRun: workloads.filter(ranInNeither).map(({ name }) => name),
    workloads: workloads.map((change) => ({ object: change.name, verdict: verdictOf(change) })),
    assumptions: [
      ...(unknown.length > 0 ? [`kubelab can't run some images of ${titlesOf(unknown)}, and assumes that they work.`] : []),
      ...assumed.flatMap(({ name, objects, summary }) => (UNKNOWN_IMAGE.includes(name) ? [] : `${titlesOf(objects)}: ${hide(summary)}`)),
      ...(hasWebhooks ? ['Webhooks accept the change.'] : []),
    ],
  };
}

/** Those of the objects that the change alters, and of the objects that depend on them. */
function assumptionsOf({ cluster, next, changes, after, steps }: Observed): readonly Assumed[] {
  const isTouched = (object: KubeObject): boolean => {
    const change = changes.get(idOf(object));
    return change !== undefined && !change.isRoutine && (isAltered(change) || isEdited(change));
  };
  const hooks = steps.flatMap((step) => (step.type === 'hook' ? (judged(cluster, next, step.after, step.atUs) ?? []) : []));
  const groups = sharedAssumptions([...after.rulings.values(), ...hooks], ({ name }) => !SAID_ELSEWHERE.includes(name));
  return groups.flatMap(({ assumption, answers }) => {
    // The installer stands in for Flux and Argo CD, and a change for another operator is not judged.
    const all = answers.map(({ object }) => object).filter((each) => !delivers(each) && !hasActingOperator(each));
    if (!all.some((each) => objectsBehind(each, after.model).some(isTouched))) return [];
    // A Service and a route repeat the assumptions of their pods.
    const workloads = all.filter(({ kind }) => kindsWithPods.includes(kind));
    return { ...assumption, objects: workloads.length > 0 ? workloads : all };
  });
}

function ranInNeither({ previous, before, after, step }: ObjectChange): boolean {
  if (before === undefined) return previous !== undefined && after === undefined && step?.type === 'rejected';
  return isDown(before) && after !== undefined && isDown(after);
}
