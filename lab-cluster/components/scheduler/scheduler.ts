// The scheduler: assigns a node to every pod without one, or reports why no node fits. It writes bindings, conditions
// and events, and deletes pods only to make room for more important ones. All its knowledge comes from watches, so it
// can be killed at any moment.
// Models pkg/scheduler/scheduler.go.
import { serveHealth } from '../../api/core/component-status/health-port.ts';
import { releaseOf } from '../../api/shared/releases/process-release.ts';
import { userAgentOf } from '../../api/shared/requests/release.ts';
import type { Transport } from '../client/client.ts';
import { createEventRecorder } from '../client/event-recorder.ts';
import { type Contest, waitForLeadership } from '../client/leader-election.ts';
import { createClient } from '../client/rest-client.ts';
import { createSeriesRecorder, type SeriesRecorder } from '../client/series-recorder.ts';
import type { Sim, Task } from '../../base/sim/sim.ts';
import { SchedulerCache } from './cache.ts';
import { Claims } from './claims.ts';
import { watchCluster, requeue } from './cluster-events.ts';
import { defaultSettings, readConfiguration, type Settings } from './configuration/read-configuration.ts';
import { DeviceCache } from './devices/device-cache.ts';
import { defaultProfile } from './profile.ts';
import { SchedulingQueue } from './queue.ts';
import { scheduleNext } from './schedule-one.ts';
import type { SchedulerState } from './scheduler-state.ts';
import { Siblings } from './siblings.ts';
import { TemplateMemos } from './template-memo.ts';
import { configurationRejected } from './decisions.ts';

export interface SchedulerOptions {
  readonly transport: Transport;
  /**
   * Finds the text of its KubeSchedulerConfiguration, which is read when the scheduler starts. Without one, the
   * scheduler has one profile, for `default-scheduler`. It ignores pods whose schedulerName has no profile.
   */
  readonly configuration?: () => Task<string | undefined>;
  /** The default is `none`. */
  readonly contest?: Contest;
  /** The limit of requests per second, without events. */
  readonly qps?: number;
  readonly burst?: number;
}

const LEASE = 'kube-scheduler';
const DEFAULT_NAME = defaultProfile.schedulerName;
const QPS = 50;
const BURST = 100;
/**
 * The duration of a decision in microseconds. In recordings of a real cluster, pods are bound 8 to 16 ms after their
 * creation.
 */
const CYCLE_US = 3_000;

/** The supervisor starts a scheduler again after this time if it could not read its configuration. */
const RESTART_US = 10_000_000;

export function startScheduler(sim: Sim, options: SchedulerOptions): void {
  const { configuration } = options;
  if (configuration === undefined) return run(sim, options, defaultSettings);
  sim.spawn(
    (function* (): Task<void> {
      const text = yield* configuration();
      const settings = text === undefined ? defaultSettings : readConfiguration(text, releaseOf(sim));
      if (typeof settings !== 'string') return run(sim, options, settings);
      const start = sim.trace.start('life', sim.startedBy, { verb: 'start', object: sim.name });
      sim.trace.end(start, { ...configurationRejected(settings), code: 1 });
      sim.clock.after(RESTART_US, true, () => sim.exit(start, 'restart'));
    })(),
  );
}

function run(sim: Sim, options: SchedulerOptions, settings: Settings): void {
  const profiles = new Map(settings.profiles.map((profile) => [profile.schedulerName, profile]));
  const user = { name: 'system:kube-scheduler', groups: ['system:authenticated'] };
  const identity = {
    name: 'kube-scheduler',
    user,
    userAgent: userAgentOf(releaseOf(sim), 'kube-scheduler', 'scheduler'),
    qps: options.qps ?? QPS,
    burst: options.burst ?? BURST,
  };
  serveHealth(sim, 'kube-scheduler');
  const client = createClient(sim, options.transport, identity);
  const eventClient = createClient(sim, options.transport, identity);
  const recorders = new Map<string, SeriesRecorder>();
  for (const name of profiles.keys()) recorders.set(name, createSeriesRecorder(sim, eventClient, name));
  let synced = false;
  let working = false;
  const work = (): void => {
    if (working || !synced) return;
    working = true;
    sim.clock.after(CYCLE_US, false, () => {
      working = false;
      if (scheduleNext(state)) work();
    });
  };
  const cache = new SchedulerCache();
  const state: SchedulerState = {
    sim,
    client,
    cache,
    queue: new SchedulingQueue(sim, work, settings.backOff),
    siblings: new Siblings(sim, client),
    claims: new Claims(sim, client, cache.volumeUse, (ctx) => state.queue.change('claim-changed', ctx)),
    devices: new DeviceCache(sim, client, {
      changed: (ctx) => state.queue.change('devices-changed', ctx),
      podReady: (key, ctx) => requeue(state, key, ctx),
    }),
    memos: new TemplateMemos(cache.placed),
    profileOf: ({ spec }) => profiles.get(spec.schedulerName ?? DEFAULT_NAME),
    recorderOf: ({ spec }) => recorders.get(spec.schedulerName ?? DEFAULT_NAME) as SeriesRecorder,
    namespaces: new Map(),
    budgets: [],
    known: () => undefined,
    nextStart: 0,
  };
  if (releaseOf(sim).has('VolumeLimitScaling'))
    state.claims.watchDrivers(sim, client, (ctx) => state.queue.change('claim-changed', ctx));
  const watched = watchCluster(state);
  sim.spawn(
    (function* (): Task<void> {
      yield* watched();
      yield* state.siblings.waitForSync();
      yield* state.claims.waitForSync();
      yield* state.devices.waitForSync();
      // A scheduler that stands by also knows the cluster, so that it can continue at once.
      const election = {
        name: LEASE,
        client,
        recorder: createEventRecorder(sim, client, { component: DEFAULT_NAME }),
        releases: true,
      };
      yield* waitForLeadership(sim, { ...election, contest: options.contest ?? 'none' });
      synced = true;
      state.queue.records.workingUs = sim.clock.nowUs;
      if (state.queue.size > 0) work();
    })(),
  );
}
