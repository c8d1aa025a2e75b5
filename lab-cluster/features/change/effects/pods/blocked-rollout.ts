// Finds the rollouts that can hang with the user's nodes and disks. The change starts them, so an old risk counts.
import { needsExtraPod } from '../../../../clients/application/hazards/reading/replicas.ts';
import { textsAt } from '../../../../clients/project/needs/survey.ts';
import { fieldsBelow } from '../../../forecast/changed-fields.ts';
import { nameKey } from '../../../try/trial.ts';
import { mistakesIn } from '../../watch/comparison.ts';
import { type Finding, type Observed, troubledIn } from '../../watch/observed.ts';
import { titleOf } from '../../watch/words.ts';

const RISKS = ['disk-blocks-update', 'no-room-for-update', 'disk-shared-by-replicas'];

export function blockedRollouts({ changes, after, next, hide }: Observed, earlier: readonly Finding[]): readonly Finding[] {
  const told = troubledIn(earlier, 'broken', ...RISKS);
  const reloaded = earlier.flatMap(({ reason, others = [] }) => (reason === 'reloader' ? others.map(nameKey) : []));
  return [...changes].flatMap(([id, { before, after: object, fields, step }]): readonly Finding[] => {
    const rolls = reloaded.includes(id) || (step?.type === 'updated' && fieldsBelow(fields, 'spec', 'template').length > 0);
    if (object === undefined || !rolls || told.has(id) || !needsExtraPod(object, after.model.around)) return [];
    const keepsClaim = claimsOf(object).some((name) => claimsOf(before).includes(name));
    const risk = mistakesIn(after, next, object).find(({ name }) => name === 'no-room-for-update' || (keepsClaim && RISKS.includes(name)));
    if (risk === undefined) return [];
    const text = `${titleOf(object)} can hang in this rollout, as in each of its updates: ${hide(risk.because)}.`;
    return [{ kind: 'may-fail', reason: risk.name, object, fields: [risk.path], text, advice: risk.repair.text }];
  });
}

function claimsOf(deployment: unknown): readonly string[] {
  return textsAt(deployment, 'spec.template.spec.volumes.*.persistentVolumeClaim.claimName');
}
