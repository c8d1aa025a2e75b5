// What Kubernetes 1.37 changes.
import { defineMinor } from '../minor.ts';

export const minor37 = defineMinor({
  minor: '1.37',
  patch: 1,
  newestPatch: 3,
  isCompared: false,
  settings: {
    'kube-controller-manager': 'concurrent-disruption-syncs:int32=1 -concurrent-service-syncs',
    kubelet: `-application-metrics-count-limit -boot-id-file -container-hints -containerd -containerd-namespace -enable-load-reader
      -event-storage-age-limit -event-storage-event-limit -global-housekeeping-interval -log-cadvisor-usage -machine-id-file
      -storage-driver-buffer-duration -storage-driver-db -storage-driver-host -storage-driver-password -storage-driver-secure
      -storage-driver-table -storage-driver-user`,
    KubeletConfiguration: 'defaultPodSysctls:map',
  },
  cniPlugins: '1.9.1',
  images: { etcd: '3.7.0-0', coredns: 'v1.14.6', pause: '3.10.2' },
  gates: {
    'alpha off': `APIServerWebhookAuthenticationToken AtomicWriteVolumeUserFields CompositePodGroup
      ConsistentListFromCacheSkipTimeoutFallback DefaultPodSysctls DRADerivedAttributes DRADeviceCompatibilityGroups
      DRAOptionalNodeOperations DRAPartitionableDevicesType EmptyDirVolumeMode EvictionRequestAPI GRPCContainerProbeTLS H2CContainerProbe
      InPlacePodVerticalScalingMemoryBackedVolumes InPlacePodVerticalScalingSchedulerPreemption InterPodAffinityHostnameFastPath
      KubeletAllocatedPodsEndpoint KubeProxyNFTablesLocalhostNodePorts NodeLifecycleConditions PodGroupPreemptionPolicy
      SchedulerPreQueueingHints StatefulSetRecreateStrategy VolumeBindMountOptions`,
    'beta off': `DRAFractionalCapacityRange DRAWorkloadResourceClaims GenericWorkload PodAndContainerStatsFromCRI
      PodLevelResourceManagers`,
    'beta on': `AllowUnsafeMalformedObjectDeletion ConcurrentWatchObjectDecode EtcdRangeStream ExcludeAdmissionWebhookVirtualResources
      HPAGeneration HPAOptimizedSelectorStore HPAScaleToZero HugepageAwareEviction KubeletInUserNamespace
      ManifestBasedAdmissionControlConfig MaxUnavailableStatefulSet MemoryQoS NativeHistograms NFTablesNetlink
      NodeControllerLeaseCircuitBreaker PersistentVolumeClaimUnusedSinceTime PodLevelResourcesFixDefaulting
      PodLevelResourcesFixKubeletQOSClass PodsAPI StaleControllerConsistencyHPA StorageCapacityScoring VolumeLimitScaling
      WatchListCompression WebhookRoundTripLoadBalancing`,
    'deprecated off locked': `DeclarativeValidationTakeover`,
    'deprecated on': `KubeProxyIPVS`,
    'deprecated on locked': `DisableCPUQuotaWithExclusiveCPUs`,
    removed: `AnonymousAuthConfigurableEndpoints AnyVolumeDataSource APIServerTracing AuthorizeNodeWithSelectors AuthorizeWithSelectors
      BtreeWatchCache ConsistentListFromCache GangScheduling JobBackoffLimitPerIndex JobPodReplacementPolicy JobSuccessPolicy
      LogarithmicScaleDown OrderedNamespaceDeletion PodLifecycleSleepAction PodLifecycleSleepActionAllowZero PreventStaticPodAPIReferences
      RelaxedDNSSearchValidation ResilientWatchCacheInitialization RetryGenerateName SchedulerQueueingHints SidecarContainers
      StreamingCollectionEncodingToJSON StreamingCollectionEncodingToProtobuf StructuredAuthenticationConfiguration
      WorkloadAwarePreemption`,
    'stable on': `ClusterTrustBundle ClusterTrustBundleProjection DRADeviceTaintRules DRADeviceTaints PodCertificateRequest SELinuxMount
      StorageVersionMigrator`,
    'stable on locked': `DRAExtendedResource DRAPrioritizedList DRAResourceClaimDeviceStatus HostnameOverride HPAConfigurableTolerance
      InPlacePodVerticalScalingInitContainers NodeDeclaredFeatures PLEGOnDemandRelist PodReadyToStartContainersCondition
      RelaxedServiceNameValidation WatchCacheInitializationPostStartHook`,
  },
  changes: [
    // API server
    'MutatingPoliciesStoredAsV1',
    'ObjectsInPatchLists', // a mutating policy's JSONPatch may add a list of Object{}
    'MetricsV1',
    'CelSetsCountDuplicates', // A set or map list no longer equals a list that repeats one of its items.
    'CelNameLength', // the cost estimate of a CRD's rule knows how long a name can be
    'DeclarativeErrors', // Errors of declarative validation replace the handwritten ones.
    'StatefulSetNamesImmutableFields',
    'AttachmentMessageLimitWording',
    'PatchErrorWording',
    'BindingValidation',
    'EvictionForbiddenCauses',
    'ServiceProxyReadsSlices',
    'DefinitionColumns',
    'OneDefaultStorageClassInTable',
    'UpdatesWithoutNamespace', // an object whose namespace is gone can still be updated
    // pods and nodes
    'DecimalEphemeralCapacity',
    'KubeletEventsHaveNodeUid',
    'HostPathErrorNamesType',
    'ProxyExitsOnNodeChange',
    'PullSecretEventOnlyAfterFailure',
    'SandboxConditionHasMessage',
    'SidecarStorageLimitsEnforced',
    'TcpTuningSysctlsAreSafe',
    'EmptyPodResourcesIgnoredForQos',
    'PodStatusKeepsClaims', // A status update that omits the claims of devices keeps them.
    'PodStatusAllowsLargeUids',
    'TemplateImageVolumeNeedsReference',
    // controllers and scheduler
    'CronJobChecksOwner',
    'PreemptionInFitMessage',
    'StatefulSetReplacesBrokenPodsFirst', // with the policy Parallel
    'OnDeleteCompletesRevision',
    'UnusedOnlyWhenBound',
    // devices
    'DeviceTaintRuleV1',
    'SlicesSelectableByPool',
    'MissingAttributeHint', // in the error of a device selector
    'ClassConfigForAllRequests', // Such a configuration names no requests in the allocation.
    // kubeadm and flags
    'AdvertiseAddressValidated',
    'KubeadmWithoutV1beta3',
    'ExplicitProxyMode', // kubeadm writes the mode, and kube-proxy warns without one.
    'IpvsRemovalPlanned',
    // kubectl
    'KyamlAlways',
    'DescribeProbeThresholds',
    'DescribeStatefulSetPolicies',
    'ExecRejectsExtraArguments',
    'ExplainMaxDepth',
    'GetRejectsLabelsInCustomColumns',
    'PrivateDumpFiles',
    'ProxyUrlFlag',
    'RunFilenameDeprecated',
    'RunPrintsLogsOnce',
    'RunWithoutGenerators', // other errors, and the pod is printed before its Service
    'TopSelectsPodFields',
    'UnknownTypeNamesGroup',
  ],
});
