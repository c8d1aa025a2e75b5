// Kubernetes 1.34, on which the later tables build.
import { defineMinor } from '../minor.ts';

export const minor34 = defineMinor({
  minor: '1.34',
  patch: 9,
  newestPatch: 11,
  isCompared: true,
  cniPlugins: '1.7.1',
  images: { etcd: '3.6.5-0', coredns: 'v1.12.1', pause: '3.10.1' },
  gates: {
    'alpha off': `AllowUnsafeMalformedObjectDeletion APIServingWithRoutine CBORServingAndStorage ClearingNominatedNodeNameAfterBinding
      ClientsAllowCBOR ClientsPreferCBOR CloudControllerManagerWebhook ComponentFlagz ComponentStatusz ContainerRestartRules
      ContainerStopSignals CPUManagerPolicyAlphaOptions CrossNamespaceVolumeDataSource CSIVolumeHealth CustomCPUCFSQuotaPeriod
      DeploymentReplicaSetTerminatingReplicas DRAConsumableCapacity DRADeviceBindingConditions DRADeviceTaints DRAExtendedResource
      DRAPartitionableDevices EnvFiles EventedPLEG HostnameOverride HPAConfigurableTolerance HPAScaleToZero InformerResourceVersion
      InPlacePodVerticalScalingExclusiveCPUs InPlacePodVerticalScalingExclusiveMemory InTreePluginPortworxUnregister
      KubeletCrashLoopBackOffMax KubeletEnsureSecretPulledImages KubeletInUserNamespace LoggingAlphaOptions MaxUnavailableStatefulSet
      MemoryQoS NominatedNodeNameForExpectation PodAndContainerStatsFromCRI PodCertificateRequest PodLogsQuerySplitStreams
      PodTopologyLabelsAdmission QOSReserved ReduceDefaultCrashLoopBackOffDecay RelaxedServiceNameValidation ResourceHealthStatus
      RuntimeClassInImageCriApi StorageCapacityScoring StorageVersionAPI StorageVersionMigrator StrictIPCIDRValidation
      TopologyManagerPolicyAlphaOptions UnknownVersionInteroperabilityProxy UserNamespacesPodSecurityStandards
      WindowsCPUAndMemoryAffinity`,
    'beta off': `ClusterTrustBundle ClusterTrustBundleProjection ConcurrentWatchObjectDecode CoordinatedLeaderElection
      DeclarativeValidationTakeover ImageVolume LocalStorageCapacityIsolationFSQuotaMonitoring MutableCSINodeAllocatableCount
      MutatingAdmissionPolicy NodeLogQuery SchedulerAsyncAPICalls SELinuxMount WatchCacheInitializationPostStartHook WatchListClient`,
    'beta on': `AllowParsingUserUIDFromCertAuth APIResponseCompression APIServerIdentity ContainerCheckpoint ContextualLogging
      CPUManagerPolicyBetaOptions DeclarativeValidation DetectCacheInconsistency DisableCPUQuotaWithExclusiveCPUs DRAAdminAccess
      DRAPrioritizedList DRAResourceClaimDeviceStatus DRASchedulerFilterTimeout ExternalServiceAccountTokenSigner GracefulNodeShutdown
      GracefulNodeShutdownBasedOnPodPriority ImageMaximumGCAge InOrderInformers InPlacePodVerticalScaling JobManagedBy
      KubeletFineGrainedAuthz KubeletPodResourcesDynamicResources KubeletPodResourcesGet KubeletPSI KubeletSeparateDiskGC
      KubeletServiceAccountTokenForCredentialProviders ListFromCacheSnapshot LoggingBetaOptions MatchLabelKeysInPodTopologySpread
      MatchLabelKeysInPodTopologySpreadSelectorMerge OpenAPIEnums PodDeletionCost PodLevelResources PodObservedGenerationTracking
      PodReadyToStartContainersCondition PortForwardWebsockets PreferSameTrafficDistribution PreventStaticPodAPIReferences ProcMountType
      ReloadKubeletServerCertificateFile RemoteRequestHeaderUID RotateKubeletServerCertificate SchedulerAsyncPreemption
      SchedulerPopFromBackoffQ SELinuxChangePolicy SELinuxMountReadWriteOncePod ServiceAccountNodeAudienceRestriction
      SizeBasedListCostEstimate StatefulSetSemanticRevisionComparison StorageVersionHash
      StructuredAuthenticationConfigurationEgressSelector SupplementalGroupsPolicy SystemdWatchdog TokenRequestServiceAccountUIDValidation
      TopologyManagerPolicyBetaOptions TranslateStreamCloseWebsocketRequests UnauthenticatedHTTP2DOSMitigation UserNamespacesSupport
      WatchList WindowsGracefulNodeShutdown`,
    'deprecated off': `AllowDNSOnlyNodeCSR AllowInsecureKubeletCertificateSigningRequests AllowOverwriteTerminationGracePeriodSeconds
      GitRepoVolumeDriver InPlacePodVerticalScalingAllocatedStatus KMSv1 KubeletRegistrationGetOnExistsOnly SeparateCacheWatchRPC
      WindowsHostNetwork`,
    'deprecated off locked': `AllowServiceLBStatusOnNonLB WatchFromStorageWithoutResourceVersion`,
    'deprecated on': `AggregatedDiscoveryRemoveBetaType DisableNodeKubeProxyVersion KubeletPodResourcesListUseActivePods
      StorageNamespaceIndex`,
    'stable on': `DisableAllocatorDualWrite DynamicResourceAllocation ExecProbeTimeout TopologyManagerPolicyOptions
      VolumeAttributesClass`,
    'stable on locked': `AnonymousAuthConfigurableEndpoints AnyVolumeDataSource APIServerTracing AuthorizeNodeWithSelectors
      AuthorizeWithSelectors BtreeWatchCache ComponentSLIs ConsistentListFromCache CPUManagerPolicyOptions CRDValidationRatcheting
      CronJobsScheduledAnnotation CSIMigrationPortworx CustomResourceFieldSelectors HonorPVReclaimPolicy JobBackoffLimitPerIndex
      JobPodReplacementPolicy JobSuccessPolicy KubeletCgroupDriverFromCRI KubeletTracing LoadBalancerIPMode LogarithmicScaleDown
      MatchLabelKeysInPodAffinity MemoryManager MultiCIDRServiceAllocator NFTablesProxyMode NodeInclusionPolicyInPodTopologySpread
      NodeSwap OrderedNamespaceDeletion PodIndexLabel PodLifecycleSleepAction PodLifecycleSleepActionAllowZero PodSchedulingReadiness
      ProbeHostPodSecurityStandards RecoverVolumeExpansionFailure RecursiveReadOnlyMounts RelaxedDNSSearchValidation
      RelaxedEnvironmentVariableValidation ResilientWatchCacheInitialization RetryGenerateName SchedulerQueueingHints
      SeparateTaintEvictionController ServiceAccountTokenJTI ServiceAccountTokenNodeBinding ServiceAccountTokenNodeBindingValidation
      ServiceAccountTokenPodNodeInfo ServiceTrafficDistribution SidecarContainers SizeMemoryBackedVolumes StatefulSetAutoDeletePVC
      StreamingCollectionEncodingToJSON StreamingCollectionEncodingToProtobuf StrictCostEnforcementForVAP StrictCostEnforcementForWebhooks
      StructuredAuthenticationConfiguration StructuredAuthorizationConfiguration TopologyAwareHints WinDSR WinOverlay`,
  },
  changes: [],
});
