// Finds the gated features that a pod's spec uses. A stored object keeps them even if their gates are switched off
// later.
// Models the functions named …InUse of pkg/api/pod/util.go.
import type { Feature, Release } from '../../../shared/releases/release.ts';
import type { Container } from './container.ts';
import type { PodSpec } from './pod-spec.ts';
import { canRestartAll } from './restart-rules.ts';
import type { VolumeProjection } from './volume.ts';

/** What decides which fields and values a write may have. */
export interface WriteRules {
  readonly release: Release;
  /** The spec that the write replaces. */
  readonly stored: PodSpec | undefined;
}

const USES = {
  ClusterTrustBundleProjection: (spec) => projects(spec, 'clusterTrustBundle'),
  ContainerRestartRules: ({ containers, initContainers = [] }) =>
    containers.some(({ restartPolicy }) => restartPolicy !== undefined) ||
    initContainers.some(
      ({ restartPolicy = 'Always', restartPolicyRules }) =>
        restartPolicy !== 'Always' || restartPolicyRules !== undefined,
    ),
  EnvFiles: (spec) =>
    allContainers(spec).some(({ env }) => env?.some(({ valueFrom }) => valueFrom?.fileKeyRef !== undefined)),
  HostnameOverride: ({ hostnameOverride }) => hostnameOverride !== undefined,
  ImageVolume: ({ volumes = [] }) => volumes.some(({ image }) => image !== undefined),
  PodCertificateRequest: (spec) => projects(spec, 'podCertificate'),
  RestartAllContainersOnContainerExits: (spec) =>
    canRestartAll(spec) ||
    spec.initContainers?.some((init) => init.restartPolicy === 'Always' && init.restartPolicyRules !== undefined) ===
      true,
  SELinuxMount: ({ securityContext }) => securityContext?.seLinuxChangePolicy !== undefined,
} satisfies Partial<Record<Feature, (spec: PodSpec) => boolean>>;

type SpecFeature = keyof typeof USES;

export function usesFeature(spec: PodSpec, feature: SpecFeature): boolean {
  return USES[feature](spec);
}

export function allows({ release, stored }: WriteRules, feature: SpecFeature): boolean {
  return release.has(feature) || (stored !== undefined && usesFeature(stored, feature));
}

function projects({ volumes = [] }: PodSpec, field: keyof VolumeProjection): boolean {
  return volumes.some(({ projected }) => projected?.sources?.some((source) => source[field] !== undefined));
}

export function allContainers({ initContainers, containers, ephemeralContainers }: PodSpec): readonly Container[] {
  if (initContainers === undefined && ephemeralContainers === undefined) return containers;
  return [...(initContainers ?? []), ...containers, ...(ephemeralContainers ?? [])];
}
