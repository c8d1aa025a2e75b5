// Lists the objects that the change creates or updates, with their fields and what follows for their pods.
import type { KubeObject } from '../../../../api/shared/object/object.ts';
import { SUBSTITUTE } from '../../../../api/shared/object/stand-in.ts';
import { type Path, valueAt } from '../../../../api/shared/schema/field-path.ts';
import { counted } from '../../../../base/text/phrases.ts';
import { NO_ADVICE, safe } from '../../../../base/text/repair-harm.ts';
import type { Step } from '../../../../manifests/project/delivery/step-types.ts';
import { fieldsBelow } from '../../../forecast/changed-fields.ts';
import { effectsOf } from '../../../forecast/effects.ts';
import type { Effect, KeepReason } from '../../../forecast/forecast-types.ts';
import { Neighbours } from '../../../forecast/neighbours.ts';
import { hooksOf } from '../../../runner/hooks.ts';
import { isRepairedInFiles } from '../../watch/comparison.ts';
import { editedFields, isEdited, isPrunedInRace, type ObjectChange } from '../../watch/object-changes.ts';
import type { Finding, Observed } from '../../watch/observed.ts';
import { isDone } from '../../../../explain/judge/settled/workload-state.ts';
import { titleOf } from '../../../../manifests/application/object-names.ts';
import { idOf, isWell, namesakeIn, podsOf, survivesIn } from '../../watch/snapshot.ts';
import { changesText, fieldsText, toolOf } from '../../watch/words.ts';

const KEEPS_PODS: Readonly<Record<KeepReason, string>> = {
  paused: 'its rollout is paused',
  onDelete: 'its update strategy is OnDelete',
  partition: 'of its partition',
  noRollout: 'this kind has no rollouts',
};
const SKIPPED: Readonly<Record<string, string>> = {
  suspended: 'its application is suspended',
  crds: 'an upgrade skips the folder crds/',
  'install hook': 'this hook runs only at the first installation',
  'ignored fields': 'the ignoreDifferences of its Application covers all changed fields',
  ignored: 'an annotation tells it to skip the object',
};

export function alteredObjects(observed: Observed): readonly Finding[] {
  const { cluster, before, changes, steps } = observed;
  const around = new Neighbours((plural) => cluster.parts.store.listAt(plural, before.timeUs));
  const hooks = steps.flatMap((step): readonly Finding[] => {
    if (step.type !== 'hook' || step.result === 'failed' || step.result === 'timed out') return [];
    const change = changes.get(idOf(step.after));
    const runs = step.after.kind === 'Job' || step.after.kind === 'Pod';
    if (change !== undefined && (runs ? change.isRoutine : !isEdited(change))) return [];
    const fields = change === undefined ? [] : editedFields(change);
    const edit = fields.length === 0 ? '' : `, with a change in ${fieldsText(step.after, fields)}`;
    const text = `${titleOf(step.after)} ${runs ? 'runs' : 'is created'} as a ${step.event} hook${edit}.`;
    return [{ kind: 'created', reason: 'hook', object: step.after, fields, text, part: step.path, timeUs: step.atUs }];
  });
  return [
    ...[...changes.values()].flatMap((change) => (change.isRoutine ? [] : ofObject(change, around, observed))),
    ...hooks,
  ];
}

function ofObject(change: ObjectChange, around: Neighbours, observed: Observed): readonly Finding[] {
  const { previous, next, before, step, fields, name } = change;
  const [title, edited] = [titleOf(name), editedFields(change)];
  if (step?.type === 'not applied' && step.why in SKIPPED) {
    const text = `${toolOf(step)} does not ${previous ? 'apply the change to' : 'create'} ${title}, because ${SKIPPED[step.why]}.`;
    const advice = step.why === 'crds' ? safe('Apply the definition with kubectl before the upgrade') : NO_ADVICE;
    // A Job that has ended keeps no configuration.
    const kind = step.why === 'install hook' && name.kind === 'Job' ? 'changed' : 'old-configuration';
    return [{ kind, reason: 'not-applied', object: before ?? next, fields: edited, text, advice }];
  }
  if (step === undefined && hooksOf(next ?? previous) !== undefined && isEdited(change)) {
    // A hook with a random name has run under another one.
    const stemOf = (text: string): string => text.replace(/[^-]*$/, '');
    const isRenamed = ({ type, object }: Step): boolean =>
      type === 'hook' &&
      object?.kind === name.kind &&
      stemOf(object.name) === stemOf(name.name) &&
      observed.next.release.placeOf(object, []) === undefined;
    if (observed.steps.some(isRenamed)) return [];
    const text = `The hook ${title} ${next ? (previous ? 'changes' : 'is new') : 'is removed'}, and does not run in this upgrade.`;
    return [{ kind: 'changed', reason: 'hook', object: next ?? previous, fields: edited, text }];
  }
  if (step === undefined ? previous !== undefined && fields.length === 0 : step.type === 'rejected' && step.isShared) {
    const text = `${title} changes ${fieldsText(next, edited)}.`;
    return edited.length === 0 ? [] : [{ kind: 'changed', reason: 'updated', object: next, fields: edited, text }];
  }
  // A Job may have ended and gone by now.
  const object = change.after ?? (step?.type === 'created' ? step.after : undefined);
  if (
    next === undefined ||
    object === undefined ||
    step?.type === 'hook' ||
    step?.type === 'rejected' ||
    step?.type === 'not applied'
  )
    return [];
  if (previous === undefined || before === undefined) {
    if (step === undefined && before !== undefined) return [];
    if (previous !== undefined && namesakeIn(observed.previous, object) === undefined)
      return [
        {
          kind: 'repaired',
          reason: 'rejected',
          object,
          fields: edited,
          text: `${title} was not valid before, and is now created.`,
        },
      ];
    const again = previous !== undefined && name.kind === 'Job' ? ' again, and runs' : '';
    return [{ kind: 'created', reason: 'new', object, text: `${title} is created${again}.` }];
  }
  if (before.metadata.uid !== object.metadata.uid) {
    const text = `${title} ${isPrunedInRace(before, observed.steps) ? 'moves to another owner, and can be' : 'is'} deleted and created again${fields.length === 0 ? '' : `, with a change in ${fieldsText(object, fields)}`}.`;
    return [
      {
        kind: podsOf(before, observed.before).length > 0 ? 'pods-replaced' : 'changed',
        reason: 'recreated',
        object,
        fields,
        text,
      },
    ];
  }
  if (fields.length === 0) return [];
  const effects =
    step?.type === 'updated' ? effectsOf(step.before, step.after, around) : effectsOf(before, object, around);
  // The stored object may lack a container that was skipped.
  const shown =
    object.metadata.annotations?.[SUBSTITUTE] === undefined
      ? object
      : { ...object, spec: valueAt(namesakeIn(observed.next, object), ['spec']) };
  const ofPods = effects.flatMap((effect) => ofEffect(effect, shown, fields, observed));
  // The Deployment that runs for a Rollout has named its template.
  const isSubstituted =
    object.kind === 'Rollout' && observed.changes.get(idOf({ ...object, kind: 'Deployment' }))?.fields.length;
  const named = [
    ...ofPods.flatMap((each) => each.fields ?? []),
    ...(isSubstituted ? fieldsBelow(fields, 'spec', 'template') : []),
  ];
  const rest = fields.filter((field) => !named.includes(field));
  const text = `${title} changes ${changesText(object, rest, observed)}.${effects.some(({ type }) => type === 'changesNextJobs') ? ' That applies from its next run on.' : ''}`;
  return [
    ...ofPods,
    ...(rest.length === 0 ? [] : [{ kind: 'changed', reason: 'updated', object, fields: rest, text } as const]),
  ];
}

function ofEffect(effect: Effect, object: KubeObject, all: readonly Path[], observed: Observed): readonly Finding[] {
  const fields = object.kind === 'Pod' ? all : fieldsBelow(all, 'spec', 'template');
  // An Argo Rollout runs as a Deployment.
  const rollout = observed.changes.get(idOf({ ...object, kind: 'Rollout' }))?.next;
  const [title, cause] = [
    titleOf(rollout && valueAt(rollout, ['spec', 'template']) ? rollout : object),
    fields.length === 0 ? '' : `: ${changesText(object, fields, observed)}`,
  ];
  const earlier = observed.before.rulings.get(idOf(object));
  switch (effect.type) {
    case 'replacesPods': {
      // The user's cluster has another number of nodes.
      const pods =
        object.kind === 'DaemonSet' || effect.count === undefined
          ? 'its pod on each node'
          : counted(effect.count, 'pod');
      const text = `${title} ${isDone(object) || !isWell(earlier) ? 'replaces' : 'tries to replace'} ${pods}${cause}.`;
      return [{ kind: 'pods-replaced', reason: 'template-changed', object, fields, text }];
    }
    case 'restartsContainers': {
      const text = `${title} restarts ${counted(effect.containers.length, 'container')}${cause}.`;
      return [{ kind: 'pods-replaced', reason: 'containers-restarted', object, fields, text }];
    }
    case 'keepsPods': {
      const text = `${title} does not replace ${counted(effect.count, 'pod')}, because ${KEEPS_PODS[effect.reason]}${cause}.`;
      return [{ kind: 'old-configuration', reason: 'no-rollout', object, fields, text }];
    }
    case 'waitsForPod': {
      const isStuck = podsOf(object, observed.before).some(
        (pod) => pod.metadata.name === effect.pod && survivesIn(observed.after, pod),
      );
      if (!isStuck || isDone(object) || earlier === undefined || !isRepairedInFiles(earlier, observed)) return [];
      const text = `${title} does not update while its pod ${effect.pod} fails, as it does in the previous version.`;
      const advice = safe('If that pod fails in your cluster too, delete it after the change');
      return [{ kind: 'old-configuration', reason: 'waits-for-pod', object, text, advice }];
    }
    default:
      return [];
  }
}
