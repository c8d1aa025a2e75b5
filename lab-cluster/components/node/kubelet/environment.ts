// Builds a container's environment from values, fields of the pod, ConfigMaps, Secrets, files and Services. Required entries must exist
// before it starts. Models pkg/kubelet/kubelet_pods.go makeEnvironmentVariables.
import type { Container, EnvVar } from '../../../api/core/pod/spec/container.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import { goQuote } from '../../../api/shared/errors/field-errors.ts';
import { milliValue } from '../../../api/shared/quantities/quantity.ts';
import type { Machine } from '../../../base/sim/machine.ts';
import type { Context, Task } from '../../../base/sim/sim.ts';
import { referenceExpander } from '../../../api/core/pod/expansion.ts';
import type { SourceRead } from '../pod-records.ts';
import { variableFromFile } from './env-files.ts';
import { addSource, type ObjectReader, type ReadKind, textData } from './object-reader.ts';
import type { Lack } from './pass-facts.ts';
import type { NodeResources } from './settings.ts';

export type EnvironmentResult =
  | { readonly ok: true; readonly env: ReadonlyMap<string, string> }
  | { readonly ok: false; readonly message: string; readonly lack?: Lack };

interface EnvironmentInputs {
  readonly pod: Pod;
  readonly container: Container;
  /** The variables for Services. Those of the container override them. */
  readonly services: ReadonlyMap<string, string>;
  /** The pod's status does not have its addresses yet. */
  readonly podIP: string;
  readonly hostIP: string;
  /** Has the pod's volumes. */
  readonly machine: Machine;
  readonly allocatable: NodeResources;
}

/** Adds what it reads to `sources`. */
export function* makeEnvironment(
  ctx: Context,
  reader: ObjectReader,
  inputs: EnvironmentInputs,
  sources: SourceRead[],
): Task<EnvironmentResult> {
  const { container, services, podIP, hostIP } = inputs;
  if (container.env === undefined && container.envFrom === undefined) return { ok: true, env: services };
  const pod = { ...inputs.pod, status: { ...inputs.pod.status, podIP, hostIP } };
  const namespace = pod.metadata.namespace ?? '';
  const env = new Map<string, string>();
  const expand = referenceExpander({ get: (name) => env.get(name) ?? services.get(name) });
  for (const { configMapRef, secretRef, prefix = '' } of container.envFrom ?? []) {
    const kind: ReadKind = configMapRef === undefined ? 'secret' : 'configmap';
    const { name = '', optional = false } = configMapRef ?? secretRef ?? {};
    const read = yield* reader.read(ctx, kind, namespace, name);
    addSource(sources, kind, name, read);
    if (read.ok) for (const [key, value] of textData(read.object)) env.set(`${prefix}${key}`, value);
    else if (!optional) return read;
  }
  for (const variable of container.env ?? []) {
    if (variable.valueFrom?.fileKeyRef !== undefined) {
      const found = variableFromFile(inputs.machine, pod, variable.valueFrom.fileKeyRef);
      if (!found.ok) return found;
      if (found.value !== '') env.set(variable.name, found.value);
      continue;
    }
    const resource = variable.valueFrom?.resourceFieldRef;
    if (resource !== undefined) {
      const source = resource.containerName ? containerNamed(pod, resource.containerName) : container;
      if (source === undefined) return { ok: false, message: `container ${resource.containerName} not found` };
      // Simplified: upstream gives 0 for the missing limit of an init container that `containerName` names.
      env.set(variable.name, resourceText(source, resource, inputs.allocatable, pod.spec.resources?.limits));
      continue;
    }
    const reference = referenceOf(variable);
    if (reference === undefined) {
      env.set(variable.name, expand(variable.value ?? '') || fieldText(pod, variable.valueFrom?.fieldRef?.fieldPath ?? ''));
      continue;
    }
    const { kind, name, key, optional } = reference;
    const read = yield* reader.read(ctx, kind, namespace, name);
    addSource(sources, kind, name, read);
    const value = read.ok ? textData(read.object).get(key) : undefined;
    if (value !== undefined) env.set(variable.name, value);
    else if (!optional)
      return read.ok
        ? { ok: false, message: `couldn't find key ${key} in ${kindName(kind)} ${namespace}/${name}`, lack: { kind, name, key } }
        : read;
  }
  for (const [name, value] of services) if (!env.has(name)) env.set(name, value);
  return { ok: true, env };
}

interface Reference {
  readonly kind: ReadKind;
  readonly name: string;
  readonly key: string;
  readonly optional: boolean;
}

function referenceOf({ valueFrom }: EnvVar): Reference | undefined {
  const selector = valueFrom?.configMapKeyRef ?? valueFrom?.secretKeyRef;
  if (selector === undefined) return undefined;
  const kind = valueFrom?.configMapKeyRef === undefined ? 'secret' : 'configmap';
  return { kind, name: selector.name ?? '', key: selector.key, optional: selector.optional ?? false };
}

export function containerNamed({ spec }: Pod, name: string | undefined): Container | undefined {
  return [...spec.containers, ...(spec.initContainers ?? [])].find((container) => container.name === name);
}

/** Models ExtractFieldPathAsString of pkg/fieldpath/fieldpath.go. */
export function fieldText({ metadata, spec, status }: Pod, path: string): string {
  switch (path) {
    case 'metadata.name':
      return metadata.name;
    case 'metadata.namespace':
      return metadata.namespace ?? '';
    case 'metadata.uid':
      return metadata.uid;
    case 'metadata.labels':
      return mapText(metadata.labels);
    case 'metadata.annotations':
      return mapText(metadata.annotations);
    case 'spec.nodeName':
      return spec.nodeName ?? '';
    case 'spec.serviceAccountName':
      return spec.serviceAccountName ?? '';
    case 'status.podIP':
    case 'status.podIPs':
      return status.podIP ?? '';
    case 'status.hostIP':
    case 'status.hostIPs':
      return status.hostIP ?? '';
    default: {
      const [, map, key = ''] = /^metadata\.(labels|annotations)\['(.+)'\]$/.exec(path) ?? [];
      return map === undefined ? '' : ((map === 'labels' ? metadata.labels : metadata.annotations)?.[key] ?? '');
    }
  }
}

/** A line `key="value"` for each entry. */
function mapText(map: Readonly<Record<string, string>> = {}): string {
  return Object.keys(map)
    .sort()
    .map((key) => `${key}=${goQuote(map[key] ?? '')}`)
    .join('\n');
}

/** In units of the divisor, rounded up. A missing or zero limit defaults to the pod's, and then to the node's allocatable amount. */
export function resourceText(
  { resources }: Container,
  { resource, divisor }: { readonly resource: string; readonly divisor?: string },
  allocatable: Readonly<Record<string, string>>,
  podLimits?: Readonly<Record<string, string>>,
): string {
  const [part = '', name = ''] = resource.split('.', 2);
  const amount = (part === 'requests' ? resources?.requests : resources?.limits)?.[name];
  const defaults = part === 'limits' && name in allocatable ? [podLimits?.[name], allocatable[name]] : [];
  const effective = [amount, ...defaults].find((quantity) => milliValue(quantity) > 0);
  const unit = milliValue(divisor);
  return String(Math.ceil(milliValue(effective) / (unit === 0 ? 1_000 : unit)));
}

function kindName(kind: ReadKind): string {
  return kind === 'configmap' ? 'ConfigMap' : 'Secret';
}
