// AlwaysPullImages makes a new pod pull its images. PodNodeSelector gives it the node selector of its namespace.
// Models plugin/pkg/admission/{alwayspullimages,podnodeselector}.
import { namespaces } from '../../../../api/core/namespace/kind.ts';
import { pods } from '../../../../api/core/pod/kind.ts';
import type { Pod } from '../../../../api/core/pod/types.ts';
import { forbiddenStatus } from '../../../../api/shared/errors/status-errors.ts';
import { writable } from '../../../../api/shared/object/writable.ts';
import { type AdmissionPlugin, creates } from '../../../apiserver/admission/plugin.ts';
import { registryKey } from '../../../apiserver/storage/registry-key.ts';

const SELECTOR = 'scheduler.alpha.kubernetes.io/node-selector';

export const alwaysPullImages: AdmissionPlugin<Pod> = {
  name: 'AlwaysPullImages',
  plurals: ['pods'],
  handles: (request) => creates(request, pods),
  mutate({ object: { spec } }) {
    for (const container of [...(spec.initContainers ?? []), ...spec.containers])
      writable(container).imagePullPolicy = 'Always';
    return undefined;
  },
};

export const podNodeSelector: AdmissionPlugin<Pod> = {
  name: 'PodNodeSelector',
  plurals: ['pods'],
  handles: (request) => creates(request, pods),
  mutate({ object: { spec }, namespace = '', name }, { cache }) {
    const text =
      cache.get(namespaces, registryKey(namespaces, undefined, namespace))?.metadata.annotations?.[SELECTOR] ?? '';
    const labels = [...text.matchAll(/([^=,\s]+)\s*=\s*([^,\s]*)/g)].map(
      ([, key = '', value = '']) => [key, value] as const,
    );
    if (labels.some(([key, value]) => (spec.nodeSelector?.[key] ?? value) !== value))
      return forbiddenStatus(pods, name, 'pod node label selector conflicts with its namespace node label selector');
    if (labels.length > 0) writable(spec).nodeSelector = { ...spec.nodeSelector, ...Object.fromEntries(labels) };
    return undefined;
  },
};
