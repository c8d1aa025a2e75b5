// What differs between the implementations of the Gateway API. The name of a container's program selects one.
import type { Gateway } from '../../../api/gateway/types.ts';
import type { Kind } from '../../../api/kind.ts';
import { fnv32a } from '../../../api/shared/go/hash.ts';
import { entryPointsOf } from '../../../unix/servers/gateway/table.ts';
import { clientKind } from './kinds.ts';

type Labels = Readonly<Record<string, string>>;

export interface Product {
  /** Its user agent, and the label `app.kubernetes.io/managed-by` of its proxies. */
  readonly name: string;
  /** It serves the GatewayClasses with this `spec.controllerName`. */
  readonly controllerName: string;
  /** A class that it creates at its start. */
  readonly ownClass?: string | undefined;
  readonly proxies: ProxyForEach | SharedProxy;
  /** The kind that `parametersRef` can name, and the paths of the fields that have an effect. */
  readonly parameters?: { readonly kind: Kind; readonly service: string; readonly deployment: string };
  /** Set if the command line asks for certificates instead of the controller: the names of their Secrets. */
  readonly createsSecrets?: readonly string[] | undefined;
}

/** Each Gateway gets a Deployment and a Service. */
export interface ProxyForEach {
  readonly are: 'created';
  /** See unix/servers/gateway/flavours.ts. */
  readonly flavour: string;
  /** The verb that the implementation's roles allow for changes. */
  readonly changesBy: 'update' | 'patch';
  /** The default is the namespace of the Gateway. */
  readonly namespace?: string;
  nameOf(gateway: Gateway): string;
  /** The labels by which the implementation's documentation finds a proxy. */
  labelsOf?(gateway: Gateway): Labels;
}

/** The controller's own pod is the proxy of all Gateways. */
interface SharedProxy {
  readonly are: 'shared';
  /** Listeners can use only these ports. */
  readonly ports: readonly number[];
  /** `namespace/name` of the Service whose address the Gateways get. */
  readonly service: string;
}

export interface Invocation {
  readonly argv: readonly string[];
  readonly namespace: string;
  readFile(path: string): string | undefined;
}

export function productOf(invocation: Invocation): Product {
  const program = invocation.argv.slice(0, 2).map((word) => word.replace(/^.*\//, ''));
  if (program.includes('envoy-gateway')) return envoyGateway(invocation);
  if (program.includes('gateway')) return nginxGatewayFabric(invocation);
  if (program.includes('pilot-discovery')) return istio;
  if (program.includes('traefik')) return traefik(invocation);
  return {
    name: 'gateway-controller',
    controllerName: option(invocation, 'controller-name') ?? 'kubelab.example/gateway-controller',
    ownClass: option(invocation, 'create-class'),
    proxies: {
      are: 'created',
      flavour: 'plain',
      changesBy: 'update',
      nameOf: ({ metadata }) => `${metadata.name}-proxy`,
    },
  };
}

function envoyGateway(invocation: Invocation): Product {
  const config = invocation.readFile(option(invocation, 'config-path') ?? '') ?? '';
  return {
    name: 'envoy-gateway',
    controllerName:
      /^\s+controllerName: *["']?([^\s"']+)/m.exec(config)?.[1] ?? 'gateway.envoyproxy.io/gatewayclass-controller',
    proxies: {
      are: 'created',
      flavour: 'envoy',
      changesBy: 'patch',
      namespace: invocation.namespace,
      nameOf: ({ metadata: { namespace, name } }) =>
        `envoy-${`${namespace}-${name}`.slice(0, 48)}-${hashOf(`${namespace}/${name}`)}`,
      labelsOf: ({ metadata: { namespace = '', name } }) => ({
        'app.kubernetes.io/name': 'envoy',
        'app.kubernetes.io/component': 'proxy',
        'gateway.envoyproxy.io/owning-gateway-name': shortened(name),
        'gateway.envoyproxy.io/owning-gateway-namespace': namespace,
      }),
    },
    parameters: {
      kind: clientKind('gateway.envoyproxy.io/v1alpha1', 'EnvoyProxy', 'envoyproxies'),
      service: 'spec.provider.kubernetes.envoyService',
      deployment: 'spec.provider.kubernetes.envoyDeployment',
    },
    createsSecrets: invocation.argv.includes('certgen') ? ['envoy-gateway', 'envoy', 'envoy-rate-limit'] : undefined,
  };
}

function nginxGatewayFabric(invocation: Invocation): Product {
  const secrets = [
    option(invocation, 'server-tls-secret') ?? 'server-tls',
    option(invocation, 'agent-tls-secret') ?? 'agent-tls',
  ];
  return {
    name: 'nginx-gateway-fabric',
    controllerName: option(invocation, 'gateway-ctlr-name') ?? 'gateway.nginx.org/nginx-gateway-controller',
    proxies: { are: 'created', flavour: 'nginx', changesBy: 'update', nameOf: nameWithClass },
    parameters: {
      kind: clientKind('gateway.nginx.org/v1alpha2', 'NginxProxy', 'nginxproxies'),
      service: 'spec.kubernetes.service',
      deployment: 'spec.kubernetes.deployment',
    },
    createsSecrets: invocation.argv.includes('generate-certs') ? secrets : undefined,
  };
}

const istio: Product = {
  name: 'pilot-discovery',
  controllerName: 'istio.io/gateway-controller',
  ownClass: 'istio',
  proxies: { are: 'created', flavour: 'istio', changesBy: 'update', nameOf: nameWithClass },
};

function traefik(invocation: Invocation): Product {
  const service = (part: string): string =>
    option(invocation, `providers.kubernetesgateway.statusaddress.service.${part}`) ?? '';
  return {
    name: 'traefik',
    controllerName: 'traefik.io/gateway-controller',
    proxies: {
      are: 'shared',
      ports: entryPointsOf(invocation.argv),
      service: `${service('namespace')}/${service('name')}`,
    },
  };
}

function nameWithClass({ metadata, spec }: Gateway): string {
  return `${metadata.name}-${spec.gatewayClassName}`;
}

function option({ argv }: Invocation, name: string): string | undefined {
  const index = argv.findLastIndex((word) => word.split('=')[0]?.toLowerCase() === `--${name}`);
  const word = argv[index];
  return word?.includes('=') === true ? word.slice(word.indexOf('=') + 1) : word && argv[index + 1];
}

/** At most 63 characters, as the value of a label and the name of a Service need it. */
export function shortened(name: string): string {
  return name.length <= 63 ? name : `${name.slice(0, 54)}-${hashOf(name)}`;
}

function hashOf(text: string): string {
  return fnv32a(text).toString(16).padStart(8, '0');
}
