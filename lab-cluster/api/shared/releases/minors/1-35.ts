// What Kubernetes 1.35 changes.
import { defineMinor } from '../minor.ts';

export const minor35 = defineMinor({
  minor: '1.35',
  patch: 6,
  newestPatch: 8,
  isCompared: true,
  gateDependencies: `ClusterTrustBundleProjection:ClusterTrustBundle DRADeviceBindingConditions:DRAResourceClaimDeviceStatus
    DRADeviceTaintRules:DRADeviceTaints GangScheduling:GenericWorkload GracefulNodeShutdownBasedOnPodPriority:GracefulNodeShutdown
    InPlacePodLevelResourcesVerticalScaling:PodLevelResources,NodeDeclaredFeatures
    MatchLabelKeysInPodTopologySpreadSelectorMerge:MatchLabelKeysInPodTopologySpread ProcMountType:UserNamespacesSupport
    RestartAllContainersOnContainerExits:ContainerRestartRules,NodeDeclaredFeatures UserNamespacesHostNetworkSupport:UserNamespacesSupport
    WindowsGracefulNodeShutdown:GracefulNodeShutdown DeclarativeValidationTakeover:DeclarativeValidation
    StorageVersionAPI:APIServerIdentity UnknownVersionInteroperabilityProxy:APIServerIdentity`,
  settings: {
    'kube-apiserver': 'min-compatibility-version:strings',
    'kube-controller-manager': `concurrent-device-taint-eviction-syncs:int32 controller-shutdown-timeout:duration
      min-compatibility-version:strings`,
    'kube-scheduler': 'min-compatibility-version:strings',
    kubelet: '-pod-infra-container-image',
    ClusterConfiguration: 'etcd.external.httpEndpoints:strings',
  },
  staleKubeletFlags: ['pod-infra-container-image'],
  cniPlugins: '1.8.0',
  images: { etcd: '3.6.6-0', coredns: 'v1.13.1', pause: '3.10.1' },
  gates: {
    'alpha off': `CloudControllerManagerWatchBasedRoutesReconciliation ConstrainedImpersonation DRADeviceTaintRules GangScheduling
      GenericWorkload InPlacePodLevelResourcesVerticalScaling MutablePodResourcesForSuspendedJobs MutablePVNodeAffinity
      MutableSchedulingDirectivesForSuspendedJobs NodeDeclaredFeatures RestartAllContainersOnContainerExits
      TaintTolerationComparisonOperators UserNamespacesHostNetworkSupport VolumeLimitScaling`,
    'beta off': `CRDObservedGenerationTracking MaxUnavailableStatefulSet PodCertificateRequest StorageVersionMigrator`,
    'beta on': `AuthorizePodWebsocketUpgradeCreatePermission ClearingNominatedNodeNameAfterBinding ContainerRestartRules
      CSIServiceAccountTokenSecrets DeploymentReplicaSetTerminatingReplicas EnvFiles HostnameOverride HPAConfigurableTolerance ImageVolume
      InOrderInformersBatchProcess KubeletCrashLoopBackOffMax KubeletEnsureSecretPulledImages MutableCSINodeAllocatableCount
      NominatedNodeNameForExpectation OpportunisticBatching PodTopologyLabelsAdmission StructuredAuthenticationConfigurationJWKSMetrics
      WatchListClient`,
    'deprecated off': `ChangeContainerStatusOnKubeletRestart`,
    'deprecated off locked': `AllowOverwriteTerminationGracePeriodSeconds`,
    'deprecated on locked': `AggregatedDiscoveryRemoveBetaType`,
    removed: `AllowServiceLBStatusOnNonLB ComponentSLIs CronJobsScheduledAnnotation LoadBalancerIPMode PodIndexLabel
      ProbeHostPodSecurityStandards SizeMemoryBackedVolumes StatefulSetAutoDeletePVC StrictCostEnforcementForVAP
      StrictCostEnforcementForWebhooks UserNamespacesPodSecurityStandards`,
    'stable on': `InformerResourceVersion`,
    'stable on locked': `DisableAllocatorDualWrite DynamicResourceAllocation ExecProbeTimeout ImageMaximumGCAge InPlacePodVerticalScaling
      JobManagedBy PodObservedGenerationTracking PreferSameTrafficDistribution SupplementalGroupsPolicy SystemdWatchdog`,
  },
  changes: [
    // API server
    'FullPathsInTypeErrors', // with the names of embedded Go structs
    'FailedRulesShowValue', // of a custom resource, instead of its type
    'DevicesStoredAsV1',
    'LabelKeyWording', // Errors say "a valid label key", and count the length of labels in bytes.
    'EmptyDriverNameIsOneError',
    'ReplicationControllerLongName',
    'FewerRepeatedUpdateErrors',
    'RuntimeClassTolerationPath',
    'ScheduleParserRecovers',
    'PreferCloseWarning',
    'QuotaRequestWarning', // A quota allows more requests than limits.
    'NoSecretsColumn',
    'BadDeleteOptionsAre400',
    'CustomNameFormats', // CRDs enforce k8s-short-name and k8s-long-name.
    'EventsGroupInRoles', // view, edit and system:node also cover events.k8s.io
    'LeaderRolesWithoutConfigMaps',
    'DeclaredFeaturesPlugin', // the API server knows the name NodeDeclaredFeatureValidator
    'CelListExtensions', // new expressions may use sort(), slice() and more, one release after stored ones
    // pods and nodes
    'NodeEventsWithoutUid', // Before, kubelet and kube-proxy wrote the node's name as its uid.
    'SyncAtBackOffEnd', // A crashed container keeps the status Error during a short back-off.
    'ContainerEventsOmitName', // `Container created`, `Container started`
    'ProbeResultsSurviveKubeletRestart',
    'ResizeProgressEvents',
    'InitRestartRulesNeedPolicy',
    'PodStatusColumnShowsFailure', // A container that failed wins over one that completed.
    'ResizeChecksPodLevelResources', // New texts, and a resize cannot add other resources than cpu and memory.
    'TolerationErrorNamesLtAndGt',
    // controllers and scheduler
    'CapitalStatefulSetEvents',
    'ExactStatefulSetAvailability', // checked when minReadySeconds are over, and not that long after a pass
    // devices
    'DeviceErrorsReworded',
    'ClaimsDoNotBlockPodDeletion', // A claim from a template has no blockOwnerDeletion.
    'DeviceTaintEffectNone',
    'DeviceTolerationsGated', // Before, claims kept their tolerations without the gate.
    'CounterSetsInOwnSlices',
    'UppercaseDriverWarning',
    'DeviceAlternativesScored', // Nodes with earlier entries of firstAvailable win.
    // kubeadm and flags
    'KubeadmDatedKubeletBackup',
    'NoPauseImageFlag',
    'KubeadmUnsortedExtraArgs',
    'KubeadmRuntimeChecks', // A runtime that does not answer is an error of the preflight checks.
    'KubeadmEtcdJoinPhase',
    'KubeadmKubeletClientRole',
    'IpvsDeprecated',
    // kubectl
    'KyamlByDefault',
    'KubercCommand', // at first as `kubectl alpha kuberc`
    'AsUserExtraFlag',
    'CredentialFlagsReplaceData',
    'ScaleReportsServerError',
    'DescribeEventFieldPath',
    'DescribeAccountWithoutSecrets',
    'DescribeLowersAcronyms',
  ],
});
