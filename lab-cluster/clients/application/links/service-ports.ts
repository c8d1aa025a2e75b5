// Links each port of a Service to the port of the pods, and checks that a program listens there.
import type { ContainerPort } from '../../../api/core/pod/spec/container.ts';
import type { Service, ServicePort } from '../../../api/core/service/types.ts';
import { PROXY_OF } from '../../../api/gateway/types.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { listed } from '../../../base/text/phrases.ts';
import { safe } from '../../../base/text/repair-harm.ts';
import { settingsOf } from '../container-settings.ts';
import { imageOf } from '../hazards/reading/image-facts.ts';
import { answerAt, HEALTH_PORTS, type Listening, listeningOf, type PortAnswer, runningContainers } from '../listening.ts';
import { loneDatabaseOf } from '../lone-database.ts';
import { alternativesOf, isUnreadable } from '../look-up.ts';
import type { Link } from '../model-types.ts';
import { brokenLink, type Fault, type Need, replacement, unknownLink, wholeLink } from '../named-link.ts';
import { stemOf } from '../near-miss.ts';
import { rows } from '../note-rows.ts';
import { defineRule } from '../rule.ts';
import { selectionOf } from '../selection.ts';
import type { Surroundings } from '../surroundings.ts';
import type { Workload } from '../workload.ts';
import { portsOf } from './service-port-fault.ts';
import { selectorNeed } from './service-selector.ts';
import { bestName } from '../repairs/best-repair.ts';

/** What one sort of pod does with the requests to one port of the Service. */
interface Reply {
  readonly workload: Workload;
  readonly owner: KubeObject;
  /** Absent: no container port has the name. */
  readonly number?: number;
  readonly answer: PortAnswer | { readonly is: 'unnamed' | 'otherProtocol' };
}

/** Simplified: of a Service with more sorts of pods, only the first are checked. */
const MAX_SAMPLES = 20;
const HTTPS_PORT = 443;

export const servicePorts = defineRule<Link, Service>({
  kinds: ['Service'],
  find(service, around) {
    const { selector: matchLabels = {}, type, ports = [], clusterIP } = service.spec;
    if (type === 'ExternalName' || Object.keys(matchLabels).length === 0) return [];
    const { owners, samples } = selectionOf(service.metadata.namespace, { matchLabels }, around);
    if (samples.length === 0) return [];
    const replies = ports.map((port) => samples.slice(0, MAX_SAMPLES).map((workload) => replyOf(workload, port, around)));
    const hasWorkingPort = replies.some((all) => all.some(isServed));
    return ports.map((port, index) => {
      const need = { ...selectorNeed(service), path: ['spec', 'ports', index, 'targetPort'], part: String(targetOf(port)) };
      // The proxy of a Gateway opens the ports of its listeners, which its pod does not declare.
      if (service.metadata.annotations?.[PROXY_OF] !== undefined) return wholeLink(need, owners);
      const all = replies[index] ?? [];
      const served = all.find(isServed);
      // Clients of a headless Service connect with the pods directly, and its ports are often placeholders.
      const isHeadless = clusterIP === 'None';
      if (served !== undefined) {
        const stray = isHeadless ? undefined : (strayFault(served, all, around) ?? otherDatabaseFault(need, all, around));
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
      const lesser = { outcome: 'may-fail', state: `does not answer on port ${port.port}` } as const;
      if (hasWorkingPort && port.port === HTTPS_PORT && fault.name === 'port-not-listening') {
        // Many manifests reserve this port for later. The server's plain port would not speak TLS.
        if (around.scope === 'files') return unknownLink(need, `its pods do not listen on port ${need.part}`, owners);
        const repair = safe(`Configure the server for TLS on port ${need.part}, or remove the port from the Service`);
        return brokenLink(need, { ...fault, ...lesser, repair }, owners);
      }
      return brokenLink(need, hasWorkingPort ? { ...fault, ...lesser } : fault, owners);
    });
  },
});

/** `game-map` beside a working Service `game` is for another port of the same pods. `game-nodeport` is for the same one. */
function isForExtraPort({ metadata: { namespace, name } }: Service, replies: readonly Reply[], around: Surroundings): boolean {
  const [, main = '', ending = ''] = /^(.*)-(.*)$/.exec(name) ?? [];
  if (/^(?:np|nodeport|lb|loadbalancer|clusterip|external|internal|public|svc|srv|service|canary|preview)$/.test(ending)) return false;
  const ports = portsOf(around.named<Service>({ kind: 'Service', namespace, name: main }));
  return replies.some(
    ({ workload, owner }) => owner.metadata.name !== name && ports.some((port) => isServed(replyOf(workload, port, around))),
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
  const [target, protocol = 'TCP'] = [targetOf(port), port.protocol];
  const base = { workload, owner: around.topOwner(workload.object) };
  const declared = declaredBy(workload).filter(({ name, containerPort }) => target === name || target === containerPort);
  const fitting = declared.find((each) => (each.protocol ?? 'TCP') === protocol);
  const number = typeof target === 'number' ? target : fitting?.containerPort;
  if (number === undefined) return { ...base, answer: { is: declared.length > 0 ? 'otherProtocol' : 'unnamed' } };
  const answer = answerAt(workload, number, around);
  if (protocol === 'TCP' && (answer.is === 'open' || fitting !== undefined || declared.length === 0)) return { ...base, number, answer };
  if (fitting !== undefined) return { ...base, number, answer: { is: 'declared' } };
  if (protocol === 'UDP' && mayServeUdp(workload, number, around)) return { ...base, number, answer: { is: 'declared' } };
  // TCP is the default, so it says little about an unknown program.
  if (protocol === 'TCP' || answer.is === 'open') return { ...base, number, answer: { is: 'otherProtocol' } };
  return { ...base, number, answer: { is: answer.is === 'declared' ? 'declared' : 'undeclared' } };
}

/** DNS and HTTP/3 use one number for both protocols, and a configuration file can ask for UDP. */
function mayServeUdp(workload: Workload, port: number, around: Surroundings): boolean {
  if (answerAt(workload, port, around).is !== 'open') return false;
  const files = runningContainers(workload).flatMap((placed) => [...settingsOf(workload, placed, around).files.values()]);
  return port === 53 || port === 443 || files.some(({ text }) => /\b(?:udp|quic)\b/.test(text));
}

function protocolFault(need: Need, port: ServicePort, workload: Workload, number: number | undefined): Fault {
  const { protocol = 'TCP' } = port;
  const other = protocol === 'TCP' ? (declaredBy(workload).find((each) => each.protocol !== 'TCP')?.protocol ?? 'UDP') : 'TCP';
  const path = [...need.path.slice(0, -1), 'protocol'];
  const outcome = number === undefined || protocol !== 'TCP' ? 'fails' : 'may-fail';
  const because = `it sends ${protocol} to port ${need.part}, but that port of its pods is for ${other}`;
  const note = rows(['Service', protocol], ['Pods', [other]]);
  return {
    name: 'wrong-protocol',
    outcome,
    path,
    state: 'reaches no server',
    because,
    repair: replacement({ path }, other, safe(`Set protocol to ${other}`)),
    note,
  };
}

function faultOf(need: Need, port: ServicePort, { workload, number, answer }: Reply, around: Surroundings): Fault | undefined {
  const state = 'reaches no server';
  if (answer.is === 'unnamed') return unnamedFault(need, port, workload, around);
  if (answer.is === 'otherProtocol') return protocolFault(need, port, workload, number);
  if (answer.is === 'loopback') {
    const { address, isSure, advice = `Write 0.0.0.0 instead of ${address}` } = answer.loopback;
    const { name } = answer.placed.container;
    const because = `the container ${name} listens on port ${number} only at ${address}, which other pods cannot reach`;
    return {
      name: 'loopback-only',
      outcome: isSure ? 'fails' : 'may-fail',
      state,
      because,
      repair: safe(`${advice} in ${answer.loopback.setting.dockerfile ?? `the container ${name}`}`),
      note: rows(['Listens at', address], ['Needs', ['0.0.0.0']]),
    };
  }
  const programs = runningContainers(workload).map((placed) => listeningOf(workload, placed, around));
  const open = programs.filter(({ ports }) => ports.length > 0);
  const ports = [...new Set(open.flatMap((each) => each.ports))];
  const [first] = ports;
  const setTo = (text: string): Fault['repair'] =>
    ports.length === 1 && first !== undefined ? replacement(need, first, safe(text)) : safe(text);
  if (answer.is === 'closed') {
    // Such a pod is a placeholder, or waits for the user, who may start a server in it.
    if (first === undefined && around.scope === 'files' && (declaredBy(workload).length === 0 || isIdleToolbox(workload, around)))
      return undefined;
    const facts = open.map((each) => `${each.program} listens on ${listed(each.ports.map(String))}`);
    const because = `it sends to port ${number}, but ${facts.length === 0 ? 'its pods open no port' : `${listed(facts)}, and nothing on ${number}`}`;
    const repair = first === undefined ? safe('Start a server in the pods, or correct spec.selector') : setTo(`Set targetPort to ${first}`);
    const note = rows(['targetPort', targetOf(port)], ['Listens on', ports]);
    return { name: 'port-not-listening', outcome: first === undefined ? 'may-fail' : 'fails', state, because, repair, note };
  }
  // A container that declares nothing may listen anywhere, and the options or files of a known program may open its other ports.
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
  const [source, label] = sourceOfPorts(open);
  // A probe of a health port says nothing about the port for clients.
  if (label === 'containerPort' && declaredBy(workload).length === 0 && HEALTH_PORTS.has(first)) return undefined;
  return {
    name: 'port-not-declared',
    outcome: 'may-fail',
    state: 'probably reaches no server',
    because: `it sends to port ${number}, but ${source} only port ${listed(ports.map(String))}`,
    repair: setTo(`Set targetPort to ${first}, if the program listens there`),
    note: {
      ...rows(['targetPort', targetOf(port)], [label, ports]),
      ...(label === 'Dockerfile' && { title: 'The Dockerfile names another port.' }),
    },
  };
}

/** For a sentence, and for a note. */
function sourceOfPorts(programs: readonly Listening[]): readonly [string, string] {
  const dockerfile = programs.find((each) => each.dockerfile !== undefined)?.dockerfile;
  if (dockerfile !== undefined) return [programs.length === 1 ? `${dockerfile} names` : `${dockerfile} and its pods name`, 'Dockerfile'];
  return programs.every(({ isTold }) => isTold) ? ['the settings of its pods name', 'Settings'] : ['its pods declare', 'containerPort'];
}

/** The containers only sleep, and their images have no server that the command could have replaced. */
function isIdleToolbox(workload: Workload, around: Surroundings): boolean {
  return runningContainers(workload).every(({ container }) => {
    const { definition } = imageOf(container, around);
    return (container.command ?? container.args)?.[0] === 'sleep' && definition !== undefined && !definition.ports?.length;
  });
}

/** A mounted ConfigMap that is not in the files may open any port. */
function hasUnseenConfiguration({ object, spec }: Workload, around: Surroundings): boolean {
  const isUnseen = (name: string): boolean =>
    isUnreadable({ kind: 'ConfigMap', name }, around) ||
    around.named({ kind: 'ConfigMap', namespace: object.metadata.namespace, name }).length === 0;
  return (
    around.scope === 'files' && (spec.volumes ?? []).some(({ configMap }) => configMap?.name !== undefined && isUnseen(configMap.name))
  );
}

function unnamedFault(need: Need, port: ServicePort, workload: Workload, around: Surroundings): Fault {
  const declared = declaredBy(workload);
  const names = declared.flatMap(({ name }) => name ?? []);
  const [only] = declared.length === 1 ? declared : [];
  const near = bestName(need, need.part ?? '', names, around);
  const meant = near ?? only?.name ?? only?.containerPort;
  const others = names.length === 0 ? '; its ports have no names' : alternativesOf(need.part ?? '', names, near);
  return {
    name: 'missing-port-name',
    outcome: 'fails',
    state: 'has no endpoints',
    because: `its targetPort is ${need.part}, and no container of its pods has a port with that name${others}`,
    repair: nameRepair(need, port, meant),
    note: rows(['targetPort', need.part ?? ''], ['Pods have', declared.map(({ name, containerPort }) => name ?? containerPort)]),
  };
}

function nameRepair(need: Need, { name, port }: ServicePort, meant: string | number | undefined): Fault['repair'] {
  if (meant === undefined) return safe('Correct targetPort in the Service, or name the port in spec.containers[].ports');
  const seemsEncrypted = (word: string | number = ''): boolean => /https|tls|ssl|443$/.test(String(word));
  // A plain port would accept the connection, and then fail each handshake.
  if ((seemsEncrypted(name) || seemsEncrypted(port)) && seemsEncrypted(need.part) && !seemsEncrypted(meant))
    return safe(`Give the container a port for TLS with the name ${need.part}, or remove this port from the Service`);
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
    return answer.is === 'closed' || declaredBy(workload).length > 0 || (hasOwnCommand && imagesOf(reply) === imagesOf(served));
  });
  if (stray === undefined) return undefined;
  const isSure = stray.answer.is === 'closed';
  const { kind, metadata } = stray.owner;
  return {
    name: 'selector-too-broad',
    outcome: isSure ? 'fails' : 'may-fail',
    path: ['spec', 'selector'],
    state: isSure ? 'loses some requests' : 'probably loses some requests',
    because: `it also selects the pods of ${kind} ${metadata.name}, which do not ${isSure ? 'listen on' : 'declare'} port ${stray.number}`,
    repair: narrowed(served, stray),
    other: stray.owner,
    note: rows(['Also selects', metadata.name], ['Meant', [served.owner.metadata.name]]),
  };
}

/** Two databases with different users or passwords cannot both be the one that a client wants. */
function otherDatabaseFault({ from }: Need, all: readonly Reply[], around: Surroundings): Fault | undefined {
  if (all.length < 2) return undefined;
  const databases = all.filter(isServed).flatMap((reply) => {
    const database = around.scope === 'files' && reply.owner.kind === 'Pod' ? undefined : loneDatabaseOf(reply.workload, around);
    return database === undefined ? [] : [{ reply, ...database }];
  });
  const meant = databases.find(({ reply }) => stemOf(reply.owner.metadata.name) === stemOf(from.metadata.name));
  const first = meant ?? databases[0];
  if (first === undefined) return undefined;
  const { kind, metadata } = first.reply.owner;
  for (const { reply, setup } of databases) {
    const differing = [...setup].find(([key, value]) => (first.setup.get(key) ?? value) !== value)?.[0];
    const { owner } = reply;
    if (differing === undefined || owner.metadata.name === metadata.name || owner.metadata.namespace !== metadata.namespace) continue;
    return {
      name: 'selector-too-broad',
      // Files may be alternatives.
      outcome: around.scope === 'files' ? 'may-fail' : 'fails',
      path: ['spec', 'selector'],
      state: 'sends some clients to the wrong database',
      because: `it selects the pods of ${kind} ${metadata.name} and of ${owner.kind} ${owner.metadata.name}, which differ in ${differing}`,
      repair: meant === undefined ? safe('Add a label to spec.selector that only one of them has') : narrowed(meant.reply, reply),
      other: owner,
      note: rows(['Also selects', owner.metadata.name], ['Beside', [metadata.name]]),
    };
  }
  return undefined;
}

function narrowed(served: Reply, stray: Reply): Fault['repair'] {
  const label = Object.entries(served.workload.labels).find(
    ([key, value]) => stray.workload.labels[key] !== value && !/hash|generation|pod-name|pod-index/.test(key),
  );
  return label === undefined
    ? safe(`Give the pods of ${stray.owner.kind} ${stray.owner.metadata.name} other labels`)
    : replacement({ path: ['spec', 'selector', label[0]] }, label[1], safe(`Add ${label[0]}: ${label[1]} to spec.selector`));
}
