// Starts a workload again without a command that the simulation cannot judge, so that the rest of the application is still tried.
import { cloneValue } from '../../api/shared/object/equal-and-clone.ts';
import type { KubeObject } from '../../api/shared/object/object.ts';
import { applyEdit } from '../../manifests/application/apply-edit.ts';
import { imageOf } from '../../manifests/application/hazards/reading/image-facts.ts';
import type { FieldEdit } from '../../manifests/application/model-types.ts';
import { type PlacedContainer, workloadOf } from '../../manifests/application/workload.ts';
import type { KubeApi } from '../../clients/kubectl/kube-api.ts';
import { objectPath, type Resource, resourceByKind } from '../../clients/kubectl/resources.ts';
import { isDown } from '../../explain/judge/settled/workload-state.ts';
import { objectsBehind } from '../../explain/judge/uncertainty.ts';
import { sentence } from '../../explain/judge/words.ts';
import { defineWording, type Found } from './finding.ts';
import { installStage } from './install.ts';
import { stageOf } from './order.ts';
import { type Answer, answersOf, runCauses } from './run-causes.ts';
import { liveObjects, nameKey, objectNameOf, type Trial } from './trial.ts';

export const OWN_COMMANDS = ['command', 'args', 'lifecycle', 'startupProbe', 'readinessProbe', 'livenessProbe'];

interface Skip extends PlacedContainer {
  readonly edits: readonly FieldEdit[];
}

const diagnoses = defineWording({
  triedWithout: ({ object, skip, answer }: { object: KubeObject; skip: Skip; answer: Answer }) => {
    const reason = `was tried without ${skip.role === 'init' ? 'its init container' : 'the command and probes of container'} ${skip.container.name}, which kubelab cannot judge: ${answer.why.short?.because}`;
    return { text: sentence(`${object.kind} ${object.metadata.name} ${reason}`) };
  },
});

/** Changes `manifests`, and returns how many commands it has skipped. */
export async function skipUnjudgedCommands(trial: Trial, api: KubeApi, manifests: unknown[]): Promise<number> {
  const warnings: Found[] = [];
  for (const { object, skip, warning } of unjudgedCommands(trial)) {
    const index = manifests.findIndex((manifest) => trial.release.isManifestOf(manifest, objectNameOf(object)));
    if (index < 0) continue;
    const changed = cloneValue(manifests[index]);
    for (const edit of skip.edits) applyEdit(changed, edit);
    manifests[index] = changed;
    const path = objectPath(resourceByKind(object.apiVersion, object.kind) as Resource, object.metadata.namespace, object.metadata.name);
    await api.request({ method: 'DELETE', path, query: { propagationPolicy: 'Background', gracePeriodSeconds: '0' } });
    await installStage(trial, api, [changed], stageOf(changed));
    warnings.push(warning);
  }
  trial.skipped.push(...warnings);
  return warnings.length;
}

export function unjudgedCommands(trial: Trial): readonly { readonly object: KubeObject; readonly skip: Skip; readonly warning: Found }[] {
  if (!liveObjects(trial).some(([, object]) => isDown(object))) return [];
  const answers = answersOf(trial);
  const causes = runCauses(trial, answers, []);
  const live = trial.cluster.parts.application.at();
  const broken = new Set(causes.flatMap(({ type, objects }) => (type === 'mistake' ? objects.map(nameKey) : [])));
  return causes.flatMap((cause) => {
    const objects = cause.objects.slice(0, 1);
    const answer = answers.find(({ object }) => objects.map(nameKey).includes(nameKey(objectNameOf(object))));
    const skip = answer && skipFor(answer, trial);
    if (cause.type !== 'limit' || answer === undefined || skip === undefined) return [];
    const { object } = answer;
    // It may wait for something that is really broken.
    if (objectsBehind(object, live).some((each) => broken.has(nameKey(objectNameOf(each))))) return [];
    return [
      { object, skip, warning: { ...cause, type: 'warning' as const, ...diagnoses.triedWithout({ object, skip, answer }), objects } },
    ];
  });
}

/** Removes an init container, or the command and probes of another one. */
export function skippingEdits({ container, path, role }: PlacedContainer): readonly FieldEdit[] {
  if (role === 'init') return [{ op: 'remove', path }];
  return OWN_COMMANDS.filter((field) => field in container).map((field) => ({ op: 'remove', path: [...path, field] }));
}

/** An unknown image is assumed to work in any case. The main container of a known one stays as it is. */
function skipFor({ object, why }: Answer, { model }: Trial): Skip | undefined {
  const name = why.cause?.origin === 'cluster' || why.cause?.name === 'not-ready' ? undefined : why.cause?.container;
  const placed = workloadOf(object)?.containers.find(({ container }) => container.name === name);
  if (placed === undefined || !isDown(object)) return undefined;
  const edits = skippingEdits(placed);
  const isUnknown = imageOf(placed.container, model.around).traits?.isUnlisted === true;
  return placed.role === 'init' || (isUnknown && edits.length > 0) ? { ...placed, edits } : undefined;
}
