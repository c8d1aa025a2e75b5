// Starts a workload again without a command that the simulation cannot judge, so that the rest of the application is
// still tried.
import type { KubeObject } from '../../api/shared/object/object.ts';
import type { Ruled } from '../../explain/judge/settled/ruling.ts';
import { isDown } from '../../explain/judge/settled/workload-state.ts';
import { objectsBehind } from '../../manifests/application/links/objects-behind.ts';
import { sentence } from '../../explain/judge/words.ts';
import { imageOf } from '../../manifests/application/hazards/reading/image-facts.ts';
import { nameKey, objectNameOf } from '../../manifests/application/object-names.ts';
import type { PlacedContainer } from '../../manifests/application/workload.ts';
import { containerOf, OWN_COMMANDS, restartAs, withoutCommand } from '../runner/restart.ts';
import type { TrialRun } from '../runner/trial-run.ts';
import { workloadsOf } from '../runner/waiting.ts';
import { defineWording, type Found } from './finding.ts';
import { answersOf, runCauses } from './run-causes.ts';
import type { Trial } from './trial.ts';

const diagnoses = defineWording({
  triedWithout: ({ object, skip, answer }: { object: KubeObject; skip: PlacedContainer; answer: Ruled }) => {
    const reason = `was tried without ${skip.role === 'init' ? 'its init container' : 'the command and probes of container'} ${skip.container.name}, which kubelab cannot judge: ${answer.why.short?.because}`;
    return { text: sentence(`${object.kind} ${object.metadata.name} ${reason}`) };
  },
});

/** Returns how many commands it has skipped. */
export async function skipUnjudgedCommands(trial: Trial, { api }: TrialRun): Promise<number> {
  const unjudged = unjudgedCommands(trial);
  for (const { object, skip, warning } of unjudged) {
    await restartAs(trial.cluster, api, withoutCommand(object, skip.container.name));
    trial.skipped.push(warning);
  }
  return unjudged.length;
}

export function unjudgedCommands(
  trial: Trial,
): readonly { readonly object: KubeObject; readonly skip: PlacedContainer; readonly warning: Found }[] {
  if (!workloadsOf({ cluster: trial.cluster, keys: [...trial.applied.keys()] }).some(({ object }) => isDown(object)))
    return [];
  const answers = answersOf(trial);
  const causes = runCauses(trial, answers, []);
  const live = trial.cluster.parts.application.at();
  const broken = new Set(causes.flatMap(({ type, objects }) => (type === 'mistake' ? objects.map(nameKey) : [])));
  return causes.flatMap((cause) => {
    const objects = cause.objects.slice(0, 1);
    const answer = answers.find(({ object }) => objects.map(nameKey).includes(nameKey(objectNameOf(object))));
    const skip = answer && skipFor(answer, trial);
    if (cause.type !== 'limit' || answer === undefined || skip === undefined) return [];
    // Without its probes, a container would hide that the files disagree.
    if (cause.question === 'disagreement' || answer.ruling.mistake !== undefined) return [];
    const { object } = answer;
    // It may wait for something that is really broken.
    if (objectsBehind(object, live).some((each) => broken.has(nameKey(objectNameOf(each))))) return [];
    const words = diagnoses.triedWithout({ object, skip, answer });
    const warning: Found = { ...cause, ...words, type: 'warning', question: undefined, isCodeSkipped: true, objects };
    return [{ object, skip, warning }];
  });
}

/** An unknown image is assumed to work in any case. The main container of a known one stays as it is. */
function skipFor({ object, why }: Ruled, { model }: Trial): PlacedContainer | undefined {
  const name = why.cause?.origin === 'cluster' || why.cause?.name === 'not-ready' ? undefined : why.cause?.container;
  const placed = containerOf(object, name);
  if (placed === undefined || !isDown(object)) return undefined;
  const hasCommands = OWN_COMMANDS.some((field) => field in placed.container);
  const isUnknown = imageOf(placed.container, model.around).traits?.isUnlisted === true;
  return placed.role === 'init' || (isUnknown && hasCommands) ? placed : undefined;
}
