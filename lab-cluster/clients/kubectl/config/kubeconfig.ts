// Reads, merges and writes the kubeconfig files of the user's computer.
// Models client-go/tools/clientcmd.
import { encodeBase64 } from '../../../base/text/base64.ts';
import { readYaml } from '../../../api/shared/yaml/yaml-reader.ts';
import { yamlText } from '../../../api/shared/yaml/yaml-text.ts';
import { API_HOST, STAND_IN_AUTHORITY } from '../../../components/client/credentials/handshake.ts';
import { withFullPaths } from '../../../components/client/credentials/kubeconfig.ts';
import { toBytes, toText } from '../../../unix/bytes.ts';
import type { Process } from '../../../unix/program.ts';
import { fail } from '../cli/errors.ts';
import { pathProblem, readText, writeText } from '../cli/files.ts';
import { isMap, type JsonMap, stringAt } from '../values.ts';

const SERVER = `https://${API_HOST}:6443`;

/** Simplified: this text stands in for the administrator's certificate, so that one kubeconfig fits every cluster. */
export const ADMIN_CERTIFICATE = 'The certificate of kubernetes-admin, in the group kubeadm:cluster-admins.\n';

export const SECTIONS = ['clusters', 'contexts', 'users'] as const;
export type Section = (typeof SECTIONS)[number];

export interface Kubeconfig extends Readonly<Record<Section, Map<string, JsonMap>>> {
  currentContext: string;
}

export interface KubeconfigFile {
  readonly path: string;
  readonly config: Kubeconfig;
  readonly exists: boolean;
}

/** The content of `~/.kube/config` on a new computer. The names are those that `kubelab serve` uses. */
export const initialKubeconfig = yamlText(kubeconfigObject(adminKubeconfig()));

/** minikube and kind give one name to the context, the cluster and the user. */
export function adminKubeconfig(name?: string): Kubeconfig {
  const [currentContext, cluster, user] = [
    name ?? 'kubernetes-admin@kubelab',
    name ?? 'kubelab',
    name ?? 'kubelab-admin',
  ];
  const keys = {
    'client-certificate-data': encodeBase64(ADMIN_CERTIFICATE),
    'client-key-data': encodeBase64('The key of kubernetes-admin.\n'),
  };
  return {
    clusters: new Map([[cluster, { server: SERVER, 'certificate-authority-data': encodeBase64(STAND_IN_AUTHORITY) }]]),
    contexts: new Map([[currentContext, { cluster, user }]]),
    users: new Map([[user, keys]]),
    currentContext,
  };
}

/**
 * The files of `--kubeconfig`, of KUBECONFIG or in the home folder, in order of precedence.
 * Simplified: a missing `~/.kube/config` is created, so that deleting it restores access to the cluster.
 */
export function loadKubeconfigFiles(process: Process, explicitPath: string): readonly KubeconfigFile[] {
  if (explicitPath !== '') return [loadFile(process, explicitPath)];
  const listed = toText(process.environment.get('KUBECONFIG') ?? '').split(':');
  if (listed.some((path) => path !== ''))
    return [...new Set(listed)].filter((path) => path !== '').map((path) => loadFile(process, path));
  const path = `${toText(process.environment.get('HOME') ?? '/root')}/.kube/config`;
  if (!process.files.facts(toBytes(path)).ok) writeText(process, path, initialKubeconfig);
  return [loadFile(process, path)];
}

/** The first file that has an entry decides it. */
export function loadKubeconfig(process: Process, explicitPath: string): Kubeconfig {
  const files = loadKubeconfigFiles(process, explicitPath);
  if (explicitPath !== '' && !files[0]?.exists) fail(pathProblem('stat', explicitPath, 'ENOENT'));
  return mergeKubeconfigs(files.map((file) => ({ ...file, config: resolved(file) })));
}

/** The paths in a kubeconfig start at its folder. */
function resolved({ path, config }: KubeconfigFile): Kubeconfig {
  const entries = (section: Section): Map<string, JsonMap> =>
    new Map([...config[section]].map(([name, fields]) => [name, withFullPaths({ name, fields }, path).fields]));
  return { ...config, clusters: entries('clusters'), users: entries('users') };
}

export function mergeKubeconfigs(files: readonly KubeconfigFile[]): Kubeconfig {
  const merged = (section: Section): Map<string, JsonMap> =>
    new Map(files.toReversed().flatMap(({ config }) => [...config[section]]));
  const currentContext = files.find(({ config }) => config.currentContext !== '')?.config.currentContext ?? '';
  return { clusters: merged('clusters'), contexts: merged('contexts'), users: merged('users'), currentContext };
}

/** The form in which a kubeconfig is stored and printed. */
export function kubeconfigObject(config: Kubeconfig): JsonMap {
  // These fields are always written, and come first.
  const required = { clusters: { server: '' }, contexts: { cluster: '', user: '' }, users: {} };
  const list = (section: Section): unknown =>
    config[section].size === 0
      ? null
      : [...config[section].keys()]
          .sort()
          .map((name) => ({ name, [section.slice(0, -1)]: { ...required[section], ...config[section].get(name) } }));
  return {
    kind: 'Config',
    apiVersion: 'v1',
    clusters: list('clusters'),
    users: list('users'),
    contexts: list('contexts'),
    'current-context': config.currentContext,
  };
}

/**
 * The namespace of the current context in the text of a kubeconfig. Undefined if it has none, or if the text is
 * invalid.
 */
export function contextNamespace(text: string): string | undefined {
  const read = text.includes('namespace') ? readYaml(text) : undefined;
  const config = read?.ok === true && isMap(read.value) ? read.value : {};
  const current = [config['contexts']]
    .flat()
    .filter(isMap)
    .findLast(({ name }) => name === config['current-context']);
  return stringAt(current?.['context'], 'namespace') || undefined;
}

function loadFile(process: Process, path: string): KubeconfigFile {
  const exists = process.files.facts(toBytes(path)).ok;
  const read = readYaml(exists ? readText(process, path) : '');
  if (!read.ok) return fail(`error loading config file "${path}": yaml: ${read.problem}`);
  const { value } = read;
  if (value !== null && !isMap(value))
    return fail(`error loading config file "${path}": the file must be a map of fields`);
  const entries = (section: Section): Map<string, JsonMap> => {
    const list = value?.[section] ?? [];
    if (!Array.isArray(list)) return fail(`error loading config file "${path}": ${section} must be a list`);
    return new Map(
      list.filter(isMap).map((item) => {
        const entry = item[section.slice(0, -1)];
        return [stringAt(item, 'name') ?? '', isMap(entry) ? entry : {}];
      }),
    );
  };
  const currentContext = stringAt(value, 'current-context') ?? '';
  return {
    path,
    exists,
    config: { clusters: entries('clusters'), contexts: entries('contexts'), users: entries('users'), currentContext },
  };
}

/**
 * Without this, a client in a pod or on a node would create the administrator's kubeconfig, as it does on the user's
 * computer.
 */
export function useOwnKubeconfig({ environment }: Process): void {
  if (!environment.get('KUBECONFIG')?.replaceAll(':', ''))
    environment.set('KUBECONFIG', `${environment.get('HOME') ?? ''}/.kube/config`);
}
