// Chooses the symptoms that count in an upgrade, which is judged only by what the change brings.
import type { KubeObject } from '../../../api/shared/object/object.ts';
import type { Observation } from './observations.ts';
import type { RehearsalRun } from './rehearsal-run.ts';
import type { Symptom } from './symptom.ts';

/** The report of the change explains its deletions, and names the changed objects that it cannot judge. */
export function isLeftToChange(symptom: Symptom, run: RehearsalRun): boolean {
  const isDeleted = (object: KubeObject): boolean =>
    run.deleted.has(run.keyOf(object)) || run.deleted.has(`namespaces/${object.metadata.namespace}`);
  switch (symptom.type) {
    case 'loss':
      return isDeleted(symptom.service) || (isDeleted(symptom.object) && symptom.fate === 'no-pods');
    case 'stuck':
      return isDeleted(symptom.object);
    case 'mount-changed':
      return isDeleted(symptom.object) && symptom.next === undefined;
    case 'untried':
      // The client still asks for the Services and routes that are gone.
      if (symptom.obstacle.name === 'proxy-fails') return run.deleted.size > 0;
      return ['assumed', 'operator-pods', 'no-node'].includes(symptom.obstacle.name);
    default:
      return symptom.type === 'unasked' || symptom.type === 'assumed-hook';
  }
}

/**
 * `problems` are those of the previous version. They get no findings, unless they have stopped the rehearsal itself.
 */
export function newInUpgrade(
  run: RehearsalRun,
  problems: readonly Observation[],
  seen: readonly Observation[],
): readonly Observation[] {
  for (const {
    symptom,
    involved: [object],
  } of problems)
    if (symptom === 'stuck' || symptom === 'loss')
      run.assumptions.add(
        `${object?.kind} ${object?.name} did not work here in the previous version, so the upgrade sent it no requests.`,
      );
  const obstacles = problems
    .filter(({ symptom }) => symptom === 'untried')
    .map((each) => ({ ...each, scenario: 'upgrade' }));
  return [...obstacles, ...seen.filter(({ key }) => !problems.some((each) => each.key === key))];
}
