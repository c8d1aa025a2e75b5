// Describes fields that no package describes as Kubernetes 1.34 has them, and those of 1.37 that manifests can have.

const gated = (text, gate) => `${text} This field needs the feature gate ${gate}.`;
const FILE_OWNER = gated('The ID of the user who owns the file.', 'AtomicWriteVolumeUserFields');
const DEFAULT_OWNER = gated(
  'The ID of the user who owns the files, unless an item names another.',
  'AtomicWriteVolumeUserFields',
);

/** By type.field. */
export const NEWER_FIELDS = {
  'ContainerRestartRule.exitCodes': 'The exit codes of the container to which this rule applies.',
  'ContainerStatus.user': 'The user with which the first process of the container began.',
  'ContainerUser.linux':
    'The user and groups with which the first process of a Linux container began. A process with enough privileges can change them.',
  'EnvVarSource.fileKeyRef': 'Selects a key of a file with variables. This field needs the feature gate EnvFiles.',
  'NodeStatus.features': 'The features that the container runtime of the node has.',
  'NodeSystemInfo.swap': 'The swap space of the node.',
  'PodSpec.resources':
    'The CPU and memory that all containers of the pod have together. It supports requests and limits for cpu, memory and hugepages. This field needs the feature gate PodLevelResources.',
  'PodStatus.extendedResourceClaimStatus':
    'The state of the ResourceClaim that provides the extended resources of the pod.',
  'ResourceAttributes.fieldSelector': 'Limits the request to objects with these fields.',
  'ResourceAttributes.labelSelector': 'Limits the request to objects with these labels.',
  'Volume.image':
    'A container image or another OCI artifact, whose files the containers can read. The kubelet pulls it when the pod starts.',
  'VolumeProjection.podCertificate':
    'A private key and a certificate chain for the pod. The kubelet requests the certificate from a signer, and renews it in time.',
  'ClusterTrustBundleProjection.user': FILE_OWNER,
  'DownwardAPIVolumeFile.user': FILE_OWNER,
  'KeyToPath.user': FILE_OWNER,
  'PodCertificateProjection.user': FILE_OWNER,
  'ServiceAccountTokenProjection.user': FILE_OWNER,
  'ConfigMapVolumeSource.defaultUser': DEFAULT_OWNER,
  'DownwardAPIVolumeSource.defaultUser': DEFAULT_OWNER,
  'ProjectedVolumeSource.defaultUser': DEFAULT_OWNER,
  'SecretVolumeSource.defaultUser': DEFAULT_OWNER,
  'DeviceTaintRule.spec': 'The devices to taint, and their taint.',
  'DeviceTaintRule.status': 'What the rule has caused so far.',
  'DeviceTaintRuleSpec.deviceSelector':
    'Selects the devices. An empty selector matches all devices, and an absent one matches none.',
  'DeviceTaintRuleSpec.taint': 'The taint that the selected devices get.',
  'DeviceTaintRuleStatus.conditions': 'The state of the rule, such as whether pods are still being evicted.',
  'EmptyDirVolumeSource.mode': gated('The permission bits of the directory.', 'EmptyDirVolumeMode'),
  'GRPCAction.mode': gated('Whether the probe uses TLS.', 'GRPCContainerProbeTLS'),
  'GroupResource.group': 'The API group. It is empty for the core group.',
  'GroupResource.resource': 'The plural name of the resource.',
  'HTTPGetAction.protocol': gated('The version of HTTP that the probe uses.', 'H2CContainerProbe'),
  'JobSpec.scheduling': gated('How the pods of the Job are scheduled as a group.', 'WorkloadWithJob'),
  'PodCertificateRequest.spec': 'The pod that needs a certificate, and its signer.',
  'PodCertificateRequest.status': 'The issued certificate, or the reason why there is none.',
  'PodCertificateRequestSpec.stubPKCS10Request':
    "A certificate signing request in DER, which the kubelet makes with the pod's key.",
  'PodCertificateRequestSpec.unverifiedUserAnnotations':
    "Values that the pod's author passes to the signer. Kubernetes does not verify them.",
  'PodSpec.evictionResponders': gated(
    'The controllers that respond to a request to evict the pod.',
    'EvictionRequestAPI',
  ),
  'PodSpec.workloadRef': gated('The Workload that the pod belongs to.', 'GenericWorkload'),
  'VolumeMount.bindMountOptions': gated('Further options of the mount, such as noexec.', 'VolumeBindMountOptions'),
  'v2.HorizontalPodAutoscalerCondition.observedGeneration':
    'The generation of the autoscaler for which the condition was set.',
};
