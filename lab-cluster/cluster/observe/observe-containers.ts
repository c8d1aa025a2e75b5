// Reads what the containers of a pod do on their machine: what they print, where they listen, and whether a placeholder
// runs.
import type { ContainerStatus, Pod } from '../../api/core/pod/types.ts';
import type { StartProblem } from '../../components/node/images/conditions/condition-types.ts';
import { loggedBetween } from '../../components/node/runtime/container-output.ts';
import { lastLinesOf } from '../../components/node/runtime/log-chunks.ts';
import { type ContainerRecord, containerTable, doingAt } from '../../components/node/runtime/container-table.ts';
import { portsForServices } from '../../components/node/runtime/service-targets.ts';
import { rulesFor } from '../../components/operators/operator-definition.ts';
import type { Kernel } from '../../base/sim/kernel.ts';
import type { Machine } from '../../base/sim/machine.ts';
import type { Micros } from '../../base/sim/sim.ts';
import { listeningSocketsAt } from '../../unix/sockets/machine-sockets.ts';
import type { OpenPorts, RunningContainer } from '../../explain/judge/question.ts';
import { isNoteOnOption } from '../../base/text/commands/ignored-note.ts';
import { toText } from '../../unix/bytes.ts';
import type { PlaceholderPorts, Unsimulated } from '../../unix/unsimulated.ts';
import { findInPod } from '../../components/node/pod-records.ts';
import type { RunRecord } from '../../components/node/runtime/run-types.ts';

const MAX_READ_LINES = 2_000;
/** An error is often followed by a usage text or a stack trace. */
const LAST_LINES = 30;
/** Older lines of a running program are no news. */
const RECENT_US = 600_000_000;
/** A process that has no port yet may still be starting. */
const STARTING_US = 60_000_000;

interface Located {
  readonly machine: Machine;
  readonly record: ContainerRecord;
}

/** Of the container that ended last, else of the one that runs. */
export function lastWords(kernel: Kernel, pod: Pod, name: string, untilUs: Micros): readonly string[] {
  const { state, lastState, containerID } = statusesOf(pod).find((status) => status.name === name) ?? {};
  const id = (state?.terminated ?? lastState?.terminated)?.containerID ?? containerID;
  const found = locate(kernel, pod, id);
  const log = found && containerTable(found.machine).logs.get(found.record.id);
  const lines =
    found === undefined
      ? keptLines(kernel, pod, id)
      : printed(kernel, pod, found, log?.tailFromUs(untilUs) ?? -1, untilUs);
  return lines.filter((line) => !isNoteOnOption(line)).slice(-LAST_LINES);
}

function keptLines(kernel: Kernel, pod: Pod, containerId: string | undefined): readonly string[] {
  const run = runOf(kernel, pod, containerId);
  return (run?.lastLines ?? []).map((line) => toText(line).trim()).filter((line) => line !== '');
}

/** The newest run of each container. */
export function containersOf(kernel: Kernel, pod: Pod, untilUs: Micros): readonly RunningContainer[] {
  return statusesOf(pod).flatMap(({ name, containerID, lastState }) => {
    const found = locate(kernel, pod, containerID);
    if (found === undefined) return untilUs < kernel.nowUs ? removedContainer(runOf(kernel, pod, containerID)) : [];
    const { isProcess, state } = found.record;
    // A restarted container may not have come as far yet.
    const runs = [found, locate(kernel, pod, lastState?.terminated?.containerID)];
    const facts = runs.flatMap(
      (run) => (run && containerTable(run.machine).logs.get(run.record.id)?.unsimulated) ?? [],
    );
    const limits = facts.flatMap((fact) => (fact.type === 'feature' ? [toText(fact.text)] : []));
    const isPlaceholder = runsPlaceholder(found.record, facts);
    const recent = isProcess && state === 'running' ? printed(kernel, pod, found, untilUs - RECENT_US, untilUs) : [];
    const placeholderPorts = placeholderPortsOf(found, facts);
    return [{ name, isPlaceholder, placeholderPorts, limits, recentLines: recent, env: variablesOf(found.record) }];
  });
}

function placeholderPortsOf({ machine, record }: Located, facts: readonly Unsimulated[]): PlaceholderPorts | undefined {
  const started = record.isProcess ? facts : record.gaps;
  const [listens] = started.flatMap((fact) => (fact.type === 'placeholder' ? (fact.listens ?? []) : []));
  return listens && { ...listens, ports: [...listens.ports, ...portsForServices(machine, record)] };
}

/** Its log has gone with it. */
function removedContainer(run: RunRecord | undefined): readonly RunningContainer[] {
  if (run === undefined) return [];
  const { name, container, unsimulated = [] } = run;
  const limits = unsimulated.flatMap((fact) => (fact.type === 'feature' ? [toText(fact.text)] : []));
  return [
    {
      name,
      isPlaceholder: runsPlaceholder(container, unsimulated),
      limits,
      recentLines: [],
      env: variablesOf(container),
    },
  ];
}

/** Each Service of the namespace adds several variables, and an answer reads only a few. So no map is built. */
function variablesOf({ config }: Pick<ContainerRecord, 'config'>): RunningContainer['env'] {
  return { get: (name) => config.env.findLast((variable) => variable.name === name)?.value };
}

function runOf(kernel: Kernel, { metadata }: Pod, containerId: string | undefined): RunRecord | undefined {
  return findInPod(kernel, metadata.uid, 'run', ({ container }) => containerId?.endsWith(`//${container.id}`) === true);
}

export function runsPlaceholder(
  { definition, argv, program, isProcess }: ContainerRecord,
  facts: readonly Unsimulated[],
): boolean {
  if (definition.operator !== undefined) return rulesFor(definition.operator, argv).length === 0;
  // Beside a described program, only probes and hooks run processes.
  return isProcess ? facts.some(({ type }) => type === 'placeholder') : program.isPlaceholder === true;
}

/** What the start conditions of its image say about the newest run of a container. */
export function startProblemOf(kernel: Kernel, pod: Pod, name: string): StartProblem | undefined {
  const { containerID, lastState } = statusesOf(pod).find((status) => status.name === name) ?? {};
  const id = containerID ?? lastState?.terminated?.containerID;
  const { problem, met } = (locate(kernel, pod, id)?.record ?? runOf(kernel, pod, id)?.container)?.start ?? {};
  const isAboutData = met !== undefined && (met.when.dataHas.length > 0 || met.when.data === 'locked');
  const path = met?.found['path'] ?? (isAboutData ? met.found['data'] : undefined);
  const dataVersion = met?.found['dataVersion'];
  return problem && { ...problem, path, unset: met?.when.unset, memoryBelow: met?.when.memoryBelow, dataVersion };
}

/** Undefined if no container of the pod runs, or it has the network of its node. */
export function openPortsOf(kernel: Kernel, pod: Pod): OpenPorts | undefined {
  const running = statusesOf(pod).flatMap(({ containerID }) => {
    const found = locate(kernel, pod, containerID);
    return found !== undefined && doingAt(found.record, kernel.nowUs) !== undefined ? [found] : [];
  });
  const [first] = running;
  if (first === undefined || pod.spec.hostNetwork === true) return undefined;
  const sockets = listeningSocketsAt(first.machine, pod.status.podIP ?? '').map(({ local }) => local.split(':'));
  const at = (address: string): readonly number[] =>
    sockets.flatMap(([own, port]) => (own === address ? [Number(port)] : []));
  const loopback = [...at('127.0.0.1'), ...running.flatMap(({ record }) => record.program.loopbackPorts ?? [])];
  const computed = running.flatMap(({ machine, record }) => [
    ...record.program.ports,
    ...portsForServices(machine, record),
  ]);
  const open = [...new Set([...at('0.0.0.0'), ...computed])];
  const isStarting = running.some(({ record }) =>
    record.isProcess
      ? kernel.nowUs - record.startedAtUs < STARTING_US && sockets.length < running.length
      : doingAt(record, kernel.nowUs)?.doing === 'starting',
  );
  return { open: open.filter((port) => !loopback.includes(port)), loopback, isStarting };
}

/** As `openPortsOf`, from the records of the runs. Undefined if they no longer tell. */
export function pastPortsOf(kernel: Kernel, pod: Pod, timeUs: Micros): OpenPorts | undefined {
  const running = statusesOf(pod).filter(({ state }) => state?.running);
  const runs = running.flatMap(({ containerID }) => runOf(kernel, pod, containerID) ?? []);
  const isForgotten = runs.length < running.length || runs.some(({ socketsSinceUs = 0 }) => socketsSinceUs > timeUs);
  if (runs.length === 0 || isForgotten || pod.spec.hostNetwork === true) return undefined;
  const sockets = runs
    .flatMap((run) => run.sockets ?? [])
    .filter(({ protocol, fromUs, untilUs = Infinity }) => protocol === 'TCP' && fromUs <= timeUs && timeUs < untilUs);
  const listeners = [...sockets, ...runs.map(({ container }) => container.program)];
  const loopback = listeners.flatMap(({ loopbackPorts }) => loopbackPorts ?? []);
  const machine = kernel.machines.find(({ name }) => name === pod.spec.nodeName);
  // Simplified: a placeholder of the past gets the ports of the present Services.
  const ofServices = runs.flatMap(({ container }) =>
    machine ? portsForServices(machine, { ...container, podUid: pod.metadata.uid }) : [],
  );
  const open = [...new Set([...listeners.flatMap(({ ports }) => ports), ...ofServices])].filter(
    (port) => !loopback.includes(port),
  );
  const isStarting = runs.some(({ container, atUs }) =>
    container.isProcess
      ? timeUs - atUs < STARTING_US && sockets.length < runs.length
      : doingAt({ ...container, state: 'running', startedAtUs: atUs }, timeUs)?.doing === 'starting',
  );
  return { open, loopback, isStarting };
}

export function statusesOf({ status }: Pod): readonly ContainerStatus[] {
  return [...(status.containerStatuses ?? []), ...(status.initContainerStatuses ?? [])];
}

export function locate(kernel: Kernel, { spec }: Pod, containerId: string | undefined): Located | undefined {
  const machine = kernel.machines.find(({ name }) => name === spec.nodeName);
  const record = machine && containerTable(machine).containers.get(containerId?.replace(/^[\w-]+:\/\//, '') ?? '');
  return machine && record && { machine, record };
}

function printed(
  { calendar }: Kernel,
  pod: Pod,
  { machine, record }: Located,
  fromUs: Micros,
  untilUs: Micros,
): readonly string[] {
  const lines = loggedBetween(containerTable(machine), record, { name: pod.metadata.name, calendar }, fromUs, untilUs);
  return lastLinesOf(lines, MAX_READ_LINES).flatMap(({ text }) => (text.trim() === '' ? [] : [text.trim()]));
}
