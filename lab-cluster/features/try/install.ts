// Lets the runner install the files of a try, and notes which objects the cluster has got and which it has refused.
import type { KubeObject } from '../../api/shared/object/object.ts';
import type { Step } from '../../manifests/project/delivery/step-types.ts';
import { withStandIns } from '../../manifests/project/needs/stand-ins.ts';
import { isNamed } from '../../manifests/project/release.ts';
import type { TrialRun } from '../runner/trial-run.ts';
import { keepingFailedPods, withSubstitutes } from '../runner/substitutes.ts';
import { takenName, toolRefusal } from './refusals.ts';
import { isDelivered, type Trial } from './trial.ts';

export async function install(trial: Trial, runner: TrialRun): Promise<void> {
  const { release, needs } = trial;
  const supplied = withStandIns(needs, release.namespace);
  const adapt = (manifest: KubeObject): unknown => supplied(withSubstitutes([manifest])[0]);
  const steps = await runner.install(release, { adapt, keepsHookPods: true });
  for (const step of steps)
    if (step.type === 'rejected' && step.manifest !== undefined) await createAnyway(trial, runner, step, adapt);
  trial.skipped.push(
    ...release.objects.filter((object) => runner.installer.isTaken(object)).map((object) => takenName(trial, object)),
  );
}

/** An object that only its tool refuses is reported, and then created, so that it is still tried. */
async function createAnyway(
  trial: Trial,
  runner: TrialRun,
  step: Extract<Step, { type: 'rejected' }>,
  adapt: (manifest: KubeObject) => unknown,
): Promise<void> {
  const { manifest, object, field, message } = step;
  const part = trial.release.parts.find(({ path }) => path === step.path);
  const sent = isNamed(manifest) ? adapt(manifest) : manifest;
  const namespace = object?.namespace ?? trial.release.namespace;
  const { after } = await runner.installer.create(keepingFailedPods(sent), { source: '', namespace });
  if (after === undefined) return void trial.rejected.push({ manifest, field, message });
  runner.add(after);
  // Simplified: Flux and Argo CD have their own ways to apply, so only the API server can refuse their objects.
  if (part !== undefined && !isDelivered(trial, part))
    trial.skipped.push(...toolRefusal(trial, part, { written: manifest as KubeObject, stored: after }, step));
}
