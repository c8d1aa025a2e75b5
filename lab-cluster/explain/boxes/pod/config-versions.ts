// Which version of each entry of a ConfigMap or Secret a container has had, and how its box shows the value.
import type { VolumeMount } from '../../../api/core/pod/spec/container.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { valueAt } from '../../../api/shared/schema/field-path.ts';
import { dataOf } from '../../../manifests/application/object-data.ts';
import type { Freshness } from '../../../pictures/inside/pod-types.ts';
import type { SourceRead } from '../../../components/node/pod-records.ts';
import type { Step } from './manifest-paths.ts';
import { type PodFacts, recordsOf, type Version } from './pod-facts.ts';
import { type Life, runAt } from './runs.ts';
import {
  type ConfigSource,
  type EntryUse,
  entryUseOf,
  mountedEntries,
  variablesWithKeys,
} from '../../view-model/config-uses.ts';

const MAX_VALUE_LENGTH = 80;

export interface Use extends EntryUse {
  readonly life: Life;
}

export interface Variable {
  readonly name: string;
  readonly steps: readonly Step[];
  readonly use: Use | undefined;
  readonly written: string | undefined;
  /**
   * Its value may come from a Secret: directly, through `$(NAME)`, through a file, or from a variable that it
   * overrides.
   */
  readonly isSecret: boolean;
}

export function fileUses(facts: PodFacts, life: Life, mount: VolumeMount): readonly Use[] {
  if (mount.subPathExpr) return [];
  return mountedEntries(facts.pod, mount, (source) => keysOf(facts, source)).map((use) => ({ ...use, life }));
}

export function variablesIn(facts: PodFacts, life: Life): readonly Variable[] {
  const all = new Map<string, Variable>();
  const { assignments } = variablesWithKeys(facts.pod, life.spec, (source) => importedKeys(facts, life, source));
  for (const variable of assignments) {
    const { name, entry, inputs } = variable;
    const use = entryUseOf(facts.pod, variable);
    const written = entry.type === 'text' ? entry.text : undefined;
    const isOfSecret = use?.source.kind === 'Secret';
    const isSecret =
      isOfSecret || entry.type === 'file' || [variable, ...inputs].some((each) => all.get(each.name)?.isSecret);
    const steps: Step[] =
      use?.isNamed === false
        ? ['envFrom', [use.source.name, isOfSecret ? 'secretRef' : 'configMapRef', 'name']]
        : ['env', [name, 'name']];
    all.set(name.endsWith('*') ? `* ${use?.source.object}` : name, {
      name,
      steps,
      use: use && { ...use, life },
      written,
      isSecret,
    });
  }
  return [...all.values()];
}

/** The keys that `envFrom` has read or would read now. `*` stands for those of a missing or empty object. */
function importedKeys(facts: PodFacts, life: Life, source: ConfigSource): readonly string[] {
  const objects = [readAt(facts, { life, source }, facts.atUs)?.value, storedAt(facts, source.object, facts.atUs)];
  const keys = new Set(objects.flatMap((object) => Object.keys(valueAt(object, ['data']) ?? {})));
  return keys.size === 0 ? ['*'] : [...keys];
}

export function storedAt(facts: PodFacts, object: string, atUs: number): KubeObject | undefined {
  return facts.versionsOf(object).findLast(({ timeUs }) => timeUs <= atUs)?.value;
}

/** The version that a running container has. Variables and subPath mounts keep the one from its start. */
export function readAt(
  facts: PodFacts,
  { life, source, mount }: Pick<Use, 'life' | 'source' | 'mount'>,
  atUs: number,
): Pick<Version, 'value'> | undefined {
  const run = runAt(life, atUs);
  if (run === undefined) return undefined;
  const reads: readonly SourceRead[] | undefined =
    mount === undefined
      ? recordsOf(facts, 'start', life.spec.name).find((start) => start.atUs === run.fromUs)?.sources
      : recordsOf(facts, 'mount', mount.name).findLast(
          (each) => each.result !== 'failed' && each.atUs <= (mount.subPath ? run.fromUs : atUs),
        )?.sources;
  const read = reads?.findLast(({ kind, name }) => kind === source.kind.toLowerCase() && name === source.name);
  return read?.revision === 0
    ? { value: undefined }
    : facts.versionsOf(source.object).findLast(({ revision }) => revision === read?.revision);
}

export function freshnessAt(facts: PodFacts, use: Use, atUs: number): Freshness {
  const stored = storedAt(facts, use.source.object, atUs);
  const read = readAt(facts, use, atUs);
  if (read !== undefined) return entryOf(read.value, use.key) === entryOf(stored, use.key) ? 'current' : 'stale';
  const isAbsent = stored === undefined || (use.isNamed && entryOf(stored, use.key) === undefined);
  return isAbsent && !use.source.isOptional ? 'missing' : 'unknown';
}

/** The stored form of an entry. It may be secret, so it is only compared. */
export function entryOf(object: KubeObject | undefined, key: string): unknown {
  return valueAt(object, ['data', key]) ?? valueAt(object, ['binaryData', key]);
}

export function shownEntry(facts: PodFacts, object: KubeObject | undefined, key: string): string | undefined {
  return object?.kind === 'ConfigMap' ? shownValue(facts, dataOf(object).get(key)) : undefined;
}

export function shownValue(facts: PodFacts, value: string | undefined): string | undefined {
  const line = value && facts.masked(value).trim().replace(/\s+/g, ' ');
  return line !== undefined && line.length > MAX_VALUE_LENGTH ? `${line.slice(0, MAX_VALUE_LENGTH)}…` : line;
}

function keysOf(facts: PodFacts, { object }: ConfigSource): readonly string[] {
  return [
    ...new Set(facts.versionsOf(object).flatMap(({ value }) => (value === undefined ? [] : [...dataOf(value).keys()]))),
  ];
}
