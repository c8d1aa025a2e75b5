// Words the writes that the API server or the tool rejects, with the field that changed and what was then not applied.
import type { KubeObject } from '../../../../api/shared/object/object.ts';
import { type Path, valueAt } from '../../../../api/shared/schema/field-path.ts';
import { isImmutable, MUTABLE, recreationAdvice } from '../../../../base/text/immutable-field.ts';
import { NO_ADVICE, safe } from '../../../../base/text/repair-harm.ts';
import { nameKey, titleOf } from '../../../../manifests/application/object-names.ts';
import { hasPlaceholder } from '../../../../manifests/application/placeholders.ts';
import { isSops } from '../../../../manifests/application/sops.ts';
import type { Step } from '../../../../manifests/project/delivery/step-types.ts';
import { explainRefusal, refusalText } from '../../../../manifests/project/refused-file.ts';
import { changedFields, fieldsBelow } from '../../../forecast/changed-fields.ts';
import { mistakesIn } from '../../watch/comparison.ts';
import { immutableFields } from '../../watch/fixed-fields.ts';
import { editedFields, manifestOf } from '../../watch/object-changes.ts';
import type { Finding, Observed } from '../../watch/observed.ts';
import { idOf, namesakeIn } from '../../watch/snapshot.ts';
import { fieldsText, shortened, titlesOf, toolOf } from '../../watch/words.ts';
import { withoutUnreadValues } from '../../../../base/text/quoted-input.ts';
import { withoutSecrets } from '../../../../explain/judge/report-filter.ts';

type Rejected = Extract<Step, { type: 'rejected' }>;

const ASKS_FOR_REPLACEMENT = /argocd\.argoproj\.io\/hook"|Force=true|fluxcd\.io\/force":"enabled/i;

export function rejections(observed: Observed): readonly Finding[] {
  return observed.steps.flatMap((step) =>
    step.type === 'rejected' && !step.isShared ? withSkipped(rejectionOf(step, observed), step, observed) : [],
  );
}

/** Adds what the tool does not apply after this step, if that is the first failure of its unit. */
export function withSkipped(finding: Finding, step: Step, { steps }: Observed): Finding {
  const stops = steps.filter(stopsUnit);
  const blamed = (other: Step): Step | undefined =>
    stops.find(({ delivery }) => nameKey(delivery.unit) === nameKey(other.delivery.unit)) ?? stops[0];
  const skipped = steps.flatMap((each) =>
    each.type === 'not applied' &&
    (each.why === 'earlier failure' || each.why === 'dependency') &&
    blamed(each) === step
      ? (each.object ?? [])
      : [],
  );
  const rest =
    skipped.length === 0
      ? ''
      : ` ${toolOf(step)} then skips the ${skipped.length === 1 ? 'change' : 'changes'} to ${titlesOf(skipped)}.`;
  return {
    ...finding,
    text: finding.text + rest,
    others: [...(finding.others ?? []), ...skipped],
    part: step.path,
    timeUs: step.atUs,
  };
}

export function stopsUnit(step: Step): boolean {
  return step.type === 'hook'
    ? step.result === 'failed' || step.result === 'timed out'
    : (step.type === 'rejected' && !step.isShared) || step.type === 'not ready';
}

function rejectionOf(step: Rejected, observed: Observed): Finding {
  const { message, field, by } = step;
  const object = manifestOf(step);
  const finding = { kind: 'rejected', object, fails: true } as const;
  if (object === undefined)
    return {
      ...finding,
      reason: 'refused-by-tool',
      text: `${toolOf(step)} fails: ${shortened(withoutSecrets(withoutUnreadValues(message), observed.secrets))}`,
    };
  const title = titleOf(object);
  if (message.includes('conversion webhook') || isSops(object) || hasPlaceholder(String(object.metadata.namespace)))
    return {
      kind: 'not-judged',
      reason: 'outside-simulation',
      object,
      text: `${title} could not be applied in the simulation.`,
    };
  // An invalid manifest is rejected even where the old object is gone.
  const failsAnyway = doubtOn(object, step) !== undefined && namesakeIn(observed.next, object) === undefined;
  if (isImmutable(step) && !failsAnyway) return ofImmutable(object, step, observed);
  const resized =
    object.kind === 'PersistentVolumeClaim' && message.includes('can be resized')
      ? [['spec', 'resources', 'requests', 'storage']]
      : [];
  const fields = field.length === 0 ? resized : [field];
  if (message.includes('invalid ownership metadata')) {
    const text = `${title} is rejected: it exists already, and does not belong to this Helm release.`;
    return {
      ...finding,
      reason: 'other-owner',
      text,
      advice: safe('Upgrade once with --take-ownership, or give it another name'),
    };
  }
  const lost = mistakesIn(observed.after, observed.next, object).find(({ name }) => name === 'missing-namespace');
  if (lost)
    return {
      ...finding,
      reason: lost.name,
      fields: [lost.path],
      text: `${title} is rejected: ${lost.because}.`,
      advice: lost.repair,
    };
  // A message about a Secret can quote a value of any length, or a part of one.
  const fault = step.causes?.[0]?.message.startsWith('Required value') ? 'is required' : 'is not valid';
  const shown = object.kind === 'Secret' ? `${fieldsText(object, fields) || 'its content'} ${fault}.` : message;
  const refused = explainRefusal(
    { manifest: object, field, message: shown },
    observed.next.release,
    observed.projects.next.definitions,
  );
  const [problem] = refused.problems;
  const because = refusalText(refused).replace(/[^.?\u2026]$/, '$&.');
  const { previous, before } = observed.changes.get(idOf(object)) ?? {};
  if (previous !== undefined && before === undefined && namesakeIn(observed.previous, previous) === undefined)
    return {
      ...finding,
      reason: 'still-invalid',
      fields,
      place: problem,
      text: `${title} was not valid before, and is still rejected: ${because}`,
      fails: false,
    };
  return {
    ...finding,
    reason: by === 'tool' && field.length === 0 ? 'refused-by-tool' : 'invalid',
    fields,
    place: problem,
    text: `${title} is rejected: ${because}`,
    advice: isLeftOver(step)
      ? safe(
          `The existing object still has ${fieldsText(object, fields)}. Make this change once with kubectl patch, and remove that field`,
        )
      : by === 'tool' && field.length === 0
        ? NO_ADVICE
        : safe(problem?.quickFix ?? 'Correct the manifest'),
  };
}

function ofImmutable(object: KubeObject, step: Rejected, observed: Observed): Finding {
  const [title, { field }] = [titleOf(object), step];
  // The first of several errors can be about another field.
  const cause = step.causes?.find(isImmutable);
  const fields = fixedFields(object, { ...step, field: cause?.field ?? field }, observed);
  // Only a bound claim can grow, and the user's one may be bound.
  if (
    valueAt(step.before, ['status', 'phase']) === 'Pending' &&
    object.kind === 'PersistentVolumeClaim' &&
    fields[0]?.length === 1
  )
    return {
      kind: 'not-judged',
      reason: 'outside-simulation',
      object,
      text: `${title} has no volume in the simulation, so it could not be resized.`,
    };
  const because = `${fieldsText(object, fields) || 'a field'} cannot change once the object exists`;
  const [finding, doubt] = [{ reason: 'immutable-field', object, fields } as const, doubtOn(object, step)];
  if (doubt !== undefined)
    return { ...finding, kind: 'may-fail', text: `${title} may be rejected: ${because}. ${doubt}` };
  return {
    ...finding,
    kind: 'rejected',
    text: `${title} is rejected: ${because}.`,
    advice: recreationAdvice(object.kind),
    fails: true,
  };
}

function doubtOn(
  { kind, metadata: { annotations = {} } }: KubeObject,
  { delivery: { tool, isChosen }, before }: Rejected,
): string | undefined {
  if (tool === 'kubectl' && !isChosen && ASKS_FOR_REPLACEMENT.test(JSON.stringify(annotations)))
    return 'That holds for kubectl: its annotations ask Argo CD or Flux to replace it.';
  // Argo CD and Flux create an expired Job again.
  const expires =
    kind === 'Job' &&
    valueAt(before, ['spec', 'ttlSecondsAfterFinished']) !== undefined &&
    tool !== 'argocd' &&
    tool !== 'flux';
  return expires ? 'That holds only until ttlSecondsAfterFinished has deleted the old Job.' : undefined;
}

/** Server-side apply keeps a default that no longer fits, such as rollingUpdate beside the strategy Recreate. */
function isLeftOver({ manifest, before, field, message }: Rejected): boolean {
  return (
    message.includes('Forbidden: ') && valueAt(manifest, field) === undefined && valueAt(before, field) !== undefined
  );
}

/** The server often names only `spec`, or a whole template. */
function fixedFields(
  object: KubeObject,
  { field, before }: Rejected,
  { previous, next, changes, cluster }: Observed,
): readonly Path[] {
  const [old, wanted] = [namesakeIn(previous, object), namesakeIn(next, object)];
  // The server may have named the field of a stand-in.
  const proven = old && wanted ? immutableFields(old, wanted, cluster.parts.store.release) : [];
  const edited =
    proven.length > 0
      ? proven
      : old && wanted
        ? changedFields(old, wanted)
        : editedFields({ previous: changes.get(idOf(object))?.previous ?? before, next: object });
  const fixed = edited.filter((each) => each[0] !== 'metadata' && MUTABLE[object.kind]?.test(each.join('.')) !== true);
  // Defaults can follow a field that the user has changed, as `clusterIPs` follows `clusterIP`.
  const written = fixed.filter((each) => valueAt(object, each) !== undefined || valueAt(wanted, each) === undefined);
  const alike = written.filter((each) => field.join('.').startsWith(each.join('.')));
  // A replacement drops what the cluster has filled in.
  const dropped = [['spec', 'volumeName']].filter((each) => valueAt(before, each) && !valueAt(object, each));
  return (
    [fieldsBelow(written, ...field), alike, fieldsBelow(fixed, ...field), written, dropped].find(
      ({ length }) => length > 0,
    ) ?? [field]
  );
}
