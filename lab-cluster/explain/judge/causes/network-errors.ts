// Reads the errors of the network. The message only shows that a call has failed, and the record of that call has the
// cause.
import { lastingContainers } from '../../../api/core/pod/lasting-containers.ts';
import { isAboutRequest, type JudgedRequest } from '../call-cause.ts';
import { failedCallsOf, isSilentLoss } from '../facts/network/outgoing-calls.ts';
import type { Ask } from '../question.ts';
import { networkCauses } from '../wording/network-errors.ts';
import type { Failure, Reading } from './failure.ts';

/** The forms of nginx, BusyBox, curl, Go, Node, Java, Python and the clients of databases. */
const UNKNOWN_HOST =
  /host not found|bad address|resolv(?:e|ing)\b|can't find|translate host name|unknown ?(?:mysql )?(?:server )?host|ENOTFOUND|EAI_AGAIN|no such host|service not known|name resolution/i;
const NO_CONNECTION =
  /connection refused|ECONNREFUSED|(?:can't|cannot|could not|couldn't|failed to|unable to) connect|timed out|no response/i;

export function unknownHost(line: string, failure: Failure): Reading | undefined {
  if (!UNKNOWN_HOST.test(line)) return undefined;
  if (/\w:\/\/[/:]/.test(line)) return networkCauses.noHost();
  return reportedCall(line, failure) ?? shortLookUp(line, failure);
}

/** The name has resolved, so no call has failed. */
function shortLookUp(line: string, { pod, source }: Failure): Reading | undefined {
  const [, name] = /can't find ([\w-]+)\.(?:svc\.)?cluster\.local/.exec(line) ?? [];
  const { namespace } = pod.metadata;
  const exists =
    name !== undefined && source.application().around.named({ kind: 'Service', namespace, name }).length > 0;
  return exists ? networkCauses.shortLookUp({ name, namespace }) : undefined;
}

export function noConnection(line: string, failure: Failure): Reading | undefined {
  if (!NO_CONNECTION.test(line)) return undefined;
  if (!/\b(?:localhost|127\.0\.0\.1)\b/.test(line)) return reportedCall(line, failure);
  // A connection within the pod has no record. A closed port refuses it at once, and never lets it time out.
  const { pod } = failure;
  const isAlone = lastingContainers(pod).length === 1 && pod.spec.hostNetwork !== true;
  return isAlone && !/timed out/i.test(line) ? networkCauses.localhost() : undefined;
}

/** The call that the line names, or else the program's last one. */
function reportedCall(line: string, { pod, source, ask }: Failure): Reading | undefined {
  const calls = failedCallsOf(pod, source, ask).filter(({ request }) => request.loss !== undefined);
  const words = new Set(line.split(/[^\w.-]+/));
  const named = calls.find(({ request }) =>
    [request.asked, request.address].some((word) => word !== '' && words.has(word)),
  );
  return readingOf(named ?? calls.find(({ hasSenderMovedOn }) => !hasSenderMovedOn), ask);
}

/** For a program that has failed without a message. */
export function lostRequest({ pod, source, ask }: Failure): Reading | undefined {
  const lost = failedCallsOf(pod, source, ask).find(
    ({ request, hasSenderMovedOn }) => isSilentLoss(request) && !hasSenderMovedOn,
  );
  return readingOf(lost, ask);
}

function readingOf(call: JudgedRequest | undefined, ask: Ask): Reading | undefined {
  if (call === undefined) return undefined;
  const { explanation, fatal, cause } = call;
  // A Service that reports the same lost request counts as one problem with its caller.
  const ofService = fatal.service && ask(fatal.service);
  const behind = ofService !== undefined && isAboutRequest(ofService) ? ofService : explanation.behind;
  return { ...explanation, cause: 'call-fails', behind, ...(cause.type === 'outside-host' && { isAssumed: true }) };
}

export function takenPort(line: string, { pod, container, source }: Failure): Reading | undefined {
  const port = /:(\d{2,5})\b(?![.:]\d)/.exec(line.replace(/\d\d:\d\d:\d\d/g, ''))?.[1];
  if (/bind|listen/i.test(line) && /permission denied/i.test(line) && Number(port) < 1024)
    return networkCauses.privilegedPort({ port });
  if (!/address (?:already )?in use|EADDRINUSE/i.test(line)) return undefined;
  if (pod.spec.hostNetwork === true) return networkCauses.portTakenOnNode({ port, pod });
  const others = lastingContainers(pod).flatMap(({ name }) => (name === container.name ? [] : [name]));
  const { open, loopback = [] } = source.listening(pod) ?? {};
  const isFree = port !== undefined && open !== undefined && ![...open, ...loopback].includes(Number(port));
  return others.length === 0 || isFree ? undefined : networkCauses.portTakenInPod({ port, others });
}
