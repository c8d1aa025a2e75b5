// Keeps the problems and assumptions of the running cluster for the tree, the CodeLenses and the list of problems.
import { type AssumptionRow, type ProblemRow, type Verdicts, type Why, brokenStates } from '../../lab-cluster/index.ts';
import { countedProblems } from '../../lab-cluster/pictures/counted-problems.ts';
import { Emitter, type Subscription } from '../lab/emitter.ts';
import type { LabClient } from '../lab/lab-client.ts';
import type { Health } from './summary.ts';

/** During a drill the learner must find the problems. */
export interface Drill {
  readonly hidesCauses: boolean;
  /** A lesson's question hides them, too. */
  readonly hidesAnswer?: boolean;
  onChange(listener: () => void): Subscription;
}

/** Objects are written `plural/namespace/name` or `plural/name`. */
export interface VerdictSource {
  readonly hidesCauses: boolean;
  /** Those that have lasted, one for each cause. Empty during a drill. */
  readonly problems: readonly ProblemRow[];
  /** Also those that follow from the problem of another object. */
  problemsOf(object: string): readonly ProblemRow[];
  /** Undefined unless it is broken. The pods of a workload have this too, but no problem of their own. */
  brokenState(object: string): string | undefined;
  assumptionOf(object: string): AssumptionRow | undefined;
}

/** Only a verdict makes an object red. A drill has no verdicts, so there the status decides. */
export function shownHealth(status: Health, isBroken: boolean, { hidesCauses }: Pick<Drill, 'hidesCauses'>): Health {
  if (isBroken) return 'bad';
  return status === 'bad' && !hidesCauses ? 'busy' : status;
}

const none: Verdicts = { problems: [], assumptions: [] };

export class ClusterVerdicts implements VerdictSource {
  readonly #lab: LabClient;
  readonly #drill: Drill;
  readonly #changes = new Emitter<ReadonlySet<string>>();
  readonly #subscriptions: readonly Subscription[];
  #received = none;
  #broken: ReadonlyMap<string, string> = new Map();
  #problems: readonly ProblemRow[] = [];
  #byObject = new Map<string, ProblemRow[]>();
  #assumptions: ReadonlyMap<string, AssumptionRow> = new Map();
  /** The rows of each object as text, to find the objects that changed. */
  #texts: ReadonlyMap<string, string> = new Map();

  constructor(lab: LabClient, drill: Drill) {
    this.#lab = lab;
    this.#drill = drill;
    this.#subscriptions = [
      // The cluster may end meanwhile.
      lab.onNewCluster(() => void lab.call('followVerdicts', { on: true }).catch(() => undefined)),
      lab.onVerdicts((verdicts) => this.#take(verdicts)),
      lab.onState((state) => {
        if (state === null) this.#take(none);
      }),
      drill.onChange(() => this.#take(this.#received)),
    ];
  }

  /** Fires with the objects whose rows have changed. */
  readonly onChange = this.#changes.event;

  get problems(): readonly ProblemRow[] {
    return this.#problems;
  }

  get reminders(): readonly ProblemRow[] {
    return this.hidesCauses ? [] : (this.#received.reminders ?? []);
  }

  problemsOf(object: string): readonly ProblemRow[] {
    return this.#byObject.get(object) ?? [];
  }

  assumptionOf(object: string): AssumptionRow | undefined {
    return this.#assumptions.get(object);
  }

  brokenState(object: string): string | undefined {
    return this.#broken.get(object);
  }

  /** Undefined while the learner must find the answer, and for an object that doesn't exist. */
  async why(object: string): Promise<Why | undefined> {
    return this.hidesCauses ? undefined : this.#lab.call('why', { object });
  }

  get hidesCauses(): boolean {
    return this.#drill.hidesCauses || this.#drill.hidesAnswer === true;
  }

  dispose(): void {
    for (const subscription of this.#subscriptions) subscription.dispose();
  }

  #take(verdicts: Verdicts): void {
    this.#received = verdicts;
    const lasting = this.hidesCauses ? [] : verdicts.problems.filter(({ isNew }) => !isNew);
    this.#problems = countedProblems(lasting);
    this.#assumptions = new Map(verdicts.assumptions.map((row) => [row.object, row]));
    this.#byObject = new Map();
    for (const row of lasting) this.#byObject.set(row.object, [...this.problemsOf(row.object), row]);
    this.#broken = brokenStates(this.hidesCauses ? none : verdicts);
    const texts = new Map(this.#broken);
    for (const row of [...lasting, ...this.reminders, ...verdicts.assumptions])
      texts.set(row.object, `${texts.get(row.object) ?? ''}${JSON.stringify(row)}`);
    const before = this.#texts;
    this.#texts = texts;
    const changed = new Set(
      [...before.keys(), ...texts.keys()].filter((object) => before.get(object) !== texts.get(object)),
    );
    if (changed.size > 0) this.#changes.fire(changed);
  }
}
