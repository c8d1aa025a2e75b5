// What a kubelet may write to Node objects: only its own, and neither taints nor labels that attract pods.
// Models admitNode of plugin/pkg/admission/noderestriction.
import type { KubeNode } from '../../../../api/core/node/types.ts';
import { deepEqual } from '../../../../api/shared/object/equal-and-clone.ts';
import type { AdmissionRequest } from '../plugin.ts';

/** The labels under kubernetes.io and k8s.io that a kubelet may set on its Node. */
const OWN_LABELS: ReadonlySet<string> = new Set([
  'kubernetes.io/hostname',
  'kubernetes.io/os',
  'kubernetes.io/arch',
  'beta.kubernetes.io/os',
  'beta.kubernetes.io/arch',
  'beta.kubernetes.io/instance-type',
  'failure-domain.beta.kubernetes.io/zone',
  'failure-domain.beta.kubernetes.io/region',
  'topology.kubernetes.io/zone',
  'topology.kubernetes.io/region',
]);
const OWN_DOMAINS = ['kubelet.kubernetes.io', 'node.kubernetes.io'];
const RESTRICTED_DOMAIN = 'node-restriction.kubernetes.io';

type Labels = Readonly<Record<string, string>>;

export function nodeObjection(
  { operation, name, object: next, oldObject: previous }: AdmissionRequest<KubeNode>,
  node: string,
): string | undefined {
  const prefix = `node ${JSON.stringify(node)} is not allowed to`;
  if (name !== node) return `${prefix} modify node ${JSON.stringify(name)}`;
  const source = next.spec?.configSource;
  if (operation === 'CREATE') {
    if (source !== undefined) return `${prefix} create pods with a non-nil configSource`;
    const labels = changedLabels(next.metadata.labels ?? {}, {}).filter(isForbidden);
    return labels.length === 0 ? undefined : `${prefix} set the following labels: ${labels.join(', ')}`;
  }
  if (operation !== 'UPDATE' || previous === undefined) return undefined;
  if (source !== undefined && !deepEqual(source, previous.spec?.configSource)) {
    return `${prefix} update configSource to a new non-nil configSource`;
  }
  if (!deepEqual(next.spec?.taints ?? [], previous.spec?.taints ?? [])) return `${prefix} modify taints`;
  if (!deepEqual(next.metadata.ownerReferences ?? [], previous.metadata.ownerReferences ?? []))
    return `${prefix} modify ownerReferences`;
  const labels = changedLabels(next.metadata.labels ?? {}, previous.metadata.labels ?? {}).filter(isForbidden);
  // Upstream does not name the node in this message.
  return labels.length === 0 ? undefined : `is not allowed to modify labels: ${labels.join(', ')}`;
}

function changedLabels(next: Labels, previous: Labels): string[] {
  if (next === previous) return [];
  const keys = new Set([...Object.keys(next), ...Object.keys(previous)]);
  return [...keys].filter((key) => next[key] !== previous[key]).sort();
}

export function isForbidden(label: string): boolean {
  const slash = label.indexOf('/');
  if (slash < 0 || OWN_LABELS.has(label)) return false;
  const domain = label.slice(0, slash);
  const within = (parent: string): boolean => domain === parent || domain.endsWith(`.${parent}`);
  if (within(RESTRICTED_DOMAIN)) return true;
  return (within('kubernetes.io') || within('k8s.io')) && !OWN_DOMAINS.some(within);
}
