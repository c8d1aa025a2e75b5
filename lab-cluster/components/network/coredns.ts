// CoreDNS: resolves the names of Services over the simulated network, from its local copy of Services and
// EndpointSlices and as its Corefile says.
import { recordChange } from '../../base/sim/last-changes.ts';
import { services } from '../../api/core/service/kind.ts';
import { endpointSlices } from '../../api/discovery/endpoint-slice/kind.ts';
import type { Transport } from '../client/client.ts';
import { componentUser } from '../client/component-user.ts';
import { createInformerFactory } from '../client/informer-factory.ts';
import { createClient } from '../client/rest-client.ts';
import type { Context, Rng, Sim, Task } from '../../base/sim/sim.ts';
import { sleep } from '../../base/sim/task.ts';
import { reportNotSimulated } from '../client/settings/not-simulated.ts';
import { readFlags } from '../client/settings/read-flags.ts';
import { type ApiServiceCaller, apiCertificateProblem, dialApiService, isApiServiceSilent } from './api-service.ts';
import { readCorefile } from './corefile.ts';
import { coreDnsFlags, forwardingProblem, notSimulatedIn } from './corefile-rules.ts';
import type { ServerBlock } from './corefile-types.ts';
import { CLUSTER_DOMAIN } from './dns.ts';
import { answerWith, type OwnAnswer, serverFor } from './dns-plugins.ts';
import { type DnsQuery, type DnsResponse, isOutsideName, type WholeZone } from './dns-records.ts';
import { nameServersOf, queryAddress } from './name-servers.ts';

const PATH = '/etc/coredns/Corefile';
/** What CoreDNS runs without the flag -conf. */
const DEFAULT_COREFILE = '.:53 {\nwhoami\nlog\n}\n';
/**
 * How often the plugin reload looks for a new Corefile. Simplified: without the random part, and only when a query
 * comes.
 */
const RELOAD_US = 30_000_000;
/** A kube-proxy that starts together with CoreDNS has written its rules after this time. */
const PROXY_START_US = 2_000_000;
/** Simplified: after a failed list, the pause of client-go does not grow. */
const RETRY_MS = 10_000;
const READY_PORT = 8181;
/**
 * Simplified: every Corefile has kubeadm's `max_concurrent`. This limit ends a query that circles between DNS servers.
 */
const MAX_CONCURRENT = 1000;

/** The container in which it runs. */
export interface CoreDnsHost extends ApiServiceCaller {
  /** The address of its pod. */
  readonly address: string;
  /** The servers in its /etc/resolv.conf. */
  readonly nameServers: readonly string[];
  readonly argv: readonly string[];
  readonly version?: string;
  /** Whether its image is older than this release. */
  isBefore(release: string): boolean;
  readFile(path: string): string | undefined;
  print(line: string): void;
  /** Ends the process and its container. */
  exit(code: number): void;
  /** Lets probes fail. `fail` gives the output of a failed probe at a port, or undefined. */
  failProbes(fail: (port: number) => string | undefined): void;
  /** Whether kube-proxy runs on its node, and has found the API server. */
  hasWorkingProxy(): boolean;
  readonly forward: Forward;
}

/** Asks another DNS server. `servers`: as the plugin forward names them. */
export type Forward = (query: DnsQuery, servers: readonly string[], ctx: Context) => Task<DnsResponse>;

export function startCoreDns(sim: Sim, transport: Transport, host: CoreDnsHost): void {
  const { address } = host;
  const first = readStart(host);
  if (typeof first === 'number') return host.exit(first);
  const { path } = first;
  let { text, servers } = first;
  const announce = (): void => {
    reportNotSimulated(sim, [...first.notSimulated, ...notSimulatedIn(servers)], (line) => host.print(line));
  };
  announce();
  let checkedUs = sim.clock.nowUs;
  const reload = (): void => {
    const hasPlugin = servers.some(({ plugins }) => plugins.some(({ name }) => name === 'reload'));
    if (!hasPlugin || sim.clock.nowUs < checkedUs + RELOAD_US) return;
    checkedUs = sim.clock.nowUs;
    const latest = host.readFile(path) ?? '';
    if (latest === text) return;
    text = latest;
    const next = readCorefile(text, path, (release) => host.isBefore(release));
    if (next.ok) servers = next.servers;
    if (next.ok) announce();
    host.print(next.ok ? '[INFO] Reloading complete' : `[ERROR] Restart failed: ${next.problem}`);
  };
  const zone = watchZone(sim, transport, host, servers);
  host.failProbes((port) => probeFailure(host, servers, zone, port));
  const serverOf = ({ name }: DnsQuery): ServerBlock | undefined =>
    serverFor(servers, name.toLowerCase().replace(/\.$/, ''));
  const ownAnswer = (query: DnsQuery): OwnAnswer => {
    const server = serverOf(query);
    return server === undefined ? REFUSED : answerWith(server, zone, query);
  };
  const finish = (query: DnsQuery, response: DnsResponse): DnsResponse => {
    const server = serverOf(query);
    const has = (plugin: string): boolean => server?.plugins.some(({ name }) => name === plugin) === true;
    if (has('log')) host.print(logLine(query, response));
    return has('loadbalance') ? balanced(response, sim.rng) : response;
  };
  nameServersOf(sim.machine).set(address, {
    resolve: (name) => {
      reload();
      const query = { name, type: 'A' };
      return finish(query, ownAnswer(query));
    },
  });
  let forwarding = 0;
  sim.net.listen(queryAddress(address), (exchange) => {
    reload();
    const query = exchange.request as DnsQuery;
    const { ctx } = exchange;
    const own = ownAnswer(query);
    const alias = aliasOutside(query, own);
    const open = own.forwarded ?? (alias && ownAnswer(alias).forwarded);
    if (open === undefined) return exchange.reply(finish(query, own), ctx);
    if (forwarding >= MAX_CONCURRENT) return exchange.reply(finish(query, REFUSED), ctx);
    forwarding++;
    sim.spawn(
      (function* ask(): Task<void> {
        const { code, records } = yield* host.forward({ name: open.name, type: query.type }, open.servers, ctx);
        forwarding--;
        const renamed = records.map((each) =>
          alias === undefined && each.name === open.name ? { ...each, name: query.name } : each,
        );
        const answer = { code: alias === undefined ? code : own.code, records: [...own.records, ...renamed] };
        exchange.reply(finish(query, answer), ctx);
      })(),
    );
  });
}

interface Start {
  readonly path: string;
  readonly text: string;
  readonly servers: readonly ServerBlock[];
  readonly notSimulated: readonly string[];
}

/** Reads the flags and the Corefile. Returns the exit code if CoreDNS ends. */
function readStart(host: CoreDnsHost): Start | number {
  const end = (code: number, ...lines: readonly string[]): number => {
    for (const line of lines) host.print(line);
    return code;
  };
  const flags = host.argv.slice(1).join(' ') === `-conf ${PATH}` ? undefined : readFlags(coreDnsFlags, host.argv, host);
  if (flags?.type === 'exit') return end(flags.exitCode, ...flags.lines);
  if (flags !== undefined && flags.operands.length > 0)
    return end(1, `extra command line arguments: [${flags.operands.join(' ')}]`);
  const path = flags === undefined ? PATH : (flags.text('conf') ?? '');
  const text = path === '' ? DEFAULT_COREFILE : host.readFile(path);
  if (text === undefined) return end(1, `loading Caddyfile via flag: open ${path}: no such file or directory`);
  const read = readCorefile(text, path, (release) => host.isBefore(release));
  if (!read.ok) return end(1, read.problem);
  const problem = forwardingProblem(read.servers, host.nameServers);
  return problem === undefined
    ? { path, text, servers: read.servers, notSimulated: flags?.notSimulated ?? [] }
    : end(1, problem);
}

function usesKubernetes(servers: readonly ServerBlock[]): boolean {
  return servers.some(({ plugins }) => plugins.some(({ name }) => name === 'kubernetes'));
}

/** Models the plugin ready, which waits for the first lists of the plugin kubernetes. */
function probeFailure(
  host: CoreDnsHost,
  servers: readonly ServerBlock[],
  zone: WholeZone,
  port: number,
): string | undefined {
  if (closedPorts(servers).includes(port)) return `dial tcp ${host.address}:${port}: connect: connection refused`;
  if (port !== READY_PORT || !usesKubernetes(servers) || zone.isLoading?.() !== true) return undefined;
  const state = host.isBefore('1.12.2') ? 'Still waiting on' : 'Plugins not ready';
  host.print(`[INFO] plugin/ready: ${state}: "kubernetes"`);
  return 'HTTP probe failed with statuscode: 503';
}

/** The probes of its pod ask the plugins health and ready. */
function closedPorts(servers: readonly ServerBlock[]): readonly number[] {
  const serves = (plugin: string, port: number): boolean =>
    servers.some(({ plugins }) =>
      plugins.some(({ name, options: [at] }) => name === plugin && (at?.endsWith(`:${port}`) ?? true)),
    );
  return Object.entries({ health: 8080, ready: READY_PORT }).flatMap(([plugin, port]) =>
    serves(plugin, port) ? [] : [port],
  );
}

/** The query for the name to which an ExternalName Service leads. */
function aliasOutside({ type }: DnsQuery, { records }: DnsResponse): DnsQuery | undefined {
  const last = records.at(-1);
  return last?.type === 'CNAME' && type !== 'CNAME' && isOutsideName(last.data) ? { name: last.data, type } : undefined;
}

const REFUSED: DnsResponse = { code: 'REFUSED', records: [] };

/** So clients of a headless Service connect to all of its pods. Models the plugin loadbalance. */
function balanced(response: DnsResponse, rng: Rng): DnsResponse {
  const addresses = response.records.filter(({ type }) => type === 'A');
  if (addresses.length < 2) return response;
  const start = rng.below(addresses.length);
  const others = response.records.filter(({ type }) => type !== 'A');
  return { ...response, records: [...others, ...addresses.slice(start), ...addresses.slice(0, start)] };
}

/** Models the plugin log. Simplified: sizes and times are not measured. */
function logLine({ name, type, client = '127.0.0.1' }: DnsQuery, { code }: DnsResponse): string {
  return `[INFO] ${client}:53000 - 1 "${type} IN ${name.replace(/\.?$/, '.')} udp 64 false 512" ${code} qr,aa,rd 128 0.0001s`;
}

/** The objects from which names are resolved. */
function watchZone(sim: Sim, transport: Transport, host: CoreDnsHost, servers: readonly ServerBlock[]): WholeZone {
  const client = createClient(sim, transport, { name: 'coredns', user: componentUser('coredns') });
  const factory = createInformerFactory(sim, client);
  const serviceInformer = factory.informer(services, {
    onForbidden: (message) => logFailedList(host, 'Service', message),
  });
  const slices = factory.informer(endpointSlices, {
    onForbidden: (message) => logFailedList(host, 'EndpointSlice', message),
  });
  slices.addIndex('service', ({ metadata }) => {
    const name = metadata.labels?.['kubernetes.io/service-name'];
    return name === undefined ? [] : [`${metadata.namespace}/${name}`];
  });
  serviceInformer.handle({
    add: ({ metadata }, { span }) =>
      recordChange(sim, 'changed name', `${metadata.name}.${metadata.namespace}.svc.${CLUSTER_DOMAIN}`, span),
  });
  factory.startAll();
  const isCutOff = usesKubernetes(servers) ? watchApiService(sim, host) : () => false;
  return {
    isLoading: () => isCutOff() || !serviceInformer.synced || !slices.synced,
    service: (namespace, name) => serviceInformer.get(`${namespace}/${name}`),
    slices: (namespace, name) => slices.byIndex('service', `${namespace}/${name}`),
    allServices: () => serviceInformer.list(),
    allSlices: () => slices.list(),
  };
}

/** Simplified: all releases log the reason, although some newer ones print only `Failed to watch`. */
function logFailedList(host: CoreDnsHost, kind: string, reason: string): void {
  host.print(`[INFO] plugin/kubernetes: failed to list *v1.${kind}: ${reason}`);
}

/**
 * Returns a function that is true until it first connects to the Service `kubernetes`. CoreDNS keeps running, and tries
 * again without end.
 * Simplified: its informers start at once, and it ignores their objects until then.
 */
function watchApiService(sim: Sim, host: CoreDnsHost): () => boolean {
  let hasConnected = false;
  const dial = function* (): Task<void> {
    for (;;) {
      const problem = yield* dialApiService(sim, host, '/api/v1/services?limit=500&resourceVersion=0');
      if (problem === undefined) break;
      logFailedList(host, 'Service', `Get ${problem}`);
      yield* sleep(sim, RETRY_MS, true);
    }
    hasConnected = true;
  };
  sim.spawn(dial());
  // Simplified: it never fails a probe because kube-proxy is a moment late. That event would change the names that a
  // seed gives.
  const lateUs = sim.clock.nowUs + PROXY_START_US;
  const isProxyStarting = (): boolean => sim.clock.nowUs < lateUs && host.hasWorkingProxy();
  return () =>
    !hasConnected && (isApiServiceSilent(host) ? !isProxyStarting() : apiCertificateProblem(sim, host) !== undefined);
}
