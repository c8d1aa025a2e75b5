// The run of a try: installs the application, waits for it, reports the progress, and notices when the user's goal is
// met.
import type { KubeObject } from '../../api/shared/object/object.ts';
import { counted } from '../../base/text/phrases.ts';
import type { Cluster } from '../../cluster/cluster-types.ts';
import { isDown } from '../../explain/judge/settled/workload-state.ts';
import type { DeliverOptions, Step } from '../../manifests/project/delivery/step-types.ts';
import type { Release } from '../../manifests/project/release.ts';
import { TrialInstaller } from './install.ts';
import { Run, STEP_SECONDS } from './run.ts';
import { withSubstitutes } from './substitutes.ts';
import { storeKeyOf, untilFilesArrive, untilSettled, untilStarted, type Watched, workloadsOf } from './waiting.ts';

export interface RunOptions {
  /** The run goes on when the result has resolved. */
  readonly progress: (text: string) => Promise<unknown> | undefined;
  readonly until?: Goal | undefined;
}

export interface Goal {
  readonly text: string;
  readonly limitUs?: number;
  isMet(cluster: Cluster): boolean;
}

interface WaitOptions {
  /** Default: those that it has installed. */
  readonly objects?: readonly KubeObject[];
  /** A ConfigMap or Secret that running pods mount has changed. */
  readonly hasNewFiles?: boolean;
  /** Restarts the workloads whose commands the simulation cannot judge, and returns how many there were. */
  readonly skipCommands?: () => Promise<number>;
}

const GOAL_LIMIT_US = 600_000_000;
/** Each round can skip one more command of a workload. */
const MAX_ROUNDS = 3;

export class TrialRun extends Run {
  /** The goal has held at some instant. */
  hasMetGoal = false;
  /** The application's objects as the API server has returned them, by `plural/namespace/name`. */
  readonly applied = new Map<string, KubeObject>();
  readonly installer: TrialInstaller;
  readonly #options: RunOptions;
  #startUs = 0;

  /** Create it when the cluster has started, and before it gets stand-ins. */
  constructor(cluster: Cluster, options: RunOptions) {
    super(cluster);
    this.#options = options;
    this.installer = new TrialInstaller(cluster, this.api, (us) => this.#runUntil(us));
  }

  /** Installs as much of the release as the cluster accepts. `adapt` gives a manifest its stand-ins. */
  async install(
    release: Release,
    options: Pick<DeliverOptions, 'keepsHookPods'> & { readonly adapt: (manifest: KubeObject) => unknown },
  ): Promise<readonly Step[]> {
    this.#startUs = this.cluster.nowUs;
    await this.#options.progress(`applying ${counted(release.objects.length, 'object')}`);
    const steps = this.installer.install(release, { ...options, onFailure: 'go on' });
    // Without its rules, a webhook's configuration has no effect to judge.
    for (const step of steps)
      if ('after' in step && !step.after.kind.endsWith('WebhookConfiguration')) this.add(step.after);
    await this.applyRollouts(release, options.adapt);
    return steps;
  }

  /** Applies a Deployment for each Argo Rollout. */
  async applyRollouts({ objects, namespace }: Release, adapt: (manifest: KubeObject) => unknown): Promise<void> {
    const deployments = objects.flatMap((each) => withSubstitutes([each]).slice(1)) as readonly KubeObject[];
    for (const { after } of await this.installer.apply(deployments.map(adapt), { source: '', namespace }))
      if (after) this.add(after);
  }

  add(stored: KubeObject): void {
    this.applied.set(storeKeyOf(this.cluster, stored), stored);
  }

  /** Runs until the workloads have settled, and nothing is left to happen. */
  async run({ objects, hasNewFiles = false, skipCommands }: WaitOptions = {}): Promise<void> {
    const keys = objects?.map((each) => storeKeyOf(this.cluster, each)) ?? [...this.applied.keys()];
    const watched = { cluster: this.cluster, keys, stepSeconds: STEP_SECONDS };
    if (hasNewFiles) await this.#pass(watched, untilFilesArrive());
    for (let round = 0; ; round++) {
      await this.#pass(watched, untilSettled(watched));
      await this.#pass(watched, untilStarted(watched));
      if (round === MAX_ROUNDS || !(await skipCommands?.())) break;
    }
    await this.#pass(watched, this.untilNothingIsLeft(keys));
    const { until } = this.#options;
    const endUs = this.#startUs + (until?.limitUs ?? GOAL_LIMIT_US);
    while (until !== undefined && !this.hasMetGoal && this.cluster.nowUs <= endUs)
      await this.#pass(watched, [STEP_SECONDS]);
  }

  async #pass(watched: Watched, wait: Iterable<number>): Promise<void> {
    const { cluster } = this;
    for (const seconds of wait)
      for (let passed = 0; passed < seconds; passed += STEP_SECONDS) {
        const workloads = workloadsOf(watched);
        const up = workloads.filter(({ object }) => !isDown(object));
        const age = Math.floor((cluster.nowUs - this.#startUs) / 1_000_000);
        await this.#options.progress(`running: ${up.length} of ${workloads.length} up after ${age} s`);
        this.#runUntil(cluster.nowUs + STEP_SECONDS * 1_000_000);
      }
  }

  #runUntil(endUs: number): void {
    const { cluster } = this;
    const { until } = this.#options;
    // A condition may hold only for one revision.
    for (
      let seen = -1;
      until !== undefined && !this.hasMetGoal && (cluster.nextUs() ?? Infinity) <= endUs;
      cluster.step()
    ) {
      if (seen !== cluster.revision) this.hasMetGoal = until.isMet(cluster);
      seen = cluster.revision;
    }
    cluster.runUntil(endUs);
    this.hasMetGoal ||= until?.isMet(cluster) === true;
  }
}
