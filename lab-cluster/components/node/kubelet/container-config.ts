// Translates a container of a pod's spec into the configuration for the container runtime.
// Models generateContainerConfig of pkg/kubelet/kuberuntime/kuberuntime_container.go, and security_context.go.
import type { Container, VolumeMount } from '../../../api/core/pod/spec/container.ts';
import { restartPolicyOf } from '../../../api/core/pod/spec/restart-rules.ts';
import type { Volume } from '../../../api/core/pod/spec/volume.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import { milliValue } from '../../../api/shared/quantities/quantity.ts';
import type { ContainerConfig, ContainerResources, CriImage, CriMount, CriUser } from '../runtime/cri.ts';
import { containerSecurity } from './container-security.ts';
import { probedPages, probedPorts } from './container-probes.ts';
import { MADE_UP_VALUE } from './env-files.ts';
import { referenceExpander } from '../../../api/core/pod/variables/expansion.ts';
import type { StartFailure } from './pass-facts.ts';
import type { StartAction } from './pod-actions.ts';
import type { Editable } from '../../../api/shared/object/writable.ts';

const NONE: readonly never[] = [];

export function containerConfig(
  pod: Pod,
  { container, init }: Pick<StartAction, 'container' | 'init'>,
  env: ReadonlyMap<string, string>,
  attempt: number,
  volumeGroups: readonly number[] = [],
): ContainerConfig {
  const declared = (container.ports ?? []).filter((port) => port.protocol !== 'UDP').map((port) => port.containerPort);
  const probed = probedPorts(container);
  const isJob = restartPolicyOf(pod.spec, container) !== 'Always' && declared.length + probed.length === 0;
  const expand = referenceExpander(env);
  const user = userOf(pod, container, volumeGroups);
  const security = containerSecurity(pod, container);
  const {
    readOnlyRootFilesystem,
    privileged,
    allowPrivilegeEscalation,
    capabilities = privileged === true ? { add: ['ALL'] } : undefined,
  } = container.securityContext ?? {};
  const config: Editable<ContainerConfig> = {
    name: container.name,
    attempt,
    image: container.image ?? '',
    command: container.command?.map(expand) ?? NONE,
    args: container.args?.map(expand) ?? NONE,
    env: variablesOf(env),
    ports: [...new Set(declared)],
    runsToEnd: init ? container.restartPolicy !== 'Always' : isJob,
    mounts: container.volumeMounts?.map((mount) => mountOf(pod, mount, expand)) ?? NONE,
    tty: container.tty === true,
    stdin: container.stdin === true,
    stdinOnce: container.stdinOnce === true,
    ...containerResources(container),
  };
  if (probed.length > 0) config.probedPorts = probed;
  const pages = probedPages(container);
  if (pages.length > 0) config.probedPages = pages;
  if (init) config.isInit = true;
  if (hasOwnNetwork(pod)) config.hasOwnNetwork = true;
  if (user !== undefined) config.user = user;
  if (readOnlyRootFilesystem === true) config.isRootReadOnly = true;
  if (capabilities !== undefined) config.capabilities = capabilities;
  if (allowPrivilegeEscalation === false) config.hasNoNewPrivileges = true;
  if (security !== undefined) config.security = security;
  if (container.workingDir !== undefined) config.workingDir = container.workingDir;
  if (container.terminationMessagePath !== undefined) config.terminationMessagePath = container.terminationMessagePath;
  if (container.terminationMessagePolicy === 'FallbackToLogsOnError') config.usesLogAsMessage = true;
  return config;
}

/**
 * Tells the runtime where the variables of a container come from, so that it can record those that help or go unread.
 */
export function variableOrigins(
  { env: written = [] }: Container,
  env: ReadonlyMap<string, string>,
  services: ReadonlyMap<string, string>,
): Pick<ContainerConfig, 'ownVariables' | 'madeUpVariables'> {
  if (env === services) return {};
  const ownVariables = [...env.keys()].filter((name) => env.get(name) !== services.get(name));
  const madeUp = written.filter(({ name, valueFrom }) => valueFrom?.fileKeyRef && env.get(name) === MADE_UP_VALUE);
  return { ownVariables, ...(madeUp.length > 0 && { madeUpVariables: madeUp.map(({ name }) => name) }) };
}

/** Containers without variables of their own have the same map, and so share a list. */
const variableLists = new WeakMap<ReadonlyMap<string, string>, ContainerConfig['env']>();

function variablesOf(env: ReadonlyMap<string, string>): ContainerConfig['env'] {
  let list = variableLists.get(env);
  if (list === undefined) variableLists.set(env, (list = [...env].map(([name, value]) => ({ name, value }))));
  return list;
}

function hasOwnNetwork({ spec: { containers, initContainers = [], hostNetwork } }: Pod): boolean {
  return (
    containers.length === 1 &&
    hostNetwork !== true &&
    !initContainers.some(({ restartPolicy }) => restartPolicy === 'Always')
  );
}

export function containerResources({ resources: { limits, requests } = {} }: Container): ContainerResources {
  const cpuLimit = milliValue(limits?.['cpu']) / 1000;
  const memoryLimitBytes = milliValue(limits?.['memory']) / 1000;
  return {
    cpuShares: cpuShares(requests?.['cpu'] ?? limits?.['cpu']),
    ...(requests?.['memory'] === undefined ? {} : { memoryRequestBytes: milliValue(requests['memory']) / 1000 }),
    // A limit of 0 is none.
    ...(cpuLimit === 0 ? {} : { cpuLimit }),
    ...(memoryLimitBytes === 0 ? {} : { memoryLimitBytes }),
  };
}

/** Models MilliCPUToShares of pkg/kubelet/cm/helpers_linux.go. */
function cpuShares(request: string | undefined): number {
  return Math.max(2, Math.floor((milliValue(request) * 1024) / 1000));
}

/**
 * Simplified: `mountPropagation` has no effect, because programs cannot mount file systems, even in a privileged
 * container.
 */
function mountOf(
  { spec }: Pod,
  { name, mountPath, subPath, subPathExpr, readOnly }: VolumeMount,
  expand: (text: string) => string,
): CriMount {
  const inside = subPathExpr === undefined ? subPath : expand(subPathExpr);
  const volume = spec.volumes?.find((each) => each.name === name);
  const image = volume?.image?.reference;
  const content = volume && contentOf(volume, spec);
  return {
    volume: name,
    path: mountPath,
    ...(image === undefined ? {} : { image }),
    ...(content === undefined ? {} : { content }),
    ...(inside === undefined || inside === '' ? {} : { subPath: inside }),
    ...(readOnly === true ? { isReadOnly: true } : {}),
  };
}

function contentOf(volume: Volume, { containers, initContainers = [] }: Pod['spec']): CriMount['content'] {
  if ((volume.configMap ?? volume.secret ?? volume.projected) !== undefined) return 'objects';
  if (volume.downwardAPI !== undefined) return 'scratch';
  if (volume.emptyDir === undefined) return undefined;
  const users = [...initContainers, ...containers].filter(({ volumeMounts = [] }) =>
    volumeMounts.some(({ name }) => name === volume.name),
  );
  return users.length > 1 ? 'shared' : 'scratch';
}

/** The container's settings override those of the pod. */
function userOf(
  { spec }: Pod,
  { securityContext: own }: Container,
  volumeGroups: readonly number[],
): CriUser | undefined {
  const { securityContext: common } = spec;
  const uid = own?.runAsUser ?? common?.runAsUser;
  const gid = own?.runAsGroup ?? common?.runAsGroup;
  const groups = [
    ...(common?.supplementalGroups ?? []),
    ...(common?.fsGroup === undefined ? [] : [common.fsGroup]),
    ...volumeGroups,
  ];
  const isOnlyInTheseGroups = common?.supplementalGroupsPolicy === 'Strict';
  if (uid === undefined && gid === undefined && groups.length === 0 && !isOnlyInTheseGroups) return undefined;
  return { groups, isOnlyInTheseGroups, ...(uid === undefined ? {} : { uid }), ...(gid === undefined ? {} : { gid }) };
}

/** Simplified: an image whose user is unknown passes runAsNonRoot, with the user `nonroot` of distroless images. */
export function assumedUser(
  { spec }: Pod,
  { securityContext }: Container,
  image: CriImage,
): Pick<ContainerConfig, 'assumedUid'> {
  const { runAsNonRoot, runAsUser } = { ...spec.securityContext, ...securityContext };
  return runAsNonRoot === true && (runAsUser ?? image.uid) === undefined ? { assumedUid: 65_532 } : {};
}

/** Returns an error if the container would run as root although its pod forbids it. Models verifyRunAsNonRoot. */
export function rootProblem(
  pod: Pod,
  container: Container,
  image: CriImage,
): Pick<StartFailure, 'message' | 'refusedUser'> | undefined {
  const { securityContext: own } = container;
  const { securityContext: common } = pod.spec;
  if ((own?.runAsNonRoot ?? common?.runAsNonRoot) !== true) return undefined;
  const uid = own?.runAsUser ?? common?.runAsUser;
  if (uid === undefined ? image.uid !== 0 && image.userName === undefined : uid !== 0) return undefined;
  const { name, namespace = '', uid: podUid } = pod.metadata;
  const ofImage =
    image.userName === undefined
      ? 'will run as root'
      : `has non-numeric user (${image.userName}), cannot verify user is non-root`;
  const why =
    uid === 0 ? "container's runAsUser breaks non-root policy" : `container has runAsNonRoot and image ${ofImage}`;
  const refusedUser = uid === 0 ? 'runAsUser' : image.userName === undefined ? 'root' : 'name';
  return { refusedUser, message: `${why} (pod: "${name}_${namespace}(${podUid})", container: ${container.name})` };
}
