// Decides which tool applies a part.
import type { Part } from '../project-types.ts';
import type { Delivery, Tool } from './delivery-types.ts';

export const TOOL_NAMES: Readonly<Record<Tool, string>> = {
  kubectl: 'kubectl apply',
  helm3: 'Helm 3',
  helm4: 'Helm 4',
  argocd: 'Argo CD',
  flux: 'Flux',
  'flux-helm': 'Flux (HelmRelease)',
};

/** Without an Argo CD or Flux object and a choice of the user, Helm 4 installs charts, and kubectl applies all else. */
export function deliveryOf(part: Part): Delivery {
  if (part.delivery !== undefined) return part.delivery;
  const request = 'rendered' in part ? part.rendered.request : undefined;
  return request === undefined
    ? { tool: 'kubectl', unit: { kind: 'files', name: '' }, options: {}, unmodelled: [] }
    : {
        tool: 'helm4',
        unit: { kind: 'release', name: request.name, namespace: request.namespace },
        options: {},
        unmodelled: [],
      };
}
