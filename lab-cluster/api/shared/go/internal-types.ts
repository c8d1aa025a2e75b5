// Lists the fields of Go's internal types in Go's order, for error messages that print them.
// A field is `Name type`, or `Name=json type` if its name in manifests does not follow from Go's name. `*` is a
// pointer, `[]` a list, `{}` a map. `…Type` stands for the fields of an embedded type. `json` is printed as in a
// manifest. A field with `?` is printed only by the releases whose manifests have it. Simplified: those that 1.37 adds
// are missing. Facts from the types.go files of pkg/apis/core, batch and others.

const SECRET_REF = 'SecretRef *LocalObjectReference';
const SECRET_REFERENCE = 'SecretRef *SecretReference';

/** The fields of each type, separated by `;`. */
export const INTERNAL_TYPES: Readonly<Record<string, string>> = {
  PodTemplateSpec: '…json metadata;Spec PodSpec',
  PodSpec:
    'Volumes []Volume;InitContainers []Container;Containers []Container;EphemeralContainers []EphemeralContainer;RestartPolicy string;TerminationGracePeriodSeconds *int;ActiveDeadlineSeconds *int;DNSPolicy string;NodeSelector {}string;ServiceAccountName string;AutomountServiceAccountToken *bool;NodeName string;SecurityContext *PodSecurityContext;ImagePullSecrets []LocalObjectReference;Hostname string;Subdomain string;SetHostnameAsFQDN *bool;Affinity *Affinity;SchedulerName string;Tolerations []Toleration;HostAliases []HostAlias;PriorityClassName string;Priority *int;PreemptionPolicy *string;DNSConfig *PodDNSConfig;ReadinessGates []PodReadinessGate;RuntimeClassName *string;Overhead {}string;EnableServiceLinks *bool;TopologySpreadConstraints []TopologySpreadConstraint;OS *PodOS;SchedulingGates []PodSchedulingGate;ResourceClaims []PodResourceClaim;Resources *ResourceRequirements;HostnameOverride *string;WorkloadRef *json ?;SchedulingGroup *json ?',
  Volume: 'Name string;…VolumeSource',
  VolumeSource:
    'HostPath *HostPathVolumeSource;EmptyDir *EmptyDirVolumeSource;GCEPersistentDisk *GCEPersistentDiskVolumeSource;AWSElasticBlockStore *AWSElasticBlockStoreVolumeSource;GitRepo *GitRepoVolumeSource;Secret *SecretVolumeSource;NFS *NFSVolumeSource;ISCSI *ISCSIVolumeSource;Glusterfs *GlusterfsVolumeSource;PersistentVolumeClaim *PersistentVolumeClaimVolumeSource;RBD *RBDVolumeSource;Quobyte *QuobyteVolumeSource;FlexVolume *FlexVolumeSource;Cinder *CinderVolumeSource;CephFS=cephfs *CephFSVolumeSource;Flocker *FlockerVolumeSource;DownwardAPI *DownwardAPIVolumeSource;FC *FCVolumeSource;AzureFile *AzureFileVolumeSource;ConfigMap *ConfigMapVolumeSource;VsphereVolume *VsphereVirtualDiskVolumeSource;AzureDisk *AzureDiskVolumeSource;PhotonPersistentDisk *PhotonPersistentDiskVolumeSource;Projected *ProjectedVolumeSource;PortworxVolume *PortworxVolumeSource;ScaleIO *ScaleIOVolumeSource;StorageOS=storageos *StorageOSVolumeSource;CSI *CSIVolumeSource;Ephemeral *EphemeralVolumeSource;Image *ImageVolumeSource',
  PersistentVolumeSource:
    'GCEPersistentDisk *GCEPersistentDiskVolumeSource;AWSElasticBlockStore *AWSElasticBlockStoreVolumeSource;HostPath *HostPathVolumeSource;Glusterfs *GlusterfsPersistentVolumeSource;NFS *NFSVolumeSource;RBD *RBDPersistentVolumeSource;Quobyte *QuobyteVolumeSource;ISCSI *ISCSIPersistentVolumeSource;FlexVolume *FlexPersistentVolumeSource;Cinder *CinderPersistentVolumeSource;CephFS=cephfs *CephFSPersistentVolumeSource;FC *FCVolumeSource;Flocker *FlockerVolumeSource;AzureFile *AzureFilePersistentVolumeSource;VsphereVolume *VsphereVirtualDiskVolumeSource;AzureDisk *AzureDiskVolumeSource;PhotonPersistentDisk *PhotonPersistentDiskVolumeSource;PortworxVolume *PortworxVolumeSource;ScaleIO *ScaleIOPersistentVolumeSource;Local *LocalVolumeSource;StorageOS=storageos *StorageOSPersistentVolumeSource;CSI *CSIPersistentVolumeSource',
  HostPathVolumeSource: 'Path string;Type *string',
  EmptyDirVolumeSource: 'Medium string;SizeLimit *string',
  GCEPersistentDiskVolumeSource: 'PDName string;FSType string;Partition int;ReadOnly bool',
  AWSElasticBlockStoreVolumeSource: 'VolumeID string;FSType string;Partition int;ReadOnly bool',
  GitRepoVolumeSource: 'Repository string;Revision string;Directory string',
  SecretVolumeSource: 'SecretName string;Items []KeyToPath;DefaultMode *int;Optional *bool',
  KeyToPath: 'Key string;Path string;Mode *int',
  NFSVolumeSource: 'Server string;Path string;ReadOnly bool',
  ISCSIVolumeSource: `TargetPortal string;IQN string;Lun int;ISCSIInterface string;FSType string;ReadOnly bool;Portals []string;DiscoveryCHAPAuth=chapAuthDiscovery bool;SessionCHAPAuth=chapAuthSession bool;${SECRET_REF};InitiatorName *string`,
  ISCSIPersistentVolumeSource: `TargetPortal string;IQN string;Lun int;ISCSIInterface string;FSType string;ReadOnly bool;Portals []string;DiscoveryCHAPAuth=chapAuthDiscovery bool;SessionCHAPAuth=chapAuthSession bool;${SECRET_REFERENCE};InitiatorName *string`,
  GlusterfsVolumeSource: 'EndpointsName=endpoints string;Path string;ReadOnly bool',
  GlusterfsPersistentVolumeSource:
    'EndpointsName=endpoints string;Path string;ReadOnly bool;EndpointsNamespace *string',
  PersistentVolumeClaimVolumeSource: 'ClaimName string;ReadOnly bool',
  RBDVolumeSource: `CephMonitors=monitors []string;RBDImage=image string;FSType string;RBDPool=pool string;RadosUser=user string;Keyring string;${SECRET_REF};ReadOnly bool`,
  RBDPersistentVolumeSource: `CephMonitors=monitors []string;RBDImage=image string;FSType string;RBDPool=pool string;RadosUser=user string;Keyring string;${SECRET_REFERENCE};ReadOnly bool`,
  QuobyteVolumeSource: 'Registry string;Volume string;ReadOnly bool;User string;Group string;Tenant string',
  FlexVolumeSource: `Driver string;FSType string;${SECRET_REF};ReadOnly bool;Options {}string`,
  FlexPersistentVolumeSource: `Driver string;FSType string;${SECRET_REFERENCE};ReadOnly bool;Options {}string`,
  CinderVolumeSource: `VolumeID string;FSType string;ReadOnly bool;${SECRET_REF}`,
  CinderPersistentVolumeSource: `VolumeID string;FSType string;ReadOnly bool;${SECRET_REFERENCE}`,
  CephFSVolumeSource: `Monitors []string;Path string;User string;SecretFile string;${SECRET_REF};ReadOnly bool`,
  CephFSPersistentVolumeSource: `Monitors []string;Path string;User string;SecretFile string;${SECRET_REFERENCE};ReadOnly bool`,
  FlockerVolumeSource: 'DatasetName string;DatasetUUID string',
  DownwardAPIVolumeSource: 'Items []DownwardAPIVolumeFile;DefaultMode *int',
  DownwardAPIVolumeFile: 'Path string;FieldRef *ObjectFieldSelector;ResourceFieldRef *ResourceFieldSelector;Mode *int',
  ObjectFieldSelector: 'APIVersion string;FieldPath string',
  ResourceFieldSelector: 'ContainerName string;Resource string;Divisor quantity',
  FCVolumeSource: 'TargetWWNs []string;Lun *int;FSType string;ReadOnly bool;WWIDs=wwids []string',
  AzureFileVolumeSource: 'SecretName string;ShareName string;ReadOnly bool',
  AzureFilePersistentVolumeSource: 'SecretName string;ShareName string;ReadOnly bool;SecretNamespace *string',
  ConfigMapVolumeSource: '…LocalObjectReference;Items []KeyToPath;DefaultMode *int;Optional *bool',
  LocalObjectReference: 'Name string',
  SecretReference: 'Name string;Namespace string',
  VsphereVirtualDiskVolumeSource: 'VolumePath string;FSType string;StoragePolicyName string;StoragePolicyID string',
  AzureDiskVolumeSource:
    'DiskName string;DataDiskURI=diskURI string;CachingMode *string;FSType *string;ReadOnly *bool;Kind *string',
  PhotonPersistentDiskVolumeSource: 'PdID string;FSType string',
  ProjectedVolumeSource: 'Sources []VolumeProjection;DefaultMode *int',
  VolumeProjection:
    'Secret *SecretProjection;DownwardAPI *DownwardAPIProjection;ConfigMap *ConfigMapProjection;ServiceAccountToken *ServiceAccountTokenProjection;ClusterTrustBundle *ClusterTrustBundleProjection;PodCertificate *PodCertificateProjection',
  SecretProjection: '…LocalObjectReference;Items []KeyToPath;Optional *bool',
  DownwardAPIProjection: 'Items []DownwardAPIVolumeFile',
  ConfigMapProjection: '…LocalObjectReference;Items []KeyToPath;Optional *bool',
  ServiceAccountTokenProjection: 'Audience string;ExpirationSeconds int;Path string',
  ClusterTrustBundleProjection: 'Name *string;SignerName *string;LabelSelector *json;Optional *bool;Path string',
  PodCertificateProjection:
    'SignerName string;KeyType string;MaxExpirationSeconds *int;CredentialBundlePath string;KeyPath string;CertificateChainPath string;UserAnnotations {}string ?',
  PortworxVolumeSource: 'VolumeID string;FSType string;ReadOnly bool',
  ScaleIOVolumeSource: `Gateway string;System string;${SECRET_REF};SSLEnabled bool;ProtectionDomain string;StoragePool string;StorageMode string;VolumeName string;FSType string;ReadOnly bool`,
  ScaleIOPersistentVolumeSource: `Gateway string;System string;${SECRET_REFERENCE};SSLEnabled bool;ProtectionDomain string;StoragePool string;StorageMode string;VolumeName string;FSType string;ReadOnly bool`,
  LocalVolumeSource: 'Path string;FSType *string',
  StorageOSVolumeSource: `VolumeName string;VolumeNamespace string;FSType string;ReadOnly bool;${SECRET_REF}`,
  StorageOSPersistentVolumeSource:
    'VolumeName string;VolumeNamespace string;FSType string;ReadOnly bool;SecretRef *ObjectReference',
  ObjectReference:
    'Kind string;Namespace string;Name string;UID string;APIVersion string;ResourceVersion string;FieldPath string',
  CSIVolumeSource:
    'Driver string;ReadOnly *bool;FSType *string;VolumeAttributes {}string;NodePublishSecretRef *LocalObjectReference',
  CSIPersistentVolumeSource:
    'Driver string;VolumeHandle string;ReadOnly bool;FSType string;VolumeAttributes {}string;ControllerPublishSecretRef *SecretReference;NodeStageSecretRef *SecretReference;NodePublishSecretRef *SecretReference;ControllerExpandSecretRef *SecretReference;NodeExpandSecretRef *SecretReference',
  EphemeralVolumeSource: 'VolumeClaimTemplate *PersistentVolumeClaimTemplate',
  PersistentVolumeClaimTemplate: '…json metadata;Spec PersistentVolumeClaimSpec',
  PersistentVolumeClaimSpec:
    'AccessModes []string;Selector *json;Resources VolumeResourceRequirements;VolumeName string;StorageClassName *string;VolumeMode *string;DataSource *TypedLocalObjectReference;DataSourceRef *TypedObjectReference;VolumeAttributesClassName *string',
  VolumeResourceRequirements: 'Limits {}string;Requests {}string',
  TypedLocalObjectReference: 'APIGroup *string;Kind string;Name string',
  TypedObjectReference: 'APIGroup *string;Kind string;Name string;Namespace *string',
  ImageVolumeSource: 'Reference string;PullPolicy string',
  Container:
    'Name string;Image string;Command []string;Args []string;WorkingDir string;Ports []ContainerPort;EnvFrom []EnvFromSource;Env []EnvVar;Resources ResourceRequirements;ResizePolicy []ContainerResizePolicy;RestartPolicy *string;RestartPolicyRules []ContainerRestartRule;VolumeMounts []VolumeMount;VolumeDevices []VolumeDevice;LivenessProbe *Probe;ReadinessProbe *Probe;StartupProbe *Probe;Lifecycle *Lifecycle;TerminationMessagePath string;TerminationMessagePolicy string;ImagePullPolicy string;SecurityContext *SecurityContext;Stdin bool;StdinOnce bool;TTY bool',
  EphemeralContainer: '…Container;TargetContainerName string',
  ContainerPort: 'Name string;HostPort int;ContainerPort int;Protocol string;HostIP string',
  EnvFromSource: 'Prefix string;ConfigMapRef *ConfigMapEnvSource;SecretRef *SecretEnvSource',
  ConfigMapEnvSource: '…LocalObjectReference;Optional *bool',
  SecretEnvSource: '…LocalObjectReference;Optional *bool',
  EnvVar: 'Name string;Value string;ValueFrom *EnvVarSource',
  EnvVarSource:
    'FieldRef *ObjectFieldSelector;ResourceFieldRef *ResourceFieldSelector;ConfigMapKeyRef *ConfigMapKeySelector;SecretKeyRef *SecretKeySelector;FileKeyRef *FileKeySelector',
  ConfigMapKeySelector: '…LocalObjectReference;Key string;Optional *bool',
  SecretKeySelector: '…LocalObjectReference;Key string;Optional *bool',
  FileKeySelector: 'VolumeName string;Path string;Key string;Optional *bool',
  ResourceRequirements: 'Limits {}string;Requests {}string;Claims []ResourceClaim',
  ResourceClaim: 'Name string;Request string',
  ContainerResizePolicy: 'ResourceName string;RestartPolicy string',
  ContainerRestartRule: 'Action string;ExitCodes *ContainerRestartRuleOnExitCodes',
  ContainerRestartRuleOnExitCodes: 'Operator string;Values []int',
  VolumeMount:
    'Name string;ReadOnly bool;RecursiveReadOnly *string;MountPath string;SubPath string;MountPropagation *string;SubPathExpr string',
  VolumeDevice: 'Name string;DevicePath string',
  Probe:
    '…ProbeHandler;InitialDelaySeconds int;TimeoutSeconds int;PeriodSeconds int;SuccessThreshold int;FailureThreshold int;TerminationGracePeriodSeconds *int',
  ProbeHandler: 'Exec *ExecAction;HTTPGet *HTTPGetAction;TCPSocket *TCPSocketAction;GRPC *GRPCAction',
  ExecAction: 'Command []string',
  HTTPGetAction: 'Path string;Port port;Host string;Scheme string;HTTPHeaders []HTTPHeader',
  HTTPHeader: 'Name string;Value string',
  TCPSocketAction: 'Port port;Host string',
  GRPCAction: 'Port int;Service *string',
  SleepAction: 'Seconds int',
  Lifecycle: 'PostStart *LifecycleHandler;PreStop *LifecycleHandler;StopSignal *string',
  LifecycleHandler: 'Exec *ExecAction;HTTPGet *HTTPGetAction;TCPSocket *TCPSocketAction;Sleep *SleepAction',
  SecurityContext:
    'Capabilities *Capabilities;Privileged *bool;SELinuxOptions *SELinuxOptions;WindowsOptions *WindowsSecurityContextOptions;RunAsUser *int;RunAsGroup *int;RunAsNonRoot *bool;ReadOnlyRootFilesystem *bool;AllowPrivilegeEscalation *bool;ProcMount *string;SeccompProfile *SeccompProfile;AppArmorProfile *AppArmorProfile',
  Capabilities: 'Add []string;Drop []string',
  SELinuxOptions: 'User string;Role string;Type string;Level string',
  WindowsSecurityContextOptions:
    'GMSACredentialSpecName *string;GMSACredentialSpec *string;RunAsUserName *string;HostProcess *bool',
  SeccompProfile: 'Type string;LocalhostProfile *string',
  AppArmorProfile: 'Type string;LocalhostProfile *string',
  PodSecurityContext:
    'HostNetwork bool;HostPID bool;HostIPC bool;ShareProcessNamespace *bool;HostUsers *bool;SELinuxOptions *SELinuxOptions;WindowsOptions *WindowsSecurityContextOptions;RunAsUser *int;RunAsGroup *int;RunAsNonRoot *bool;SupplementalGroups []int;SupplementalGroupsPolicy *string;FSGroup *int;FSGroupChangePolicy *string;Sysctls []Sysctl;SeccompProfile *SeccompProfile;AppArmorProfile *AppArmorProfile;SELinuxChangePolicy *string',
  Sysctl: 'Name string;Value string',
  Affinity: 'NodeAffinity *NodeAffinity;PodAffinity *PodAffinity;PodAntiAffinity *PodAffinity',
  NodeAffinity:
    'RequiredDuringSchedulingIgnoredDuringExecution *NodeSelector;PreferredDuringSchedulingIgnoredDuringExecution []PreferredSchedulingTerm',
  NodeSelector: 'NodeSelectorTerms []NodeSelectorTerm',
  NodeSelectorTerm: 'MatchExpressions []NodeSelectorRequirement;MatchFields []NodeSelectorRequirement',
  NodeSelectorRequirement: 'Key string;Operator string;Values []string',
  PreferredSchedulingTerm: 'Weight int;Preference NodeSelectorTerm',
  PodAffinity:
    'RequiredDuringSchedulingIgnoredDuringExecution []PodAffinityTerm;PreferredDuringSchedulingIgnoredDuringExecution []WeightedPodAffinityTerm',
  PodAffinityTerm:
    'LabelSelector *json;Namespaces []string;TopologyKey string;NamespaceSelector *json;MatchLabelKeys []string;MismatchLabelKeys []string',
  WeightedPodAffinityTerm: 'Weight int;PodAffinityTerm PodAffinityTerm',
  VolumeNodeAffinity: 'Required *NodeSelector',
  Toleration: 'Key string;Operator string;Value string;Effect string;TolerationSeconds *int',
  HostAlias: 'IP string;Hostnames []string',
  PodDNSConfig: 'Nameservers []string;Searches []string;Options []PodDNSConfigOption',
  PodDNSConfigOption: 'Name string;Value *string',
  PodReadinessGate: 'ConditionType string',
  TopologySpreadConstraint:
    'MaxSkew int;TopologyKey string;WhenUnsatisfiable string;LabelSelector *json;MinDomains *int;NodeAffinityPolicy *string;NodeTaintsPolicy *string;MatchLabelKeys []string',
  PodOS: 'Name string',
  PodSchedulingGate: 'Name string',
  ResourceClaimTemplateSpec: '…json metadata;Spec ResourceClaimSpec',
  ResourceClaimSpec: 'Devices DeviceClaim',
  DeviceClaim: 'Requests []DeviceRequest;Constraints []DeviceConstraint;Config []DeviceClaimConfiguration',
  DeviceRequest: 'Name string;Exactly *ExactDeviceRequest;FirstAvailable []DeviceSubRequest',
  ExactDeviceRequest:
    'DeviceClassName string;Selectors []DeviceSelector;AllocationMode string;Count int;AdminAccess *bool;Tolerations []DeviceToleration;Capacity *CapacityRequirements',
  DeviceSubRequest:
    'Name string;DeviceClassName string;Selectors []DeviceSelector;AllocationMode string;Count int;Tolerations []DeviceToleration;Capacity *CapacityRequirements',
  DeviceSelector: 'CEL *CELDeviceSelector',
  CELDeviceSelector: 'Expression string',
  DeviceToleration: '…Toleration',
  CapacityRequirements: 'Requests {}string',
  DeviceConstraint: 'Requests []string;MatchAttribute *string;DistinctAttribute *string',
  DeviceClaimConfiguration: 'Requests []string;Opaque *OpaqueDeviceConfiguration',
  OpaqueDeviceConfiguration: 'Driver string;Parameters json',
  AllocationResult: 'Devices DeviceAllocationResult;NodeSelector *NodeSelector;AllocationTimestamp *string',
  DeviceAllocationResult: 'Results []DeviceRequestAllocationResult;Config []DeviceAllocationConfiguration',
  DeviceAllocationConfiguration: 'Source string;…DeviceClaimConfiguration',
  DeviceRequestAllocationResult:
    'Request string;Driver string;Pool string;Device string;AdminAccess *bool;Tolerations []DeviceToleration;BindingConditions []string;BindingFailureConditions []string;ShareID *string;ConsumedCapacity {}string',
  PodResourceClaim: 'Name string;ResourceClaimName *string;ResourceClaimTemplateName *string',
  SuccessPolicy: 'Rules []SuccessPolicyRule',
  SuccessPolicyRule: 'SucceededIndexes *string;SucceededCount *int',
  PodFailurePolicy: 'Rules []PodFailurePolicyRule',
  PodFailurePolicyRule:
    'Action string;OnExitCodes *PodFailurePolicyOnExitCodesRequirement;OnPodConditions []PodFailurePolicyOnPodConditionsPattern',
  PodFailurePolicyOnExitCodesRequirement: 'ContainerName *string;Operator string;Values []int',
  PodFailurePolicyOnPodConditionsPattern: 'Type string;Status string',
  ScopeSelector: 'MatchExpressions []ScopedResourceSelectorRequirement',
  ScopedResourceSelectorRequirement: 'ScopeName string;Operator string;Values []string',
  ServicePort: 'Name string;Protocol string;AppProtocol *string;Port int;TargetPort port;NodePort int',
  Taint: 'Key string;Value string;Effect string;TimeAdded *string',
  NodeAddress: 'Type string;Address string',
  PodIP: 'IP string',
  HostIP: 'IP string',
  CSINodeDriver: 'Name string;NodeID string;TopologyKeys []string;Allocatable *VolumeNodeResources',
  VolumeNodeResources: 'Count *int',
  VolumeAttachmentSpec: 'Attacher string;Source VolumeAttachmentSource;NodeName string',
  VolumeAttachmentSource: 'PersistentVolumeName *string;InlineVolumeSpec *PersistentVolumeSpec',
  PersistentVolumeSpec:
    'Capacity {}string;…PersistentVolumeSource;AccessModes []string;ClaimRef *ObjectReference;PersistentVolumeReclaimPolicy string;StorageClassName string;MountOptions []string;VolumeMode *string;NodeAffinity *VolumeNodeAffinity;VolumeAttributesClassName *string',
  ServiceCIDRSpec: 'CIDRs=cidrs []string',
  ParentReference: 'Group string;Resource string;Namespace string;Name string',
  FlowDistinguisherMethod: 'Type string',
  DeploymentStrategy: 'Type string;RollingUpdate *RollingUpdateDeployment',
  DaemonSetUpdateStrategy: 'Type string;RollingUpdate *RollingUpdateDaemonSet',
  RollingUpdateDaemonSet: 'MaxUnavailable port;MaxSurge port',
  RollingUpdateDeployment: 'MaxUnavailable port;MaxSurge port',
};
