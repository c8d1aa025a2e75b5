// The processes of a machine besides those of one login: its services, and what runs in its containers.
// Simplified: the kernel has no threads, and a container's later processes get their numbers when a user first looks at
// them.
import type { Machine } from '../../../base/sim/machine.ts';
import type { Context, Task } from '../../../base/sim/sim.ts';
import { toBytes } from '../../../unix/bytes.ts';
import { filesOf } from '../../../unix/files/volume-files.ts';
import type { Signal } from '../../../unix/program.ts';
import type { OutsideProcess } from '../../../unix/system/container-system.ts';
import { hostFiles } from '../pod-volumes.ts';
import { systemsOf } from '../runtime/container-systems.ts';
import { type ContainerRecord, containersOf, containerTable } from '../runtime/container-table.ts';
import { type CriRequest, runtimeAddress } from '../runtime/cri.ts';
import { runtimeOf } from '../runtime/products/registry.ts';
import { serverMemoryBytes } from '../runtime/server-memory.ts';
import { type Systemd, systemdOf } from '../systemd/manager.ts';
import { SYSTEM_SERVICES } from '../systemd/system-services.ts';
import { pidOf } from './pids.ts';
import { PAUSE_BYTES, PAUSE_SETTINGS, seenFromOutside } from '../runtime/isolation/outside-view.ts';
import { memoryRoom } from '../runtime/program-faults.ts';

type Described = Pick<OutsideProcess, 'pid' | 'parentPid' | 'argv' | 'startedAtUs'> & Partial<OutsideProcess>;

const MIB = 1024 * 1024;
const PAUSE_USER = 65_535;
const STOP_MS = 30_000;

/** `ctx` is the cause of the signals that they get. */
export function machineProcesses(machine: Machine, ctx: Context): readonly OutsideProcess[] {
  const systemd = systemdOf(machine);
  if (systemd === undefined) return [];
  const files = filesOf(hostFiles(machine), { nowS: 0 });
  const usual = {
    uid: 0,
    gid: 0,
    groups: [],
    state: 'sleeping',
    cpuUs: 0,
    memoryBytes: 8 * MIB,
    folder: '/',
    umask: 0o022,
  } as const;
  return [...serviceProcesses(systemd, ctx), ...podProcesses(systemd, ctx)].map((described) => {
    const [programPath = ''] = described.argv;
    const own = { group: described.pid, programPath, command: programPath.replace(/^.*\//, '') };
    return {
      ...usual,
      ...own,
      files,
      environment: new Map(),
      descriptors: new Map(),
      system: undefined,
      send: () => false,
      ...described,
    };
  });
}

function serviceProcesses(systemd: Systemd, ctx: Context): readonly Described[] {
  const fixed = [...SYSTEM_SERVICES.values()].flatMap(({ pid, command }) =>
    pid === undefined ? [] : [{ pid, parentPid: 1, argv: command.split(' '), startedAtUs: systemd.bootUs }],
  );
  const started = systemd.services().flatMap((service): Described[] => {
    const { main, sinceUs = 0, daemon } = service;
    if (main === undefined || main.end !== undefined) return [];
    const send = (signal: Signal): boolean => {
      if (signal === 'TERM' || signal === 'KILL') service.end({ signal }, ctx);
      return signal === 'TERM' || signal === 'KILL';
    };
    const memoryBytes = (daemon === undefined ? 2 : 64) * MIB;
    return [{ pid: main.pid, parentPid: 1, argv: main.argv.map(toBytes), startedAtUs: sinceUs, memoryBytes, send }];
  });
  return [
    { pid: 1, parentPid: 0, argv: ['/sbin/init'], command: 'systemd', startedAtUs: systemd.bootUs },
    ...fixed,
    ...started,
  ];
}

function podProcesses(systemd: Systemd, ctx: Context): readonly Described[] {
  const { machine } = systemd.sim;
  const table = containerTable(machine);
  const { name, socket } = runtimeOf(machine);
  const inside = (...facts: Parameters<typeof seenFromOutside>): Pick<Described, 'container'> => ({
    container: () => seenFromOutside(...facts),
  });
  return [...table.sandboxes.values()].flatMap((sandbox) => {
    const { id, state, createdAtUs: startedAtUs } = sandbox;
    if (state !== 'ready') return [];
    const parentPid = pidOf(machine, `shim ${id}`);
    const address = name === 'docker' ? '/run/containerd/containerd.sock' : socket;
    const shim = `/usr/bin/containerd-shim-runc-v2 -namespace ${name === 'docker' ? 'moby' : 'k8s.io'} -id ${id} -address ${address}`;
    return [
      {
        pid: parentPid,
        parentPid: 1,
        argv: (name === 'cri-o' ? `/usr/bin/conmon -c ${id}` : shim).split(' '),
        startedAtUs,
      },
      {
        pid: pidOf(machine, id),
        parentPid,
        argv: ['/pause'],
        startedAtUs,
        uid: PAUSE_USER,
        gid: PAUSE_USER,
        memoryBytes: PAUSE_BYTES,
        ...inside(machine, sandbox, id, PAUSE_SETTINGS, PAUSE_BYTES),
      },
      ...containersOf(table, id).flatMap((container) => {
        if (container.state !== 'running') return [];
        const place = inside(
          machine,
          sandbox,
          container.id,
          container.config,
          memoryRoom(machine, container).usedBytes,
        );
        return containerProcesses(systemd, container, parentPid, ctx).map((process) => ({ ...process, ...place }));
      }),
    ];
  });
}

function containerProcesses(
  { sim }: Systemd,
  container: ContainerRecord,
  shimPid: number,
  ctx: Context,
): readonly Described[] {
  const { machine } = sim;
  const { id, definition, config, startedAtUs } = container;
  const first = pidOf(machine, id);
  const system = systemsOf(machine).get(id);
  const hasNodePids = system?.options.nodeProcesses !== undefined;
  if (system !== undefined && (container.isProcess || hasNodePids)) {
    const own = system.pids.all.filter((process) => process.system === system);
    const outerPid = (pid: number): number =>
      hasNodePids ? pid : pid === own[0]?.pid ? first : pidOf(machine, `${id} ${pid}`);
    return own.map((process) => {
      const { pid, parentPid, argv, title, uid, gid, state, cpuUs, memoryBytes, environment, files } = process;
      const send = (signal: Signal): boolean => {
        process.signal(signal, true);
        return true;
      };
      const numbers = { pid: outerPid(pid), parentPid: parentPid === 0 ? shimPid : outerPid(parentPid) };
      return {
        ...numbers,
        argv,
        title,
        uid,
        gid,
        state,
        cpuUs,
        memoryBytes,
        environment,
        files,
        startedAtUs: process.startedAtUs,
        send,
      };
    });
  }
  // The program is described, not run, so the runtime ends it.
  function* stop(timeoutMs: number): Task<void> {
    yield* sim.net.call(
      runtimeAddress(machine.name),
      { op: 'StopContainer', containerId: id, timeoutMs } satisfies CriRequest,
      ctx,
    );
  }
  const send = (signal: Signal): boolean => {
    if (signal === 'TERM' || signal === 'KILL') sim.spawn(stop(signal === 'KILL' ? 0 : STOP_MS));
    return signal === 'TERM' || signal === 'KILL';
  };
  const uid = config.user?.uid ?? definition.user?.uid ?? config.assumedUid ?? 0;
  const environment = new Map(config.env.map(({ name, value }) => [toBytes(name), toBytes(value)]));
  const common = { argv: container.argv.map(toBytes), startedAtUs, uid, environment };
  const [title, ...workers] = definition.processes;
  return [
    { ...common, title, pid: first, parentPid: shimPid, memoryBytes: serverMemoryBytes(container), send },
    ...workers.map((worker, at) => ({
      ...common,
      title: worker,
      pid: pidOf(machine, `${id} ${at}`),
      parentPid: first,
    })),
  ];
}
