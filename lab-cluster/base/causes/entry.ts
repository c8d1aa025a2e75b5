// The form of an entry in the catalogue of causes.

/**
 * Where a cause lies.
 * - `manifest`: it fails on any cluster.
 * - `program`: a container fails, and nothing in the manifests explains it.
 * - `cluster`: other nodes, drivers or controllers may serve it.
 * - `gap`: the simulation cannot tell.
 */
export type CauseOrigin = 'manifest' | 'program' | 'cluster' | 'gap';

/**
 * The reports in which a cause can appear.
 * - `check`, `chart`, `gitops`: a warning about an application, about a chart, or about a repository with Flux or Argo
 *   CD.
 * - `why`: the cause of an object's state.
 * - `request`: the cause of a failed request.
 * - `test`, `remark`: what a rehearsal finds, and what it only remarks on.
 * - `effect`, `change`: an effect that can fail a change, and the reason for an effect.
 */
export type Report = 'check' | 'chart' | 'gitops' | 'why' | 'request' | 'test' | 'remark' | 'effect' | 'change';

/**
 * `true` if the report prints the key of the entry, or else the name that it prints. Scripts read these, so a name
 * never changes.
 */
type Names = Readonly<Partial<Record<Report, true | string>>>;

export interface CauseEntry {
  /** A sentence for the manual and for SARIF. */
  readonly meaning: string;
  readonly in: Names;
  /** Where it usually lies. The default is `manifest`. */
  readonly origin?: CauseOrigin;
  /** The title of a warning's note in the Application picture. A rule can give a more exact one. */
  readonly title?: string;
  /** The title in a preview, if `title` says what happens and not what is written. */
  readonly futureTitle?: string;
  /**
   * The wider cause, by its name in `why`, as which a warning shows in a cluster. Observing that confirms the warning.
   * A warning about one of several names, such as a missing Secret, has none, because only that name confirms it.
   */
  readonly observedAs?: string;
  /** A narrower cause, which a user who ignores this one means too. */
  readonly alsoIgnores?: string;
}

/** A warning of `check` must have a title. */
export type CauseEntries = Readonly<
  Record<string, CauseEntry & ({ readonly in: Names & { readonly check?: never } } | { readonly title: string })>
>;
