// The stored objects before and after an action. Only the writes that it caused count, so other work at the same time
// changes nothing.
import { keyOf, type KubeObject } from '../../../api/shared/object/object.ts';
import type { Micros } from '../../../base/sim/sim.ts';
import { listed, upperFirst } from '../../../base/text/phrases.ts';
import type { Phrase } from '../../../pictures/flow-types.ts';
import { listsBy } from '../../../pictures/layout/lists.ts';
import type { SpanRow } from '../../view-model/picture-types.ts';
import type { FlowSource } from '../flow-source.ts';
import { isSystemObject } from '../owners.ts';
import { pluralOf, type SpanTree } from '../span-tree.ts';
import { distinct, kindOf, nameOf, strong, titleOfAll } from '../wording.ts';

const MAX_NAMED = 3;

export interface ObjectEdit<T extends KubeObject = KubeObject> {
  readonly object: string;
  readonly before: T | undefined;
  readonly after: T | undefined;
  /** `after`, or the version that was removed. */
  readonly last: T;
  /** The time of its first write. */
  readonly atUs: Micros;
  readonly isUsers: boolean;
}

export class Comparison {
  readonly tree: SpanTree;
  readonly source: FlowSource;
  /** The instant that the ending judges. */
  readonly untilUs: Micros;
  /** Of the objects that the user wrote. */
  readonly own: readonly ObjectEdit[];
  readonly #byPlural: ReadonlyMap<string, readonly ObjectEdit[]>;

  constructor(tree: SpanTree, untilUs: Micros) {
    const edits = editsOf(tree, untilUs);
    this.tree = tree;
    this.source = tree.source;
    this.untilUs = untilUs;
    this.own = edits.filter(({ isUsers }) => isUsers);
    const isAboutSystem = isSystemObject(this.own[0]?.object ?? '');
    const shown = edits.filter(({ object }) => isAboutSystem || !isSystemObject(object));
    this.#byPlural = listsBy(shown, ({ object }) => pluralOf(object));
  }

  edits<T extends KubeObject>(plural: string): readonly ObjectEdit<T>[] {
    return (this.#byPlural.get(plural) ?? []) as readonly ObjectEdit<T>[];
  }

  before<T extends KubeObject>(plural: string): readonly T[] {
    return this.source.listAt<T>(plural, this.tree.startUs);
  }

  after<T extends KubeObject>(plural: string): readonly T[] {
    const edits = this.edits<T>(plural);
    const edited = new Set(edits.map(({ last }) => keyOf(last)));
    return [
      ...this.before<T>(plural).filter((each) => !edited.has(keyOf(each))),
      ...edits.flatMap(({ after }) => after ?? []),
    ];
  }

  /** `Deployment web`, `pods a and b`, or `5 pods`. */
  title(objects: readonly string[]): string {
    const { catalog } = this.source;
    const all = distinct(objects).sort();
    const kinds = distinct(all.map((object) => kindOf(object, catalog)));
    const names = distinct(all.map(nameOf));
    if (all.length === 2 && kinds.length === 2) return listed(all.map((object) => this.title([object])));
    const isListed = all.length > 1 && all.length <= MAX_NAMED && kinds.length === 1 && names.length === all.length;
    const title = titleOfAll(all, catalog);
    return isListed ? `${title.replace(/^\d+ /, '')} ${listed(names)}` : title;
  }

  /** The title, to begin a sentence. */
  subject(objects: readonly string[]): Phrase {
    return strong(upperFirst(this.title(objects)));
  }
}

function editsOf(tree: SpanTree, untilUs: Micros): readonly ObjectEdit[] {
  const { source } = tree;
  const users = new Set(tree.userWrites().map(({ object }) => object));
  const commits = tree.spans.filter(
    ({ kind, revision, code, startUs }) => kind === 'commit' && revision > 0 && code < 400 && startUs <= untilUs,
  );
  return [...listsBy(commits, ({ object }) => source.objectOfKey(object))].flatMap(([object, [first, ...later]]) => {
    if (object === undefined || first === undefined) return [];
    const around = ({ revision }: SpanRow) => source.versions(object, revision) as Pick<ObjectEdit, 'before' | 'after'>;
    const { before: previous, after } = around(later.at(-1) ?? first);
    const last = after ?? previous;
    return last
      ? [{ object, before: around(first).before, after, last, atUs: first.endUs, isUsers: users.has(object) }]
      : [];
  });
}
