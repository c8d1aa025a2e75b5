// The run of a rehearsal that checks a milestone. It knows the tiers of the application, and turns symptoms into
// failures.
import type { Pod } from '../../../../api/core/pod/types.ts';
import { keyOf, type KubeObject } from '../../../../api/shared/object/object.ts';
import { choiceIn } from '../../../../api/shared/releases/choice.ts';
import { readImageText } from '../../../../components/node/images/image-file.ts';
import { adviceForFiles } from '../../../../explain/judge/why-types.ts';
import type { PlacedContainer, Workload } from '../../../../manifests/application/workload.ts';
import { Release } from '../../../../manifests/project/release.ts';
import { Observations } from '../../../rehearsal/run/observations.ts';
import { RehearsalRun } from '../../../rehearsal/run/rehearsal-run.ts';
import type { Symptom } from '../../../rehearsal/run/symptom.ts';
import type { Lesson, LessonFolder } from '../../lesson.ts';
import type { RehearsalPlan, Tier } from '../requirement.ts';
import type { Moment } from '../result-types.ts';
import type { FilmNotes } from './film-notes.ts';
import { Unmet, withAdvice } from './unmet.ts';

/** A workload, with the container that runs a tier. */
export interface Member extends Workload {
  readonly tier: Tier;
  readonly placed: PlacedContainer;
}

export const TICKS_PER_SECOND = 2;
const TIMING = { startMs: 2000, stopMs: 100, rulesLagMs: 1000, balancerLagMs: 0 };
const MAX_EVENTS = 600_000;
const MAX_PODS = 100;

export class MilestoneRun extends RehearsalRun {
  readonly plan: RehearsalPlan;
  /** The learner's files. The run starts without them, so that it can do so while the learner types. */
  files: LessonFolder = {};
  /** A file was rejected, and a part of the application runs without it. */
  isPartial = false;
  /** That of the current step. */
  namespace: string;
  /** The customers of the current requirement, if it has figures. */
  tally: { served: number; lost: number } | undefined;
  onTick: (() => void) | undefined;
  /** Undefined if nobody will watch the check. */
  filming: FilmNotes | undefined;

  constructor(lesson: Lesson, plan: RehearsalPlan, seed: number) {
    const read = Object.values(lesson.images).map(readImageText);
    const setup = {
      release: new Release([], plan.namespace),
      previous: undefined,
      size: { workers: lesson.cluster.workers ?? 3, nodeCpus: 4, nodeMemoryGi: 8 },
      choice: choiceIn(lesson.cluster),
      images: read.flatMap((each) => (each.ok ? [each.image] : [])),
      ignored: [],
      changes: [],
    };
    super(setup, { seed, timing: TIMING, hasWorstPlacement: false }, (symptom) => {
      throw new Unmet(this.explain(symptom), { moment: this.boxOf(symptom.object), endsCheck: true });
    });
    this.plan = plan;
    this.namespace = plan.namespace;
  }

  get isOverworked(): boolean {
    return this.cluster.eventCount > MAX_EVENTS;
  }

  override wait(seconds: number): void {
    for (let tick = 0; tick < seconds * TICKS_PER_SECOND; tick++) {
      this.cluster.runUntil(this.cluster.nowUs + 1_000_000 / TICKS_PER_SECOND);
      if (this.isOverworked || this.store.listAt('pods').length > MAX_PODS)
        throw new Unmet(
          `The files need more work than a check allows. Use far fewer than ${MAX_PODS} pods, and no busy loops.`,
          {
            endsCheck: true,
          },
        );
      this.onTick?.();
    }
  }

  /** Fails if a tier has no workload in the namespace. */
  membersOf(tiers: readonly Tier[]): readonly Member[] {
    const workloads = this.workloads.filter(({ object }) => object.metadata.namespace === this.namespace);
    return tiers.flatMap((tier) => {
      const members = workloads.flatMap((workload) => {
        const placed = containerOf(workload, tier);
        return placed === undefined ? [] : [{ ...workload, tier, placed }];
      });
      if (members.length > 0) return members;
      throw new Unmet(`No pod in the namespace ${this.namespace} keeps the image ${tier.image} running.`, {
        endsCheck: true,
      });
    });
  }

  /** Without those that are ending. */
  stayingPods(workloads: readonly Workload[]): readonly Pod[] {
    const pods = workloads.flatMap((workload) => this.podsOf(workload));
    return pods.filter(({ metadata, status }) => metadata.deletionTimestamp === undefined && status.phase !== 'Failed');
  }

  protected override onRefusal(error: string): never {
    throw new Unmet(`The check could not change the cluster: ${error}`, { endsCheck: true });
  }

  /** The cause of a symptom, in the words of a rehearsal. */
  explain(symptom: Symptom): string {
    const observations = new Observations();
    observations.add(symptom, this);
    const [seen] = observations.all;
    // A rehearsal allows for what a real cluster may have. A milestone states what its cluster has.
    const why =
      seen?.verdict === 'not-judged' && symptom.object ? this.cluster.why(this.keyOf(symptom.object)) : undefined;
    if (why?.isProblem === true) return withAdvice(why.text, adviceForFiles(why));
    return seen === undefined ? '' : withAdvice(`${seen.what}, because ${seen.because}.`, seen.advice);
  }

  /** The box of a workload, now. Other objects have none. */
  boxOf(object: KubeObject | undefined): Moment | undefined {
    const timeUs = this.cluster.nowUs;
    if (object?.kind === 'Pod') return { type: 'box', timeUs, box: { kind: 'pod', name: keyOf(object) } };
    if (object?.apiVersion !== 'apps/v1') return undefined;
    return { type: 'box', timeUs, box: { kind: 'workload', name: this.keyOf(object) } };
  }
}

export function containerOf({ containers }: Workload, tier: Tier): PlacedContainer | undefined {
  return containers.find(
    ({ container, role }) => role === 'main' && shortRepository(container.image ?? '') === shortRepository(tier.image),
  );
}

function shortRepository(image: string): string {
  return image.replace(/^(?:docker\.io\/)?(?:library\/)?/, '').replace(/[:@][^/]*$/, '');
}
