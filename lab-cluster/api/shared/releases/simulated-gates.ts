// The feature gates that our code asks for. Switching any other gate has no effect, and the component says so.

export const SIMULATED_GATES = [
  // API server
  'AllowUnsafeMalformedObjectDeletion',
  'CSIServiceAccountTokenSecrets',
  'DeclarativeValidationBeta',
  'DeploymentReplicaSetTerminatingReplicas',
  'HPAGeneration',
  'HPAScaleToZero',
  'MaxUnavailableStatefulSet',
  'MutableCSINodeAllocatableCount',
  'MutablePodResourcesForSuspendedJobs',
  'MutableSchedulingDirectivesForSuspendedJobs',
  'NodeDeclaredFeatures',
  'RelaxedServiceNameValidation',
  'VolumeLimitScaling',
  'StrictIPCIDRValidation',
  // admission and rights
  'MutatingAdmissionPolicy',
  // pods and nodes
  'ChangeContainerStatusOnKubeletRestart',
  'ExtendWebSocketsToKubelet',
  'KubeletCrashLoopBackOffMax',
  'KubeletEnsureSecretPulledImages',
  'PreventStaticPodAPIReferences',
  'ClearingNominatedNodeNameAfterBinding',
  'ClusterTrustBundleProjection',
  'ContainerRestartRules',
  'DRAExtendedResource',
  'EnvFiles',
  'HostnameOverride',
  'InPlacePodLevelResourcesVerticalScaling',
  'InPlacePodVerticalScalingInitContainers',
  'NodeDeclaredFeatures',
  'PodCertificateRequest',
  'ResourceHealthStatus',
  'RestartAllContainersOnContainerExits',
  'SELinuxMount',
  'ImageVolume',
  // controllers and scheduler
  'HPAConfigurableTolerance',
  'PersistentVolumeClaimUnusedSinceTime',
  // devices
  'DynamicResourceAllocation',
] as const;
