// Fields and values that can be checked without their context. Used for documents that cannot be parsed.

/** Top-level fields of the built-in kinds. */
export const topFields: ReadonlySet<string> = new Set([
  'apiVersion',
  'kind',
  'metadata',
  'spec',
  'status',
  'data',
  'binaryData',
  'stringData',
  'immutable',
  'type',
  'items',
  'rules',
  'subjects',
  'roleRef',
  'aggregationRule',
  'secrets',
  'imagePullSecrets',
  'automountServiceAccountToken',
  'subsets',
  'endpoints',
  'addressType',
  'ports',
  'provisioner',
  'parameters',
  'reclaimPolicy',
  'volumeBindingMode',
  'allowVolumeExpansion',
  'mountOptions',
  'involvedObject',
  'reason',
  'message',
  'template',
  'value',
  'webhooks',
]);

export const metadataFields: ReadonlySet<string> = new Set([
  'name',
  'namespace',
  'labels',
  'annotations',
  'generateName',
  'finalizers',
  'ownerReferences',
]);

/** Fields that have the same few allowed values in all kinds. */
export const allowedValues: Readonly<Record<string, readonly string[]>> = {
  protocol: ['SCTP', 'TCP', 'UDP'],
  imagePullPolicy: ['Always', 'IfNotPresent', 'Never'],
  restartPolicy: ['Always', 'OnFailure', 'Never'],
};
