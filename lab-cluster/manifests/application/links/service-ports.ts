// Links each port of a Service to the port of the pods, and checks that a program listens there.
import type { ContainerPort, Protocol } from '../../../api/core/pod/spec/container.ts';
import type { Service, ServicePort } from '../../../api/core/service/types.ts';
import { PROXY_OF } from '../../../api/gateway/types.ts';
import type { KubeObject, ObjectMeta } from '../../../api/shared/object/object.ts';
import type { Path } from '../../../api/shared/schema/field-path.ts';
import { listed } from '../../../base/text/phrases.ts';
import { safe } from '../../../base/text/repair-harm.ts';
import { workloadsBehind } from '../assumptions/assumed-backends.ts';
import { type Setting, settingsOf } from '../container-settings.ts';
import { defineWording } from '../finding.ts';
import { imageOf } from '../hazards/reading/image-facts.ts';
import {
  answerAt,
  HEALTH_PORTS,
  type Listening,
  listeningOf,
  type PortAnswer,
  runningContainers,
} from '../listening.ts';
import { loneDatabaseOf } from '../lone-database.ts';
import { alternativesOf, isUnreadable } from '../look-up.ts';
import type { Link, Repair } from '../model-types.ts';
import { brokenLink, type Fault, type Need, replacement, unknownLink, wholeLink } from '../named-link.ts';
import { nearMisses, stemOf } from '../near-miss.ts';
import { rows } from '../note-rows.ts';
import { bestName } from '../repairs/best-repair.ts';
import { defineRule } from '../rule.ts';
import { selectionOf } from '../selection.ts';
import { programName } from '../server-commands.ts';
import type { Surroundings } from '../surroundings.ts';
import type { Workload } from '../workload.ts';
import { portsOf } from './service-port-fault.ts';
import { selectorNeed } from './service-selector.ts';

/** What one sort of pod does with the requests to one port of the Service. */
interface Reply {
  readonly workload: Workload;
  readonly owner: KubeObject;
  /** Absent: no container port has the name. */
  readonly number?: number;
  readonly answer: PortAnswer | { readonly is: 'unnamed' } | { readonly is: 'otherProtocol'; readonly isSure: boolean };
}

/** Simplified: of a Service with more sorts of pods, only the first are checked. */
const MAX_SAMPLES = 20;
const HTTPS_PORT = 443;

const causes = defineWording({
  onePortFails: ({ port }: { port: ServicePort }) => ({ state: `does not answer on port ${port.port}` }),
  noTls: ({ need }: { need: Need }) => ({
    repair: safe(`Configure the server for TLS on port ${need.part}, or remove the port from the Service`),
  }),
  wrongProtocol: ({
    protocol,
    need,
    other,
    path,
    isSure,
  }: {
    protocol: Protocol;
    need: Need;
    other: Protocol;
    path: Path;
    isSure: boolean;
  }) => ({
    state: 'reaches no server',
    because: `it sends ${protocol} to port ${need.part}, but that port of its pods is for ${other}`,
    // TCP is the default of a container's port, so the Service may well be right.
    repair:
      isSure || protocol === 'TCP'
        ? replacement({ path }, other, safe(`Set protocol to ${other}`))
        : safe(
            `If the program uses ${protocol}, add "protocol: ${protocol}" to its container's port. Otherwise use TCP here`,
          ),
    note: rows(['Service', protocol], ['Pods', [other]]),
  }),
  loopbackOnly: (evidence: {
    name: string;
    number: number | undefined;
    address: string;
    lacks: string | undefined;
    setting: Setting;
  }) => {
    const { name, number, address, lacks, setting } = evidence;
    const advice = lacks === undefined ? `Write 0.0.0.0 instead of ${address}` : bindingAdvice(lacks, number);
    return {
      state: 'reaches no server',
      because: `the container ${name} listens on port ${number} only at ${address}, which other pods cannot reach`,
      repair: safe(`${advice} in ${setting.dockerfile ?? `the container ${name}`}`),
      note: rows(['Listens at', address], ['Needs', ['0.0.0.0']]),
    };
  },
  notListening: (evidence: {
    number: number | undefined;
    open: readonly Listening[];
    first: number | undefined;
    need: Need;
    ports: readonly number[];
    port: ServicePort;
  }) => {
    const { number, open, first, need, ports, port } = evidence;
    const facts = open.map((each) => `${programName(each.program)} listens on ${listed(each.ports.map(String))}`);
    return {
      state: 'reaches no server',
      because: `it sends to port ${number}, but ${facts.length === 0 ? 'its pods open no port' : listed(facts)}`,
      repair:
        first === undefined
          ? safe('Start a server in these pods, or correct spec.selector if they are the wrong ones')
          : toOnlyPort(need, ports, `Set targetPort to ${first}`),
      note: rows(['targetPort', targetOf(port)], ['Listens on', ports]),
    };
  },
  notDeclared: (evidence: {
    number: number | undefined;
    source: PortSource;
    open: readonly Listening[];
    ports: readonly number[];
    need: Need;
    first: number;
    port: ServicePort;
  }) => {
    const { number, source, open, ports, need, first, port } = evidence;
    return {
      state: 'probably reaches no server',
      because: `it sends to port ${number}, but ${sourceClause(source, open)} only port ${listed(ports.map(String))}`,
      repair: toOnlyPort(need, ports, `Set targetPort to ${first}, if the program listens there`),
      note: {
        ...rows(['targetPort', targetOf(port)], [source, ports]),
        ...(source === 'Dockerfile' && { title: 'The Dockerfile names another port.' }),
      },
    };
  },
  portNameMissing: (evidence: {
    need: Need;
    names: readonly string[];
    near: string | undefined;
    port: ServicePort;
    meant: string | number | undefined;
    isContested: boolean;
    declared: readonly ContainerPort[];
  }) => {
    const { need, names, near, port, meant, isContested, declared } = evidence;
    const others = names.length === 0 ? '; its ports have no names' : alternativesOf(need.part ?? '', names, near);
    return {
      state: 'has no endpoints',
      because: `its targetPort is ${need.part}, and no container of its pods has a port with that name${others}`,
      repair: nameRepair(need, port, meant, isContested),
      note: rows(
        ['targetPort', need.part ?? ''],
        ['Pods have', declared.map(({ name, containerPort }) => name ?? containerPort)],
      ),
    };
  },
  strayPods: (evidence: { isSure: boolean; kind: string; metadata: ObjectMeta; stray: Reply; served: Reply }) => {
    const { isSure, kind, metadata, stray, served } = evidence;
    return {
      state: isSure ? 'loses some requests' : 'probably loses some requests',
      because: `it also selects the pods of ${kind} ${metadata.name}, which do not ${isSure ? 'listen on' : 'declare'} port ${stray.number}`,
      repair: narrowed(served, stray),
      note: rows(['Also selects', metadata.name], ['Meant', [served.owner.metadata.name]]),
    };
  },
  otherDatabase: (evidence: {
    kind: string;
    metadata: ObjectMeta;
    owner: KubeObject;
    differing: string;
    meant: { name: string; setup: ReadonlyMap<string, string>; reply: Reply } | undefined;
    reply: Reply;
  }) => {
    const { kind, metadata, owner, differing, meant, reply } = evidence;
    return {
      state: 'sends some clients to the wrong database',
      because: `it selects the pods of ${kind} ${metadata.name} and of ${owner.kind} ${owner.metadata.name}, which differ in ${differing}`,
      repair:
        meant === undefined
          ? safe('Add a label to spec.selector that only one of them has')
          : narrowed(meant.reply, reply),
      note: rows(['Also selects', owner.metadata.name], ['Beside', [metadata.name]]),
    };
  },
});

export const servicePorts = defineRule<Link, Service>({
  kinds: ['Service'],
  find(service, around) {
    const { selector: matchLabels = {}, type, ports = [], clusterIP } = service.spec;
    if (type === 'ExternalName' || Object.keys(matchLabels).length === 0) return [];
    const { owners, samples } = selectionOf(service.metadata.namespace, { matchLabels }, around);
    if (samples.length === 0) return [];
    const replies = ports.map((port) =>
      samples.slice(0, MAX_SAMPLES).map((workload) => replyOf(workload, port, around)),
    );
    const hasWorkingPort = replies.some((all) => all.some(isServed));
    return ports.map((port, index) => {
      const need: Need = {
        ...selectorNeed(service),
        path: ['spec', 'ports', index, 'targetPort'],
        part: String(targetOf(port)),
      };
      // The proxy of a Gateway opens the ports of its listeners, which its pod does not declare.
      if (service.metadata.annotations?.[PROXY_OF] !== undefined) return wholeLink(need, owners);
      const all = replies[index] ?? [];
      const served = all.find(isServed);
      // Clients of a headless Service connect with the pods directly, and its ports are often placeholders.
      const isHeadless = clusterIP === 'None';
      if (served !== undefined) {
        const stray = isHeadless
          ? undefined
          : (strayFault(served, all, around) ?? otherDatabaseFault(need, all, around));
        return stray === undefined ? wholeLink(need, owners) : brokenLink(need, stray, owners);
      }
      const faults = all.map((reply) => faultOf(need, port, reply, around));
      const [fault] = faults;
      const isHidden = all.some(({ owner }) => isUnreadable({ kind: owner.kind, name: owner.metadata.name }, around));
      const isHarmless =
        (fault?.name === 'port-not-declared' && (hasWorkingPort || isForExtraPort(service, all, around))) ||
        (isHeadless && fault?.name !== 'loopback-only');
      if (fault === undefined || faults.includes(undefined) || isHidden || isHarmless)
        return unknownLink(need, `its pods do not declare port ${need.part}`, owners);
      // Perhaps no client uses this port.
      const lesser = { outcome: 'may-fail', ...causes.onePortFails({ port }) } as const;
      if (hasWorkingPort && port.port === HTTPS_PORT && fault.name === 'port-not-listening') {
        // Many manifests reserve this port for later. The server's plain port would not speak TLS.
        if (around.scope === 'files') return unknownLink(need, `its pods do not listen on port ${need.part}`, owners);
        return brokenLink(need, { ...fault, ...lesser, ...causes.noTls({ need }) }, owners);
      }
      return brokenLink(need, hasWorkingPort ? { ...fault, ...lesser } : fault, owners);
    });
  },
});

/**
 * `game-map` beside a working Service `game` is for another port of the same pods. `game-nodeport` is for the same one.
 */
function isForExtraPort(
  { metadata: { namespace, name } }: Service,
  replies: readonly Reply[],
  around: Surroundings,
): boolean {
  const [, main = '', ending = ''] = /^(.*)-(.*)$/.exec(name) ?? [];
  if (
    /^(?:np|nodeport|lb|loadbalancer|clusterip|external|internal|public|svc|srv|service|canary|preview)$/.test(ending)
  )
    return false;
  const ports = portsOf(around.named<Service>({ kind: 'Service', namespace, name: main }));
  return replies.some(
    ({ workload, owner }) =>
      owner.metadata.name !== name && ports.some((port) => isServed(replyOf(workload, port, around))),
  );
}

function targetOf({ port, targetPort }: ServicePort): number | string {
  return targetPort || port;
}

function isServed({ answer }: Reply): boolean {
  return answer.is === 'open' || answer.is === 'declared';
}

function declaredBy(workload: Workload): readonly ContainerPort[] {
  return runningContainers(workload).flatMap(({ container }) => container.ports ?? []);
}

function replyOf(workload: Workload, port: ServicePort, around: Surroundings): Reply {
  const target = targetOf(port);
  const { protocol = 'TCP' } = port;
  const base = { workload, owner: around.topOwner(workload.object) };
  const declared = declaredBy(workload).filter(
    ({ name, containerPort }) => target === name || target === containerPort,
  );
  const fitting = declared.find((each) => (each.protocol ?? 'TCP') === protocol);
  const number = typeof target === 'number' ? target : fitting?.containerPort;
  if (number === undefined)
    return { ...base, answer: declared.length > 0 ? { is: 'otherProtocol', isSure: true } : { is: 'unnamed' } };
  const answer = answerAt(workload, number, around);
  if (protocol === 'TCP' && (answer.is === 'open' || fitting !== undefined || declared.length === 0))
    return { ...base, number, answer };
  if (fitting !== undefined) return { ...base, number, answer: { is: 'declared' } };
  if (protocol === 'UDP' && mayServeUdp(workload, number, around))
    return { ...base, number, answer: { is: 'declared' } };
  if (protocol === 'TCP') return { ...base, number, answer: { is: 'otherProtocol', isSure: false } };
  if (answer.is === 'open') return { ...base, number, answer: { is: 'otherProtocol', isSure: true } };
  if (answer.is !== 'declared') return { ...base, number, answer: { is: 'undeclared' } };
  // A program that serves both protocols often declares its port only once.
  if (getsTcp(workload, target, around)) return { ...base, number, answer: { is: 'declared' } };
  return { ...base, number, answer: { is: 'otherProtocol', isSure: false } };
}

/** Whether any Service sends TCP to that port of the pods. */
function getsTcp({ object }: Workload, target: number | string, around: Surroundings): boolean {
  const { namespace } = object.metadata;
  return around
    .ofKind<Service>('Service')
    .filter(({ metadata }) => metadata.namespace === namespace)
    .filter(({ spec }) => spec.ports?.some((port) => targetOf(port) === target && (port.protocol ?? 'TCP') === 'TCP'))
    .some((service) => workloadsBehind(service, around).includes(around.topOwner(object)));
}

/** DNS and HTTP/3 use one number for both protocols, and a configuration file can ask for UDP. */
function mayServeUdp(workload: Workload, port: number, around: Surroundings): boolean {
  if (answerAt(workload, port, around).is !== 'open') return false;
  const files = runningContainers(workload).flatMap((placed) => [
    ...settingsOf(workload, placed, around).files.values(),
  ]);
  return port === 53 || port === 443 || files.some(({ text }) => /\b(?:udp|quic)\b/.test(text));
}

function protocolFault(need: Need, port: ServicePort, workload: Workload, isSure: boolean): Fault {
  const { protocol = 'TCP' } = port;
  const other =
    protocol === 'TCP' ? (declaredBy(workload).find((each) => each.protocol !== 'TCP')?.protocol ?? 'UDP') : 'TCP';
  const path = [...need.path.slice(0, -1), 'protocol'];
  const outcome = isSure ? 'fails' : 'may-fail';
  return { name: 'wrong-protocol', outcome, path, ...causes.wrongProtocol({ protocol, need, other, path, isSure }) };
}

function faultOf(
  need: Need,
  port: ServicePort,
  { workload, number, answer }: Reply,
  around: Surroundings,
): Fault | undefined {
  if (answer.is === 'unnamed') return unnamedFault(need, port, workload, around);
  if (answer.is === 'otherProtocol') return protocolFault(need, port, workload, answer.isSure);
  if (answer.is === 'loopback') {
    const { address, isSure, lacks, setting } = answer.loopback;
    const { name } = answer.placed.container;
    return {
      name: 'loopback-only',
      outcome: isSure ? 'fails' : 'may-fail',
      ...causes.loopbackOnly({ name, number, address, lacks, setting }),
    };
  }
  const programs = runningContainers(workload).map((placed) => listeningOf(workload, placed, around));
  const open = programs.filter(({ ports }) => ports.length > 0);
  const ports = [...new Set(open.flatMap((each) => each.ports))];
  const [first] = ports;
  if (answer.is === 'closed') {
    // Such a pod is a placeholder, or waits for the user, who may start a server in it.
    if (
      first === undefined &&
      around.scope === 'files' &&
      (declaredBy(workload).length === 0 || isIdleToolbox(workload, around))
    )
      return undefined;
    return {
      name: 'port-not-listening',
      outcome: first === undefined ? 'may-fail' : 'fails',
      ...causes.notListening({ number, open, first, need, ports, port }),
    };
  }
  // A container that declares nothing may listen anywhere, and the options or files of a known program may open its
  // other ports.
  const isConfigured = runningContainers(workload).some(
    ({ container }, index) =>
      programs[index]?.isSure === false &&
      imageOf(container, around).definition?.ports &&
      (container.command ?? container.args ?? !container.ports),
  );
  if (
    first === undefined ||
    isConfigured ||
    hasUnseenConfiguration(workload, around) ||
    programs.some((each) => !each.isSure && each.ports.length === 0)
  )
    return undefined;
  const source = sourceOfPorts(open);
  // A probe of a health port says nothing about the port for clients.
  if (source === 'containerPort' && declaredBy(workload).length === 0 && HEALTH_PORTS.has(first)) return undefined;
  return {
    name: 'port-not-declared',
    outcome: 'may-fail',
    ...causes.notDeclared({ number, source, open, ports, need, first, port }),
  };
}

type PortSource = 'Dockerfile' | 'Settings' | 'containerPort';

function sourceOfPorts(programs: readonly Listening[]): PortSource {
  if (programs.some(({ dockerfile }) => dockerfile !== undefined)) return 'Dockerfile';
  return programs.every(({ isTold }) => isTold) ? 'Settings' : 'containerPort';
}

function sourceClause(source: PortSource, programs: readonly Listening[]): string {
  if (source !== 'Dockerfile') return source === 'Settings' ? 'the settings of its pods name' : 'its pods declare';
  const dockerfile = programs.find((each) => each.dockerfile !== undefined)?.dockerfile;
  return programs.length === 1 ? `${dockerfile} names` : `${dockerfile} and its pods name`;
}

function bindingAdvice(option: string, port: number | undefined): string {
  if (option === 'runserver') return `Write runserver 0.0.0.0:${port}`;
  return option === '--bind_ip_all' ? `Add ${option} to the command` : `Add ${option} 0.0.0.0`;
}

function toOnlyPort(need: Need, [first, second]: readonly number[], text: string): Repair {
  return first !== undefined && second === undefined ? replacement(need, first, safe(text)) : safe(text);
}

/** The containers only sleep, and their images have no server that the command could have replaced. */
function isIdleToolbox(workload: Workload, around: Surroundings): boolean {
  return runningContainers(workload).every(({ container }) => {
    const { definition } = imageOf(container, around);
    return (
      (container.command ?? container.args)?.[0] === 'sleep' && definition !== undefined && !definition.ports?.length
    );
  });
}

/** A mounted ConfigMap that is not in the files may open any port. */
function hasUnseenConfiguration({ object, spec }: Workload, around: Surroundings): boolean {
  const isUnseen = (name: string): boolean =>
    isUnreadable({ kind: 'ConfigMap', name }, around) ||
    around.named({ kind: 'ConfigMap', namespace: object.metadata.namespace, name }).length === 0;
  return (
    around.scope === 'files' &&
    (spec.volumes ?? []).some(({ configMap }) => configMap?.name !== undefined && isUnseen(configMap.name))
  );
}

function unnamedFault(need: Need, port: ServicePort, workload: Workload, around: Surroundings): Fault {
  const declared = declaredBy(workload);
  const names = declared.flatMap(({ name }) => name ?? []);
  const [only] = declared.length === 1 ? declared : [];
  const near = bestName(need, need.part ?? '', names, around);
  const meant = near ?? only?.name ?? only?.containerPort;
  // Ports of a Service with different targets are meant for different ports of the pod.
  const others = ((need.from as Service).spec.ports ?? [])
    .map((each) => String(targetOf(each)))
    .filter((target) => target !== need.part);
  const isAsNear = (target: string): boolean =>
    !names.includes(target) && nearMisses(target, names).some(({ name }) => name === near);
  const isContested = near === undefined ? others.length > 0 : others.some(isAsNear);
  const evidence = { need, names, near, port, meant, isContested, declared };
  return { name: 'missing-port-name', outcome: 'fails', ...causes.portNameMissing(evidence) };
}

function nameRepair(
  need: Need,
  { name, port }: ServicePort,
  meant: string | number | undefined,
  isContested: boolean,
): Repair {
  if (meant === undefined)
    return safe('Correct targetPort in the Service, or name the port in spec.containers[].ports');
  const seemsEncrypted = (word: string | number = ''): boolean => /https|tls|ssl|443$/.test(String(word));
  // A plain port would accept the connection, and then fail each handshake.
  if ((seemsEncrypted(name) || seemsEncrypted(port)) && seemsEncrypted(need.part) && !seemsEncrypted(meant))
    return safe(`Give the container a port for TLS with the name ${need.part}, or remove this port from the Service`);
  if (isContested)
    return safe(
      `Give the container a port with the name ${need.part}, or set targetPort to the number on which it serves this port`,
    );
  return replacement(need, meant, safe(`Set targetPort to ${meant}`));
}

/** A pod without the named port is no endpoint, but a pod without the numbered one gets its share of the requests. */
function strayFault(served: Reply, all: readonly Reply[], around: Surroundings): Fault | undefined {
  const serving = new Set(all.filter(isServed).map(({ owner }) => owner.metadata.name));
  const imagesOf = ({ workload }: Reply): string =>
    runningContainers(workload)
      .map(({ container }) => container.image)
      .join();
  const stray = all.find((reply) => {
    const { owner, answer, workload } = reply;
    if (serving.has(owner.metadata.name) || (answer.is !== 'closed' && answer.is !== 'undeclared')) return false;
    // Files often have a bare pod as another form of a workload.
    if (around.scope === 'files' && (owner.kind === 'Pod' || served.owner.kind === 'Pod')) return false;
    const hasOwnCommand = runningContainers(workload).some(({ container }) => container.command ?? container.args);
    return (
      answer.is === 'closed' ||
      declaredBy(workload).length > 0 ||
      (hasOwnCommand && imagesOf(reply) === imagesOf(served))
    );
  });
  if (stray === undefined) return undefined;
  const isSure = stray.answer.is === 'closed';
  const { kind, metadata } = stray.owner;
  return {
    name: 'selector-too-broad',
    outcome: isSure ? 'fails' : 'may-fail',
    path: ['spec', 'selector'],
    other: stray.owner,
    ...causes.strayPods({ isSure, kind, metadata, stray, served }),
  };
}

/** Two databases with different users or passwords cannot both be the one that a client wants. */
function otherDatabaseFault({ from }: Need, all: readonly Reply[], around: Surroundings): Fault | undefined {
  if (all.length < 2) return undefined;
  const databases = all.filter(isServed).flatMap((reply) => {
    const database =
      around.scope === 'files' && reply.owner.kind === 'Pod' ? undefined : loneDatabaseOf(reply.workload, around);
    return database === undefined ? [] : [{ reply, ...database }];
  });
  const meant = databases.find(({ reply }) => stemOf(reply.owner.metadata.name) === stemOf(from.metadata.name));
  const first = meant ?? databases[0];
  if (first === undefined) return undefined;
  const { kind, metadata } = first.reply.owner;
  for (const { reply, setup } of databases) {
    const differing = [...setup].find(([key, value]) => (first.setup.get(key) ?? value) !== value)?.[0];
    const { owner } = reply;
    if (
      differing === undefined ||
      owner.metadata.name === metadata.name ||
      owner.metadata.namespace !== metadata.namespace
    )
      continue;
    return {
      name: 'selector-too-broad',
      // Files may be alternatives.
      outcome: around.scope === 'files' ? 'may-fail' : 'fails',
      path: ['spec', 'selector'],
      other: owner,
      ...causes.otherDatabase({ kind, metadata, owner, differing, meant, reply }),
    };
  }
  return undefined;
}

/** Kubernetes adds these to a pod, and its successor may get other values. */
const LABEL_OF_ONE_POD = /hash|generation|pod-name|pod-index|^topology\.kubernetes\.io\//;

function narrowed(served: Reply, stray: Reply): Repair {
  const label = Object.entries(served.workload.labels).find(
    ([key, value]) => stray.workload.labels[key] !== value && !LABEL_OF_ONE_POD.test(key),
  );
  return label === undefined
    ? safe(`Give the pods of ${stray.owner.kind} ${stray.owner.metadata.name} other labels`)
    : replacement(
        { path: ['spec', 'selector', label[0]] },
        label[1],
        safe(`Add ${label[0]}: ${label[1]} to spec.selector`),
      );
}
