// Describes the Deployment that sends steady traffic inside the cluster. It is an ordinary workload: policies and
// quotas apply to it.
import type { KubeObject } from '../../api/shared/object/object.ts';
import { steadyUrlText } from '../../unix/http/steady-request.ts';
import type { StoreObserver } from '../observe/observe-store.ts';
import type { StartOrder } from './outside-sender.ts';
import type { TrafficPlan } from './traffic-plan.ts';

/** The only label of its pod, so that no Service of the user selects it. */
export const SENDER_LABEL = 'kubelab.example/traffic';
/** Annotations of the Deployment: the key of its target, and what it sends. */
const TARGET = 'kubelab.example/traffic-to';
const DESCRIPTION = 'kubernetes.io/description';
const MAX_NAME = 57;

export interface InsideSender {
  readonly target: string;
  readonly deployment: KubeObject;
  readonly text: string;
}

interface SenderManifest {
  readonly [field: string]: unknown;
  readonly spec: { readonly selector: object; readonly template: { readonly metadata: object; readonly spec: object } };
}

export function insideSenders(store: StoreObserver): readonly InsideSender[] {
  return store.listAt('deployments').flatMap((deployment) => {
    const { name, labels, annotations, deletionTimestamp } = deployment.metadata;
    // A copy with another name is the user's own.
    const target = labels?.[SENDER_LABEL] === name ? annotations?.[TARGET] : undefined;
    return target === undefined || deletionTimestamp !== undefined
      ? []
      : [{ target, deployment, text: annotations?.[DESCRIPTION] ?? '' }];
  });
}

export function senderName({ kind, metadata }: KubeObject): string {
  const name = `traffic-to-${kind === 'Service' ? '' : `${kind.toLowerCase()}-`}${metadata.name}`;
  return name.replaceAll('.', '-').slice(0, MAX_NAME).replace(/-+$/, '');
}

/**
 * The target owns it, so the garbage collector deletes it with the target. It passes the Pod Security level
 * `restricted`.
 */
export function senderManifest(
  target: KubeObject,
  order: StartOrder,
  { entry, urls }: TrafficPlan,
  text: string,
): SenderManifest {
  const name = senderName(target);
  const labels = { [SENDER_LABEL]: name };
  const server =
    entry === target || target.kind === 'Service'
      ? []
      : [`--server=${entry.metadata.name}.${entry.metadata.namespace}`];
  const amounts = { cpu: '50m', memory: '16Mi' };
  const container = {
    name: 'traffic',
    image: 'kubelab/traffic:1',
    args: [`--rate=${order.perSecond}`, ...server, ...urls.map(steadyUrlText)],
    resources: { requests: { ...amounts, cpu: '10m' }, limits: amounts },
    securityContext: { allowPrivilegeEscalation: false, capabilities: { drop: ['ALL'] } },
  };
  const securityContext = { runAsNonRoot: true, runAsUser: 65_532, seccompProfile: { type: 'RuntimeDefault' } };
  const { apiVersion, kind, metadata } = target;
  return {
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: {
      name,
      labels,
      annotations: { [TARGET]: order.target, [DESCRIPTION]: text },
      ownerReferences: [{ apiVersion, kind, name: metadata.name, uid: metadata.uid }],
    },
    spec: {
      selector: { matchLabels: labels },
      template: {
        metadata: { labels },
        spec: { automountServiceAccountToken: false, securityContext, containers: [container] },
      },
    },
  };
}
