// Where the variables of a container come from, and which one wins. The kubelet and everything that explains a
// container use these rules.
// Models makeEnvironmentVariables of pkg/kubelet/kubelet_pods.go.
import type { Path } from '../../../shared/schema/field-path.ts';
import { referenceExpander } from './expansion.ts';
import type { Container, EnvFromSource, EnvVar, EnvVarSource, FileKeySelector } from '../spec/container.ts';

/** The ConfigMap or Secret that an entry names. */
export interface DataObjectReference {
  readonly kind: 'ConfigMap' | 'Secret';
  readonly name: string;
  readonly isOptional: boolean;
  /** The path of the reference within the container, such as `envFrom[0].secretRef`. */
  readonly path: Path;
}

/** An item of `envFrom` or `env` that reads a ConfigMap or Secret. */
export type DataEntry = { readonly path: Path; readonly object: DataObjectReference } & (
  | { readonly type: 'all-keys'; readonly prefix: string }
  | { readonly type: 'key'; readonly name: string; readonly key: string }
);

/** An item of `env` whose value comes from the running pod. */
export type PodEntry = { readonly path: Path; readonly name: string } & (
  | { readonly type: 'field'; readonly fieldPath: string }
  | { readonly type: 'resource'; readonly selector: NonNullable<EnvVarSource['resourceFieldRef']> }
  | { readonly type: 'file'; readonly selector: FileKeySelector }
);

/** An item of `envFrom` or `env`. Its `path` starts at the container. */
export type VariableEntry =
  DataEntry | PodEntry | { readonly type: 'text'; readonly path: Path; readonly name: string; readonly text: string };

export interface ExpandedText {
  readonly text: string;
  /** The variables that the text refers to with `$(NAME)`. */
  readonly inputs: readonly ContainerVariable[];
  /** The text, or a part of it, is from a Secret. */
  readonly isSecret: boolean;
}

export interface ContainerVariable extends Omit<ExpandedText, 'text'> {
  readonly name: string;
  /** Undefined if the value is unknown, or if a required key is missing. */
  readonly text: string | undefined;
  readonly entry: VariableEntry;
  /** The ConfigMap or Secret that the value is read from. */
  readonly source?: { readonly object: DataObjectReference; readonly key: string };
}

/** What the caller knows. Each function returns undefined for something that it doesn't know. */
export interface VariableReader {
  /** The keys and values of the entry's object. An object that doesn't exist has none. */
  dataOf(entry: DataEntry): ReadonlyMap<string, string> | undefined;
  textOf?(entry: PodEntry): string | undefined;
  /** The variables for Services. A reference finds them if the container has no such variable. */
  readonly services?: ReadonlyMap<string, string>;
}

export interface ResolvedVariables {
  /** Every assignment in order, including those that a later one overrides. */
  readonly assignments: readonly ContainerVariable[];
  /** The variables that the container gets, by name. */
  readonly variables: ReadonlyMap<string, ContainerVariable>;
  /** Replaces the references in a word of `command` or `args`. */
  readonly expand: (text: string) => ExpandedText;
}

/** The entries in the order in which the kubelet applies them: all of `envFrom`, and then `env`. */
export function variableEntriesOf({
  envFrom = [],
  env = [],
}: Pick<Container, 'env' | 'envFrom'>): readonly VariableEntry[] {
  return [...envFrom.flatMap(importEntry), ...env.map(namedEntry)];
}

export function dataEntriesOf(container: Pick<Container, 'env' | 'envFrom'>): readonly DataEntry[] {
  return variableEntriesOf(container).filter((entry) => 'object' in entry);
}

/** A later entry overrides an earlier one, and a value can refer only to the variables before it. */
export function resolveVariables(entries: readonly VariableEntry[], reader: VariableReader): ResolvedVariables {
  const assignments: ContainerVariable[] = [];
  const variables = new Map<string, ContainerVariable>();
  const expand = trackingExpander(variables, reader.services);
  for (const entry of entries) {
    for (const variable of variablesOfEntry(entry, reader, expand)) {
      assignments.push(variable);
      variables.set(variable.name, variable);
    }
  }
  return { assignments, variables, expand };
}

/**
 * The command of an exec probe as the kubelet runs it. It only knows the values that are written in `env`: a variable
 * with `valueFrom` becomes empty, and a reference to one from `envFrom` stays as written. Models
 * ExpandContainerCommandOnlyStatic.
 */
export function expandProbeCommand(
  command: readonly string[],
  { env = [] }: Pick<Container, 'env'>,
): readonly string[] {
  if (!command.some((word) => word.includes('$'))) return command;
  return command.map(referenceExpander(new Map(env.map(({ name, value = '' }) => [name, value]))));
}

function importEntry({ configMapRef, secretRef, prefix = '' }: EnvFromSource, index: number): readonly VariableEntry[] {
  const path = ['envFrom', index];
  if (configMapRef)
    return [
      { type: 'all-keys', path, prefix, object: referenceTo('ConfigMap', configMapRef, [...path, 'configMapRef']) },
    ];
  if (secretRef)
    return [{ type: 'all-keys', path, prefix, object: referenceTo('Secret', secretRef, [...path, 'secretRef']) }];
  return [];
}

function namedEntry({ name, value = '', valueFrom = {} }: EnvVar, index: number): VariableEntry {
  const path = ['env', index];
  const { fileKeyRef, resourceFieldRef, configMapKeyRef, secretKeyRef, fieldRef } = valueFrom;
  if (fileKeyRef) return { type: 'file', path, name, selector: fileKeyRef };
  if (resourceFieldRef) return { type: 'resource', path, name, selector: resourceFieldRef };
  if (configMapKeyRef) {
    const object = referenceTo('ConfigMap', configMapKeyRef, [...path, 'valueFrom', 'configMapKeyRef']);
    return { type: 'key', path, name, object, key: configMapKeyRef.key };
  }
  if (secretKeyRef) {
    const object = referenceTo('Secret', secretKeyRef, [...path, 'valueFrom', 'secretKeyRef']);
    return { type: 'key', path, name, object, key: secretKeyRef.key };
  }
  if (fieldRef) return { type: 'field', path, name, fieldPath: fieldRef.fieldPath };
  return { type: 'text', path, name, text: value };
}

function referenceTo(
  kind: DataObjectReference['kind'],
  { name = '', optional = false }: NonNullable<EnvFromSource['secretRef']>,
  path: Path,
): DataObjectReference {
  return { kind, name, isOptional: optional, path };
}

function variablesOfEntry(
  entry: VariableEntry,
  reader: VariableReader,
  expand: ResolvedVariables['expand'],
): readonly ContainerVariable[] {
  if (entry.type === 'text') return [{ name: entry.name, entry, ...expand(entry.text) }];
  if ('object' in entry) return variablesOfData(entry, reader.dataOf(entry));
  const text = reader.textOf?.(entry);
  const isLeftOut = entry.type === 'file' && text === '';
  return isLeftOut ? [] : [{ name: entry.name, entry, text, inputs: [], isSecret: false }];
}

function variablesOfData(
  entry: DataEntry,
  data: ReadonlyMap<string, string> | undefined,
): readonly ContainerVariable[] {
  const { object } = entry;
  const isSecret = object.kind === 'Secret';
  const variable = (name: string, key: string): ContainerVariable => {
    return { name, entry, source: { object, key }, text: data?.get(key), inputs: [], isSecret };
  };
  if (entry.type === 'all-keys') return [...(data?.keys() ?? [])].map((key) => variable(entry.prefix + key, key));
  // An optional key that is missing leaves an earlier value in place.
  const isLeftOut = object.isOptional && data?.has(entry.key) === false;
  return isLeftOut ? [] : [variable(entry.name, entry.key)];
}

function trackingExpander(
  variables: ResolvedVariables['variables'],
  services: VariableReader['services'],
): ResolvedVariables['expand'] {
  let inputs: ContainerVariable[] = [];
  const expand = referenceExpander({
    get(name) {
      const variable = variables.get(name);
      if (variable === undefined) return services?.get(name);
      inputs.push(variable);
      return variable.text;
    },
  });
  return (written) => {
    inputs = [];
    const text = expand(written);
    return { text, inputs, isSecret: inputs.some((input) => input.isSecret && input.text !== undefined) };
  };
}
