// Names the field of a pod template that starts a rollout.
import type { PodTemplateSpec } from '../../../../api/core/pod/spec/pod-spec.ts';
import { deepEqual } from '../../../../api/shared/object/equal-and-clone.ts';
import type { KubeObject } from '../../../../api/shared/object/object.ts';
import { listed } from '../../../../base/text/phrases.ts';
import { cell, distinct } from '../../wording.ts';
import type { Operation, Pass } from './workload-rule.ts';

interface Templated {
  readonly spec?: { readonly template?: PodTemplateSpec; readonly replicas?: number };
}

/** A ControllerRevision has the template in its data. */
type Version = KubeObject & Templated & { readonly data?: Templated };

const RESTARTED_AT = 'kubectl.kubernetes.io/restartedAt';

/** How the workload's template differs from that of an earlier ReplicaSet or ControllerRevision. */
export function changeSince({ tree, span }: Pass<unknown>, earlier: string): string {
  const [old, now] = [earlier, span.object].map((object) => tree.source.objectAt<Version>(object, span.startUs));
  return templateChange(old, now) ?? 'the pod template changed';
}

/** A clause. Undefined if both have the same template. */
export function templateChange(old: Version | undefined, now: Version | undefined): string | undefined {
  const [before, after] = [(old?.data ?? old)?.spec?.template, now?.spec?.template];
  const fields = before?.spec?.containers && after?.spec?.containers ? changedTemplateFields(before, after) : [];
  if (fields.length === 0) return undefined;
  const images =
    after?.spec.containers.filter(({ image }, index) => image !== before?.spec.containers[index]?.image) ?? [];
  if (fields.join() === `annotation ${RESTARTED_AT}`) return 'the template has a new restartedAt annotation';
  if (fields.join() === 'image' && images.length === 1) return `the image changed to ${images[0]?.image}`;
  return `the template’s ${listed(fields, 3)} changed`;
}

function changedTemplateFields(before: PodTemplateSpec, after: PodTemplateSpec): readonly string[] {
  const names = ({ spec }: PodTemplateSpec): string => spec.containers.map(({ name }) => name).join();
  const inContainers = after.spec.containers.flatMap((container, index) => {
    const old = before.spec.containers[index];
    const variables = changedKeys(byName(old?.env), byName(container.env));
    return changedKeys(old, container).map((key) =>
      key === 'env' && variables.length === 1 ? `variable ${variables[0]}` : key,
    );
  });
  return distinct([
    // The API server copies serviceAccountName to its old name.
    ...changedKeys(before.spec, after.spec)
      .filter((key) => key !== 'serviceAccount')
      .flatMap((key) => (key === 'containers' && names(before) === names(after) ? inContainers : key)),
    ...changedKeys(before.metadata?.labels, after.metadata?.labels).flatMap((key) =>
      key === 'pod-template-hash' ? [] : `label ${key}`,
    ),
    ...changedKeys(before.metadata?.annotations, after.metadata?.annotations).map((key) => `annotation ${key}`),
  ]);
}

function byName(items: readonly { readonly name: string }[] = []): object {
  return Object.fromEntries(items.map((item) => [item.name, item]));
}

function changedKeys(before: object = {}, after: object = {}): readonly string[] {
  return Object.keys({ ...after, ...before }).filter(
    (key) => !deepEqual(Reflect.get(before, key), Reflect.get(after, key)),
  );
}

/** The fields of the spec that the user has just changed, and `labels` or `annotations`. */
export function editedFields({ tree, edit }: Pass<unknown>): readonly string[] {
  const { before, after } = edit?.verb === 'update' ? tree.versions<Version>(edit) : {};
  if (before === undefined || after === undefined) return [];
  const metadata = (['labels', 'annotations'] as const).filter((field) =>
    changedKeys(before.metadata[field], after.metadata[field]).some(
      (key) => !key.endsWith('/last-applied-configuration'),
    ),
  );
  return [...changedKeys(before.spec, after.spec), ...metadata];
}

/** Learners expect every edit of a workload to reach its pods. */
export function editWithoutRollout(
  pass: Pass<{ readonly acts: readonly { readonly type: string }[] }>,
): readonly Operation[] {
  const fields = editedFields(pass);
  if (fields.length === 0 || fields.some((field) => ['template', 'replicas', 'paused'].includes(field))) return [];
  if (pass.all.some(({ acts }) => acts.some(({ type }) => type === 'create' || type === 'delete' || type === 'scale')))
    return [];
  return [
    {
      rule: 'no rollout',
      did: 'started no rollout',
      because: 'the pod template did not change',
      cells: [cell('Changed', listed(fields, 3)), cell('Pod template', 'the same')],
      note: fields.includes('labels')
        ? 'Pods get the labels of spec.template, not those of their workload.'
        : 'Only a change below spec.template replaces pods.',
      labels: ['no rollout'],
    },
  ];
}

/** The user has changed the template, but no pod follows. */
export function templateIgnored(pass: Pass<unknown>, because: string, note: string): readonly Operation[] {
  if (!editedFields(pass).includes('template')) return [];
  const cells = [cell('Pod template', 'changed'), cell('Existing pods', 'keep the old template')];
  return [{ rule: 'template ignored', did: 'replaced no pod', because, cells, note, labels: ['no rollout'] }];
}

export function onDelete(pass: Pass<{ readonly isOnDelete: boolean }>): readonly Operation[] {
  return pass.facts.isOnDelete
    ? templateIgnored(
        pass,
        'the update strategy is OnDelete',
        'Only the replacement of a deleted pod gets the new template.',
      )
    : [];
}
