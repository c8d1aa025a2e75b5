// Says of each workload of a try whether it works, is only assumed to, is broken, or could not be judged.
import type { KubeObject } from '../../api/shared/object/object.ts';
import { workloadResult } from '../../explain/judge/settled/results.ts';
import type { Ruled } from '../../explain/judge/settled/ruling.ts';
import { stateText } from '../../explain/judge/settled/workload-state.ts';
import { objectsBehind } from '../../manifests/application/links/objects-behind.ts';
import type { AssumptionName, ObjectName } from '../../manifests/application/model-types.ts';
import { nameKey, objectNameOf } from '../../manifests/application/object-names.ts';
import { grouped } from '../../manifests/application/surroundings.ts';
import { kindsWithPods, workloadOf } from '../../manifests/application/workload.ts';
import { demandOf } from '../../manifests/project/needs/room.ts';
import { mayHaveMore } from '../../manifests/project/needs/survey.ts';
import { isNamed } from '../../manifests/project/release.ts';
import { storeKeyOf } from '../runner/waiting.ts';
import type { Trial } from './trial.ts';
import type { TryCause, WorkloadResult } from './try-types.ts';

export const USUAL_NODE = { cpus: 4, memoryGi: 16 };

export function workloadResults(
  trial: Trial,
  answers: readonly Ruled[],
  causes: readonly TryCause[],
): readonly WorkloadResult[] {
  const causesOf = grouped(causes, ({ objects }) => objects.map(nameKey));
  const { release, model } = trial;
  const filled = release.parts.flatMap(({ source, manifests }) =>
    source.leftOut?.some((gap) => !mayHaveMore([gap])) ? manifests : [],
  );
  const isFilled = (object: KubeObject): boolean =>
    filled.some((manifest) => release.isManifestOf(manifest, objectNameOf(object)));
  const hasMadeUpValues = (name: ObjectName): boolean =>
    filled.length > 0 && model.around.named(name).some((object) => objectsBehind(object, model).some(isFilled));
  const byKey = new Map(answers.map((answer) => [storeKeyOf(trial.cluster, answer.object), answer]));
  const resultOf = (name: ObjectName, state: string, object?: KubeObject, answer?: Ruled): WorkloadResult => {
    const types = (causesOf.get(nameKey(name)) ?? []).map(({ type }) => type);
    const given = {
      hasMistake: types.includes('mistake'),
      hasWarning: types.length > 0,
      hasMadeUpValues: hasMadeUpValues(name),
      needsLargeNode: object !== undefined && needsLargeNode(object),
    };
    return { ...name, state, result: workloadResult(object, answer?.why, given) };
  };
  const created = [...trial.applied].flatMap(([key, object]) => {
    if (workloadOf(object) === undefined) return [];
    const answer = byKey.get(key);
    const last = answer?.object ?? object;
    const state = answer !== undefined && assumes(answer, 'not-run') ? 'not run' : stateText(last);
    return [resultOf(objectNameOf(object), state, last, answer)];
  });
  const rejected = trial.rejected.flatMap(({ manifest }) =>
    isNamed(manifest) && kindsWithPods.includes(manifest.kind) ? [objectNameOf(manifest)] : [],
  );
  return [
    ...created,
    ...rejected.map((each) =>
      resultOf({ ...each, namespace: each.namespace ?? trial.release.namespace }, 'not created'),
    ),
  ];
}

export function needsLargeNode(object: KubeObject): boolean {
  const { cpu = 0, memoryGi = 0 } = demandOf(object, []) ?? {};
  return cpu > USUAL_NODE.cpus || memoryGi > USUAL_NODE.memoryGi;
}

export function assumes({ why }: Ruled, wanted: AssumptionName): boolean {
  return why.assumptions?.some(({ name }) => name === wanted) === true;
}
