// Follows the links that a span has recorded beside its parent: the revisions that it read, and its further causes.
import type { SpanId } from '../../base/sim/sim.ts';
import type { SpanRow } from '../view-model/picture-types.ts';
import type { SpanTree } from './span-tree.ts';
import { LiftedRefusals } from './lifted-refusals.ts';

const NONE: readonly SpanId[] = [];

export class Links {
  readonly #tree: SpanTree;
  /** Of all actions, by revision. */
  readonly #commits = new Map<number, SpanRow>();
  /** The objects that the action has created. */
  readonly #created = new Set<string>();
  /** Which object's work has read which commit. Only the first reading is news. */
  readonly #readings = new Set<string>();
  readonly #refusals: LiftedRefusals;

  constructor(tree: SpanTree) {
    this.#tree = tree;
    this.#refusals = new LiftedRefusals(tree.source);
  }

  /** The further causes of a span, and the commits that it read. It must see every span, oldest first. */
  causesOf(span: SpanRow): readonly SpanId[] {
    const { source } = this.#tree;
    if (span.kind === 'commit' && span.code < 400 && !this.#commits.has(span.revision))
      this.#commits.set(span.revision, span);
    const { causes: recorded = NONE, reads } = source.endOf(span.id);
    const lifting = this.#refusals.causeOf(span);
    const causes = lifting === undefined ? recorded : [...recorded, lifting];
    if (reads === undefined) return causes;
    const commits = reads.flatMap((revision) => this.#commits.get(revision) ?? []);
    // Each pass reads its own object, whatever it reacts to. That links it only to the action without which the object
    // would not exist.
    const decided = commits.filter(({ id, object }) =>
      source.objectOfKey(object) === span.object
        ? !span.background && this.#created.has(span.object) && this.#tree.get(id) !== undefined
        : !this.#readings.has(`${span.object} ${id}`),
    );
    return [...causes, ...decided.map(({ id }) => id)];
  }

  /**
   * The span of the tree that adopts it. Of a later action's work, the tree adopts only a pass that also answered one
   * of its events.
   */
  parentOf(span: SpanRow, causes: readonly SpanId[], isOfLaterAction: boolean): SpanId | undefined {
    if (causes.length === 0) return undefined;
    const link = causes
      .map((id) => this.#tree.get(id))
      .findLast((cause) => cause && (!isOfLaterAction || cause.kind === 'watch'));
    if (link === undefined) return undefined;
    // A retry continues the pass that first answered the cause.
    const last = this.#tree.workOn(span.object).findLast(({ component }) => component === span.component);
    return last !== undefined && last.startUs > link.startUs ? last.id : link.id;
  }

  /** For each span that joins the tree. */
  note(span: SpanRow, causes: readonly SpanId[]): void {
    if (span.kind === 'watch' && span.verb === 'added') this.#created.add(span.object);
    for (const id of causes) if (this.#tree.get(id)?.kind === 'commit') this.#readings.add(`${span.object} ${id}`);
  }
}
