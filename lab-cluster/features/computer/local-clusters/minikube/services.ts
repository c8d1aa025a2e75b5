// `minikube service`, `tunnel` and `dashboard`: the ways from the computer into the cluster.
import type { Pod } from '../../../../api/core/pod/types.ts';
import type { Service } from '../../../../api/core/service/types.ts';
import { keyOf } from '../../../../api/shared/object/object.ts';
import type { Task } from '../../../../base/sim/sim.ts';
import { tableText } from '../../../../clients/kubectl/print/tab-writer.ts';
import { atExit } from '../../../../unix/at-exit.ts';
import { type Context, defineCommand, fail, meantCluster, note, runProgram, say } from '../context.ts';
import { anyNode, runningNode } from './profile.ts';

const POD_WAIT_SECONDS = 30;
const namespace = { type: 'string', short: 'n', help: 'The namespace of the Services.' } as const;

const list = defineCommand({
  name: 'list',
  summary: 'List the URLs of all Services',
  flags: { namespace },
  *run(ctx, { flags }) {
    const { address } = yield* anyNode(ctx);
    yield* say(ctx, tableOf(servicesIn(ctx, flags.namespace), `http://${address}`));
  },
});

export const service = defineCommand({
  name: 'service',
  summary: 'Open a Service through its node port, or print its URL',
  usage: 'NAME... [flags]',
  subcommands: [list],
  flags: {
    namespace: { ...namespace, default: 'default' },
    url: { type: 'boolean', help: 'Only print the URL.' },
    https: { type: 'boolean', help: 'Use https in the URL.' },
    all: { type: 'boolean', help: 'Take all Services of the namespace.' },
  },
  *run(ctx, { args, flags }) {
    if (flags.all === args.length > 0) fail('Name a Service, or use --all');
    const origin = `${flags.https ? 'https' : 'http'}://${(yield* anyNode(ctx)).address}`;
    const all = servicesIn(ctx, flags.namespace);
    const named = (name: string): Service =>
      all.find(({ metadata }) => metadata.name === name) ??
      fail(
        `The namespace "${flags.namespace}" has no Service "${name}". Add -n NAMESPACE, or see "minikube service list"`,
      );
    for (const each of flags.all ? all.filter((one) => urlsOf(one, origin).length > 0) : args.map(named)) {
      const urls = urlsOf(each, origin);
      if (urls.length === 0)
        fail(`Service ${keyOf(each)} has no node port. Give it the type NodePort, or use "kubectl port-forward"`);
      yield* waitForPod(ctx, each);
      yield* say(ctx, ...(flags.url ? urls : [tableOf([each], origin)]));
      if (!flags.url) yield* open(ctx, each, urls[0] ?? '');
    }
  },
});

/** Like the real minikube, it fails if no pod of the Service runs. Simplified: it gives a new pod time to start. */
function* waitForPod({ link, process }: Context, chosen: Service): Task<void> {
  const wanted = Object.entries(chosen.spec.selector ?? {});
  const isSelected = ({ metadata }: Pod): boolean =>
    metadata.namespace === chosen.metadata.namespace &&
    wanted.every(([key, value]) => metadata.labels?.[key] === value);
  const phases = () =>
    link.cluster.parts.store
      .listAt<Pod>('pods')
      .filter(isSelected)
      .map(({ status }) => status.phase);
  for (let seconds = 0; wanted.length > 0 && !phases().includes('Running'); seconds++) {
    if (seconds === POD_WAIT_SECONDS || (seconds > 0 && phases().length === 0))
      fail(
        `SVC_UNREACHABLE: no pod of Service ${keyOf(chosen)} is running. See "kubelab why service/${chosen.metadata.name}"`,
      );
    yield* process.sleep(1000);
  }
  // kube-proxy writes its rules at most once a second.
  if (!link.cluster.idle) yield* process.sleep(1500);
}

function* open(ctx: Context, chosen: Service, url: string): Task<void> {
  const { name, namespace: home = '' } = chosen.metadata;
  const answer = ctx.terminal && (yield* ctx.terminal.askEditor({ type: 'show', service: { name, namespace: home } }));
  if (answer?.report !== undefined)
    return yield* say(ctx, `* Opening Service ${keyOf(chosen)} in your browser, through a port of 127.0.0.1`);
  yield* note(ctx, `your browser cannot reach this simulated address. "curl ${url}" gets:`);
  yield* runProgram(ctx, ['curl', '-sSk', '-m', '10', '-w', '\\n', url]);
}

function servicesIn({ link }: Context, wanted = ''): readonly Service[] {
  return link.cluster.parts.store
    .listAt<Service>('services')
    .filter(({ metadata }) => wanted === '' || metadata.namespace === wanted);
}

function urlsOf({ spec: { ports = [] } }: Service, origin: string): readonly string[] {
  return ports.flatMap(({ nodePort }) => (nodePort ? `${origin}:${nodePort}` : []));
}

function tableOf(services: readonly Service[], origin: string): string {
  const rows = services.flatMap(({ metadata, spec: { ports = [] } }) =>
    ports.map(({ name, port, nodePort }) => [
      metadata.namespace ?? '',
      metadata.name,
      name ? `${name}/${port}` : String(port),
      nodePort ? `${origin}:${nodePort}` : 'No node port',
    ]),
  );
  return tableText([['NAMESPACE', 'NAME', 'TARGET PORT', 'URL'], ...rows]).trimEnd();
}

/**
 * Simplified: it does what the real one does on Linux (a route to cluster IPs), and also on macOS and Windows (ports of
 * 127.0.0.1).
 */
export const tunnel = defineCommand({
  name: 'tunnel',
  summary: 'Give addresses to LoadBalancer Services, until Ctrl+C',
  argumentCount: [0, 0],
  flags: {
    cleanup: { type: 'boolean', short: 'c', help: 'A new tunnel always takes over the addresses of an earlier one.' },
  },
  *run(ctx) {
    const { process, network } = ctx;
    const via = runningNode(ctx).address;
    if (network.tunnel !== undefined) fail('Another tunnel is running. End it first');
    const balancers = (): readonly Service[] =>
      meantCluster(ctx) ? servicesIn(ctx).filter(({ spec }) => spec.type === 'LoadBalancer') : [];
    network.tunnel = (address, port) => {
      if (address !== '127.0.0.1')
        return servicesIn(ctx).some(({ spec }) => spec.clusterIP === address) ? { address, port, via } : undefined;
      const clusterIP = balancers().find(({ spec }) => spec.ports?.some((each) => each.port === port))?.spec.clusterIP;
      if (clusterIP !== undefined) return { address: clusterIP, port, via };
      return port === 80 || port === 443 ? { address: via, port } : undefined;
    };
    atExit(process, () => {
      network.tunnel = undefined;
      for (const each of balancers()) if (addressOf(each) === each.spec.clusterIP) setAddress(ctx, each, undefined);
    });
    yield* say(
      ctx,
      '* The simulated tunnel runs until you press Ctrl+C. Its addresses work in the terminals of kubelab, but not in your browser.',
    );
    while (meantCluster(ctx) !== undefined && ctx.link.cluster.apiServer !== 'down') {
      for (const each of balancers().filter((one) => addressOf(one) === undefined))
        setAddress(ctx, each, each.spec.clusterIP);
      yield* process.sleep(1000);
    }
    fail('The tunnel has ended, because its cluster has stopped');
  },
});

function addressOf({ status }: Service): string | undefined {
  return status.loadBalancer.ingress?.[0]?.ip;
}

function setAddress({ link }: Context, { metadata }: Service, ip: string | undefined): void {
  const path = `/api/v1/namespaces/${metadata.namespace}/services/${metadata.name}/status`;
  const headers = { 'user-agent': 'minikube', 'content-type': 'application/merge-patch+json' };
  // The tunnel's next round repeats a failed write.
  link.send(
    {
      method: 'PATCH',
      path,
      headers,
      body: { status: { loadBalancer: { ingress: ip === undefined ? null : [{ ip }] } } },
    },
    () => {},
  );
}

export const dashboard = defineCommand({
  name: 'dashboard',
  summary: 'Open the cluster view, which stands in for the Kubernetes Dashboard',
  flags: { url: { type: 'boolean', help: 'The view has no URL, so it opens in any case.' } },
  *run(ctx) {
    if (ctx.link.owner?.neededBy === 'exam') fail('The dashboard is not available in an exam');
    const answer = ctx.terminal && (yield* ctx.terminal.askEditor({ type: 'show' }));
    const instead = answer?.report
      ? 'The cluster view has opened in its place, and needs no URL.'
      : 'In VS Code and the web app, this command opens the cluster view. Here, use "kubectl get all -A".';
    yield* note(ctx, `the Kubernetes Dashboard is not simulated. ${instead}`);
  },
});
