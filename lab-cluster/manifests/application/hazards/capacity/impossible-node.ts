// A pod asks for nodes that do not exist in any cluster, or for the control plane without tolerating its taint.
import type { KubeNode } from '../../../../api/core/node/types.ts';
import { toleratesAny } from '../../../../api/core/pod/placement.ts';
import type { PodSpec, Toleration } from '../../../../api/core/pod/spec/pod-spec.ts';
import type { KubeObject } from '../../../../api/shared/object/object.ts';
import type { Path } from '../../../../api/shared/schema/field-path.ts';
import { safe } from '../../../../base/text/repair-harm.ts';
import { defineWording } from '../../finding.ts';
import type { Finding } from '../../model-types.ts';
import { replacement } from '../../named-link.ts';
import { defineRule } from '../../rule.ts';
import type { Surroundings } from '../../surroundings.ts';
import { forWorkloads } from '../reading/pod-rule.ts';

const CONTROL_PLANE = 'node-role.kubernetes.io/control-plane';
const MASTER = 'node-role.kubernetes.io/master';
const TAINT = { key: CONTROL_PLANE, effect: 'NoSchedule' } as const;

/** What users write in a node selector → what the kubelet writes. */
const VALUES: ReadonlyMap<string, string> = new Map([
  ['kubernetes.io/os=Linux', 'linux'],
  ['kubernetes.io/os=Windows', 'windows'],
  ['kubernetes.io/arch=x86_64', 'amd64'],
  ['kubernetes.io/arch=x64', 'amd64'],
  ['kubernetes.io/arch=aarch64', 'arm64'],
]);

const causes = defineWording({
  unscheduled: ({ object }: { object: KubeObject }) => ({
    state: object.kind === 'DaemonSet' ? 'gets no pods' : 'stays Pending',
  }),
  wrongNodeLabel: ({ key, value, written, at }: { key: string; value: string; written: string; at: Path }) => ({
    because: `nodes have ${key}=${value}, never ${written}`,
    repair: replacement({ path: at }, value, safe(`Write ${value}`)),
  }),
  masterLabel: ({ outdated, spec }: { outdated: Path; spec: PodSpec }) => ({
    because: `the pod needs a node with the label ${MASTER}, which kubeadm has not set since Kubernetes 1.24`,
    repair: {
      ...safe(`Select ${CONTROL_PLANE}. A managed cluster has no such nodes, so remove the rule there`),
      ...(outdated.at(-1) === MASTER &&
        spec.nodeSelector?.[CONTROL_PLANE] === undefined && {
          edits: [{ op: 'rename', path: outdated, key: CONTROL_PLANE }],
        }),
    },
  }),
  untoleratedTaint: ({ path, tolerations }: { path: Path; tolerations: readonly Toleration[] }) => ({
    because: `the pod must run on a control-plane node, and does not tolerate the taint ${CONTROL_PLANE} that such nodes usually have`,
    repair: {
      ...safe('Add a toleration for this taint'),
      edits: [
        {
          op: 'set',
          path: [...path, 'spec', 'tolerations', tolerations.length],
          value: { ...TAINT, operator: 'Exists' },
        },
      ],
    },
  }),
});

export const impossibleNode = defineRule<Finding>(
  forWorkloads(function* ({ spec, path, object }, around) {
    if (spec.nodeName) return;
    const effect = { name: 'no-node-fits', ...causes.unscheduled({ object }), stopsPod: 'at-start' } as const;
    for (const [key, written] of Object.entries(spec.nodeSelector ?? {})) {
      const value = VALUES.get(`${key}=${written}`);
      const at = [...path, 'spec', 'nodeSelector', key];
      if (value !== undefined)
        yield { ...effect, outcome: 'fails', path: at, ...causes.wrongNodeLabel({ key, value, written, at }) };
    }
    const terms = spec.affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution?.nodeSelectorTerms ?? [];
    const fieldThatRequires = (label: string): Path | undefined => {
      if (spec.nodeSelector?.[label] !== undefined) return [...path, 'spec', 'nodeSelector', label];
      const isInEachTerm = terms.every(({ matchExpressions = [] }) =>
        matchExpressions.some(({ key, operator }) => key === label && /^(?:In|Exists)$/.test(operator)),
      );
      return terms.length > 0 && isInEachTerm ? [...path, 'spec', 'affinity', 'nodeAffinity'] : undefined;
    };
    const outdated = fieldThatRequires(MASTER);
    if (outdated !== undefined && !around.index(hasMasterLabel))
      yield { ...effect, outcome: 'may-fail', path: outdated, ...causes.masterLabel({ outdated, spec }) };
    const required = fieldThatRequires(CONTROL_PLANE);
    const { tolerations = [] } = spec;
    // k3s and RKE2 give the label this value, and set no taint.
    if (around.scope === 'files' && spec.nodeSelector?.[CONTROL_PLANE] === 'true') return;
    if (required === undefined || toleratesAny(tolerations, TAINT) || around.index(hasOpenControlPlane)) return;
    yield { ...effect, outcome: 'may-fail', path: required, ...causes.untoleratedTaint({ path, tolerations }) };
  }),
);

function hasMasterLabel(around: Surroundings): boolean {
  return around.ofKind('Node').some(({ metadata }) => metadata.labels?.[MASTER] !== undefined);
}

function hasOpenControlPlane(around: Surroundings): boolean {
  return around
    .ofKind<KubeNode>('Node')
    .some(
      ({ metadata, spec }) =>
        metadata.labels?.[CONTROL_PLANE] !== undefined && !spec.taints?.some(({ key }) => key === CONTROL_PLANE),
    );
}
