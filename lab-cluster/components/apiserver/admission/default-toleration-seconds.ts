// DefaultTolerationSeconds: evicts pods from a lost node after five minutes, unless they have their own tolerations.
// Models plugin/pkg/admission/defaulttolerationseconds.
import { pods } from '../../../api/core/pod/kind.ts';
import type { PodSpec } from '../../../api/core/pod/spec/pod-spec.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import type { Editable } from '../../../api/shared/object/writable.ts';
import { type AdmissionPlugin, writes } from './plugin.ts';

const SECONDS = 300;

/** All pods that get the defaults share these objects. */
const DEFAULTS = ['node.kubernetes.io/not-ready', 'node.kubernetes.io/unreachable'].map(
  (key) => ({ key, operator: 'Exists', effect: 'NoExecute', tolerationSeconds: SECONDS }) as const,
);

export const defaultTolerationSeconds: AdmissionPlugin<Pod> = {
  name: 'DefaultTolerationSeconds',
  plurals: ['pods'],
  // An update without changes passes the stored object, which must not be written and already has its tolerations.
  handles: (request) =>
    writes(request, pods) &&
    (request.operation === 'CREATE' ||
      (request.operation === 'UPDATE' &&
        request.object !== request.oldObject &&
        lacking(request.object.spec).length > 0)),
  mutate: ({ object, operation }) => {
    const pod: Editable<Pod> = object;
    const { spec } = pod;
    const added = lacking(spec);
    if (added.length === 0) return undefined;
    // After an update the spec may be shared with the previous version, so it is copied.
    const draft: Editable<PodSpec> = operation === 'CREATE' ? spec : { ...spec };
    draft.tolerations = (spec.tolerations ?? []).concat(added);
    pod.spec = draft;
    return undefined;
  },
};

function lacking({ tolerations = [] }: PodSpec): typeof DEFAULTS {
  const tolerated = (taint: string): boolean =>
    tolerations.some(({ key, effect }) => (key === taint || !key) && (effect === 'NoExecute' || !effect));
  return DEFAULTS.filter(({ key }) => !tolerated(key));
}
