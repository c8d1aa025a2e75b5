// /var/log/pods, /var/log/containers and /var/log/syslog. Their content is computed when a process reads it.
// Simplified: they are read-only and have no size, and an open file does not grow.
import type { Machine } from '../../base/sim/machine.ts';
import type { Now } from '../../base/sim/sim.ts';
import { toBytes } from '../../unix/bytes.ts';
import {
  type ComputedFolder,
  type ComputedNode,
  computedFolder,
  ComputedVolume,
} from '../../unix/files/computed-volume.ts';
import type { MountRequest } from '../../unix/system/mount-table.ts';
import { journalEntries, journalLine } from './journal.ts';
import { loggedBetween } from './runtime/container-output.ts';
import { joinLog } from './runtime/log-chunks.ts';
import { type ContainerRecord, containersOf, containerTable } from './runtime/container-table.ts';
import type { CriSandbox } from './runtime/cri.ts';

interface Place {
  readonly machine: Machine;
  readonly clock: Now;
}

/** `root`: where the machine's files are mounted. Empty for a process of the machine itself. */
export function logMounts(sim: Place, root = ''): readonly MountRequest[] {
  const clock = {
    get nowS() {
      return sim.clock.calendar.dateUs(sim.clock.nowUs) / 1e6;
    },
  };
  const syslog = (): string =>
    toBytes(
      journalEntries(sim.machine, () => true)
        .map((entry) => `${journalLine(sim, entry)}\n`)
        .join(''),
    );
  const volume = new ComputedVolume(clock, () =>
    computedFolder({ pods: podFolders(sim), containers: containerLinks(sim), syslog: { type: 'file', read: syslog } }),
  );
  return ['pods', 'containers', 'syslog'].map((subPath) => ({
    path: `${root}/var/log/${subPath}`,
    volume,
    subPath,
    isReadOnly: true,
    source: 'logs',
    type: 'proc',
  }));
}

export function logPathOf(sandbox: CriSandbox, { name, attempt }: ContainerRecord): string {
  return `/var/log/pods/${podFolderOf(sandbox)}/${name}/${attempt}.log`;
}

function podFolderOf({ config }: CriSandbox): string {
  return `${config.namespace}_${config.podName}_${config.podUid}`;
}

function changingFolder(entries: () => readonly (readonly [string, ComputedNode])[]): ComputedFolder {
  return { type: 'folder', names: () => [...new Map(entries()).keys()], find: (name) => new Map(entries()).get(name) };
}

function loggingContainers({ machine }: Place): readonly (readonly [CriSandbox, ContainerRecord])[] {
  const table = containerTable(machine);
  return [...table.sandboxes.values()].flatMap((sandbox) =>
    containersOf(table, sandbox.id).map((container) => [sandbox, container] as const),
  );
}

function podFolders(sim: Place): ComputedFolder {
  const podFolder = (folder: string): ComputedFolder => {
    const ofPod = (): ReturnType<typeof loggingContainers> =>
      loggingContainers(sim).filter(([sandbox]) => podFolderOf(sandbox) === folder);
    const files = (name: string): ComputedFolder =>
      changingFolder(() =>
        ofPod()
          .filter(([, container]) => container.name === name)
          .map(([sandbox, container]) => [
            `${container.attempt}.log`,
            { type: 'file', read: () => logText(sim, sandbox, container) },
          ]),
      );
    return changingFolder(() => ofPod().map(([, { name }]) => [name, files(name)]));
  };
  return changingFolder(() =>
    [...containerTable(sim.machine).sandboxes.values()].map(podFolderOf).map((folder) => [folder, podFolder(folder)]),
  );
}

function containerLinks(sim: Place): ComputedFolder {
  return changingFolder(() =>
    loggingContainers(sim).map(([sandbox, container]) => [
      `${sandbox.config.podName}_${sandbox.config.namespace}_${container.name}-${container.id}.log`,
      { type: 'link', target: () => logPathOf(sandbox, container) },
    ]),
  );
}

/**
 * In the format of CRI. Simplified: a log does not remember the stream of a line. Kubernetes' components write only to
 * stderr.
 */
function logText(
  { machine, clock: { calendar, nowUs } }: Place,
  { config }: CriSandbox,
  container: ContainerRecord,
): string {
  const stream = container.definition.component === undefined ? 'stdout' : 'stderr';
  const lines = loggedBetween(containerTable(machine), container, { name: config.podName, calendar }, 0, nowUs);
  const entries = lines.map(({ atUs, text }) => {
    const start = `${calendar.microTimestamp(atUs)} ${stream}`;
    const end = text.lastIndexOf('\n') + 1;
    const partial = end < text.length ? `${start} P ${text.slice(end)}\n` : '';
    return joinLog([{ atUs, text: text.slice(0, end) }], () => `${start} F `) + partial;
  });
  return toBytes(entries.join(''));
}
