// TaintNodesByCondition: taints a new node, so that it gets no pods until the node controller has seen it ready.
// Models plugin/pkg/admission/nodetaint.
import { nodes } from '../../../api/core/node/kind.ts';
import type { KubeNode } from '../../../api/core/node/types.ts';
import { writable } from '../../../api/shared/object/writable.ts';
import { type AdmissionPlugin, creates } from './plugin.ts';

const NOT_READY = 'node.kubernetes.io/not-ready';

export const taintNodesByCondition: AdmissionPlugin<KubeNode> = {
  name: 'TaintNodesByCondition',
  plurals: ['nodes'],
  handles: (request) => creates(request, nodes),
  mutate: ({ object: node }) => {
    const draft = writable(node);
    const taints = node.spec?.taints ?? [];
    if (taints.some((taint) => taint.key === NOT_READY && taint.effect === 'NoSchedule')) return undefined;
    draft.spec = { ...draft.spec, taints: [...taints, { key: NOT_READY, effect: 'NoSchedule' }] };
    return undefined;
  },
};
