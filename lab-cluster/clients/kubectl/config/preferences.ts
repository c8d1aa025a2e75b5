// Finds, reads and checks the kuberc file, which has the user's aliases and default flags.
// Models kubectl/pkg/kuberc.
import type { Release } from '../../../api/shared/releases/release.ts';
import { readYaml } from '../../../api/shared/yaml/yaml-reader.ts';
import type { Task } from '../../../base/sim/sim.ts';
import { toBytes, toText } from '../../../unix/bytes.ts';
import type { Process } from '../../../unix/program.ts';
import { caught, fail, KubectlError } from '../cli/errors.ts';
import { readText } from '../cli/files.ts';
import { isMap, type JsonMap } from '../values.ts';
import { splitDocuments } from '../yaml-text.ts';

export interface Defaults {
  readonly command?: string;
  readonly options?: readonly { readonly name?: string; readonly default?: string }[] | undefined;
}

export interface Alias extends Defaults {
  readonly name?: string;
  readonly prependArgs?: readonly string[] | undefined;
  readonly appendArgs?: readonly string[] | undefined;
}

export interface Preferences {
  readonly defaults?: readonly Defaults[];
  readonly aliases?: readonly Alias[];
  /** Simplified: it is only checked and stored, because this kubectl runs no credential plugins. */
  readonly credentialPluginPolicy?: string;
  readonly credentialPluginAllowlist?: readonly object[];
}

/** An empty text stands for any text. */
type Shape = '' | readonly [Shape] | { readonly [field: string]: Shape };

const OPTIONS: Shape = [{ name: '', default: '' }];
const ALIAS = { name: '', command: '', prependArgs: [''], appendArgs: [''] } as const;
export const PREFERENCE_TYPE = { kind: 'Preference', apiVersion: 'kubectl.config.k8s.io/v1beta1' };
const SHAPES = new Map<unknown, Shape>([
  [
    PREFERENCE_TYPE.apiVersion,
    {
      defaults: [{ command: '', options: OPTIONS }],
      aliases: [{ ...ALIAS, options: OPTIONS }],
      credentialPluginPolicy: '',
      credentialPluginAllowlist: [{ name: '', command: '' }],
    },
  ],
  [
    'kubectl.config.k8s.io/v1alpha1',
    { overrides: [{ command: '', flags: OPTIONS }], aliases: [{ ...ALIAS, flags: OPTIONS }] },
  ],
]);
const RENAMED: Readonly<Record<string, string>> = { overrides: 'defaults', flags: 'options' };

/** `flag` is the value of --kuberc. Undefined if the user has turned the file off. */
export function kubercFile(
  { environment, files }: Process,
  flag: string,
): { path: string; isNamed: boolean; exists: boolean } | undefined {
  const variable = toText(environment.get('KUBERC') ?? '');
  if (variable === 'off' && flag !== '')
    failAtStart('kuberc error disabling kuberc via KUBERC=off and passing kuberc flag are mutually exclusive');
  if (variable === 'off') return undefined;
  const path = flag || variable || `${toText(environment.get('HOME') ?? '/root')}/.kube/kuberc`;
  return { path, isNamed: flag !== '' || variable !== '', exists: files.facts(toBytes(path)).ok };
}

/** A broken file is an error only if the user has named it. */
export function* loadPreferences(process: Process, words: readonly string[], release: Release): Task<Preferences> {
  const file =
    process.environment.get('KUBECTL_KUBERC')?.toLowerCase() === 'false'
      ? undefined
      : kubercFile(process, flagIn(words));
  if (file === undefined || (!file.exists && !file.isNamed)) return {};
  const unknown: string[] = [];
  let preferences: Preferences = {};
  try {
    preferences = readPreferences(process, file.path, unknown);
  } catch (error) {
    if (file.isNamed) failAtStart(`kuberc error kuberc: ${caught(error).message}`);
    yield* process.complain(toBytes(`kuberc: no preferences loaded from ${file.path}: ${caught(error).message}`));
  }
  const fields = unknown
    .sort()
    .map((path) => `unknown field "${path.slice(1)}"`)
    .join(', ');
  if (fields !== '')
    yield* process.complain(
      toBytes(`kuberc: ignoring strict decoding error in ${file.path}: strict decoding error: ${fields}`),
    );
  const problem = nameProblem(preferences) ?? (release.has('KubercCommand') ? policyProblem(preferences) : undefined);
  return problem === undefined ? preferences : failAtStart(problem);
}

/** The first valid document counts. `unknown` gets the paths of its fields that are ignored. */
export function readPreferences(process: Process, path: string, unknown: string[] = []): Preferences {
  const documents = splitDocuments(readText(process, path));
  for (const { text } of documents) {
    const read = readYaml(text);
    const { kind, apiVersion, ...fields }: JsonMap = read.ok && isMap(read.value) ? read.value : {};
    const shape = kind === PREFERENCE_TYPE.kind ? SHAPES.get(apiVersion) : undefined;
    const preferences = shape === undefined ? undefined : decode(fields, shape, '', unknown);
    if (preferences !== undefined) return preferences as Preferences;
    unknown.length = 0;
  }
  return documents.length === 0 ? {} : fail(`no valid preferences found in ${path}, use --v=5 to see details`);
}

export function failAtStart(message: string): never {
  throw new KubectlError(message, { printed: `error occurred while applying preferences ${message}` });
}

function flagIn(words: readonly string[]): string {
  const at = words.findIndex((word) => /^--(?:$|kuberc(?:=|$))/.test(word));
  const word = words[at] ?? '--';
  return word === '--' ? '' : (word.split('=')[1] ?? words[at + 1]) || failAtStart('kuberc file is not found');
}

/** Undefined if a value has another type than its shape. */
function decode(value: unknown, shape: Shape, path: string, unknown: string[]): unknown {
  if (shape === '') return typeof value === 'string' ? value : undefined;
  if (Array.isArray(shape)) {
    const items = Array.isArray(value)
      ? value.map((item, at) => decode(item, shape[0] as Shape, `${path}[${at}]`, unknown))
      : [undefined];
    return items.includes(undefined) ? undefined : items;
  }
  if (!isMap(value)) return undefined;
  for (const key of Object.keys(value)) if (!Object.hasOwn(shape, key)) unknown.push(`${path}.${key}`);
  const entries = Object.entries(shape)
    .filter(([key]) => (value[key] ?? null) !== null)
    .map(([key, inner]) => [RENAMED[key] ?? key, decode(value[key], inner, `${path}.${key}`, unknown)]);
  return entries.some(([, part]) => part === undefined) ? undefined : Object.fromEntries(entries);
}

function nameProblem({ aliases = [], defaults = [] }: Preferences): string | undefined {
  const names = aliases.map(({ name = '' }) => name);
  if (names.some((name) => !/^[a-zA-Z]+$/.test(name)))
    return 'invalid alias name, can only include alphabetical characters';
  const repeated = names.find((name, at) => names.indexOf(name) < at);
  if (repeated !== undefined) return `duplicate alias name ${repeated}`;
  const dashed = [...aliases, ...defaults]
    .flatMap(({ options = [] }) => options)
    .find(({ name }) => name?.startsWith('-'));
  return dashed && `flag name ${dashed.name} should be in long form without dashes`;
}

function policyProblem({
  credentialPluginPolicy: policy = '',
  credentialPluginAllowlist: list,
}: Preferences): string | undefined {
  if (['', 'AllowAll', 'DenyAll'].includes(policy))
    return list && `misconfigured credential plugin allowlist: plugin policy is "${policy}" but allowlist is non-nil`;
  if (policy !== 'Allowlist') return `unknown plugin policy: "${policy}"`;
  if (list !== undefined && list.length > 0) return undefined;
  return `credential plugin policy set to "Allowlist", but allowlist is ${list ? 'empty; use "DenyAll" policy instead' : 'unspecified'}`;
}
