// How lists in built-in kinds are merged: the field that identifies an item, and the maps that keep only the keys of
// the patch. These are the patchStrategy and patchMergeKey tags of the Kubernetes API. All other lists are replaced as
// a whole.

/** For these, the field name is enough, apart from `replacedLists`. */
const mergeKeyByField: Readonly<Record<string, string>> = {
  containers: 'name',
  initContainers: 'name',
  ephemeralContainers: 'name',
  env: 'name',
  volumes: 'name',
  volumeMounts: 'mountPath',
  volumeDevices: 'devicePath',
  imagePullSecrets: 'name',
  hostAliases: 'ip',
  topologySpreadConstraints: 'topologyKey',
  schedulingGates: 'name',
  resourceClaims: 'name',
  ownerReferences: 'uid',
  conditions: 'type',
  secrets: 'name',
  webhooks: 'name',
  matchConditions: 'name',
  variables: 'name',
};

const replacedLists = ['ServiceAccount.imagePullSecrets', 'MutatingAdmissionPolicy.variables'];

/** The field that identifies an item of the list at `path`. Undefined if the list is replaced as a whole. */
export function mergeKeyOf(kind: string, path: readonly string[]): string | undefined {
  const field = path.at(-1) ?? '';
  if (replacedLists.includes(`${kind}.${field}`)) return undefined;
  if (field !== 'ports') return mergeKeyByField[field];
  const owner = path.at(-2);
  if (owner === 'containers' || owner === 'initContainers') return 'containerPort';
  return kind === 'Service' && path.length === 2 && owner === 'spec' ? 'port' : undefined;
}

/** True for lists of plain values that are merged as sets. */
export function isMergingSet(path: readonly string[]): boolean {
  return path.length === 2 && path[0] === 'metadata' && path[1] === 'finalizers';
}

/** True for maps in which only one member may be set. A patch for them lists the keys to keep. */
export function keepsSentKeysOnly(path: readonly string[]): boolean {
  return path.at(-1) === 'volumes' || (path.length === 2 && path[0] === 'spec' && path[1] === 'strategy');
}
