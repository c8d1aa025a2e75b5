// The components that run in containers, and the names of their processes.
import { installedRelease } from '../../api/shared/releases/process-release.ts';
import { fromBase64Url } from '../../base/text/base64url.ts';
import type { UserInfo } from '../../api/shared/requests/request.ts';
import { kubeProxy } from '../../components/addons/kube-proxy.ts';
import { ownServer } from '../../components/client/credentials/handshake.ts';
import { createNetTransport } from '../../components/client/net-transport.ts';
import { loadKustomize } from '../../clients/kubectl/kustomize/load-kustomize.ts';
import { createClient } from '../../components/client/rest-client.ts';
import type { ApiServiceCaller } from '../../components/network/api-service.ts';
import { type Forward, startCoreDns } from '../../components/network/coredns.ts';
import { loadGatewayController } from '../../components/network/gateway/load-controller.ts';
import { startMetalLbController } from '../../components/network/metallb/controller.ts';
import { type MetalLbOptions, startWithApiService } from '../../components/network/metallb/program.ts';
import { startSpeaker } from '../../components/network/metallb/speaker.ts';
import { DNS_PORT } from '../../components/network/name-servers.ts';
import { installCalico, runTigeraOperator, startCalicoNode } from '../../components/network/plugins/calico.ts';
import { runFlannel } from '../../components/network/plugins/flannel.ts';
import type { PluginHost } from '../../components/network/plugins/plugin-host.ts';
import { routePacket } from '../../components/network/walk.ts';
import { createRng } from '../../base/sim/rng.ts';
import { startExampleDriver } from '../../components/node/devices/example-driver.ts';
import { isBefore } from '../../components/node/images/versions.ts';
import { linuxOf } from '../../components/node/kernel/linux.ts';
import { isProxyDisconnected, runKubeProxy } from '../../components/node/kube-proxy/container-program.ts';
import { startMetricsServer } from '../../components/node/metrics-server/metrics-server.ts';
import type { ComponentContainer } from '../../components/node/runtime/component-types.ts';
import type { CriSandbox } from '../../components/node/runtime/cri.ts';
import { runOperator } from '../../components/operators/run-operator.ts';
import type { Sim } from '../../base/sim/sim.ts';
import { clusterNetwork, type NetworkSources } from './cluster-network.ts';
import type { ContainerProgram, ContainerPrograms } from './component-host.ts';
import type { ControlPlanePrograms } from './control-plane-programs.ts';
import { podNetwork } from './pod-network.ts';
import type { ProvisionerOptions } from '../../components/node/folder-provisioner.ts';
import { loadLocalParts } from '../presets/load-local-parts.ts';

const TOKEN_FILE = '/var/run/secrets/kubernetes.io/serviceaccount/token';

const proxyName = ({ name }: Sim['machine']): string => `kube-proxy/${name}`;

export const containerPrograms = (sources: NetworkSources): ContainerPrograms => ({
  coredns: {
    processName: ({ config }) => `coredns/${config.podName}`,
    run: (sim, { sandbox, argv, readFile, print, ended, failProbes, imageTag, variable }) => {
      startCoreDns(sim, createNetTransport(sim), {
        address: sandbox.ip,
        nameServers: nameServersIn(sandbox),
        argv,
        version: imageTag.replace(/^v/, ''),
        isBefore: isTagBefore(imageTag),
        readFile,
        print,
        exit: (code) => ended(sim.startedBy, code),
        failProbes: (fail) => failProbes(({ port }) => fail(port)),
        variable,
        ...apiServiceFrom(sources, sim),
        hasWorkingProxy: () => sources.kernel.isRunning(proxyName(sim.machine)) && !isProxyDisconnected(sim.machine),
        forward: forwardFrom(sources, sandbox, sim),
      });
    },
  },
  'kube-proxy': {
    processName: (_, machine) => proxyName(machine),
    run: (sim, container) => runKubeProxy(sim, createNetTransport(sim), container, kubeProxyFiles(sim)),
  },
  'metrics-server': {
    processName: ({ config }) => `metrics-server/${config.podName}`,
    run: (sim, container) =>
      startMetricsServer(sim, container, sources.machines.router === undefined ? [] : sources.machines.nodes),
  },
  operator: { processName: ({ config }) => `operator/${config.podName}`, isNumbered: true, run: startOperator },
  'gateway-controller': {
    processName: ({ config }) => `gateway-controller/${config.podName}`,
    run: (sim, container) => {
      const { ip: address, config } = container.sandbox;
      const pod = { key: `${config.namespace}/${config.podName}`, address };
      sim.spawn(
        loadGatewayController()(sim, {
          ...container,
          ...podOptions(sim, container),
          pod,
          network: () => clusterNetwork(sources),
        }),
      );
    },
  },
  ...metalLbPrograms(sources),
  'dra-example-driver': {
    processName: ({ config }) => `dra-example-driver/${config.podName}`,
    run: (sim, container) => {
      const { transport, user: account } = podOptions(sim, container);
      // A pod's token names its node. The admission policy of the driver's chart reads that.
      const user = { ...account, extra: { 'authentication.kubernetes.io/node-name': [sim.machine.name] } };
      startExampleDriver(sim, createClient(sim, transport, { name: 'dra-example-kubeletplugin', user }), container);
    },
  },
  'storage-provisioner': folderProvisioner({ provisioner: 'k8s.io/minikube-hostpath' }),
  'local-path-provisioner': folderProvisioner({ provisioner: 'rancher.io/local-path', nodes: sources.machines.nodes }),
  ...networkPlugins(sources),
});

function folderProvisioner(options: Omit<ProvisionerOptions, 'client'>): ContainerProgram {
  return {
    processName: ({ config }) => `storage-provisioner/${config.podName}`,
    run(sim, container) {
      const { transport, user } = podOptions(sim, container);
      const client = createClient(sim, transport, { name: 'storage-provisioner', user });
      sim.spawn(loadLocalParts().runFolderProvisioner(sim, { ...options, client }));
    },
  };
}

/** A tag without a number, such as `latest`, is before no release. */
function isTagBefore(tag: string): (release: string) => boolean {
  return (release) => isBefore(tag.replace(/^v/, ''), release);
}

function metalLbPrograms(sources: NetworkSources): ContainerPrograms {
  const runWith =
    (start: (sim: Sim, options: MetalLbOptions, isBefore: (release: string) => boolean) => void) =>
    (sim: Sim, container: ComponentContainer): void =>
      startWithApiService(sim, { ...container, ...apiServiceFrom(sources, sim) }, () =>
        start(sim, podOptions(sim, container), isTagBefore(container.imageTag)),
      );
  return {
    'metallb-controller': {
      processName: ({ config }) => `metallb-controller/${config.podName}`,
      run: runWith(startMetalLbController),
    },
    'metallb-speaker': { processName: (_, machine) => `metallb-speaker/${machine.name}`, run: runWith(startSpeaker) },
  };
}

function networkPlugins(sources: NetworkSources): ContainerPrograms {
  const onEachNode = (name: string, run: (sim: Sim, host: PluginHost) => void): ContainerProgram => ({
    processName: (_, machine) => `${name}/${machine.name}`,
    run(sim, container) {
      const { namespace, podName } = container.sandbox.config;
      run(sim, {
        ...container,
        ...podOptions(sim, container),
        pod: { namespace, name: podName },
        ...apiServiceFrom(sources, sim),
      });
    },
  });
  return {
    flannel: onEachNode('flannel', (sim, host) =>
      sim.spawn(runFlannel(sim, host, (name) => linuxOf(sim.machine).modules.has(name))),
    ),
    'calico-cni': onEachNode('calico-cni', (sim, host) => sim.spawn(installCalico(sim, host))),
    'calico-node': onEachNode('calico-node', startCalicoNode),
    'tigera-operator': onEachNode('tigera-operator', (sim, host) => sim.spawn(runTigeraOperator(sim, host))),
  };
}

/** The packet is only computed, so it uses none of the cluster's random numbers. */
function apiServiceFrom(sources: NetworkSources, { machine }: Sim): Omit<ApiServiceCaller, 'variable'> {
  const route = (to: string, port: number): ReturnType<typeof routePacket> => {
    const request = { title: '', from: { kind: 'node', node: machine.name }, to, port, protocol: 'tcp' } as const;
    return routePacket(clusterNetwork(sources), request, createRng(1, 'api service'));
  };
  return {
    getsReply: (to, port) => ['answered', 'refused'].includes(route(to, port).walk.outcome),
    certificateAt(to, port) {
      const { delivery } = route(to, port);
      const server = delivery && ownServer(delivery.machine);
      return server?.isAsInstalled === false ? server.certificate() : undefined;
    },
  };
}

function kubeProxyFiles(sim: Sim): Readonly<Record<string, string>> {
  return kubeProxy(installedRelease(sim)).objects.find(({ kind }) => kind === 'ConfigMap')?.['data'] as Readonly<
    Record<string, string>
  >;
}

function nameServersIn({ config }: CriSandbox): readonly string[] {
  return [...config.resolvConf.matchAll(/^nameserver (\S+)/gm)].map(([, address = '']) => address);
}

/**
 * Asks one server, over the network of CoreDNS's pod.
 * Simplified: it takes the first server that its node can reach. Upstream takes a random one that passes its health
 * checks.
 */
function forwardFrom(sources: NetworkSources, sandbox: CriSandbox, sim: Sim): Forward {
  const isReachable = (to: string): boolean => {
    const query = {
      title: '',
      from: { kind: 'node', node: sim.machine.name },
      to,
      port: DNS_PORT,
      protocol: 'udp',
    } as const;
    return routePacket(clusterNetwork(sources), query, createRng(1, 'dns health')).walk.outcome === 'answered';
  };
  return function* forward({ name, type }, servers, ctx) {
    const addresses = servers.flatMap((server) =>
      server === '/etc/resolv.conf' ? nameServersIn(sandbox) : server.replace('dns://', ''),
    );
    const hasChoice = addresses.length > 1;
    const address = (hasChoice ? addresses.find(isReachable) : undefined) ?? addresses[0];
    const { code, records } = yield* podNetwork(sources, sandbox, sim, () => ctx).lookUp(name, type, address ?? '');
    return { code: code === 'timeout' ? 'SERVFAIL' : code, records };
  };
}

/**
 * For the node of the control plane. Its static pods use the network of the node. Other pods with these images run
 * nothing.
 */
export function staticPodPrograms(programs: ControlPlanePrograms): ContainerPrograms {
  return Object.fromEntries(
    Object.entries(programs).map(([component, { process, begin, run }]) => [
      component,
      { processName: ({ config }: CriSandbox) => (config.hostNetwork ? process : undefined), begin, run },
    ]),
  );
}

function startOperator(
  sim: Sim,
  { operator, sandbox, argv, print, readFile, variable, ended }: ComponentContainer,
): void {
  const { podName: name, namespace } = sandbox.config;
  const kustomize = (files: Readonly<Record<string, string>>, folder: string): string =>
    loadKustomize().kustomizeFiles(files, folder);
  const pod = { name, namespace, argv, rng: sim.rng, variable, kustomize };
  const user = accountOf(readFile(TOKEN_FILE) ?? '');
  if (operator !== undefined)
    runOperator(sim, operator, { transport: createNetTransport(sim), user, pod, print, exit: ended });
}

/**
 * Simplified: these programs reach the API server also without the rules of kube-proxy. Only the network plugins and
 * MetalLB check for them.
 */
function podOptions(
  sim: Sim,
  { sandbox, argv, print, readFile, variable, checkReviews }: ComponentContainer,
): MetalLbOptions {
  const token = readFile(TOKEN_FILE) ?? '';
  return {
    transport: createNetTransport(sim),
    user: accountOf(token),
    namespace: sandbox.config.namespace,
    argv,
    variable,
    print,
    checkReviews,
  };
}

/** The service account that a token names. */
function accountOf(token: string): UserInfo {
  const claims = JSON.parse(fromBase64Url(token.split('.')[1] ?? '') || '{}') as { readonly sub?: string };
  const { sub: name = 'system:anonymous' } = claims;
  const namespace = name.split(':')[2] ?? '';
  return { name, groups: ['system:serviceaccounts', `system:serviceaccounts:${namespace}`, 'system:authenticated'] };
}
