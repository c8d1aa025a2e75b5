// What Kubernetes 1.36 changes.
import { defineMinor } from '../minor.ts';

export const minor36 = defineMinor({
  minor: '1.36',
  patch: 3,
  newestPatch: 4,
  isCompared: true,
  gateDependencies: `DRAResourceClaimGranularStatusAuthorization:DRAResourceClaimDeviceStatus DRAWorkloadResourceClaims:GenericWorkload
    ExtendWebSocketsToKubelet:NodeDeclaredFeatures ImageVolumeWithDigest:ImageVolume
    InPlacePodVerticalScalingInitContainers:NodeDeclaredFeatures PodLevelResourceManagers:PodLevelResources
    ResourceHealthStatusMessage:ResourceHealthStatus StaleControllerConsistencyDaemonSet:AtomicFIFO
    StaleControllerConsistencyJob:AtomicFIFO StaleControllerConsistencyReplicaSet:AtomicFIFO
    StaleControllerConsistencyStatefulSet:AtomicFIFO TopologyAwareWorkloadScheduling:GenericWorkload
    UserNamespacesHostNetworkSupport:UserNamespacesSupport,NodeDeclaredFeatures WorkloadAwarePreemption:GangScheduling
    WorkloadWithJob:GenericWorkload DeclarativeValidationBeta:DeclarativeValidation`,
  settings: {
    'kube-apiserver': 'tls-curve-preferences:strings',
    'kube-controller-manager': 'concurrent-resourceclaim-syncs:int32 tls-curve-preferences:strings',
    'kube-scheduler': 'tls-curve-preferences:strings',
    controllers: 'podgroup-protection resourcepoolstatusrequest',
    KubeletConfiguration: 'memoryReservationPolicy=None tlsCurvePreferences:any',
  },
  cniPlugins: '1.9.1',
  images: { etcd: '3.6.8-0', coredns: 'v1.14.2', pause: '3.10.2' },
  gates: {
    'alpha off': `ControllerManagerReleaseLeaderElectionLockOnExit CRIListStreaming DRAListTypeAttributes DRANodeAllocatableResources
      DRAResourcePoolStatus DRAWorkloadResourceClaims ImageVolumeWithDigest ManifestBasedAdmissionControlConfig NativeHistograms
      PersistentVolumeClaimUnusedSinceTime PodLevelResourceManagers PodsAPI ShardedListAndWatch TopologyAwareWorkloadScheduling
      WorkloadAwarePreemption WorkloadWithJob`,
    'beta off': `DRADeviceTaintRules`,
    'beta on': `AtomicFIFO ClientsAllowCARotation ClientsAllowTLSCacheGC ComponentFlagz ComponentStatusz ConstrainedImpersonation
      CRDObservedGenerationTracking DeclarativeValidationBeta DRAConsumableCapacity DRADeviceBindingConditions DRADeviceTaints
      DRAExtendedResource DRAPartitionableDevices DRAResourceClaimGranularStatusAuthorization ExtendWebSocketsToKubelet
      InPlacePodLevelResourcesVerticalScaling InPlacePodVerticalScalingInitContainers MutablePodResourcesForSuspendedJobs
      MutableSchedulingDirectivesForSuspendedJobs NodeDeclaredFeatures PLEGOnDemandRelist RelaxedServiceNameValidation
      ReloadKubeletClientCAFile ResourceHealthStatus ResourceHealthStatusMessage RestartAllContainersOnContainerExits
      StaleControllerConsistencyDaemonSet StaleControllerConsistencyJob StaleControllerConsistencyReplicaSet
      StaleControllerConsistencyStatefulSet StrictIPCIDRValidation UnknownVersionInteroperabilityProxy UnlockWhileProcessingFIFO
      WatchCacheInitializationPostStartHook`,
    'deprecated off': `DeclarativeValidationTakeover`,
    'deprecated off locked': `GitRepoVolumeDriver SeparateCacheWatchRPC`,
    'deprecated on': `DisableCPUQuotaWithExclusiveCPUs ServiceCIDRStatusFieldWiping`,
    'deprecated on locked': `DisableNodeKubeProxyVersion`,
    removed: `CSIMigrationPortworx HonorPVReclaimPolicy InPlacePodVerticalScalingAllocatedStatus InTreePluginPortworxUnregister
      MemoryManager ServiceTrafficDistribution StructuredAuthorizationConfiguration TopologyAwareHints
      WatchFromStorageWithoutResourceVersion`,
    'stable on': `AllowServiceExternalIPs CustomCPUCFSQuotaPeriod DRAPrioritizedList MutatingAdmissionPolicy`,
    'stable on locked': `CSIServiceAccountTokenSecrets DeclarativeValidation DRAAdminAccess ExternalServiceAccountTokenSigner ImageVolume
      InOrderInformers KubeletFineGrainedAuthz KubeletPodResourcesDynamicResources KubeletPodResourcesGet KubeletPSI
      MutableCSINodeAllocatableCount NodeLogQuery ProcMountType SELinuxChangePolicy SELinuxMountReadWriteOncePod
      TopologyManagerPolicyOptions UserNamespacesSupport VolumeAttributesClass`,
  },
  changes: [
    // API server
    'AttributesClassesStoredAsV1',
    'CustomStatusOwnsNoMetadata', // A writer of the status owns metadata of CRDs, and no longer of custom objects.
    'NewerFieldDescriptions',
    'AutoscalerV1OmitsZeroValue',
    'DeclarativeWording', // Errors say "Required value" and "field is immutable" where declarative validation would.
    'NoRepeatedPolicyAndCSINodeErrors',
    'InvalidAddressWarning',
    'ExternalIPsWarning',
    'JobStartTimeWording',
    'NodeArchitectureInTable',
    'DefaultIngressClassInTable',
    'CustomNumberFormats', // CRDs enforce the ranges of int32, int64 and float.
    'VolumeControllerRights', // none for Services, and one for the status of claims
    'PodResizeValidator',
    'WorkloadPlugins', // the API server knows the names of the admission plugins for PodGroups
    'PeerAndStorageHealthChecks',
    'ReservedStaticNames', // a warning for policies and webhook configurations named *.static.k8s.io
    // pods and nodes
    'SandboxConditionBeforePull',
    'ClaimStatusErrorNamesClaim',
    'InitContainerResizePolicyChecked',
    'RestartRuleErrorsReworded',
    // controllers and scheduler
    'BalanceChangeScored', // NodeResourcesBalancedAllocation scores what the pod changes.
    'ScaledToZeroCondition', // an autoscaler wakes only a workload that it scaled to zero itself
    'StatefulSetIgnoresGonePod',
    'BinderRetriesClaims',
    // devices
    'DeviceKeyErrorsAtMap', // The path of such an error ends before the key.
    'DeviceTimeoutIsError',
    // kubeadm and flags
    'KubeadmWithoutFlexVolumes',
    'KubeadmWithoutOldEtcdPhase',
    'KubeadmValidateWarns', // About a deprecated API, unless it has --allow-deprecated-api.
    'KubeletChecksImageAge',
    'MemoryReservationPolicy',
    // kubectl
    'SessionErrorsWithoutStatus', // a rejected exec, attach or port-forward says "unable to upgrade connection"
    'KubercLeavesAlpha', // it also sets the policy for credential plugins
    'Kustomize58',
    'ApplyDryRunMerges',
    'AttachDetachKeys',
    'ContainerErrorsListNames',
    'DebugProfileGeneral',
    'DescribeEventsOfOneOnly',
    'DescribeKeepsAcronyms',
    'DescribeMoreFields', // time zone, appProtocol, and on a node its devices and the resources of whole pods
    'DiffShowSecrets',
    'DockerCommandSuggestions',
    'DrainErrorSaidOnce',
    'ExplainExternalDocs',
    'ExplainShortRecursive',
    'LabelReportsModified',
    'LogsFollowRetries',
    'RolloutUndoWarning',
    'RunPrintsEarlyLogs',
    'ScalePrintsNewReplicas',
    'WaitForSeveral',
  ],
});
