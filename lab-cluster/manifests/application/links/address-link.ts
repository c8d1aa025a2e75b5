// Makes the link for one address in the settings of a workload: to its Service and port, or to what the user probably
// meant.
import type { Service, ServicePort } from '../../../api/core/service/types.ts';
import { isBelow, valueAt } from '../../../api/shared/schema/field-path.ts';
import { matchesLabels } from '../../../api/shared/selectors/selector.ts';
import { listed } from '../../../base/text/phrases.ts';
import { safe } from '../../../base/text/repair-harm.ts';
import { type Address, addressesOf } from '../addresses.ts';
import { type Setting, settingsOf } from '../container-settings.ts';
import { defineWording } from '../finding.ts';
import { imageOf } from '../hazards/reading/image-facts.ts';
import { answerAt, listeningOf, runningContainers } from '../listening.ts';
import { isUnreadable, namesAround } from '../look-up.ts';
import type { Link, Note, Repair } from '../model-types.ts';
import {
  brokenLink,
  type Fault,
  type Need,
  neededAtStart,
  replacement,
  unknownLink,
  wholeLink,
} from '../named-link.ts';
import { rows } from '../note-rows.ts';
import { CANNOT_START } from '../pod-failures.ts';
import { bestRepair } from '../repairs/best-repair.ts';
import { selectionOf } from '../selection.ts';
import { grouped, kindKeyOf, type Surroundings } from '../surroundings.ts';
import { kindsWithPods, type Workload, workloadOf } from '../workload.ts';
import { type ServiceHost, serviceHostOf } from './service-host.ts';
import { portsOf } from './service-port-fault.ts';

/** Servers that variables are named after, with their ports. */
const SERVERS: readonly (readonly [RegExp, readonly number[]])[] = [
  [/POSTGRES|PGHOST/i, [5432]],
  [/MYSQL|MARIA/i, [3306]],
  [/REDIS/i, [6379]],
  [/MONGO/i, [27_017]],
  [/RABBIT|AMQP/i, [5672]],
  [/KAFKA/i, [9092]],
  [/DB_|DATABASE/i, [5432, 3306, 27_017]],
];
const MAX_CANDIDATES = 8;
const MIN_DIRECTORY = 3;
const MAX_LABEL = 16;

const causes = defineWording({
  malformedHost: (evidence: { address: Address; right: string; named: ServiceHost; need: Need; host: string }) => {
    const { address, right, named, need, host } = evidence;
    return {
      because: `${subjectOf(address)} does not resolve in the cluster; the full name of the Service is ${right}`,
      repair: named.wants.namespace === undefined ? safe(`Write ${right}`) : rewritten(need, address, host, right),
      note: { ...hostNote(address, 'Full name', right), title: 'The name does not resolve.' },
    };
  },
  cannotReach: ({ need }: { need: Need }) => ({ state: `cannot reach ${need.wants.name}` }),
  headlessPort: ({ address, need, target }: { address: Address; need: Need; target: number }) => ({
    because: `${portClause(address)}, but the headless Service ${need.wants.name} does not translate it to the port ${target} of its pods`,
    repair: withPort(need, address, target),
    note: { ...portNote(address, 'Pods have', [target]), title: 'A headless Service maps no port.' },
  }),
  headlessTarget: ({ address, need, target }: { address: Address; need: Need; target: number }) => ({
    state: `disagrees with Service ${need.wants.name}`,
    because: `${portClause(address)}, like the pods, but the headless Service ${need.wants.name} has the targetPort ${target}`,
    repair: safe(
      `Set the targetPort of Service ${need.wants.name} to ${address.setting.isSecret ? 'the port of its pods' : address.port}, unless they should listen on ${target}`,
    ),
    note: { ...portNote(address, 'targetPort', [target]), title: 'A headless Service maps no port.' },
  }),
  podPortClosed: ({ address, need, open }: { address: Address; need: Need; open: readonly number[] }) => ({
    because: `${portClause(address)}, but the pods of the headless Service ${need.wants.name} listen on ${listed(open.map(String))}`,
    repair: open.length === 1 && open[0] ? withPort(need, address, open[0]) : safe('Use a port of the pods'),
    note: { ...portNote(address, 'Pods have', open), title: 'Nothing listens on this port.' },
  }),
  portMissing: (evidence: {
    address: Address;
    need: Need;
    ports: readonly ServicePort[];
    meant: ServicePort | undefined;
  }) => {
    const { address, need, ports, meant } = evidence;
    return {
      because: `${portClause(address)}, which Service ${need.wants.name} does not have; it has ${listed([...new Set(ports.map((each) => String(each.port)))])}`,
      repair: meant === undefined ? safe('Use a port of the Service') : withPort(need, address, meant.port),
      note: portNote(
        address,
        'Service has',
        ports.map((each) => each.port),
      ),
    };
  },
  serviceMissing: ({ address, namespace }: { address: Address; namespace: string | undefined }) => ({
    because: noServiceClause(address, namespace),
    repair: safe('Create the Service, or correct the name'),
    note: hostNote(address, 'Exists'),
  }),
  serviceNearMiss: (evidence: {
    address: Address;
    namespace: string | undefined;
    right: string;
    name: string;
    space: string | undefined;
    setting: Setting;
    need: Need;
    host: string;
    rightHost: string;
  }) => {
    const { address, namespace, right, name, space, setting, need, host, rightHost } = evidence;
    const because = noServiceClause(address, namespace);
    const hint = right === name ? `the namespace ${space} has Service ${right}` : `${right} exists`;
    return {
      because: `${because}; ${hint}`,
      repair: setting.isSecret ? safe(`Correct the host in the Secret`) : rewritten(need, address, host, rightHost),
      note: {
        ...hostNote(address, 'Exists', rightHost),
        ...(right === name && { title: 'The Service is in another namespace.' }),
      },
    };
  },
  apiServerElsewhere: ({
    address,
    namespace,
    need,
    host,
  }: {
    address: Address;
    namespace: string;
    need: Need;
    host: 'kubernetes';
  }) => ({
    because: `${subjectOf(address)} is not a Service in the namespace ${namespace}; the namespace default has Service kubernetes`,
    repair: rewritten(need, address, host, 'kubernetes.default'),
    note: hostNote(address, 'Exists', 'kubernetes.default'),
  }),
  localhost: ({ address, name, need, host }: { address: Address; name: string; need: Need; host: string }) => ({
    because: `${subjectOf(address)} is the pod itself, but the server runs behind Service ${name}`,
    repair: rewritten(need, address, host, name),
    note: hostNote(address, 'Service', name),
  }),
});

export function allAddressesOf(workload: Workload, around: Surroundings): readonly Address[] {
  const known = around.index(knownAddresses);
  const addresses =
    known.get(workload) ?? workload.containers.flatMap((placed) => addressesOf(workload, placed, around));
  known.set(workload, addresses);
  return addresses;
}

/** Undefined if the address is outside the cluster, the workload's own, or probably no address at all. */
export function addressLink(workload: Workload, address: Address, around: Surroundings): Link | undefined {
  const { host, setting, use } = address;
  const { object: from, spec, labels } = workload;
  if (host === 'localhost' || host === '127.0.0.1') return localhostLink(workload, address, around);
  const named = serviceHostOf(host, from.metadata.namespace, around);
  const isOwnName =
    spec.hostnameOverride === undefined
      ? host === (spec.hostname ?? from.metadata.name) && from.kind === 'Pod'
      : host === spec.hostnameOverride;
  if (named === undefined || isOwnName || spec.hostAliases?.some(({ hostnames }) => hostnames?.includes(host)))
    return undefined;
  const need: Need = { from, path: setting.path, role: 'calls', wants: named.wants, ...settingOf(address) };
  const services = around.named<Service>(named.wants);
  if (services.length === 0) return absentLink(need, workload, address, named, around);
  if (named.isMalformed === true) {
    const right = `${named.wants.name}.${services[0]?.metadata.namespace ?? 'NAMESPACE'}.svc.cluster.local`;
    return use === 'mention'
      ? undefined
      : faulty(
          need,
          address,
          { name: 'missing-service', ...causes.malformedHost({ address, right, named, need, host }) },
          services,
        );
  }
  if (
    services.some((service) => matchesLabels(service.spec.selector, labels)) &&
    named.wants.namespace === from.metadata.namespace
  )
    return undefined;
  const ends = { ...need, ...(address.port !== undefined && !setting.isSecret && { part: String(address.port) }) };
  const fault =
    use === 'mention' || isUnreadable(named.wants, around)
      ? undefined
      : ((named.isOfPod ? undefined : portFault(need, address, services, around)) ??
        closedPodPort(need, address, services, around));
  // The pod starts also if the port is wrong, unless it waits for it.
  const call = address.place.in === 'nginx' && use === 'start' ? { ...address, use: 'call' as const } : address;
  return fault === undefined
    ? wholeLink({ ...ends, ...(isDoubtful(workload, address, around) && { isDoubtful: true }) }, services)
    : faulty(ends, call, fault, services);
}

interface AbsentService {
  readonly address: Address;
  readonly wants: Need['wants'];
}

/**
 * The Services that the settings tell a workload to call, and that do not exist. The program may ignore a setting, so
 * they are no mistakes.
 */
export function absentServicesOf(workload: Workload, around: Surroundings): readonly AbsentService[] {
  const { object, spec } = workload;
  if (spec.dnsConfig?.searches !== undefined || spec.hostAliases !== undefined) return [];
  return allAddressesOf(workload, around).flatMap((address) => {
    const { host, use, setting } = address;
    const wants =
      use === 'mention' || host === 'localhost'
        ? undefined
        : serviceHostOf(host, object.metadata.namespace, around)?.wants;
    if (
      wants === undefined ||
      wants.name === 'kubernetes' ||
      around.named(wants).length > 0 ||
      isUnread(workload, address, around)
    )
      return [];
    const link = addressLink(workload, address, around);
    // A host in a Secret makes no link.
    return (link === undefined ? setting.isSecret : link.state === 'unknown') ? [{ address, wants }] : [];
  });
}

/** nginx reads no variable by itself. Only a command or a mounted file, such as a template, can pass one on to it. */
function isUnread(workload: Workload, { variable, setting }: Address, around: Surroundings): boolean {
  const placed = workload.containers.find(({ path }) => isBelow(setting.path, path));
  if (variable === undefined || placed === undefined) return false;
  const { command, args } = placed.container;
  if (
    imageOf(placed.container, around).definition?.server?.[0] !== 'nginx' ||
    command !== undefined ||
    args !== undefined
  )
    return false;
  return ![...settingsOf(workload, placed, around).files.values()].some(({ text }) => text.includes(variable));
}

/**
 * A name without a port or scheme in a command is often that of a certificate. A ConfigMap that lists the workload
 * among its peers is a directory for all of them.
 */
function isDoubtful(workload: Workload, address: Address, around: Surroundings): boolean {
  const { use, port, variable, setting, place } = address;
  const isInCommand = variable === undefined && setting.source === undefined;
  if (use === 'mention' && isInCommand && port === undefined && address.isNamedHost !== true) return true;
  if (variable === undefined || !setting.path.includes('envFrom') || SERVERS.some(([name]) => name.test(place.name)))
    return false;
  const endingOf = (name = ''): string => name.slice(name.lastIndexOf('_'));
  const peers = allAddressesOf(workload, around).filter(
    (other) =>
      other.setting.source?.object === setting.source?.object && endingOf(other.variable) === endingOf(variable),
  );
  const isOwn = ({ host }: Address): boolean => {
    const named = serviceHostOf(host, workload.object.metadata.namespace, around);
    return (
      named !== undefined &&
      around.named<Service>(named.wants).some(({ spec }) => matchesLabels(spec.selector, workload.labels))
    );
  };
  return peers.length >= MIN_DIRECTORY && peers.some(isOwn);
}

function knownAddresses(): Map<Workload, readonly Address[]> {
  return new Map();
}

/** If it has no outcome and state of its own, the use of the address decides them. */
type AddressFault = Omit<Fault, 'outcome' | 'state'> & Partial<Pick<Fault, 'outcome' | 'state'>>;

function faulty(need: Need, { use }: Address, fault: AddressFault, targets: readonly Service[] = []): Link {
  // A program may ignore a setting.
  const outcome = use === 'start' || use === 'call' ? 'fails' : 'may-fail';
  const link = brokenLink(
    need,
    { outcome, ...(use === 'start' ? CANNOT_START : causes.cannotReach({ need })), ...fault },
    targets,
  );
  return use === 'start' ? neededAtStart(link) : link;
}

function settingOf({ variable, host, setting }: Address): Pick<Need, 'setting'> {
  return variable === undefined ? {} : { setting: setting.isSecret ? variable : `${variable}=${host}` };
}

/** A secret host stays out of the note. */
function hostNote({ variable = 'Calls', host, setting }: Address, label: string, right?: string): Note {
  const note = setting.isSecret
    ? {}
    : rows([variable.length > MAX_LABEL ? 'Calls' : variable, host], [label, right === undefined ? [] : [right]]);
  return { ...note, field: fieldOf(setting) };
}

/** An address from a ConfigMap or Secret is repaired there. */
function fieldOf({ source }: Address['setting']): Note['field'] {
  const map = source && valueAt(source.object, ['stringData', source.key]) !== undefined ? 'stringData' : 'data';
  return source && { object: source.object, path: [map, source.key] };
}

export function placeOf({ place: { in: holder, name }, setting: { source, dockerfile } }: Address): string {
  const place = {
    variable: `the variable ${name}`,
    command: `the command of the container ${name}`,
    file: name,
    nginx: 'the configuration of nginx',
  }[holder];
  if (dockerfile !== undefined) return `${place} (from ${dockerfile})`;
  return source === undefined ? place : `${place} (from ${source.object.kind} ${source.object.metadata.name})`;
}

/** `db in the variable DB_HOST`, without the value if it is a secret. */
function subjectOf(address: Address): string {
  return `${address.setting.isSecret ? 'the host' : address.host} in ${placeOf(address)}`;
}

/** With an edit only if the field itself has the wrong part, and has it once. */
function rewritten(need: Need, { setting }: Address, wrong: string, right: string): Repair {
  const text = `Write ${right}${setting.isSecret ? '' : ` instead of ${wrong}`}`;
  const written = setting.dockerfile === undefined ? valueAt(need.from, setting.path) : undefined;
  const parts =
    typeof written === 'string'
      ? written.split(new RegExp(`(?<![\\w.-])${wrong.replaceAll('.', '\\.')}(?![\\w.-]|://)`))
      : [];
  return parts.length === 2 && !setting.isSecret ? replacement(need, parts.join(right), safe(text)) : safe(text);
}

function withPort(need: Need, address: Address, right: number): Repair {
  const { port, isUsualPort, setting, host } = address;
  return isUsualPort && !setting.isSecret
    ? rewritten(need, address, host, `${host}:${right}`)
    : rewritten(need, address, String(port), String(right));
}

function portClause(address: Address): string {
  const { port, isUsualPort, setting } = address;
  return `${placeOf(address)} ${setting.isSecret ? 'has a port' : `${isUsualPort ? 'implies' : 'has'} port ${port}`}`;
}

export function portNote({ host, port, setting }: Address, label: string, others: readonly number[]): Note {
  return { ...(!setting.isSecret && rows(['Calls', `${host}:${port}`], [label, others])), field: fieldOf(setting) };
}

export function noServiceClause(address: Address, namespace: string | undefined): string {
  const where = namespace === undefined || address.setting.isSecret ? '' : ` in the namespace ${namespace}`;
  return `${subjectOf(address)} is not a Service${where}`;
}

function portFault(
  need: Need,
  address: Address,
  services: readonly Service[],
  around: Surroundings,
): AddressFault | undefined {
  const { port } = address;
  const ports = portsOf(services);
  if (port === undefined || services.some(({ spec }) => spec.type === 'ExternalName')) return undefined;
  const name = 'missing-service-port';
  if (services.some(({ spec }) => spec.clusterIP === 'None')) {
    const target = ports.find((each) => each.port === port)?.targetPort;
    if (typeof target !== 'number' || ports.some(({ targetPort }) => targetPort === port)) return undefined;
    const servers = serversOf(services, around);
    const hasPort = (server: Workload, each: number): boolean =>
      ['open', 'declared'].includes(answerAt(server, each, around).is);
    if (servers.length > 0 && servers.every((server) => hasPort(server, port) && !hasPort(server, target)))
      return { name, outcome: 'may-fail', ...causes.headlessTarget({ address, need, target }) };
    return { name, ...causes.headlessPort({ address, need, target }) };
  }
  if (ports.some((each) => each.port === port) || mayGetOwnPort(address)) return undefined;
  const meant = ports.find(({ targetPort }) => targetPort === port) ?? (ports.length === 1 ? ports[0] : undefined);
  return { name, ...causes.portMissing({ address, need, ports, meant }) };
}

/** A program may add its own port to a setting without one. */
function mayGetOwnPort({ isUsualPort, use, setting, host, place }: Address): boolean {
  return isUsualPort === true && use === 'setting' && setting.text.endsWith(host) && /HOST/.test(place.name);
}

/** The clients of a headless Service connect with its pods, so their ports count, whichever the Service lists. */
function closedPodPort(
  need: Need,
  address: Address,
  services: readonly Service[],
  around: Surroundings,
): Omit<Fault, 'outcome' | 'state'> | undefined {
  const { port } = address;
  const isHeadless = ({ spec }: Service): boolean =>
    spec.clusterIP === 'None' && Object.keys(spec.selector ?? {}).length > 0;
  if (port === undefined || mayGetOwnPort(address) || !services.every(isHeadless)) return undefined;
  const servers = serversOf(services, around);
  if (servers.some((server) => answerAt(server, port, around).is !== 'closed')) return undefined;
  const open = servers.flatMap((server) =>
    runningContainers(server).flatMap((placed) => listeningOf(server, placed, around).ports),
  );
  // A pod without any server may wait for the user to start one.
  if (open.length === 0) return undefined;
  return { name: 'missing-service-port', ...causes.podPortClosed({ address, need, open: [...new Set(open)] }) };
}

function serversOf(services: readonly Service[], around: Surroundings): readonly Workload[] {
  return services.flatMap(({ metadata, spec: { selector: matchLabels = {} } }) =>
    Object.keys(matchLabels).length === 0 ? [] : selectionOf(metadata.namespace, { matchLabels }, around).samples,
  );
}

function absentLink(
  need: Need,
  workload: Workload,
  address: Address,
  { wants, isOfPod }: ServiceHost,
  around: Surroundings,
): Link | undefined {
  const { host, use, setting } = address;
  const { name, namespace } = wants;
  if (name === 'kubernetes') return apiServerLink(need, workload, address);
  if (use === 'mention' && !host.includes('.svc')) return undefined;
  const isExplained =
    isUnreadable(wants, around) || workload.spec.dnsConfig?.searches !== undefined || use === 'mention';
  const hostOf = ({ metadata }: Service): string => {
    const at = (isOfPod ? 1 : 0) + (metadata.name === name ? 1 : 0);
    return host
      .split('.')
      .toSpliced(at, 1, metadata.name === name ? (metadata.namespace ?? '') : metadata.name)
      .join('.');
  };
  const meant = bestRepair(
    isExplained ? [] : meantServices(workload, address, wants, around),
    (service) => [{ object: need.from, edits: rewritten(need, address, host, hostOf(service)).edits ?? [] }],
    around,
  );
  // The name in a link is shown, so a secret one makes no link.
  if (meant === undefined && (use !== 'start' || around.scope === 'files' || isExplained))
    return setting.isSecret
      ? undefined
      : unknownLink(need, `Service ${name} ${around.scope === 'files' ? 'is not in these files' : 'does not exist'}`);
  if (meant === undefined)
    return setting.isSecret
      ? undefined
      : faulty(need, address, { name: 'missing-service', ...causes.serviceMissing({ address, namespace }) });
  const { name: right, namespace: space } = meant.metadata;
  const rightHost = hostOf(meant);
  const shown = setting.isSecret ? { ...need, wants: { kind: 'Service', namespace: space, name: right } } : need;
  return faulty(shown, address, {
    name: 'missing-service',
    ...causes.serviceNearMiss({ address, namespace, right, name, space, setting, need, host, rightHost }),
  });
}

/** No file has the Service of the API server. Its short name resolves only in the namespace default. */
function apiServerLink(need: Need, { spec }: Workload, address: Address): Link | undefined {
  const { host, use, setting } = address;
  const { namespace = 'default' } = need.wants;
  if (host !== 'kubernetes' || namespace === 'default' || (use !== 'call' && use !== 'start')) return undefined;
  if (setting.isSecret || spec.dnsConfig?.searches !== undefined) return undefined;
  return faulty(need, address, {
    name: 'missing-service',
    ...causes.apiServerElsewhere({ address, namespace, need, host }),
  });
}

function meantServices(
  workload: Workload,
  address: Address,
  wants: Need['wants'],
  around: Surroundings,
): readonly Service[] {
  const { port, isUsualPort, use } = address;
  const hasPort = (service: Service): boolean =>
    port === undefined ||
    isUsualPort === true ||
    portsOf([service]).some((each) => each.port === port || each.targetPort === port);
  const near = namesAround('Service', wants.namespace, around).flatMap((index) => index.near(wants.name));
  const named = (likeness: string): readonly Service[] =>
    near.flatMap((each) =>
      each.likeness === likeness ? around.named<Service>({ ...wants, name: each.name }).slice(0, 1) : [],
    );
  const isSpare = (service: Service): boolean =>
    hasPort(service) &&
    !matchesLabels(service.spec.selector, workload.labels) &&
    (use === 'start' || !around.index(calledNames).has(service.metadata.name));
  const namesakes = around.named<Service>({ kind: 'Service', name: wants.name }).slice(0, MAX_CANDIDATES);
  const own = namesakes.filter(({ metadata }) => metadata.namespace === workload.object.metadata.namespace);
  // An operator can make a Service with the name of its custom resource.
  const similar = around.index(customNames).has(wants.name) ? [] : named('affix');
  return [named('typo'), own, namesakes.filter(hasPort)].find(({ length }) => length > 0) ?? similar.filter(isSpare);
}

function customNames({ objects }: Surroundings): ReadonlySet<string> {
  return new Set(objects.filter((object) => kindKeyOf(object) !== object.kind).map(({ metadata }) => metadata.name));
}

/** The first labels of all hosts in settings. */
function calledNames(around: Surroundings): ReadonlySet<string | undefined> {
  const workloads = kindsWithPods.flatMap((kind) => around.ofKind(kind).flatMap((object) => workloadOf(object) ?? []));
  return new Set(
    workloads.flatMap((workload) => allAddressesOf(workload, around).map(({ host }) => host.split('.')[0])),
  );
}

/**
 * In a pod, localhost is the pod itself. Web addresses in variables are left out, because a browser may be their
 * client.
 */
function localhostLink(workload: Workload, address: Address, around: Surroundings): Link | undefined {
  const { object: from, spec, labels } = workload;
  const { place, scheme, use, host, setting } = address;
  const ofName = SERVERS.find(([name]) => name.test(place.name))?.[1];
  const isServer =
    place.in === 'nginx' || ofName !== undefined || (scheme !== undefined && !/^(?:https?|wss?)$/.test(scheme));
  if (
    use === 'mention' ||
    use === 'call' ||
    !isServer ||
    spec.hostNetwork === true ||
    runningContainers(workload).length > 1
  )
    return undefined;
  for (const port of address.port === undefined ? (ofName ?? []) : [address.port]) {
    const services = [from.metadata.namespace ?? '*', ''].flatMap(
      (space) => around.index(servicesByPort).get(`${space}/${port}`)?.slice(0, MAX_CANDIDATES) ?? [],
    );
    const [service] = services;
    const isOwn = services.some((each) => matchesLabels(each.spec.selector, labels));
    const container = runningContainers(workload)[0]?.container;
    if (service === undefined || isOwn || container?.ports?.some(({ containerPort }) => containerPort === port))
      continue;
    if (['open', 'loopback'].includes(answerAt(workload, port, around).is)) continue;
    const { name, namespace } = service.metadata;
    const need: Need = {
      from,
      path: setting.path,
      role: 'calls',
      wants: { kind: 'Service', namespace, name },
      ...settingOf(address),
    };
    const fault = { name: 'localhost-for-service', ...causes.localhost({ address, name, need, host }) } as const;
    return faulty(need, { ...address, use: use === 'start' ? 'call' : use }, fault, [service]);
  }
  return undefined;
}

function servicesByPort(around: Surroundings): ReadonlyMap<string, readonly Service[]> {
  return grouped(around.ofKind<Service>('Service'), (service) =>
    portsOf([service]).flatMap(({ port }) => [`*/${port}`, `${service.metadata.namespace ?? ''}/${port}`]),
  );
}
