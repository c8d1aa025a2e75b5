// What a kubelet can do with its release and its feature gates. It may be older than the API server that has accepted a
// pod.
import type { Container, EnvVar } from '../../../api/core/pod/spec/container.ts';
import { canRestartAll } from '../../../api/core/pod/spec/restart-rules.ts';
import { usesFeature } from '../../../api/core/pod/spec/used-features.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import type { Release } from '../../../api/shared/releases/release.ts';

/** In alphabetical order, which the API server requires. */
const DECLARED = [
  'ExtendWebSocketsToKubelet',
  'InPlacePodLevelResourcesVerticalScaling',
  'InPlacePodVerticalScalingInitContainers',
  'RestartAllContainersOnContainerExits',
] as const;
const IGNORED_WHEN_OFF = ['ContainerRestartRules', 'EnvFiles', 'HostnameOverride'] as const;

export function declaredFeaturesOf(release: Release): readonly string[] {
  return release.has('NodeDeclaredFeatures') ? DECLARED.filter((feature) => release.has(feature)) : [];
}

/** The pod as this kubelet understands it. */
export function withoutIgnoredFields(pod: Pod, release: Release): Pod {
  // A kubelet that declares its features rejects such a pod when it is new.
  const ignoresRestartAll =
    canRestartAll(pod.spec) &&
    !release.has('RestartAllContainersOnContainerExits') &&
    (!release.has('NodeDeclaredFeatures') || pod.status.startTime !== undefined);
  if (
    !ignoresRestartAll &&
    IGNORED_WHEN_OFF.every((feature) => release.has(feature) || !usesFeature(pod.spec, feature))
  )
    return pod;
  const { hostnameOverride, initContainers, containers, ...spec } = pod.spec;
  const hasRules = release.has('ContainerRestartRules');
  const variableOf = (variable: EnvVar): EnvVar =>
    variable.valueFrom?.fileKeyRef && !release.has('EnvFiles') ? { name: variable.name } : variable;
  const understood = (container: Container): Container => {
    const { restartPolicy, restartPolicyRules: rules, env, ...rest } = container;
    const isSidecar = restartPolicy === 'Always' && !containers.includes(container);
    return {
      ...rest,
      ...(env && { env: env.map(variableOf) }),
      ...(restartPolicy && (hasRules || isSidecar) && { restartPolicy }),
      ...(rules &&
        hasRules && { restartPolicyRules: rules.filter(({ action }) => action === 'Restart' || !ignoresRestartAll) }),
    };
  };
  return {
    ...pod,
    spec: {
      ...spec,
      containers: containers.map(understood),
      ...(initContainers && { initContainers: initContainers.map(understood) }),
      ...(hostnameOverride !== undefined && release.has('HostnameOverride') && { hostnameOverride }),
    },
  };
}
