// Reads the options of an Application, a Kustomization or a HelmRelease.
import type { Declared } from '../gitops/declared.ts';
import type { Delivery } from './delivery-types.ts';

/** `parent` is the delivery of the part that has the object. */
export function readDelivery(object: Declared, parent: Delivery | undefined): Delivery {
  const kind = object.kind === 'Application' || object.kind === 'HelmRelease' ? object.kind : 'Kustomization';
  const tool = ({ Application: 'argocd', Kustomization: 'flux', HelmRelease: 'flux-helm' } as const)[kind];
  return { tool, unit: { kind, name: object.name, namespace: object.text('metadata', 'namespace') }, options: {}, unmodelled: [], parent };
}
