// Sets the clock of a machine wrong. Timers and timeouts are not affected, because programs measure them with a
// monotonic clock.
import type { Lease } from '../../../api/coordination/lease/kind.ts';
import { backendsOf } from '../../../components/network/api-load-balancer.ts';
import { dateOf } from '../../../base/sim/calendar.ts';
import type { ProcessState } from '../../../base/sim/kernel.ts';
import type { Machine } from '../../../base/sim/machine.ts';
import { listed } from '../../../base/text/phrases.ts';
import {
  connectsAfter,
  failedHandshake,
  hinder,
  observeRejections,
  rejectedClient,
  type Validity,
  WITH_CERTIFICATE,
  x509Error,
} from '../certificates.ts';
import { defineFault, type Observation, type Parameter, type Prediction, type Window, type World } from '../fault.ts';
import { consequences, leaderOf } from '../forecast/consequences.ts';
import { duration, millisOf } from '../parameters.ts';
import { instancesOf, machineNamed, machineNames, namesOf, processesOn, processNamed, programOf } from '../targets.ts';

/**
 * kubeadm dates certificates 5 minutes back. Simplified: they are renewed all the time, so they always have a year
 * left.
 */
const BACKDATED_US = 300_000_000;
const YEAR_US = 365 * 86_400_000_000;

const BY: Parameter = {
  ...duration('by', 'ahead, or behind if negative', ['1s', '3650d'], ['10m', '-2m', '2h', '-1d', '400d']),
  rule: {
    words: 'a duration from 1s to 3650d, such as 10m or -2h',
    holds: (text) => Math.abs(millisOf(text)) >= 1000 && Math.abs(millisOf(text)) <= millisOf('3650d'),
  },
};

export const shiftClock = defineFault({
  name: 'shift-clock',
  title: 'Shift a clock',
  summary: 'Sets the clock on a node forward or back.',
  target: 'machine',
  targets: machineNames,
  parameters: [BY],
  plan(world, name, { by = '' }) {
    const { kernel } = world;
    const machine = machineNamed(world, name);
    const seconds = Math.trunc(millisOf(by) / 1000);
    const amount = `${by.replace(/^[+-]/, '')} ${seconds > 0 ? 'ahead' : 'behind'}`;
    return {
      title: `the clock on ${name} is ${amount}`,
      badge: 'wrong clock',
      repair: `Reset the clock on ${name}`,
      action: ['shift the clock of', `nodes/${name}`],
      reverse: ['correct the clock of', `nodes/${name}`],
      machines: [name],
      forecast: () => [...timestamps(world, machine, seconds, amount), ...certificates(world, machine, seconds)],
      begin() {
        const sinceUs = kernel.nowUs;
        kernel.shiftClock(machine, seconds);
        const reverse = hinder(world, ({ from, server, hasCertificate }) => {
          const error = x509Error(world, machine, validity(world));
          if (error === undefined) return undefined;
          if (processNamed(world, from)?.machine === machine && connectsAfter(world, from, server.name, sinceUs))
            return failedHandshake(error);
          return server.machine === machine && hasCertificate && WITH_CERTIFICATE.includes(programOf(from))
            ? rejectedClient(error)
            : undefined;
        });
        return () => {
          kernel.shiftClock(machine, 0);
          reverse();
        };
      },
      observe: (window) => [...observeLeases(world, machine, window), ...observeRejections(world, window)],
    };
  },
});

function validity({ kernel: { calendar, nowUs } }: World): Validity {
  return { fromUs: calendar.dateUs(0) - BACKDATED_US, untilUs: calendar.dateUs(nowUs) + YEAR_US };
}

function timestamps(world: World, machine: Machine, seconds: number, amount: string): readonly Prediction[] {
  const has = (program: string): boolean =>
    processesOn(world, machine).some(({ name, up }) => up && programOf(name) === program);
  const runsControllers = leaderOf(world, 'kube-controller-manager')?.machine === machine;
  const cronJobs = world.store.listAt('cronjobs').map(({ metadata }) => metadata.name);
  const schedule =
    seconds > 0
      ? 'A run that appears to have been missed starts at the next sync'
      : 'No run starts until the clock passes the time of the last run';
  const all: readonly (Prediction | false)[] = [
    { text: `Every timestamp that ${machine.name} writes is ${amount}. Its timers and timeouts run as before.` },
    has('kubelet') && {
      text: `Its Lease, events and logs show the wrong time. That alone does not make the node NotReady: the controller measures with its own clock.`,
      ...(isValid(world, seconds) || !has('kube-apiserver') ? { sign: 'wrongTime' } : {}),
    },
    has('kube-apiserver') && {
      text: `New objects get a wrong creationTimestamp. The API server checks the expiry of tokens by this clock${
        seconds > 0 ? ', so they expire early' : ', so new ones seem to come from the future'
      }.`,
    },
    runsControllers && {
      text: 'The leaders keep their Leases, because candidates do not compare timestamps.',
      ...(isValid(world, seconds) ? { sign: 'wrongTime' } : {}),
    },
    runsControllers &&
      cronJobs.length > 0 && {
        text: `CronJobs follow this clock (${listed(cronJobs)}). ${schedule}.`,
        concerns: ['schedules'],
      },
  ];
  return all.filter((prediction) => prediction !== false);
}

function isValid(world: World, seconds: number): boolean {
  const { fromUs, untilUs } = validity(world);
  const dateUs = world.kernel.calendar.dateUs(world.kernel.nowUs) + seconds * 1_000_000;
  return dateUs >= fromUs && dateUs <= untilUs;
}

function certificates(world: World, machine: Machine, seconds: number): readonly Prediction[] {
  if (isValid(world, seconds)) return [];
  const state = `By this clock, the cluster's certificates ${seconds > 0 ? 'have expired' : 'are not valid yet'}`;
  const servers = instancesOf(world, 'kube-apiserver');
  if (!servers.some((server) => server.machine === machine))
    return [
      {
        text: `${state}. Open connections keep working, but a process that restarts there cannot connect to the API server.`,
      },
    ];
  const text = `${state}. Its API server answers kubectl, the kubelets, the scheduler and the controller manager with 401.`;
  const clients = WITH_CERTIFICATE.flatMap((program) => instancesOf(world, program));
  const { loadBalancer } = world.machines;
  // Behind a load balancer, a component keeps its connection to one server, whose health checks still succeed.
  const own =
    loadBalancer && backendsOf(loadBalancer).find(({ process }) => process.endsWith(`/${machine.name}`))?.clients;
  const isLocal = (client: ProcessState): boolean => client.machine === machine && programOf(client.name) !== 'kubelet';
  const locksOut = namesOf(clients.filter((client) => own === undefined || own.has(client.name) || isLocal(client)));
  return [
    { text, sign: 'certificateRejected', concerns: [`static-pod/kube-apiserver-${machine.name}`] },
    ...consequences(world, { locksOut }),
  ];
}

/** The first Lease that the machine renewed with a wrong time. */
function observeLeases(
  { store, kernel }: World,
  { name }: Machine,
  { beganUs, endedUs }: Window,
): readonly Observation[] {
  const since = store.revisionAt(beganUs);
  const times = new Map(store.revisions(since).map(({ revision, timeUs }) => [revision, timeUs]));
  for (const { plural, next, revision } of store.changesSince(since)) {
    const { holderIdentity = '', renewTime } = plural === 'leases' ? ((next as Lease | undefined)?.spec ?? {}) : {};
    const atUs = times.get(revision) ?? beganUs;
    if (holderIdentity.split('_')[0] !== name || renewTime === undefined || atUs > endedUs) continue;
    if (Math.abs(dateOf(renewTime) - kernel.calendar.dateUs(atUs)) < 900_000) continue;
    const text = `the Lease ${next?.metadata.name} got the time ${renewTime.slice(0, 19)}Z at ${kernel.calendar.timestamp(atUs)}`;
    return [{ sign: 'wrongTime', atUs, names: [name], text }];
  }
  return [];
}
