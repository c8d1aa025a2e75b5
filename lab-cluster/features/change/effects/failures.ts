// Words a failure as the result of a change. It also finds the hooks and waits that stop the tool, and the objects that
// get lost.
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { grouped } from '../../../manifests/application/surroundings.ts';
import type { Step } from '../../../manifests/project/delivery/step-types.ts';
import { rootCauses } from '../../../cluster/observe/root-causes.ts';
import type { Ruled } from '../../../explain/judge/settled/ruling.ts';
import { adviceForFiles } from '../../../explain/judge/why-types.ts';
import { hooksOf } from '../../runner/hooks.ts';
import { failsByOldRisk, isFailing } from '../watch/comparison.ts';
import { editedFields } from '../watch/object-changes.ts';
import type { Finding, Observed } from '../watch/observed.ts';
import { idOf, judged, namesakeIn, type Snapshot } from '../watch/snapshot.ts';
import { fieldsText, shortened, titlesOf, toolOf } from '../watch/words.ts';
import { stopsUnit, withSkipped } from './writes/rejected.ts';
import { type Advice, NO_ADVICE, reworded, safe } from '../../../base/text/repair-harm.ts';
import { nameKey, objectNameOf, titleOf } from '../../../manifests/application/object-names.ts';
import { fieldsBelow } from '../../forecast/changed-fields.ts';

/** Such as a disk that blocks each update whose pod lands on another node. The first installation doesn't show it. */
export function oldRisks(observed: Observed): readonly Finding[] {
  const { after } = observed;
  return rootCauses([...after.rulings.values()].filter(isFailing), after.model)
    .filter(({ root }) => failsByOldRisk(root, observed))
    .map(({ root }) => {
      const failure = failureOf(root, observed);
      return {
        ...failure,
        kind: 'may-fail',
        text: `${failure.text} Both versions have this risk.`,
        isQuestion: false,
        timeUs: after.timeUs,
      };
    });
}

/**
 * A run takes it that a part which it has left out may create a missing object. But these files have created it until
 * now.
 */
export function lostDependencies(observed: Observed, restarted: Snapshot): readonly Finding[] {
  return [...restarted.rulings.values()]
    .filter((each) => each.ruling.state === 'incomplete' && deletedTargetOf(each, observed) !== undefined)
    .map((each) => {
      const failure = failureOf(each, observed);
      const text = `${failure.text} This shows only when its pods restart.`;
      return { ...failure, kind: 'fails-at-restart', text, fails: true, timeUs: restarted.timeUs };
    });
}

export function failureOf(ruled: Ruled, observed: Observed): Omit<Finding, 'kind'> {
  const { object, why } = ruled;
  const { mistake } = ruled.ruling;
  const at = mistake === undefined ? why.place : { object: objectNameOf(mistake.object), path: mistake.path };
  const isWritten = at !== undefined && observed.changes.has(nameKey(at.object));
  const deleted = deletedTargetOf(ruled, observed);
  const full = why.short?.text ?? why.text;
  // The mistake says it without the symptom.
  const brief =
    mistake !== undefined && why.short?.cause !== undefined
      ? `${titleOf(object)} ${why.short.state}: ${why.short.cause}`
      : full;
  const text = deleted ? `${titleOf(object)} needs ${titleOf(deleted)}, which this change deletes.` : shortened(brief);
  return {
    reason: mistake?.name ?? (why.cause?.effect === 'ignored' ? 'set-at-first-start' : 'broken'),
    object,
    fields: isWritten && nameKey(at.object) === idOf(object) && at.path.length > 0 ? [at.path] : [],
    text: why.outcome === undefined ? text : `${text} ${why.outcome}`,
    advice: deleted ? safe(`Keep ${titleOf(deleted)}, or stop using it`) : adviceOn(ruled, at, observed),
    at: isWritten ? at : undefined,
  };
}

/** A repair that can do harm gives way to the previous value of the field, which is known to work. */
function adviceOn({ why }: Ruled, at: Finding['at'], { changes }: Observed): Advice {
  const { repair = NO_ADVICE } = why;
  const change = at && changes.get(nameKey(at.object));
  const edited = change === undefined ? [] : fieldsBelow(editedFields(change), ...(at?.path ?? []));
  if (repair.harm === 'none' || edited.length === 0) return reworded(repair, adviceForFiles(why));
  return safe(`Leave ${fieldsText(change?.next, edited)} as before`);
}

/** The files have what the hook needs, but the tool would create it only after the hook. */
function laterTarget(
  { object, ruling: { mistake } }: Ruled,
  step: Step,
  { cluster, steps }: Observed,
): Pick<Finding, 'text' | 'advice'> | undefined {
  const link =
    mistake &&
    cluster.parts.application
      .at(step.atUs)
      .linksOf(mistake.object)
      .find(({ path }) => path.join() === mistake.path.join());
  if (link === undefined || link.targets.length > 0) return undefined;
  const skipped = steps.flatMap((each) =>
    each.type === 'not applied' && each.why === 'earlier failure' ? (each.object ?? []) : [],
  );
  if (!skipped.map(nameKey).includes(nameKey(link.wants))) return undefined;
  return {
    text: `${titleOf(object)} needs ${titleOf(link.wants)}, which ${toolOf(step)} creates only after it.`,
    advice: safe(`Make ${titleOf(link.wants)} an earlier hook, or run this hook later`),
  };
}

export function deletedTargetOf(
  { ruling: { mistake } }: Ruled,
  { before, after, changes }: Observed,
): KubeObject | undefined {
  const user = mistake && namesakeIn(after, mistake.object);
  const link = user && after.model.linksOf(user).find(({ path }) => path.join() === mistake.path.join());
  const gone = link && before.model.around.named(link.wants).find((each) => namesakeIn(after, each) === undefined);
  // After a rename, the judge's own advice has the new name.
  return gone &&
    changes.has(idOf(gone)) &&
    mistake?.repair.edits?.some(({ path }) => path.join() === link.path.join()) !== true
    ? gone
    : undefined;
}

export function stoppedUnits(observed: Observed): readonly Finding[] {
  const { cluster, next, steps } = observed;
  return steps.flatMap((step) => {
    if (!stopsUnit(step) || !('after' in step)) return [];
    const ruled = judged(cluster, next, step.after, step.atUs);
    const failure = ruled
      ? failureOf(ruled, observed)
      : { reason: 'broken' as const, object: step.after, text: `${titleOf(step.after)} fails.` };
    const order = ruled && step.type === 'hook' ? laterTarget(ruled, step, observed) : undefined;
    const text =
      step.type === 'hook' ? `${(order ?? failure).text} This ${step.event} hook stops ${toolOf(step)}.` : failure.text;
    return withSkipped({ ...failure, ...order, kind: 'fails-now', text, fails: true }, step, observed);
  });
}

/** They are still in the files, and went with their Namespace, their definition or their former owner. */
export function lostObjects({ changes, after }: Observed): readonly Finding[] {
  const lost = [...changes.values()].filter(
    (each) => each.next && each.before && !each.after && each.name.kind !== 'Job' && hooksOf(each.next) === undefined,
  );
  return [...grouped(lost, ({ name }) => [name.namespace ?? (name.kind === 'Namespace' ? name.name : '')])].map(
    ([name, same]): Finding => {
      const space = changes.get(nameKey({ kind: 'Namespace', name }));
      const others = same.map((each) => each.name);
      const finding = {
        kind: 'fails-now',
        reason: 'still-in-files',
        others,
        subjects: others,
        fails: true,
        timeUs: after.timeUs,
      } as const;
      if (space?.before === undefined || space.after !== undefined) {
        const text = `The change deletes ${titlesOf(others)}, which the files still have.`;
        return {
          ...finding,
          object: same[0]?.before,
          text,
          advice: safe('Protect objects from pruning before they move to another owner'),
        };
      }
      const text = `Namespace ${name} is deleted with ${titlesOf(others)}, which the files still have.`;
      return { ...finding, object: space.before, text, advice: safe('Keep the Namespace') };
    },
  );
}
