// What the faults of etcd share: they stop members so that these stay down, and read what the members did.
import { journalOf } from '../../components/etcd/server-log.ts';
import { memberName } from '../wiring/machines.ts';
import { viewEtcd } from '../observe/observe-etcd.ts';
import { noticeStaticPods } from '../../components/node/kubelet/static-pod-sources.ts';
import { hasHostFiles, hostFiles, STATIC_POD_PATH } from '../../components/node/pod-volumes.ts';
import type { Machine } from '../../base/sim/machine.ts';
import type { Context } from '../../base/sim/sim.ts';
import { filesOf } from '../../unix/files/volume-files.ts';
import { listed } from '../../base/text/phrases.ts';
import type { Observation, Plan, Window, World } from './fault.ts';
import { consequences } from './forecast/consequences.ts';
import { processNamed } from './targets.ts';

const MANIFEST = `${STATIC_POD_PATH}/etcd.yaml`;
const PARKED = '/etc/kubernetes/stopped-etcd.yaml';

export function memberNames(world: World): readonly string[] {
  return viewEtcd(world).members.flatMap(({ name, machine }) => (machine === '' ? [] : [name]));
}

export function machineOfMember({ machines }: World, member: string): Machine | undefined {
  return machines.etcd.find((machine) => memberName(machine) === member);
}

/** Returns a sentence if a member does not run. */
export function stopPlan(world: World, names: readonly string[]): Plan | string {
  const { kernel } = world;
  const down = names.find((name) => !kernel.isRunning(name) && parkedOn(world, name) === undefined);
  if (down !== undefined) return `${down} is already stopped`;
  const all = listed(names);
  const beganUs = kernel.nowUs;
  const hasStaticPods = names.some((name) => processNamed(world, name)?.isSupervised);
  const how = hasStaticPods
    ? `The manifest of the static pod moves to ${PARKED}, so that the kubelet does not restart ${all}.`
    : '';
  return {
    title: `${all} ${names.length === 1 ? 'is' : 'are'} stopped`,
    badge: 'stopped',
    repair: `Start ${all}`,
    action: ['stop', all],
    reverse: ['start', all],
    processes: names,
    variant: all,
    memory: names,
    forecast: () => [
      { text: `The data of ${all} stays on disk. ${how}`.trim() },
      ...consequences(world, { stops: names }),
    ],
    begin(ctx) {
      const starts = names.map((name) => stop(world, name, ctx));
      return (end) => starts.forEach((start) => start(end));
    },
    endedUs() {
      const members = memberNames(world);
      const starts = names.map(
        (name) => (members.includes(name) ? processNamed(world, name)?.startedUs : kernel.nowUs) ?? -1,
      );
      return starts.every((startUs) => startUs >= beganUs) ? Math.max(...starts) : undefined;
    },
  };
}

/**
 * The machine of a member that was stopped when its cluster was saved. The fault begins again, so that it has its
 * reverse.
 */
function parkedOn(world: World, name: string): Machine | undefined {
  const machine = processNamed(world, name) === undefined ? machineOfMember(world, name) : undefined;
  return machine !== undefined && filesOf(hostFiles(machine), { nowS: 0 }).readFile(PARKED).ok ? machine : undefined;
}

/** Returns the reverse. An administrator stops a static pod by moving its manifest. */
function stop(world: World, name: string, ctx: Context): (ctx: Context) => void {
  const { switches } = world;
  const process = processNamed(world, name);
  const node = process?.isSupervised === true ? process.machine : parkedOn(world, name);
  const move = (from: string, to: string, cause: Context): void => {
    if (node === undefined) return;
    filesOf(hostFiles(node), { nowS: 0 }).rename(from, to);
    noticeStaticPods(node, cause);
  };
  move(MANIFEST, PARKED, ctx);
  switches.changeProcess('SIGKILL', name, ctx);
  return (end) =>
    node !== undefined ? move(PARKED, MANIFEST, end) : void switches.changeProcess('restart', name, end);
}

/**
 * A saved cluster has the files of its machines but no faults. So nothing else would start a member that a fault has
 * stopped.
 */
export function putManifestsBack({ machines }: World): void {
  for (const machine of machines.etcd)
    if (hasHostFiles(machine)) filesOf(hostFiles(machine), { nowS: 0 }).rename(PARKED, MANIFEST);
}

/** The elections that a member won, and the leaders that stepped down while they ran. */
export function observeElections(world: World, { beganUs, untilUs }: Window): readonly Observation[] {
  const { etcd } = world.machines;
  return (etcd.length === 1 ? [] : etcd).flatMap((machine) => {
    const name = memberName(machine);
    const startedUs = processNamed(world, name)?.startedUs ?? untilUs;
    return (journalOf(machine)?.roles ?? []).flatMap(({ role, atUs, term }, index, roles): readonly Observation[] => {
      if (atUs < beganUs || atUs > untilUs) return [];
      if (role === 'leader')
        return [
          { sign: 'etcdLeaderChanged', atUs, names: [name], text: `${name} became the leader of etcd in term ${term}` },
        ];
      const before = roles[index - 1];
      return before?.role === 'leader' && before.atUs > startedUs
        ? [{ sign: 'logged', atUs, names: [], text: `${name} stepped down as the leader` }]
        : [];
    });
  });
}

/** The first line of a member's log in the window that contains `words`. */
export function observeLog(
  { kernel }: World,
  machine: Machine,
  words: string,
  { beganUs, untilUs }: Window,
): readonly Observation[] {
  const name = memberName(machine);
  for (const line of journalOf(machine)?.lines.filter((each) => each.includes(words)) ?? []) {
    const { ts, msg, error } = JSON.parse(line) as { ts: string; msg: string; error?: string };
    const atUs = kernel.calendarOf(machine).instantOf(ts);
    if (atUs < beganUs || atUs > untilUs) continue;
    return [
      {
        sign: 'logged',
        atUs,
        names: [name],
        text: `${name} logged "${msg}${error === undefined ? '' : `: ${error}`}"`,
      },
    ];
  }
  return [];
}
