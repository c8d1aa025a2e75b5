// Plays a random story, and holds the judge's answers against what the story has planted and what the pods show.
import { isPodActive, isPodReady } from '../../../api/core/pod/readiness.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import { valueAt } from '../../../api/shared/schema/field-path.ts';
import { stepCommand } from '../../../base/text/remedy.ts';
import type { Cluster } from '../../../cluster/cluster-types.ts';
import { chainOf } from '../../../explain/judge/cause.ts';
import type { Why } from '../../../explain/judge/why.ts';
import { whyLines } from '../../../features/cluster-commands/why-lines.ts';
import { ScriptRunner } from '../../../features/computer/script-runner.ts';
import { bootedCluster } from '../../fixtures/boot.ts';
import { Markers } from '../../verdicts/marker-files.ts';
import type { RandomStory, StoryStep } from './random-story.ts';
import { rollsOut } from './story-manifest.ts';

/** The back-off of a controller can last 1,000 s. */
const MAX_ROUNDS = 70;
const ROUND_SECONDS = 20;
const HOLDS: ReadonlySet<string | undefined> = new Set(['paused', 'update-held', 'pod-outdated']);
const BAD_WORDING = /undefined|NaN|\[object|[:.,] ?\.(?:\s|$)/;

/** Throws an error with the commands and answers so far if a property does not hold. */
export function checkStory(story: RandomStory): void {
  const play = new Play(story);
  for (const step of story.past) play.harmlessStep(step);
  play.plantFault();
  play.followAdvice();
}

class Play {
  readonly #story: RandomStory;
  readonly #cluster: Cluster;
  readonly #runner: ScriptRunner;
  readonly #key: string;
  readonly #log: string[] = [];
  #markers: Markers | undefined;
  #isRepaired = false;
  /** The warnings of the remedies that the user has taken. */
  #announced = '';

  constructor(story: RandomStory) {
    this.#story = story;
    this.#cluster = bootedCluster({ kubernetes: story.kubernetes });
    this.#runner = new ScriptRunner(this.#cluster);
    this.#key = `${story.kind.toLowerCase()}s/default/web`;
  }

  harmlessStep({ command, seconds }: StoryStep): void {
    this.#run(command);
    for (const share of [0.01, 0.09, 0.2, 0.7]) {
      this.#wait(seconds * share);
      if (this.#cluster.objectAt(this.#key) !== undefined)
        this.#demand(this.#ask().verdict !== 'broken', 'broken without a fault');
    }
  }

  plantFault(): void {
    const { trouble, fault, isHeld } = this.#story;
    this.#markers = new Markers(this.#cluster);
    this.#isRepaired = fault === undefined;
    for (const { command, seconds } of trouble) {
      this.#run(command);
      this.#wait(seconds);
    }
    if (fault === undefined) return;
    const why = this.#ask();
    const faulty = [{ containers: [fault.app ?? {}] }, fault.pod ?? {}];
    const hasReachedPods =
      fault.command !== undefined || this.#pods().some(({ spec }) => faulty.every((part) => contains(spec, part)));
    if (isHeld && !hasReachedPods)
      this.#demand(HOLDS.has(why.cause?.name) || why.verdict === 'broken', 'the held update is not named');
    else this.#demand(this.#namesFault(why), 'the fault is not named');
  }

  followAdvice(): void {
    for (let round = 0; round < MAX_ROUNDS; round++) {
      const why = this.#ask();
      if (this.#isRepaired && this.#isHealthy() && why.verdict === 'works') return this.#checkLosses();
      this.#actOn(why);
      this.#wait(ROUND_SECONDS);
    }
    this.#demand(false, 'the advice does not lead to a healthy workload');
  }

  #actOn(why: Why): void {
    const { remedy, cause, verdict } = why;
    const isRollback = remedy?.steps[0]?.do === 'roll-back' || remedy?.steps[0]?.do === 'undo';
    const isHold = HOLDS.has(cause?.name) && cause?.mistake === undefined;
    if (this.#isRepaired)
      this.#demand(!isRollback && (isHold || verdict !== 'broken'), 'a repaired fault is still blamed');
    if (remedy !== undefined && (!isRollback || this.#story.takesRollback)) {
      for (const step of remedy.steps) this.#run(stepCommand(step));
      this.#announced += remedy.warning ?? '';
      this.#isRepaired ||= isRollback || remedy.steps[0]?.do === 'set-requests';
    } else if (isHold) {
      this.#run(why.repair?.command ?? 'false');
    } else if (verdict === 'broken') {
      // A held template is judged from the manifest alone, in other words.
      this.#demand(this.#namesFault(why) || HOLDS.has(cause?.name), 'another fault is named');
      this.#run(this.#story.repair);
      this.#isRepaired = true;
    }
  }

  #checkLosses(): void {
    const { image, edit } = this.#story.wanted;
    for (const [field, value] of Object.entries({ image, env: [{ name: 'EDIT', value: String(edit) }] })) {
      const isKept = this.#pods().every(({ spec }) => contains(spec.containers, [{ [field]: value }]));
      // The faulty edit itself has replaced a valid image.
      const wasOverwritten = field === 'image' && this.#story.fault?.app?.['image'] !== undefined && this.#story.isHeld;
      this.#demand(isKept || wasOverwritten || this.#announced.includes(field), `the last valid ${field} is lost`);
    }
    this.#demand(this.#markers?.lost().length === 0, 'data is lost');
  }

  #namesFault({ verdict, cause, text }: Why): boolean {
    const { fault } = this.#story;
    return (
      verdict === 'broken' &&
      fault?.says.test(text) === true &&
      chainOf(cause).some(({ name }) => fault.causes.includes(name))
    );
  }

  #ask(): Why {
    const why = this.#cluster.why(this.#key) as Why;
    const text = whyLines(why).join('\n');
    const entry = `[${why.verdict} ${why.cause?.name ?? ''}] ${text}`;
    if (this.#log.at(-1) !== entry) this.#log.push(entry);
    this.#demand(
      !BAD_WORDING.test(text) && !why.assumptions?.some(({ name }) => name === 'bug'),
      'the answer is malformed',
    );
    if (text.includes('Desired state reached'))
      this.#demand(this.#runsTemplate(), 'a pod does not run the current template');
    return why;
  }

  #isHealthy(): boolean {
    const { kind } = this.#story;
    const workload = this.#cluster.objectAt(this.#key);
    if (kind === 'Job') return valueAt(workload, ['status', 'completionTime']) !== undefined;
    const pods = this.#pods();
    const ofNodes = kind === 'DaemonSet' ? valueAt(workload, ['status', 'desiredNumberScheduled']) : undefined;
    const wanted = ofNodes ?? valueAt(workload, ['spec', 'replicas']) ?? 1;
    return (
      pods.length > 0 && pods.length === wanted && pods.every(isPodReady) && (!rollsOut(kind) || this.#runsTemplate())
    );
  }

  #runsTemplate(): boolean {
    const template = valueAt(this.#cluster.objectAt(this.#key), ['spec', 'template']);
    const wanted = valueAt(template, ['spec']) as Pod['spec'];
    return this.#pods().every(
      (pod) => contains(pod, template) && contains(writtenParts(wanted), writtenParts(pod.spec)),
    );
  }

  #pods(): readonly Pod[] {
    return this.#cluster.parts.store
      .listAt<Pod>('pods')
      .filter((pod) => pod.metadata.namespace === 'default' && isPodActive(pod));
  }

  #run(command: string): void {
    this.#log.push(`$ ${command}`);
    const { exitCode, stderr } = this.#runner.run(command);
    this.#demand(exitCode === 0, `the command fails: ${stderr}`);
  }

  #wait(seconds: number): void {
    this.#cluster.runUntil(this.#cluster.nowUs + Math.round(seconds * 1_000_000));
  }

  #demand(holds: boolean, violation: string): void {
    if (!holds) throw new Error([violation, ...this.#log].join('\n'));
  }
}

/** Defaults and admission add fields and items to a pod. */
function contains(whole: unknown, part: unknown): boolean {
  if (Array.isArray(part))
    return Array.isArray(whole) && part.every((item) => whole.some((each) => contains(each, item)));
  if (typeof part !== 'object') return whole === part;
  return Object.entries(part ?? {}).every(([name, value]) => contains(valueAt(whole, [name]), value));
}

/** The parts of the containers to which admission adds nothing, so a pod must not have more than its template. */
function writtenParts({ containers, initContainers = [] }: Pod['spec']): readonly object[] {
  return [...initContainers, ...containers].map(
    ({ volumeMounts: _mounts, resources: _resources, ...written }) => written,
  );
}
