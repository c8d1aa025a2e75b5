// Finds the labels and selectors that must change together, so that every selector still selects the same objects.
// Pure.
import { isEqual, valueAt } from '../../../clients/kubectl/values.ts';
import { grouped } from '../../application/surroundings.ts';
import { kindOf, nameOf } from '../assist/known-objects.ts';
import { isOwnSelector } from '../assist/references.ts';
import type { ApplicationScope } from './application-scope.ts';
import { dependsOn, type Holder, type Label } from './label-holders.ts';
import type { Doubt } from './reference-types.ts';

export function titleOf({ owner: { object } }: Holder): string {
  return `${kindOf(object)} ${nameOf(object)}`;
}

/** The holders of one label, and which of them depend on each other. */
export class LabelGraph {
  readonly #all: readonly Holder[];
  readonly #label: Label;
  readonly #scope: ApplicationScope;
  readonly #byTitle: ReadonlyMap<string, readonly Holder[]>;
  readonly #bySegment = new Map<Holder['owner']['segment'], Holder[]>();
  /**
   * The selectors of Services and policies, by the value that they ask for. Those with only expressions are under ''.
   */
  readonly #selectors: ReadonlyMap<string, readonly Holder[]>;
  readonly #labelled: ReadonlyMap<string, readonly Holder[]>;
  readonly #selected = new Map<Holder, ReadonlyMap<Holder, Doubt | undefined>>();

  constructor(all: readonly Holder[], label: Label, scope: ApplicationScope) {
    this.#all = all;
    this.#label = label;
    this.#scope = scope;
    this.#byTitle = grouped(all, (holder) => [titleOf(holder)]);
    for (const holder of all)
      this.#bySegment.set(holder.owner.segment, [...this.holdersIn(holder.owner.segment), holder]);
    this.#selectors = grouped(all, (holder) =>
      holder.role === 'selector' && !isOwn(holder) ? [this.#valueIn(holder)] : [],
    );
    this.#labelled = grouped(all, (holder) =>
      holder.role === 'selector' ? [] : [...new Set(['', this.#valueIn(holder)])],
    );
  }

  holdersIn(segment: Holder['owner']['segment']): readonly Holder[] {
    return this.#bySegment.get(segment) ?? [];
  }

  connectedTo(first: readonly Holder[]): ReadonlySet<Holder> {
    const group = new Set(first);
    const grow = (holders: readonly Holder[]): void => {
      for (const holder of holders) group.add(holder);
      for (const member of group) for (const other of this.#neighboursOf(member)) group.add(other);
    };
    grow([]);
    if (![...group].some(({ role }) => role === 'pods'))
      grow(
        this.#withSameLabel(group)
          .filter(({ role }) => role === 'pods')
          .slice(0, 1),
      );
    // A ConfigMap or an Ingress often has the label of its workload. It follows, unless other pods have that label too.
    const rest = this.#withSameLabel(group);
    if (rest.every(({ role }) => role === 'metadata')) grow(rest);
    return group;
  }

  /** The holders that may belong to the group, and are left out. */
  doubtsAbout(group: ReadonlySet<Holder>): ReadonlyMap<Holder, Doubt> {
    const doubts = new Map<Holder, Doubt>(this.#withSameLabel(group).map((holder) => [holder, 'word']));
    for (const member of group)
      for (const [other, doubt] of this.#linksOf(member))
        if (doubt !== undefined && !group.has(other)) doubts.set(other, doubt);
    return doubts;
  }

  compareNamespaces(selector: Holder, other: Holder): ReturnType<ApplicationScope['compareNamespaces']> {
    const { owner, path, kind } = selector;
    const isAnywhere = ['namespaceSelector', 'namespaces'].some(
      (field) => valueAt(owner.object, [...path.slice(0, -1), field]) !== undefined,
    );
    if (isAnywhere || kind === 'Namespace' || kind === 'PersistentVolume') return 'same';
    return this.#scope.compareNamespaces(this.#scope.namespacesOf(owner), this.#scope.namespacesOf(other.owner));
  }

  #valueIn({ labels }: Holder): string {
    return String(labels[this.#label.key] ?? '');
  }

  /** The labels outside the group that have a value of the group, in the same application and namespace. */
  #withSameLabel(group: ReadonlySet<Holder>): readonly Holder[] {
    const members = grouped(group, (member) => [this.#valueIn(member)]);
    const isBeside = (other: Holder, member: Holder): boolean =>
      this.#scope.areAppliedTogether(member.file, other.file) &&
      (this.compareNamespaces(member, other) === 'same' || /^Cluster|Class$|Configuration$/.test(other.kind));
    return this.#all.filter(
      (other) =>
        other.role !== 'selector' &&
        !group.has(other) &&
        members.get(this.#valueIn(other))?.some((member) => isBeside(other, member)),
    );
  }

  #neighboursOf(member: Holder): readonly Holder[] {
    const isSameObject = (other: Holder): boolean =>
      other.owner.object === member.owner.object ||
      ([member, other].some(({ file }) => this.#scope.isPatch(file)) &&
        this.#scope.areAppliedTogether(member.file, other.file));
    const follows = (other: Holder): boolean => {
      if ([member, other].every((holder) => holder.role === 'pods' || isOwn(holder)) || isEqual(member.map, other.map))
        return true;
      // An object's own labels follow its pods or its selector if they are equal.
      return [member.role, other.role].includes('metadata') && this.#valueIn(member) === this.#valueIn(other);
    };
    const inObject = (this.#byTitle.get(titleOf(member)) ?? []).filter(
      (other) => isSameObject(other) && follows(other),
    );
    return [...inObject, ...this.#linksOf(member).flatMap(([other, doubt]) => (doubt === undefined ? [other] : []))];
  }

  /** What a selector selects, or the selectors that select these labels. */
  #linksOf(holder: Holder): readonly (readonly [Holder, Doubt | undefined])[] {
    if (holder.role === 'selector') return isOwn(holder) ? [] : [...this.#selectedBy(holder)];
    const selectors = [...new Set(['', this.#valueIn(holder)])].flatMap((value) => this.#selectors.get(value) ?? []);
    return selectors.flatMap((selector) => {
      const selected = this.#matches(selector, holder) ? this.#selectedBy(selector) : undefined;
      return selected?.has(holder) ? [[selector, selected.get(holder)] as const] : [];
    });
  }

  #matches(selector: Holder, { kind, labels }: Holder): boolean {
    return selector.kind === kind && dependsOn(selector, labels, this.#label);
  }

  #selectedBy(selector: Holder): ReadonlyMap<Holder, Doubt | undefined> {
    const known = this.#selected.get(selector);
    if (known !== undefined) return known;
    const matching = (this.#labelled.get(this.#valueIn(selector)) ?? []).filter((other) =>
      this.#matches(selector, other),
    );
    const inNamespace = (fit: string): readonly Holder[] =>
      matching.filter((other) => this.compareNamespaces(selector, other) === fit);
    const same = inNamespace('same');
    const together = same.filter(({ file }) => this.#scope.areAppliedTogether(selector.file, file));
    const { targets, doubt } =
      together.length > 0 ? { targets: together, doubt: undefined } : this.#scope.resolve(selector.file, same);
    // A file with its own pods and the same selector is another application, or another version of this one.
    const isRival = ({ file }: Holder): boolean =>
      file !== selector.file &&
      together.some((own) => own.file === selector.file) &&
      (this.#selectors.get(this.#valueIn(selector)) ?? []).some(
        (other) =>
          other.file === file &&
          kindOf(other.owner.object) === kindOf(selector.owner.object) &&
          isEqual(other.labels, selector.labels),
      );
    const unsure = together.length > 0 ? [] : this.#scope.resolve(selector.file, inNamespace('maybe')).targets;
    const selected = new Map<Holder, Doubt | undefined>([
      ...unsure.map((target) => [target, 'namespace'] as const),
      ...targets.map((target) => [target, isRival(target) ? 'application' : doubt] as const),
    ]);
    this.#selected.set(selector, selected);
    return selected;
  }
}

/** True for the selector with which a workload finds its own pods. */
function isOwn({ role, owner: { object }, path }: Holder): boolean {
  const isOfTemplate = isEqual(path, ['spec', 'selector']) && valueAt(object, ['spec', 'template']) !== undefined;
  return role === 'selector' && (isOfTemplate || isOwnSelector(object, path));
}
