// Reads the message of a failed probe, and compares the probe with what the container does.
import { lastingContainers } from '../../../api/core/pod/lasting-containers.ts';
import type { Container, Probe } from '../../../api/core/pod/spec/container.ts';
import { isAboutContainer, newestEvent } from '../object-events.ts';
import { probeCauses } from '../wording/probe-errors.ts';
import type { Failure, Reading } from './failure.ts';

export function failedProbe(line: string, { pod, container, source }: Failure): Reading | undefined {
  const word = /^(readiness|liveness|startup) probe/i.exec(line)?.[1]?.toLowerCase() as 'readiness' | 'liveness' | 'startup' | undefined;
  const probe = word && container[`${word}Probe`];
  if (word === undefined || probe === undefined) return undefined;
  const field = `${word}Probe`;
  if (probe.exec !== undefined) return failedCommand(line, probe, field);
  const action = (['httpGet', 'tcpSocket'] as const).find((each) => probe[each] !== undefined) ?? 'grpc';
  // Such a probe does not go to the pod, so the pod's ports and pages say nothing about it.
  if ((probe.httpGet ?? probe.tcpSocket)?.host) return undefined;
  const status = /statuscode: (\d+)/.exec(line)?.[1];
  if (status !== undefined) return statusCause(Number(status), probe, field);
  if (/HTTP response to HTTPS client/.test(line)) return { ...probeCauses.noTls({ field }), field: [field, action] };
  const port = portOf(probe, container);
  if (!/connection refused/.test(line) || port === undefined) return undefined;
  const { open = [], loopback = [], isStarting = false } = source.listening(pod) ?? {};
  if (loopback.includes(port)) return { ...probeCauses.loopbackOnly({ port }), field: [field, action, 'port'] };
  // The open ports of a pod may all belong to its other containers.
  const isAlone = lastingContainers(pod).length === 1;
  if (open.length > 0 && !open.includes(port) && (isAlone || !isStarting))
    return { ...probeCauses.wrongPort({ open, port, field, isAlone }), field: [field, action, 'port'] };
  if (word === 'readiness' || !(isStarting || open.includes(port))) return undefined;
  const seconds = (probe.initialDelaySeconds ?? 0) + (probe.periodSeconds ?? 10) * (probe.failureThreshold ?? 3);
  // The first probes of a healthy program may fail too.
  const { restartCount } = pod.status.containerStatuses?.find(({ name }) => name === container.name) ?? {};
  const isKilled = newestEvent(source, pod, ['Killing'], isAboutContainer(container.name)) !== undefined;
  if (restartCount === 0 && !isKilled) return undefined;
  return probeCauses.slowStart({ seconds, field, word });
}

function failedCommand(line: string, { exec, timeoutSeconds }: Probe, field: string): Reading | undefined {
  // This is the kubelet's own message, which quotes the command. A program can report a timeout too.
  if (/probe failed: command timed out/.test(line))
    return { ...probeCauses.timeoutTooShort({ timeoutSeconds, field }), field: [field, 'timeoutSeconds'] };
  const variable = /\$\(\w+\)|\$\{?\w+\}?/.exec(line)?.[0];
  if (variable === undefined || exec?.command?.some((part) => part.includes(variable)) !== true) return undefined;
  return { ...probeCauses.variableNotExpanded({ variable }), field: [field, 'exec'] };
}

function statusCause(status: number, { httpGet }: Probe, field: string): Reading | undefined {
  const evidence = { path: httpGet?.path ?? '/', field };
  if (status === 404) return { ...probeCauses.noPage(evidence), field: [field, 'httpGet', 'path'] };
  if (status === 401 || status === 403) return { ...probeCauses.pageDenied(evidence), field: [field, 'httpGet', 'path'] };
  return undefined;
}

function portOf({ httpGet, tcpSocket, grpc }: Probe, { ports = [] }: Container): number | undefined {
  const port = (httpGet ?? tcpSocket ?? grpc)?.port;
  return typeof port === 'string' ? ports.find(({ name }) => name === port)?.containerPort : port;
}
