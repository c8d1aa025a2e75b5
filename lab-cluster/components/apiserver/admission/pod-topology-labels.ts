// PodTopologyLabels: gives a pod the zone and region of its node, so that the downward API can show them.
// Models plugin/pkg/admission/podtopologylabels.
import { nodes } from '../../../api/core/node/kind.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { writable } from '../../../api/shared/object/writable.ts';
import { registryKey } from '../storage/registry-key.ts';
import type { AdmissionPlugin } from './plugin.ts';

const LABELS = ['topology.kubernetes.io/region', 'topology.kubernetes.io/zone'];

interface PodOrBinding extends KubeObject {
  readonly spec?: { readonly nodeName?: string };
  readonly target?: { readonly kind?: string; readonly name?: string };
}

export const podTopologyLabels: AdmissionPlugin = {
  name: 'PodTopologyLabels',
  needs: 'PodTopologyLabelsAdmission',
  plurals: ['pods'],
  handles: ({ operation, object }) => operation === 'CREATE' && nodeNameOf(object) !== '',
  mutate({ object }, { cache }) {
    const ofNode = cache.get(nodes, registryKey(nodes, undefined, nodeNameOf(object)))?.metadata.labels;
    for (const key of LABELS) {
      const value = ofNode?.[key];
      if (value !== undefined) writable(object.metadata).labels = { ...object.metadata.labels, [key]: value };
    }
    return undefined;
  },
};

function nodeNameOf({ spec, target }: PodOrBinding): string {
  return (target?.kind === 'Node' ? target.name : spec?.nodeName) ?? '';
}
