// Checks the fields of a KubeSchedulerConfiguration and their types, in the words of Go's strict decoder.
// Models staging/src/k8s.io/kube-scheduler/config/v1/types.go and sigs.k8s.io/json.
import { goFieldsOf, goNamed } from '../../../api/shared/schema/go-types.ts';

/** `unknown` has the paths of fields that do not exist. `mismatch` is the error for the first value of a wrong type. */
export interface Shape {
  readonly unknown: readonly string[];
  readonly mismatch?: string;
}

const PLUGIN_SETS =
  'preEnqueue queueSort preFilter filter postFilter preScore score reserve permit preBind bind postBind multiPoint'.split(
    ' ',
  );

/**
 * The fields of each type, as `name type`. Those with an exclamation mark are never absent in Go. Types of pods, such
 * as NodeAffinity, are those of the API.
 */
const STRUCTS: Readonly<Record<string, string>> = {
  KubeSchedulerConfiguration:
    'apiVersion string; kind string; parallelism int32; leaderElection LeaderElectionConfiguration; clientConnection ClientConnectionConfiguration; ' +
    'enableProfiling bool; enableContentionProfiling bool; percentageOfNodesToScore int32; podInitialBackoffSeconds int64; ' +
    'podMaxBackoffSeconds int64; profiles []KubeSchedulerProfile; extenders []any; delayCacheUntilActive bool',
  LeaderElectionConfiguration:
    'leaderElect bool; leaseDuration string; renewDeadline string; retryPeriod string; resourceLock string; resourceName string; resourceNamespace string',
  ClientConnectionConfiguration:
    'kubeconfig string; acceptContentTypes string; contentType string; qps float32; burst int32',
  KubeSchedulerProfile:
    'schedulerName string; percentageOfNodesToScore int32; plugins Plugins; pluginConfig []PluginConfig',
  Plugins: PLUGIN_SETS.map((name) => `${name} PluginSet`).join('; '),
  PluginSet: 'enabled []Plugin; disabled []Plugin',
  Plugin: 'name! string; weight int32',
  PluginConfig: 'name! string; args any',
  DefaultPreemptionArgs: 'minCandidateNodesPercentage int32; minCandidateNodesAbsolute int32',
  InterPodAffinityArgs: 'hardPodAffinityWeight int32; ignorePreferredTermsOfExistingPods bool',
  NodeAffinityArgs: 'addedAffinity NodeAffinity',
  NodeResourcesBalancedAllocationArgs: 'resources []ResourceSpec',
  NodeResourcesFitArgs: 'ignoredResources []string; ignoredResourceGroups []string; scoringStrategy ScoringStrategy',
  PodTopologySpreadArgs: 'defaultConstraints []TopologySpreadConstraint; defaultingType string',
  VolumeBindingArgs: 'bindTimeoutSeconds int64; shape []UtilizationShapePoint',
  ScoringStrategy: 'type string; resources []ResourceSpec; requestedToCapacityRatio RequestedToCapacityRatioParam',
  RequestedToCapacityRatioParam: 'shape []UtilizationShapePoint',
  UtilizationShapePoint: 'utilization! int32; score! int32',
  ResourceSpec: 'name! string; weight int64',
};

export function isStruct(name: string): boolean {
  return name in STRUCTS;
}

/** Adds the empty values that Go has for absent fields to `value`, so callers must pass their own copy. */
export function shapeOf(struct: string, value: unknown): Shape {
  const walk = new ShapeWalk();
  walk.value(struct, value, { owner: struct, names: [], path: '' });
  return { unknown: walk.unknown, ...(walk.mismatch === undefined ? {} : { mismatch: walk.mismatch }) };
}

interface Place {
  /** The type that has the field. */
  readonly owner: string;
  /** The names of the fields that lead here, without indexes. */
  readonly names: readonly string[];
  readonly path: string;
}

class ShapeWalk {
  readonly unknown: string[] = [];
  mismatch: string | undefined;

  value(type: string, value: unknown, place: Place): void {
    if (value === null || value === undefined || type === 'any') return;
    if (type.startsWith('[]')) return this.#list(type, value, place);
    const fields = fieldsOf(type);
    if (fields !== undefined) return this.#struct(type, fields, value, place);
    const plain = goNamed(type)?.type ?? type;
    if (!isPlain(plain, value)) this.#report(value, plain, place);
  }

  #list(type: string, value: unknown, place: Place): void {
    const item = type.slice(2);
    if (!Array.isArray(value)) return this.#report(value, fieldsOf(item) === undefined ? type : `[]v1.${item}`, place);
    for (const [index, each] of value.entries()) {
      value[index] ??= emptyOf(item);
      this.value(item, each ?? value[index], { ...place, path: `${place.path}[${index}]` });
    }
  }

  #struct(type: string, fields: Fields, value: unknown, place: Place): void {
    if (typeof value !== 'object' || Array.isArray(value)) return this.#report(value, `v1.${type}`, place);
    const object = value as Record<string, unknown>;
    for (const [name, field] of fields) if (field.isRequired) object[name] ??= emptyOf(field.type);
    for (const [name, own] of Object.entries(object)) {
      const field = fields.get(name);
      const path = place.path === '' ? name : `${place.path}.${name}`;
      if (own === null) delete object[name];
      if (field === undefined) this.unknown.push(path);
      else this.value(field.type, own, { owner: type, names: [...place.names, name], path });
    }
  }

  #report(value: unknown, type: string, { owner, names }: Place): void {
    const shown = Array.isArray(value) ? 'array' : typeof value === 'boolean' ? 'bool' : typeof value;
    const text = typeof value === 'number' && type.startsWith('int') ? `number ${value}` : shown;
    this.mismatch ??= `json: cannot unmarshal ${text} into Go struct field ${owner}.${names.join('.')} of type ${type}`;
  }
}

type Fields = ReadonlyMap<string, { readonly type: string; readonly isRequired: boolean }>;

function fieldsOf(struct: string): Fields | undefined {
  const own = STRUCTS[struct];
  if (own === undefined) {
    const fields = goFieldsOf(struct);
    return fields && new Map(fields.flatMap((field) => ('embedded' in field ? [] : [[field.name, field]])));
  }
  return new Map(
    own.split('; ').map((field) => {
      const [name = '', type = ''] = field.split(' ');
      return [name.replace('!', ''), { type, isRequired: name.endsWith('!') }];
    }),
  );
}

function emptyOf(type: string): unknown {
  if (type.startsWith('[]')) return [];
  if (fieldsOf(type) !== undefined) return {};
  return /^(int|float)/.test(type) ? 0 : '';
}

function isPlain(type: string, value: unknown): boolean {
  switch (type) {
    case 'string':
      return typeof value === 'string';
    case 'bool':
      return typeof value === 'boolean';
    case 'int32':
    case 'int64':
      return Number.isInteger(value);
    case 'float32':
      return typeof value === 'number';
    default:
      // Maps of labels in selectors. They are not allowed anyway.
      return typeof value === 'object';
  }
}
