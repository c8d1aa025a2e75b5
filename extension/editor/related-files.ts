// Finds the files that belong to a manifest file: those with objects that it refers to, or that expose or govern its
// own. Pure.
import type { KubeObject } from '../../lab-cluster/index.ts';
import { createApplication } from '../../lab-cluster/manifests/application/application.ts';
import type { Link, ObjectName } from '../../lab-cluster/manifests/application/model-types.ts';
import { kindsWithPods } from '../../lab-cluster/manifests/application/workload.ts';
import { valueAt } from '../../lab-cluster/clients/kubectl/values.ts';
import { drawnObjects } from '../../lab-cluster/manifests/validation/picture/drawn-objects.ts';
import { Kustomizations } from '../../lab-cluster/manifests/validation/warnings/kustomizations.ts';
import type { WorkspaceState } from './workspace-warnings.ts';

/** `candidates` ends with `anchor`, so that its version of an object counts. The result keeps that order. */
export function relatedFiles(
  anchor: string,
  candidates: readonly string[],
  { files, settings }: WorkspaceState,
): readonly string[] {
  const chosen = { files, kustomizations: new Kustomizations(files), folders: [], namespace: settings.namespace };
  const otherVersions = candidates.filter((file) => {
    const { replaced } = drawnObjects({ ...chosen, loose: [file, anchor] });
    return replaced.some(
      ({ earlier, later }) => earlier.source !== later.source && kindsWithPods.includes(later.object.kind),
    );
  });
  const loose = candidates.filter((file) => !otherVersions.includes(file));
  const { objects, unreadable } = drawnObjects({ ...chosen, loose });
  const fileOf = new Map(objects.map(({ object, source }) => [object, source]));
  const all = [...fileOf.keys()];
  const application = createApplication({ scope: 'files', objects: all, unreadable, images: settings.images });
  const links = all.flatMap((object) => application.linksOf(object));
  const taken = new Set<string | undefined>([anchor]);
  const isTaken = (object: KubeObject): boolean => fileOf.has(object) && taken.has(fileOf.get(object));
  for (let size = 0; size < taken.size;) {
    size = taken.size;
    const own = all.filter(isTaken);
    const found = [
      ...links.flatMap((link) => addedBy(link, isTaken)),
      ...all.filter((object) => appliesUnnamed(object, own)),
    ];
    for (const object of found) taken.add(fileOf.get(object));
  }
  // An invalid manifest has no links, so its name decides. Without it, a rehearsal would pass an application that
  // cannot be applied.
  const isMissed = ({ kind, name }: ObjectName): boolean => {
    const namesakes = all.filter((object) => isTaken(object) && object.metadata.name === name);
    if (namesakes.length > 0) return !kindsWithPods.includes(kind) && namesakes.every((object) => object.kind !== kind);
    return links.some(({ from, wants }) => isTaken(from) && wants.kind === kind && wants.name === name);
  };
  return loose.filter(
    (file) => taken.has(file) || drawnObjects({ ...chosen, loose: [file] }).unreadable.some(isMissed),
  );
}

/** Callers, and workloads that only share a ConfigMap or a label, are other applications. */
function addedBy(link: Link, isTaken: (object: KubeObject) => boolean): readonly KubeObject[] {
  const other = link.state === 'broken' ? link.mistake.other : undefined;
  // A file in another namespace that only resembles ours is another application.
  const meant = isTaken(link.from) || other?.metadata.namespace === link.from.metadata.namespace ? other : undefined;
  const targets = meant === undefined ? link.targets : [...link.targets, meant];
  const isMet = targets.some(isTaken);
  if (isTaken(link.from)) return isMet && ['selects', 'governs'].includes(link.role) ? [] : targets;
  return isMet && !['needs', 'calls'].includes(link.role) && !kindsWithPods.includes(link.from.kind) ? [link.from] : [];
}

/** These kinds act on objects that do not name them. */
function appliesUnnamed(object: KubeObject, own: readonly KubeObject[]): boolean {
  const { name, namespace } = object.metadata;
  switch (object.kind) {
    case 'Namespace':
      return own.some(({ metadata }) => metadata.namespace === name);
    case 'LimitRange':
    case 'NetworkPolicy':
    case 'ResourceQuota':
      return !selectsSomePods(object) && own.some(({ metadata }) => metadata.namespace === namespace);
    case 'CustomResourceDefinition':
      return own.some(({ kind }) => kind === valueAt(object, ['spec', 'names', 'kind']));
    case 'PersistentVolume':
      return own.some(({ kind }) => kind === 'PersistentVolumeClaim' || kind === 'StatefulSet');
    case 'MutatingWebhookConfiguration':
    case 'MutatingAdmissionPolicy':
    case 'MutatingAdmissionPolicyBinding':
    case 'ValidatingAdmissionPolicy':
    case 'ValidatingAdmissionPolicyBinding':
    case 'ValidatingWebhookConfiguration':
      return true;
    default:
      return false;
  }
}

function selectsSomePods(object: KubeObject): boolean {
  return Object.keys(valueAt(object, ['spec', 'podSelector']) ?? {}).length > 0;
}
