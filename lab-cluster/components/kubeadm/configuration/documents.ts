// Reads the file of `--config`: its documents by kind, checked against their fields. Models
// cmd/kubeadm/app/util/config.
import { isPlainObject } from '../../../api/shared/object/plain-object.ts';
import { readYaml } from '../../../api/shared/yaml/yaml-reader.ts';
import type { Task } from '../../../base/sim/sim.ts';
import { type MistypedField, readFields } from '../../client/settings/read-fields.ts';
import { settingsIn } from '../../client/settings/table.ts';
import { KUBEADM_API } from '../installed/cluster-configuration.ts';
import { type Call, fail } from '../subcommand.ts';
import { kubeadmTables } from './fields.ts';

export type Fields = Readonly<Record<string, unknown>>;
export type Documents = ReadonlyMap<string, Fields>;

const OTHER_KINDS = ['KubeletConfiguration', 'KubeProxyConfiguration', 'ResetConfiguration', 'UpgradeConfiguration'];
/** The flags that may stand beside --config. */
const BESIDE_CONFIG =
  /^(?:allow-deprecated-api|config|cri-socket|dry-run|force|ignore-preflight-errors|kubeconfig|node-name|output|patches|print-.*|skip-.*|upload-certs|v|yes)$/;
const GO_TYPES: Readonly<Record<string, string>> = {
  duration: 'string',
  list: 'a list',
  strings: '[]string',
  struct: 'a map of fields',
};

/** Without the flag there are none. `isStrict`: an unknown field is an error, and no warning. */
export function* readDocuments(call: Call, { isStrict } = { isStrict: false }): Task<Documents> {
  const path = call.flag('config');
  if (path === '') return new Map();
  const mixed = call.given.filter((name) => !BESIDE_CONFIG.test(name)).toSorted();
  if (mixed.length > 0) fail(`can not mix '--config' with arguments [${mixed.join(' ')}]`);
  const text =
    call.readFile(path) ?? fail(`unable to read config from "${path}" : open ${path}: no such file or directory`);
  return yield* parseDocuments(call, text, { isStrict });
}

export function* parseDocuments(
  call: Call,
  text: string,
  { isStrict }: { readonly isStrict: boolean },
): Task<Documents> {
  const documents = new Map<string, Fields>();
  for (const part of text.split(/^---.*$/m)) {
    const read = readYaml(part);
    if (!read.ok)
      fail(
        `could not interpret GroupVersionKind; unmarshal error: error converting YAML to JSON: yaml: ${read.problem}`,
      );
    if (read.value === null) continue;
    const document = isPlainObject(read.value) ? read.value : {};
    const [apiVersion = '', kind = ''] = ['apiVersion', 'kind'].map((name) =>
      typeof document[name] === 'string' ? document[name] : '',
    );
    if (apiVersion === '' || kind === '') {
      const groupVersion = apiVersion.includes('/') ? apiVersion : `/${apiVersion}`;
      fail(
        `invalid configuration for GroupVersionKind ${groupVersion}, Kind=${kind}: kind and apiVersion is mandatory information that must be specified`,
      );
    }
    if (documents.has(kind)) fail(`invalid configuration: kind "${kind}" is specified twice in YAML file`);
    documents.set(kind, yield* checked(call, document, { apiVersion, kind, isStrict }));
  }
  return documents;
}

function* checked(
  call: Call,
  written: Fields,
  { apiVersion, kind, isStrict }: { apiVersion: string; kind: string; isStrict: boolean },
): Task<Fields> {
  const [group, version] = apiVersion.split('/');
  const name = `schema.GroupVersionKind{Group:"${group}", Version:"${version}", Kind:"${kind}"}`;
  const complain = (problem: string): Task<void> =>
    isStrict ? fail(problem) : call.logWarning('initconfiguration.go:332', problem);
  const table = kubeadmTables.find((each) => each.kind === kind);
  if (table === undefined && OTHER_KINDS.includes(kind)) return written;
  const isOld = apiVersion === 'kubeadm.k8s.io/v1beta3';
  if (isOld ? call.release.has('KubeadmWithoutV1beta3') : /^kubeadm\.k8s\.io\/v1(?:alpha\d|beta[12])$/.test(apiVersion))
    fail(
      `your configuration file uses an old API spec: "${apiVersion}" (kind: "${kind}"). Please use kubeadm ${isOld ? 'v1.36' : 'v1.22'} instead and run ` +
        "'kubeadm config migrate --old-config old-config-file --new-config new-config-file', which will write the new, similar spec using a newer API version.",
    );
  if (table === undefined || (apiVersion !== KUBEADM_API && !isOld)) fail(`unknown configuration ${name}`);
  const validateWarns =
    call.release.has('KubeadmValidateWarns') && call.isGiven('config') && !call.isOn('allow-deprecated-api');
  if (isOld && (!isStrict || validateWarns))
    yield* call.logWarning(
      'initconfiguration.go:332',
      `your configuration file uses a deprecated API spec: "${apiVersion}" (kind: "${kind}").`,
    );
  const document = isOld ? (migrated(written) as Fields) : written;
  const { unknown, mistyped, notSimulated } = readFields(settingsIn(table, call.release), document);
  if (mistyped[0] !== undefined) fail(`could not convert cfg to an internal cfg: ${typeProblem(kind, mistyped[0])}`);
  if (unknown.length > 0)
    yield* complain(
      `error unmarshaling configuration ${name}: strict decoding error: ${unknown.map((path) => `unknown field "${path}"`).join(', ')}`,
    );
  for (const field of notSimulated)
    yield* call.warn(`kubelab: ${field} of ${kind} is not simulated, and has no effect`);
  return known(document, '', new Set(unknown)) as Fields;
}

function typeProblem(kind: string, { path, found, wanted }: MistypedField): string {
  if (/[eE]xtraArgs$/.test(path))
    return `json: cannot unmarshal ${found} into Go struct field ${path.startsWith('apiServer') ? 'APIServer' : kind}.${path} of type []v1beta4.Arg`;
  return `json: cannot unmarshal ${found} into Go struct field ${kind}.${path} of type ${GO_TYPES[wanted] ?? wanted}`;
}

/** Without the unknown fields and the empty ones. */
function known(value: unknown, place: string, unknown: ReadonlySet<string>): unknown {
  if (Array.isArray(value))
    return value.flatMap((item, index) => (item === null ? [] : [known(item, `${place}[${index}]`, unknown)]));
  if (!isPlainObject(value)) return value;
  return Object.fromEntries(
    Object.entries(value).flatMap(([name, inner]) => {
      const path = place === '' ? name : `${place}.${name}`;
      return inner === null || unknown.has(path) ? [] : [[name, known(inner, path, unknown)]];
    }),
  );
}

/** v1beta3 has extra arguments in a map, and two timeouts in other places. */
function migrated(value: unknown, key = ''): unknown {
  if (!isPlainObject(value)) return key === 'apiVersion' ? KUBEADM_API : value;
  const entries = Object.entries(value).filter(([name]) => name !== 'timeoutForControlPlane' && name !== 'timeout');
  if (/[eE]xtraArgs$/.test(key)) return entries.map(([name, text]) => ({ name, value: text }));
  return Object.fromEntries(entries.map(([name, inner]) => [name, migrated(inner, name)]));
}

/** The fields of `over` replace those of `base`, at any depth. An undefined or empty text replaces nothing. */
export function overlaid<T>(base: T, over: unknown): T {
  if (over === undefined || over === '') return base;
  if (!isPlainObject(over)) return over as T;
  const fields: Fields = isPlainObject(base) ? base : {};
  const entries = Object.entries(over).map(
    ([name, inner]) => [name, overlaid(Object.hasOwn(fields, name) ? fields[name] : undefined, inner)] as const,
  );
  return { ...fields, ...Object.fromEntries(entries.filter(([, inner]) => inner !== undefined)) } as T;
}
