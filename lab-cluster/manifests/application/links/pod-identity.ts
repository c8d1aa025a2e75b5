// Links a workload to its service account, PriorityClass and RuntimeClass. Without them, the API server rejects its
// pods.
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { defineWording } from '../finding.ts';
import type { Link } from '../model-types.ts';
import { namedLink, neededAtStart, unknownLink } from '../named-link.ts';
import { defineRule } from '../rule.ts';
import { kindsWithPods, workloadOf } from '../workload.ts';

const FIELDS = [
  { field: 'serviceAccountName', kind: 'ServiceAccount', mistake: 'missing-service-account', builtIn: /^default$/ },
  {
    field: 'priorityClassName',
    kind: 'PriorityClass',
    mistake: 'missing-class',
    builtIn: /^system-(?:node|cluster)-critical$/,
  },
  { field: 'runtimeClassName', kind: 'RuntimeClass', mistake: 'missing-class', builtIn: undefined },
] as const;

const causes = defineWording({
  getsNoPods: ({ from }: { from: KubeObject }) => ({
    state: from.kind === 'Pod' ? 'cannot start' : 'cannot create pods',
  }),
});

export const podIdentity = defineRule<Link>({
  kinds: kindsWithPods,
  *find(from, around) {
    const workload = workloadOf(from);
    if (workload === undefined) return;
    for (const { field, kind, mistake, builtIn } of FIELDS) {
      const name = workload.spec[field];
      if (!name) continue;
      const wants = { kind, namespace: kind === 'ServiceAccount' ? from.metadata.namespace : undefined, name };
      const need = { from, path: [...workload.path, 'spec', field], role: 'needs', wants } as const;
      const link = namedLink(
        need,
        { name: mistake, outcome: 'fails', ...causes.getsNoPods({ from }), stopsPod: 'at-start' },
        around,
      );
      yield link.state !== 'whole' && builtIn?.test(name)
        ? unknownLink(need, `Kubernetes creates ${kind} ${name}`)
        : neededAtStart(link);
    }
  },
});
