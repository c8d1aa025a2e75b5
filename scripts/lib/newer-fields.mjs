// Describes fields that hold objects and are newer than kubernetes-types, so that no package describes them.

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
  'PodStatus.extendedResourceClaimStatus': 'The state of the ResourceClaim that provides the extended resources of the pod.',
  'ResourceAttributes.fieldSelector': 'Limits the request to objects with these fields.',
  'ResourceAttributes.labelSelector': 'Limits the request to objects with these labels.',
  'Volume.image':
    'A container image or another OCI artifact, whose files the containers can read. The kubelet pulls it when the pod starts.',
  'VolumeProjection.podCertificate':
    'A private key and a certificate chain for the pod. The kubelet requests the certificate from a signer, and renews it in time.',
};
