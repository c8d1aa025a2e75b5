// The configuration of `kubeadm init` and `kubeadm join` on one machine, with its defaults.
import type { Taint } from '../../../api/core/node/types.ts';
import { parseDurationMs } from '../../../base/text/duration.ts';
import { runtimeOf } from '../../node/runtime/products/registry.ts';
import { API_PORT, KUBEADM_API } from '../installed/cluster-configuration.ts';
import { TOKEN_HOLDERS } from '../installed/cluster-objects.ts';
import type { Call, Flags } from '../subcommand.ts';

export interface Registration {
  readonly name: string;
  readonly criSocket: string;
  readonly ignorePreflightErrors?: readonly string[];
  readonly kubeletExtraArgs?: readonly { readonly name: string; readonly value: string }[];
  /** Absent: a control-plane node gets the usual taint. */
  readonly taints?: readonly Taint[];
}

export interface LocalEndpoint {
  readonly advertiseAddress: string;
  readonly bindPort: number;
}

export interface TokenOrder {
  /** Empty: a random one. */
  readonly token: string;
  readonly description?: string;
  readonly ttl: string;
  readonly usages: readonly string[];
  readonly groups: readonly string[];
}

export interface NodeConfiguration {
  readonly apiVersion: string;
  readonly kind: string;
  readonly nodeRegistration: Registration;
  readonly skipPhases?: readonly string[];
  readonly timeouts: typeof TIMEOUTS;
}

export interface InitConfiguration extends NodeConfiguration {
  readonly bootstrapTokens: readonly TokenOrder[];
  readonly certificateKey?: string;
  readonly localAPIEndpoint: LocalEndpoint;
}

export interface JoinConfiguration extends NodeConfiguration {
  readonly controlPlane?: { readonly certificateKey?: string; readonly localAPIEndpoint: LocalEndpoint };
  readonly discovery: {
    readonly bootstrapToken?: {
      readonly apiServerEndpoint?: string;
      readonly token?: string;
      readonly caCertHashes?: readonly string[];
      readonly unsafeSkipCAVerification?: boolean;
    };
    readonly file?: { readonly kubeConfigPath?: string };
    readonly tlsBootstrapToken?: string;
  };
}

const TIMEOUTS = {
  controlPlaneComponentHealthCheck: '4m0s',
  discovery: '5m0s',
  etcdAPICall: '2m0s',
  kubeletHealthCheck: '4m0s',
  kubernetesAPICall: '1m0s',
  tlsBootstrap: '5m0s',
  upgradeManifests: '5m0s',
};

export const DEFAULT_TOKEN: TokenOrder = {
  groups: [TOKEN_HOLDERS],
  token: '',
  ttl: '24h0m0s',
  usages: ['signing', 'authentication'],
};

export const CONFIG_FLAG: Flags = { config: { type: 'string', help: 'A file with the configuration.' } };
export const RUN_FLAGS: Flags = {
  'dry-run': { type: 'boolean', help: 'Only says what would be done.' },
  'ignore-preflight-errors': { type: 'strings', help: 'The checks whose errors are only warnings, or all.' },
};
/** Those of both init and join. */
export const NODE_FLAGS: Flags = {
  ...CONFIG_FLAG,
  ...RUN_FLAGS,
  'apiserver-advertise-address': { type: 'string', help: 'The address of the API server on this machine.' },
  'apiserver-bind-port': { type: 'int', default: API_PORT, help: 'Its port.' },
  'certificate-key': { type: 'string', help: 'The key for the Secret kubeadm-certs.' },
  'cri-socket': { type: 'string', help: 'The socket of the container runtime.' },
  'node-name': { type: 'string', help: 'The name of the Node. Only the name of the machine is simulated.' },
  patches: { type: 'string' },
  token: { type: 'string', help: 'The bootstrap token.' },
};

export function defaultNode({ sim: { machine } }: Call, kind: string): NodeConfiguration {
  const criSocket = `unix://${runtimeOf(machine).socket.replace(/^\/run/, '/var/run')}`;
  return { apiVersion: KUBEADM_API, kind, nodeRegistration: { criSocket, name: machine.name }, timeouts: TIMEOUTS };
}

export function endpointOfFlags(call: Call): LocalEndpoint {
  const address = call.flag('apiserver-advertise-address');
  const advertiseAddress = address === '' || address === '0.0.0.0' ? call.sim.machine.address : address;
  return { advertiseAddress, bindPort: Number(call.flag('apiserver-bind-port') || API_PORT) };
}

/** These flags also count beside --config. */
export function registrationOfFlags(call: Call): object {
  return { nodeRegistration: { name: call.flag('node-name').toLowerCase(), criSocket: call.flag('cri-socket') } };
}

/** For a duration that was checked. */
export function millisOf(duration: string): number {
  return Number(parseDurationMs(duration)) || 0;
}
