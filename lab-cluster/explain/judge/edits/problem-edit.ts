// Finds the edit that repairs the cause of an answer. The answer itself has none, because an edit can hold the value of
// a Secret.
import type { Pod } from '../../../api/core/pod/types.ts';
import { isPlainObject } from '../../../api/shared/object/plain-object.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import type { Path } from '../../../api/shared/schema/field-path.ts';
import type { RemedyStep } from '../../../base/text/remedy.ts';
import type { FieldEdit, Mistake } from '../../../manifests/application/model-types.ts';
import { workloadOf } from '../../../manifests/application/workload.ts';
import { differingEdits } from '../../../manifests/application/changed-field.ts';
import { revisionsOf } from '../../../clients/kubectl/revisions.ts';
import { type Cause, chainOf, disagreementIn } from '../cause.ts';
import { mistakeBehind } from '../named-mistake.ts';
import type { WhySource } from '../question.ts';
import type { Why } from '../why-types.ts';
import { containerEdit } from './container-edit.ts';
import type { FailingPod, ProblemEdit } from './edit-types.ts';
import { placementEdits } from './placement-edits.ts';

/** The edit for the cause of the object's answer, or else for another of its mistakes. */
export function firstEdit(object: KubeObject, why: Why, source: WhySource): ProblemEdit | undefined {
  const mistakes = source.application().mistakesOf(object);
  const failures = mistakes.filter(({ outcome }) => outcome === 'fails');
  // `cpu: 500` means 500m, and not all that a node has.
  const isUnplaced = chainOf(why.cause).some(({ name }) => name === 'unschedulable' || name === 'no-node');
  const unit = isUnplaced ? mistakes.find(({ name }) => name === 'wrong-unit') : undefined;
  return (
    (unit && mistakeEdit(unit, source)) ??
    causeEdit(why, source) ??
    failures.flatMap((mistake) => mistakeEdit(mistake, source) ?? [])[0]
  );
}

/**
 * The quick fix of the mistake comes first, then what the observed cause suggests, and last the way back from the
 * user's own edit.
 */
function causeEdit(why: Why, source: WhySource): ProblemEdit | undefined {
  const mistake = mistakeBehind(why, source.application());
  const [step] = why.remedy?.steps ?? [];
  const ofRemedy = step && remedyEdit(step, source);
  // The judge has found that the field which the cause points to is innocent.
  if (ofRemedy !== undefined && (why.since?.isOtherSide === true || step?.do === 'set-requests')) return ofRemedy;
  const observed = chainOf(why.cause).flatMap((cause) => observedEdit(cause, source) ?? []);
  const ofMistake = mistake && mistakeEdit(mistake, source);
  return agreeingEdit(why, source) ?? ofMistake ?? observed.at(-1) ?? ofRemedy ?? (mistake && withoutName(mistake));
}

function agreeingEdit({ cause }: Why, source: WhySource): ProblemEdit | undefined {
  const disagreement = disagreementIn(cause);
  if (disagreement === undefined || disagreement.edits.length === 0) return undefined;
  const [object] = source.application().around.named(disagreement.asking.object);
  return object && { object, edits: disagreement.edits };
}

/** It also repairs the other places of the object that repeat the mistake, such as a second probe. */
function mistakeEdit({ name, object, repair }: Mistake, source: WhySource): ProblemEdit | undefined {
  if (repair.edits === undefined || repair.harm !== 'none') return undefined;
  // Another name or namespace makes another object.
  if (repair.edits.some(({ path }) => path[0] === 'metadata' && (path[1] === 'name' || path[1] === 'namespace')))
    return undefined;
  const repeats = source
    .application()
    .mistakesOf(object)
    .filter((each) => each.name === name && each.repair.edits?.every(({ op }) => op === 'set'))
    .flatMap((each) => each.repair.edits ?? []);
  return {
    object,
    edits: [...new Map([...repeats, ...repair.edits].map((edit) => [edit.path.join(), edit])).values()],
  };
}

/** A pod runs without these, with the defaults of its cluster. */
function withoutName({ name, object, path }: Mistake): ProblemEdit | undefined {
  if (name === 'missing-class' && /^(?:priority|runtime)ClassName$/.test(String(path.at(-1))))
    return { object, edits: [{ op: 'remove', path }] };
  // The API server would bring the name back from the older field serviceAccount.
  const paths =
    name === 'missing-service-account' && path.at(-1) === 'serviceAccountName'
      ? [path, path.with(-1, 'serviceAccount')]
      : [];
  return paths.length === 0 ? undefined : { object, edits: paths.map((each) => ({ op: 'remove', path: each })) };
}

function observedEdit(cause: Cause, source: WhySource): ProblemEdit | undefined {
  const { around } = source.application();
  const [pod] = cause.object.kind === 'Pod' ? (around.named(cause.object) as readonly Pod[]) : [];
  const workload = pod && workloadOf(around.topOwner(pod));
  if (pod === undefined || workload === undefined) return undefined;
  const failing: FailingPod = { cause, pod, workload, source };
  if (cause.name !== 'unschedulable' && cause.name !== 'no-node') return containerEdit(failing);
  const edits = placementEdits(failing);
  return edits.length === 0 ? undefined : { object: workload.object, edits };
}

function remedyEdit(step: RemedyStep, source: WhySource): ProblemEdit | undefined {
  if (!('target' in step)) return undefined;
  const { plural, namespace, name } = step.target;
  const object = source.list(plural, namespace).find(({ metadata }) => metadata.name === name);
  const edits = object === undefined ? [] : editsOfStep(step, object, source);
  return object === undefined || edits.length === 0 ? undefined : { object, edits };
}

function editsOfStep(
  step: Extract<RemedyStep, { readonly target: unknown }>,
  object: KubeObject,
  source: WhySource,
): readonly FieldEdit[] {
  switch (step.do) {
    case 'set-requests': {
      const path = workloadOf(object)?.containers.find(({ container }) => container.name === step.container)?.path;
      return path === undefined ? [] : editsOfPatch([...path, 'resources', 'requests'], step.requests);
    }
    case 'patch':
      return editsOfPatch([], step.patch);
    case 'undo':
      return step.values.map(({ path, value }) =>
        value === undefined ? { op: 'remove', path } : { op: 'set', path, value },
      );
    case 'roll-back': {
      const records = source.list(
        object.kind === 'Deployment' ? 'replicasets' : 'controllerrevisions',
        object.metadata.namespace,
      );
      const goal = revisionsOf(object, records).find(({ number }) => number === step.revision);
      return goal === undefined
        ? []
        : differingEdits(['spec', 'template', 'spec'], workloadOf(object)?.spec, goal.template.spec);
    }
    case 'resume':
      return [{ op: 'remove', path: ['spec', 'paused'] }];
    case 'uncordon':
      return [{ op: 'remove', path: ['spec', 'unschedulable'] }];
    case 'restart':
    case 'delete':
      return [];
  }
}

function editsOfPatch(path: Path, patch: unknown): readonly FieldEdit[] {
  if (patch === null) return [{ op: 'remove', path }];
  if (!isPlainObject(patch)) return [{ op: 'set', path, value: patch }];
  return Object.entries(patch).flatMap(([key, value]) => editsOfPatch([...path, key], value));
}
