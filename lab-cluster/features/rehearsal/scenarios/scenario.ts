// A scenario does something to an application that has started. It reports symptoms, and knows nothing of their causes.
import type { RehearsalRun } from '../run/rehearsal-run.ts';

export interface Scenario {
  /** Users write it after `--only`, so it never changes. */
  readonly name: string;
  readonly summary: string;
  /**
   * The scenarios of one series follow each other in one cluster. Those of `nodes` need the pods where the scheduler
   * has first put them, and those of `pods` need containers that no power loss has restarted.
   */
  readonly series: 'nodes' | 'pods' | 'upgrade';
  readonly startsWithPrevious?: true;
  /** Another scenario that the repairs of its findings must pass. */
  readonly alsoProvenBy?: string;
  /** `skipped`: it applies to no workload. */
  play(run: RehearsalRun): 'skipped' | void;
}

export function defineScenario(scenario: Scenario): Scenario {
  return scenario;
}
