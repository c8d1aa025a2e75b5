// The table that explains a scheduling decision. Plain data, because the worker sends it to the cluster view.

/** Which of its rules made a filter refuse, if it has several. */
export type FilterCause =
  | {
      readonly name:
        | 'enforced-affinity'
        | 'own-anti-affinity'
        | 'other-anti-affinity'
        | 'unbound-claim'
        | 'volume-out-of-reach'
        | 'no-volume';
    }
  | { readonly name: 'missing-claim'; readonly claim: string }
  | { readonly name: 'insufficient'; readonly resources: readonly string[] };

/** The result of one scheduler plugin for one node. */
export interface PluginVerdict {
  readonly plugin: string;
  readonly phase: 'Filter' | 'PostFilter' | 'Score';
  /**
   * Filter: whether the node passed, and the reason if not. PostFilter: whether the pod would fit after evictions.
   * Score: the normalised score times its weight.
   */
  readonly passed?: boolean;
  readonly reason?: string;
  readonly cause?: FilterCause | undefined;
  readonly score?: number;
}

/** A scheduling decision, node × plugin. */
export interface SchedulerTable {
  readonly pod: string;
  readonly chosen: string;
  readonly message: string;
  readonly nodes: readonly {
    readonly node: string;
    readonly verdicts: readonly PluginVerdict[];
    readonly total: number;
    readonly feasible: boolean;
  }[];
}
