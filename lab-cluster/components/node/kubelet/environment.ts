// Builds a container's environment from values, fields of the pod, ConfigMaps, Secrets, files and Services. Required
// entries must exist before it starts. Models pkg/kubelet/kubelet_pods.go makeEnvironmentVariables.
import type { Container } from '../../../api/core/pod/spec/container.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import { goQuote } from '../../../api/shared/errors/field-errors.ts';
import { milliValue } from '../../../api/shared/quantities/quantity.ts';
import type { Machine } from '../../../base/sim/machine.ts';
import type { Context, Task } from '../../../base/sim/sim.ts';
import {
  type DataEntry,
  type PodEntry,
  resolveVariables,
  variableEntriesOf,
} from '../../../api/core/pod/variables/variables.ts';
import type { SourceRead } from '../pod-records.ts';
import { variableFromFile } from './env-files.ts';
import { addSource, type ObjectReader, textData } from './object-reader.ts';
import type { Lack } from './pass-facts.ts';
import type { NodeResources } from './settings.ts';

export type EnvironmentResult = { readonly ok: true; readonly env: ReadonlyMap<string, string> } | Failure;

interface Failure {
  readonly ok: false;
  readonly message: string;
  readonly lack?: Lack;
}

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
  const entries = variableEntriesOf(container);
  const data = new Map<DataEntry, ReadonlyMap<string, string>>();
  const texts = new Map<PodEntry, string>();
  for (const entry of entries) {
    if (entry.type === 'text') continue;
    if ('object' in entry) {
      const read = yield* readData(ctx, reader, entry, { namespace: pod.metadata.namespace ?? '', sources });
      if (!read.ok) return read;
      data.set(entry, read.data);
    } else {
      const found = readFromPod(entry, { ...inputs, pod });
      if (!found.ok) return found;
      texts.set(entry, found.value);
    }
  }
  const { variables } = resolveVariables(entries, {
    dataOf: (entry) => data.get(entry),
    textOf: (entry) => texts.get(entry),
    services,
  });
  const env = new Map<string, string>();
  for (const [name, { text = '' }] of variables) env.set(name, text);
  for (const [name, value] of services) if (!env.has(name)) env.set(name, value);
  return { ok: true, env };
}

function* readData(
  ctx: Context,
  reader: ObjectReader,
  entry: DataEntry,
  { namespace, sources }: { readonly namespace: string; readonly sources: SourceRead[] },
): Task<Failure | { readonly ok: true; readonly data: ReadonlyMap<string, string> }> {
  const { name, isOptional } = entry.object;
  const kind = entry.object.kind === 'Secret' ? 'secret' : 'configmap';
  const read = yield* reader.read(ctx, kind, namespace, name);
  addSource(sources, kind, name, read);
  if (!read.ok) return isOptional ? { ok: true, data: new Map() } : read;
  const data = textData(read.object);
  if (entry.type === 'all-keys' || isOptional || data.has(entry.key)) return { ok: true, data };
  const { key } = entry;
  return {
    ok: false,
    message: `couldn't find key ${key} in ${entry.object.kind} ${namespace}/${name}`,
    lack: { kind, name, key },
  };
}

function readFromPod(
  entry: PodEntry,
  { pod, container, machine, allocatable }: EnvironmentInputs,
): Failure | { readonly ok: true; readonly value: string } {
  if (entry.type === 'field') return { ok: true, value: fieldText(pod, entry.fieldPath) };
  if (entry.type === 'file') return variableFromFile(machine, pod, entry.selector);
  const { containerName } = entry.selector;
  const source = containerName ? containerNamed(pod, containerName) : container;
  if (source === undefined) return { ok: false, message: `container ${containerName} not found` };
  // Simplified: upstream gives 0 for the missing limit of an init container that `containerName` names.
  return { ok: true, value: resourceText(source, entry.selector, allocatable, pod.spec.resources?.limits) };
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

/**
 * In units of the divisor, rounded up. A missing or zero limit defaults to the pod's, and then to the node's
 * allocatable amount.
 */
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
