// The parts of a pod in whole words: for tooltips, screen readers, and the text version of the picture.
import { counted, listed, upperFirst } from '../../../base/text/phrases.ts';
import { inFull } from '../kit/canvas.ts';
import type {
  PodBox,
  PodContainer,
  PodMount,
  PodPort,
  PodProbe,
  PodService,
  PodSource,
  PodVariable,
  PodVolume,
} from '../pod-types.ts';
import { amountText, RESOURCE_NAMES, type Resource } from '../amounts.ts';
import {
  containerStatus,
  isFailingProbe,
  podStatus,
  ROLE_NAMES,
  sourcesOf,
  variableState,
  volumeState,
} from './states.ts';

export const HIDDEN_VALUE = '••••';
export const FAULT_TEXTS = {
  hang: 'the program hangs',
  fail: 'the program fails',
  leak: 'the program leaks memory',
} as const;

const PORT_STATES = {
  open: 'open',
  loopback: 'open on localhost only',
  closed: 'closed',
  assumed: 'assumed to be open',
  unknown: 'declared, but the simulation does not know whether it is open',
};
const SOURCE_STATES = { exists: '', missing: 'not found', absent: 'optional and absent', pending: 'not bound' };
const PROBE_RESULTS = {
  idle: 'no result yet',
  passed: 'passes',
  assumed: 'assumed to pass',
  failed: 'fails',
  errored: 'cannot run',
};

function withCommas(...facts: readonly (string | false | undefined)[]): string {
  return facts.filter(Boolean).join(', ');
}

export function podLabel(pod: PodBox): string {
  return withCommas(`${pod.title}: ${inFull(podStatus(pod).words)}`, pod.node && `on ${pod.node}`);
}

export function userText(uid: number): string {
  return uid === 0 ? 'root' : `user ${uid}`;
}

export function containerLabel(pod: PodBox, container: PodContainer): string {
  const { role, name, image, process, exit, restarts, lastLine } = container;
  return withCommas(
    `${upperFirst(ROLE_NAMES[role])} container ${name}: ${inFull(containerStatus(pod, container).words)}`,
    `image ${image}`,
    container.isAssumed && 'its program is not simulated',
    process && `runs ${process.name} as ${userText(process.uid)}`,
    ...container.faults.map((fault) => FAULT_TEXTS[fault]),
    restarts > 0 && counted(restarts, 'restart'),
    exit && `last exit code ${exit.code} (${exit.reason})`,
    container.message,
    lastLine && `last log line: ${lastLine}`,
  );
}

export function meterLabel(container: PodContainer, resource: Resource): string {
  const { used, request, limit, isThrottled } = container[resource];
  return withCommas(
    `${RESOURCE_NAMES[resource]} of ${container.name}: ${typeof used === 'number' ? amountText(resource, used) : used}`,
    request === undefined ? 'no request' : `request ${amountText(resource, request)}`,
    limit === undefined ? 'no limit' : `limit ${amountText(resource, limit)}`,
    isThrottled && 'throttled',
  );
}

export function probeLabel(probe: PodProbe): string {
  return withCommas(
    `${upperFirst(probe.probe)} probe: ${probe.action} every ${probe.periodS} s`,
    (isFailingProbe(probe) && probe.failure) || PROBE_RESULTS[probe.result],
    probe.failures > 0 &&
      `${probe.isEstimate ? 'about ' : ''}${counted(probe.failures, 'failure')} in a row, threshold ${probe.failureThreshold}`,
  );
}

export function assignmentOf({ name, value, isSecret, freshness }: PodVariable): string {
  if (name === '*') return 'all keys';
  const shown = isSecret ? HIDDEN_VALUE : value;
  return shown === undefined || freshness === 'missing' ? name : `${name}=${shown}`;
}

export function variableLabel(pod: PodBox, variable: PodVariable): string {
  return withCommas(
    `Variable ${assignmentOf(variable)}`,
    ...origins(pod, [variable.source]),
    inFull(variableState(pod, variable)?.words),
  );
}

export function mountLabel({ container, mountPath, isReadOnly, subPath, file }: PodMount): string {
  return withCommas(
    `${container} mounts it at ${mountPath}`,
    isReadOnly && 'read-only',
    subPath && `subPath ${subPath}`,
    file && `${file.name} is ${file.freshness}`,
  );
}

export function volumeLabel(pod: PodBox, volume: PodVolume): string {
  const own = withCommas(
    `Volume ${volume.name}: ${volume.type}`,
    ...origins(pod, volume.sources),
    inFull(volumeState(pod, volume)?.words),
  );
  return [own, ...volume.mounts.map(mountLabel)].join('; ');
}

function origins(pod: PodBox, keys: readonly (string | undefined)[]): readonly string[] {
  return sourcesOf(pod, keys).map(({ kind, name }) => `from ${kind} ${name}`);
}

export function sourceLabel({ kind, name, state, edited }: PodSource): string {
  return withCommas(`${kind} ${name}`, SOURCE_STATES[state], edited && `${edited.key} was edited`);
}

export function portLabel({ name }: PodContainer, { port, protocol, state }: PodPort): string {
  return `Port ${port}/${protocol} of ${name}: ${PORT_STATES[state]}`;
}

export function networkLabel({ ip, isHostNetwork }: PodBox): string {
  return withCommas(
    ip === undefined ? 'The pod has no IP address' : `IP address ${ip}`,
    isHostNetwork && 'in the network of the node (hostNetwork)',
  );
}

export function serviceLabel({ name, sendsHere, targetPorts, endpoint }: PodService): string {
  return withCommas(
    `Service ${name} sends ${sendsHere ? 'requests' : 'nothing'} here`,
    targetPorts.length > 0 && `target port ${listed(targetPorts.map(String))}`,
    endpoint === 'none' ? 'no endpoint' : `the endpoint is ${endpoint}`,
  );
}

export function podLines(pod: PodBox): readonly string[] {
  return [
    podLabel(pod),
    ...(pod.problem ? [pod.problem.text] : []),
    ...(pod.blamed ? [`Check this field: ${pod.blamed.words[0]}`] : []),
    ...pod.containers.flatMap((container) => [
      containerLabel(pod, container),
      meterLabel(container, 'memory'),
      meterLabel(container, 'cpu'),
      ...container.probes.map(probeLabel),
      ...container.variables.map((variable) => variableLabel(pod, variable)),
      ...container.ports.map((port) => portLabel(container, port)),
    ]),
    ...pod.volumes.map((volume) => volumeLabel(pod, volume)),
    networkLabel(pod),
    ...pod.services.map(serviceLabel),
  ];
}
