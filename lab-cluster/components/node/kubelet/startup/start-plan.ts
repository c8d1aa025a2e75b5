// Decides from a kubelet's command line and files whether it starts, and with what. Pure: the kubelet logs the result.
// Models cmd/kubelet/app/server.go, whose order of checks it keeps, and LoadClientConfig of
// pkg/kubelet/certificate/bootstrap.
import type { Release } from '../../../../api/shared/releases/release.ts';
import { certificatesIn } from '../../../../base/x509/certificate.ts';
import { readAuthorities, readKeyPair } from '../../../client/credentials/certificate-files.ts';
import { type Credentials, readKubeconfig } from '../../../client/credentials/kubeconfig.ts';
import type { Exit } from '../../../client/settings/read-flags.ts';
import { fieldAt, type Fields } from '../../component-configuration.ts';
import type { KubeletConfiguration, MachineSize } from '../settings.ts';
import { type CommandLine, readCommandLine } from './command-line.ts';
import { type Configured, type KubeletFiles, readConfiguration } from './configuration.ts';
import { resourceProblem } from './settings-rules.ts';

export interface KubeletMachine extends KubeletFiles {
  readonly hostname: string;
  readonly dateMs: number;
  /** The path of the container runtime's socket. */
  readonly socket: string;
  readonly hasSwap: boolean;
  /** Where it differs from the usual size. */
  readonly size?: MachineSize;
  /**
   * Whether the installer wrote this kubeconfig or authority, and all that it refers to. Such a file needs no check.
   */
  readonly isAsInstalled: (path: string) => boolean;
}

/** How the kubelet reaches the API server. `none`: it has no kubeconfig, and runs only static pods. */
export type Access =
  | { readonly type: 'installed' | 'none' }
  | { readonly type: 'kubeconfig'; readonly credentials: Credentials }
  | {
      readonly type: 'bootstrap';
      readonly credentials: Credentials;
      readonly kubeconfig: string;
      readonly certificateFolder: string;
    };

export interface StartPlan {
  readonly type: 'start';
  readonly release: Release;
  readonly nodeName: string;
  readonly settings: KubeletConfiguration;
  /** All given fields, also those without an effect. Absent if the kubelet is as installed. */
  readonly fields?: Fields;
  readonly labels: Readonly<Record<string, string>>;
  readonly access: Access;
  readonly notSimulated: readonly string[];
}

/** `place`: the source file and line in Kubernetes. */
export type Log = (level: 'I' | 'E', place: string, message: string, error: string) => void;

/** Returns the error if the kubelet ends. */
export function planStart(argv: readonly string[], machine: KubeletMachine, log: Log): StartPlan | Exit | string {
  const line = readCommandLine(argv, machine.release);
  if (typeof line === 'string' || line.type === 'exit') return line;
  const configured = readConfiguration(line, machine);
  if (typeof configured === 'string') return configured;
  const { release, settings, fields, warnings, notSimulated } = configured;
  for (const warning of warnings) log('I', 'codec.go:102', 'Using lenient decoding as strict decoding failed', warning);
  const missing = dependencyProblem(configured, machine);
  if (missing !== undefined) return `failed to construct kubelet dependencies: ${missing}`;
  const access = readAccess(line, machine, log);
  if (typeof access === 'string') return `failed to run Kubelet: ${access}`;
  const problem = authorizationProblem(configured, access) ?? machineProblem(configured, machine);
  if (problem !== undefined) return `failed to run Kubelet: ${problem}`;
  const nodeName = (line.flags.text('hostname-override')?.trim() || machine.hostname).toLowerCase();
  return { type: 'start', release, nodeName, settings, fields, labels: line.labels, access, notSimulated };
}

/** The error of a kubelet whose container runtime does not listen. */
export function runtimeProblem(endpoint: string): string {
  const dial = `transport: Error while dialing: dial unix ${endpoint.replace('unix://', '')}: connect: no such file or directory`;
  const call = `validate CRI v1 runtime API for endpoint "${endpoint}": rpc error: code = Unavailable`;
  return `validate service connection: ${call} desc = connection error: desc = "${dial}"`;
}

function dependencyProblem(
  { settings, fields }: Configured,
  { read, isAsInstalled }: KubeletMachine,
): string | undefined {
  const version = (fields['tlsMinVersion'] as string | undefined) ?? '';
  if (!/^(?:VersionTLS1[0-3])?$/.test(version)) return `unknown tls version "${version}"`;
  const path = settings.authentication.x509.clientCAFile;
  const authorities = path === '' || isAsInstalled(path) ? undefined : readAuthorities(read, path);
  if (authorities?.ok !== false) return undefined;
  const context = read(path) === undefined ? '' : `error creating pool from ${path}: `;
  return `unable to load client CA file ${path}: ${context}${authorities.problem}`;
}

function readAccess(
  { flags }: CommandLine,
  { read, isAsInstalled, dateMs }: KubeletMachine,
  log: Log,
): Access | string {
  const [kubeconfig = '', bootstrap = ''] = [flags.text('kubeconfig'), flags.text('bootstrap-kubeconfig')];
  if (kubeconfig === '') return { type: 'none' };
  if (isAsInstalled(kubeconfig)) return { type: 'installed' };
  const own = readKubeconfig(read, kubeconfig);
  if (bootstrap === '')
    return own.ok ? { type: 'kubeconfig', credentials: own.value } : `invalid kubeconfig: ${own.problem}`;
  const problem = own.ok
    ? certificateProblem(own.value, kubeconfig, dateMs)
    : `unable to read existing bootstrap client config from ${kubeconfig}: ${own.problem}`;
  if (own.ok && problem === undefined) return { type: 'kubeconfig', credentials: own.value };
  if (read(kubeconfig) !== undefined) log('E', 'bootstrap.go:241', 'Unhandled Error', problem ?? '');
  const first = readKubeconfig(read, bootstrap);
  if (!first.ok) return `unable to load bootstrap kubeconfig: ${first.problem}`;
  return {
    type: 'bootstrap',
    credentials: first.value,
    kubeconfig,
    certificateFolder: flags.text('cert-dir') ?? '/var/lib/kubelet/pki',
  };
}

function certificateProblem({ certificate }: Credentials, path: string, dateMs: number): string | undefined {
  const [first] = certificatesIn(certificate);
  if (first === undefined)
    return `unable to load TLS certificates from existing bootstrap client config read from ${path}`;
  if (first.notAfterMs >= dateMs) return undefined;
  const date = new Date(first.notAfterMs).toISOString().slice(0, 19).replace('T', ' ');
  return `part of the existing bootstrap client certificate in ${path} is expired: ${date} +0000 UTC`;
}

function authorizationProblem({ settings, fields }: Configured, access: Access): string | undefined {
  const { mode } = settings.authorization;
  const isAlone = access.type === 'none';
  if (isAlone && fieldAt(fields, 'authentication.webhook.enabled') !== false)
    return 'no client provided, cannot use webhook authentication';
  if (isAlone && mode === 'Webhook') return 'no client provided, cannot use webhook authorization';
  return mode === 'Webhook' || mode === 'AlwaysAllow' ? undefined : `unknown authorization mode ${mode}`;
}

function machineProblem(
  { settings, fields }: Configured,
  { socket, hasSwap, size, read }: KubeletMachine,
): string | undefined {
  const plain = (path: string): string => path.replace(/^(?:unix:\/\/)?(?:\/var(?=\/run))?/, '');
  if (plain(settings.containerRuntimeEndpoint) !== plain(socket))
    return runtimeProblem(settings.containerRuntimeEndpoint);
  if (hasSwap && settings.failSwapOn)
    return 'running with swap on is not supported, please disable swap or set --fail-swap-on flag to false';
  const { tlsCertFile, tlsPrivateKeyFile } = fields;
  const pair =
    typeof tlsCertFile === 'string' &&
    typeof tlsPrivateKeyFile === 'string' &&
    readKeyPair(read, tlsCertFile, tlsPrivateKeyFile);
  return resourceProblem(settings, size) ?? (pair !== false && !pair.ok ? pair.problem : undefined);
}
