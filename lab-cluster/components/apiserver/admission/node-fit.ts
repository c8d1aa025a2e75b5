// Two plugins reject a change of a pod that its node could never carry out. Models
// plugin/pkg/admission/{nodedeclaredfeatures,podresize}.
import { nodes } from '../../../api/core/node/kind.ts';
import type { KubeNode } from '../../../api/core/node/types.ts';
import { featuresNeededByUpdate } from '../../../api/core/pod/declared-features.ts';
import { podRequests } from '../../../api/core/pod/pod-resources.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import { forbiddenStatus } from '../../../api/shared/errors/status-errors.ts';
import type { Status, StatusCause } from '../../../api/shared/errors/status.ts';
import { milliValue } from '../../../api/shared/quantities/quantity.ts';
import { registryKey } from '../storage/registry-key.ts';
import type { AdmissionEnv, AdmissionPlugin, AdmissionRequest } from './plugin.ts';

export const nodeDeclaredFeatureValidator: AdmissionPlugin<Pod> = {
  name: 'NodeDeclaredFeatureValidator',
  needs: 'NodeDeclaredFeatures',
  plurals: ['pods'],
  handles: ({ operation, subresource = 'resize' }) => operation === 'UPDATE' && subresource === 'resize',
  validate(request, env) {
    const { object, oldObject = object } = request;
    const needed = featuresNeededByUpdate(object.spec, oldObject.spec);
    if (needed.length === 0) return undefined;
    return checkNode(request, env, ({ metadata, status }) => {
      const missing = needed.filter((feature) => status.declaredFeatures?.includes(feature) !== true);
      const why = `pod update requires features ${missing.join(', ')} which are not available on node "${metadata.name}"`;
      return missing.length === 0 ? undefined : forbiddenStatus(request.kind, request.name, why);
    });
  },
};

export const podResizeValidator: AdmissionPlugin<Pod> = {
  name: 'PodResizeValidator',
  needs: 'PodResizeValidator',
  plurals: ['pods'],
  handles: ({ subresource }) => subresource === 'resize',
  validate: (request, env) =>
    checkNode(request, env, ({ metadata, status }) => {
      const refusal = (reason: string, why: string): Status => {
        const plain = forbiddenStatus(request.kind, request.name, why);
        return { ...plain, details: { ...plain.details, causes: [{ reason } as StatusCause] } };
      };
      const system = metadata.labels?.['kubernetes.io/os'] ?? 'linux';
      if (system !== 'linux')
        return refusal(
          'UnsupportedPlatform',
          `pod resize is only supported on linux nodes, node "${metadata.name}" is "${system}"`,
        );
      const requests = podRequests(request.object.spec);
      const excesses = Object.entries({ cpu: 1, memory: 1000 }).flatMap(([name, unit]) => {
        const [wanted, room] = [requests[name] ?? 0, milliValue(status.allocatable?.[name])];
        return wanted > room
          ? `${name}, requested: ${Math.ceil(wanted / unit)}, allocatable: ${Math.ceil(room / unit)}`
          : [];
      });
      return excesses.length === 0
        ? undefined
        : refusal('NodeCapacity', `node didn't have enough allocatable resources: ${excesses.join('; ')}`);
    }),
};

function checkNode(
  { kind, name, object, oldObject }: AdmissionRequest<Pod>,
  { cache }: AdmissionEnv,
  check: (node: KubeNode) => Status | undefined,
): Status | undefined {
  const { nodeName } = object.spec;
  if (!nodeName || object.metadata.generation === oldObject?.metadata.generation) return undefined;
  const node = cache.get(nodes, registryKey(nodes, undefined, nodeName));
  return node === undefined ? forbiddenStatus(kind, name, `node "${nodeName}" not found`) : check(node);
}
