// Reads the message of a failed probe, and compares the probe with what the container does.
import { lastingContainers } from '../../../api/core/pod/lasting-containers.ts';
import type { Container, Probe } from '../../../api/core/pod/spec/container.ts';
import { probeFieldIn } from '../kubernetes-messages.ts';
import { isAboutContainer, newestEvent } from '../object-events.ts';
import { probeCauses } from '../wording/network-errors.ts';
import type { Failure, Reading } from './failure.ts';
import { probeDisagreement } from './port-disagreement.ts';

const PROBES = ['readinessProbe', 'livenessProbe', 'startupProbe'] as const;

export function failedProbe(line: string, failure: Failure): Reading | undefined {
  const field = PROBES.find((each) => each === probeFieldIn(line)[0]);
  const probe = field && failure.container[field];
  if (field === undefined || probe === undefined) return undefined;
  const fault = probeFaultIn(line);
  if (probe.exec !== undefined && fault === 'slow-command')
    return { ...probeCauses.timeoutTooShort({ probe, field }), field: [field, 'timeoutSeconds'] };
  // Such a probe does not go to a port of the pod, so the pod's ports and pages say nothing about it.
  if (probe.exec !== undefined || (probe.httpGet ?? probe.tcpSocket)?.host) return undefined;
  const page = { path: probe.httpGet?.path ?? '/', field };
  if (fault === 'no-page') return { ...probeCauses.noPage(page), field: [field, 'httpGet', 'path'] };
  if (fault === 'denied') return { ...probeCauses.pageDenied(page), field: [field, 'httpGet', 'path'] };
  if (fault === 'no-tls') return { ...probeCauses.noTls({ field }), field: [field, 'httpGet'] };
  return fault === 'refused' ? refusedProbe(probe, field, failure) : undefined;
}

/** What the kubelet's message about a failed probe reports. */
export function probeFaultIn(
  message: string,
): 'slow-command' | 'no-page' | 'denied' | 'unavailable' | 'no-tls' | 'refused' | undefined {
  // This is the kubelet's own message. A program can report a timeout too.
  if (message.includes('probe failed: command timed out')) return 'slow-command';
  const status = /statuscode: (\d+)/.exec(message)?.[1];
  if (status === '404') return 'no-page';
  if (status === '401' || status === '403') return 'denied';
  if (status === '503') return 'unavailable';
  if (status !== undefined) return undefined;
  if (message.includes('HTTP response to HTTPS client')) return 'no-tls';
  return message.includes('connection refused') ? 'refused' : undefined;
}

function refusedProbe(
  probe: Probe,
  field: (typeof PROBES)[number],
  { pod, container, source }: Failure,
): Reading | undefined {
  const port = portOf(probe, container);
  if (port === undefined) return undefined;
  const ofPort = [
    field,
    (['httpGet', 'tcpSocket'] as const).find((each) => probe[each] !== undefined) ?? 'grpc',
    'port',
  ];
  const disagreeing = probeDisagreement({ pod, container, port, field: ofPort }, source);
  if (disagreeing !== undefined) return { ...disagreeing, field: ofPort };
  const ports = source.listening(pod);
  if (ports === undefined) return undefined;
  const { open, loopback, isStarting } = ports;
  if (loopback.includes(port)) return { ...probeCauses.loopbackOnly({ port }), field: ofPort };
  // The open ports of a pod may all belong to its other containers.
  const isAlone = lastingContainers(pod).length === 1;
  if (open.length > 0 && !open.includes(port) && (isAlone || !isStarting))
    return { ...probeCauses.wrongPort({ open, port, field, isAlone }), field: ofPort };
  if (field === 'readinessProbe' || !(isStarting || open.includes(port))) return undefined;
  // The first probes of a healthy program may fail too.
  const { restartCount } = pod.status.containerStatuses?.find(({ name }) => name === container.name) ?? {};
  const isKilled = newestEvent(source, pod, ['Killing'], isAboutContainer(container.name)) !== undefined;
  return restartCount === 0 && !isKilled ? undefined : probeCauses.slowStart({ probe, field });
}

export function portOf({ httpGet, tcpSocket, grpc }: Probe, { ports = [] }: Container): number | undefined {
  const port = (httpGet ?? tcpSocket ?? grpc)?.port;
  return typeof port === 'string' ? ports.find(({ name }) => name === port)?.containerPort : port;
}
