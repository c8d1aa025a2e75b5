// Decides the server, namespace and credentials of a command from the kubeconfig and the global flags.
// Models client-go/tools/clientcmd/client_config.go.
import { cut } from '../write/flag-values.ts';
import type { Release } from '../../../api/shared/releases/release.ts';
import type { Parameters } from '../../../api/shared/requests/request.ts';
import { API_HOST, parseServer, STAND_IN_AUTHORITY } from '../../../components/client/credentials/handshake.ts';
import {
  type Credentials,
  credentialsOf,
  type Entry,
  tlsSetupProblem,
} from '../../../components/client/credentials/kubeconfig.ts';
import { toBytes } from '../../../unix/bytes.ts';
import type { Process } from '../../../unix/program.ts';
import { fail, KubectlError } from '../cli/errors.ts';
import type { GlobalFlags } from '../cli/global-flags.ts';
import { type JsonMap, stringAt } from '../values.ts';
import { ADMIN_CERTIFICATE, loadKubeconfig } from './kubeconfig.ts';

export interface ClientConfig {
  /** Why the server is the default one. Tutorials assume that the cluster is called `kubernetes`. */
  readonly note: string | undefined;
  readonly server: string;
  readonly namespace: string;
  /** The headers for `--as`. */
  impersonation(): Parameters;
  /** Fails if a certificate or a key is not usable. */
  security(): Security;
}

export interface Security {
  readonly credentials: Credentials;
  /** The user has the text that stands for the administrator's certificate. */
  readonly isAdministrator: boolean;
  /** Simplified: the computer's usual server needs no authority, so that kubeconfigs without one keep working. */
  readonly isUnverified: boolean;
}

export function clientConfig(process: Process, flags: GlobalFlags, release: Release): ClientConfig {
  if (flags['proxy-url'] !== '') fail('--proxy-url is not simulated: this kubectl connects to the API server directly');
  const config = loadKubeconfig(process, flags.kubeconfig);
  const contextName = flags.context || config.currentContext;
  const context = config.contexts.get(contextName);
  if (contextName !== '' && context === undefined && flags.server === '') {
    const printed = `Error in configuration: context was not found for specified context: ${contextName}`;
    throw new KubectlError(printed, { printed });
  }
  if (flags.cluster !== '' && !config.clusters.has(flags.cluster)) fail(`cluster "${flags.cluster}" does not exist`);
  if (flags.user !== '' && !config.users.has(flags.user)) fail(`auth info "${flags.user}" does not exist`);
  const clusterName = flags.cluster || (stringAt(context, 'cluster') ?? '');
  const userName = flags.user || (stringAt(context, 'user') ?? '');
  const named = flags.server || stringAt(config.clusters.get(clusterName), 'server');
  const pod = inClusterConfig(process);
  const isInCluster = pod !== undefined && !named;
  const server = named || pod?.server || 'http://localhost:8080';
  // Simplified: with its service account, a pod trusts the server without a look at ca.crt.
  const trust = isInCluster ? { 'insecure-skip-tls-verify': true } : config.clusters.get(clusterName);
  const cluster = { name: clusterName, fields: clusterWithFlags({ ...trust, server }, flags) };
  const user = {
    name: userName,
    fields: userWithFlags(config.users.get(userName) ?? (isInCluster ? { tokenFile: TOKEN_FILE } : {}), flags, release),
  };
  const others = [...config.clusters.keys()].join(', ');
  const lacksCluster = !named && clusterName !== '' && others !== '' && !config.clusters.has(clusterName);
  return {
    server,
    note: lacksCluster
      ? `kubelab: the context names the cluster "${clusterName}", but the kubeconfig has only: ${others}.`
      : undefined,
    namespace: flags.namespace || stringAt(context, 'namespace') || pod?.namespace || 'default',
    impersonation: () => impersonation(flags, user),
    security: () => securityOf(process, cluster, user),
  };
}

const ACCOUNT_FOLDER = '/var/run/secrets/kubernetes.io/serviceaccount';
const TOKEN_FILE = `${ACCOUNT_FOLDER}/token`;

/** What Kubernetes gives to each container that has the token of a service account. */
function inClusterConfig({ environment, files }: Process): Pick<ClientConfig, 'server' | 'namespace'> | undefined {
  const [host, port] = [environment.get('KUBERNETES_SERVICE_HOST'), environment.get('KUBERNETES_SERVICE_PORT')];
  if (!host || !port || !files.facts(TOKEN_FILE).ok) return undefined;
  const file = files.readFile(`${ACCOUNT_FOLDER}/namespace`);
  return {
    server: `https://${host}:${port}`,
    namespace: environment.get('POD_NAMESPACE') || (file.ok ? file.value.trim() : ''),
  };
}

function impersonation(flags: GlobalFlags, { name, fields }: Entry): Parameters {
  const impersonated = flags.as || stringAt(fields, 'as');
  const extras: Record<string, string[]> = {};
  for (const [key, value] of flags['as-user-extra'].map((text) => cut(text, '='))) {
    const escaped = toBytes(key).replace(/[^\w.~-]/g, (byte) => `%${byte.charCodeAt(0).toString(16).padStart(2, '0')}`);
    if (value !== undefined) (extras[`impersonate-extra-${escaped.toLowerCase()}`] ??= []).push(value);
  }
  const headers = {
    ...extras,
    ...(impersonated ? { 'impersonate-user': impersonated } : {}),
    ...(flags['as-group'].length > 0 ? { 'impersonate-group': flags['as-group'] } : {}),
    ...(flags['as-uid'] ? { 'impersonate-uid': flags['as-uid'] } : {}),
  };
  if (!impersonated && Object.keys(headers).length > 0)
    fail(`requesting uid, groups or user-extra for ${name} without impersonating a user`);
  return headers;
}

/** A flag for the authority replaces all that the kubeconfig says about it. */
function clusterWithFlags(fields: JsonMap, flags: GlobalFlags): JsonMap {
  const { 'certificate-authority': path, 'insecure-skip-tls-verify': isInsecure } = flags;
  const trust = {
    'certificate-authority': path,
    'certificate-authority-data': '',
    'insecure-skip-tls-verify': isInsecure,
  };
  const name = flags['tls-server-name'];
  return {
    ...fields,
    ...((path !== '' || isInsecure) && trust),
    ...((name !== '' || flags.server !== '') && { 'tls-server-name': name }),
  };
}

function userWithFlags(fields: JsonMap, flags: GlobalFlags, release: Release): JsonMap {
  const given = (['client-certificate', 'client-key', 'token'] as const).filter((name) => flags[name] !== '');
  const replaced = release.has('CredentialFlagsReplaceData')
    ? given.map((name) => [name === 'token' ? 'tokenFile' : `${name}-data`, ''])
    : [];
  return {
    ...fields,
    ...Object.fromEntries(replaced),
    ...Object.fromEntries(given.map((name) => [name, flags[name]])),
  };
}

function securityOf({ files }: Process, cluster: Entry, user: Entry): Security {
  const readFile = (path: string): string | undefined => {
    const read = files.readFile(toBytes(path));
    return read.ok ? read.value : undefined;
  };
  const found = credentialsOf(readFile, cluster, user);
  if (!found.ok) return failInConfiguration(found.problems);
  const isAdministrator = found.value.certificate === ADMIN_CERTIFICATE;
  const credentials = isAdministrator ? { ...found.value, certificate: '', key: '', token: '' } : found.value;
  const problem = tlsSetupProblem({
    ...credentials,
    ...(credentials.authority === STAND_IN_AUTHORITY && { authority: '' }),
  });
  if (problem !== undefined) fail(problem);
  const isUnverified =
    credentials.authority === '' && !credentials.isInsecure && parseServer(credentials.server)?.host === API_HOST;
  return {
    credentials: isUnverified ? { ...credentials, isInsecure: true } : credentials,
    isAdministrator,
    isUnverified,
  };
}

function failInConfiguration(problems: readonly string[]): never {
  if (problems.length === 1) return fail(problems.join());
  const printed = `Error in configuration: \n${problems.map((problem) => `* ${problem}`).join('\n')}`;
  throw new KubectlError(printed, { printed });
}
