// What the searches for blocked Flux and Argo CD objects share: one version's owners, and the objects in the cluster of
// each.
import { deepEqual } from '../../../../api/shared/object/equal-and-clone.ts';
import type { Advice } from '../../../../base/text/repair-harm.ts';
import { stringAt, valueAt } from '../../../../clients/kubectl/values.ts';
import { readDocument } from '../../../../clients/kubectl/yaml-documents.ts';
import type { Place } from '../../../../clients/rendering/rendering.ts';
import type { ObjectName } from '../../../../manifests/application/model-types.ts';
import { grouped } from '../../../../manifests/application/surroundings.ts';
import { documentsOf, type Head, headsOf } from '../../../../manifests/project/applications/heads.ts';
import { cached } from '../../../../manifests/project/files/listing.ts';
import { ownerName } from '../../../../manifests/project/gitops/owner-facts.ts';
import type { Owner, Part } from '../../../../manifests/project/project-types.ts';
import { isNamed } from '../../../../manifests/project/release.ts';
import type { Reason } from '../../change-types.ts';
import { entryVariants, isApplied, ownerKey } from '../members.ts';
import type { Version } from '../versions.ts';

export interface Obstacle {
  readonly reason: Reason;
  /** With the reason, it is equal for the same obstacle in both versions. */
  readonly key: string;
  /** To follow the owner's name. */
  readonly text: string;
  readonly advice: Advice;
  /** The files show it, whatever else the cluster has. */
  readonly isProven?: boolean;
  place(): Place;
}

/** `old` is the previous version, also while that one is searched. */
export type Search = (owner: Owner, here: Setting, old: Setting) => readonly Obstacle[];

export class Setting {
  readonly version: Version;
  readonly headsOf = cached(headsOf);
  readonly documentsOf = cached(documentsOf);
  readonly #parts = cached(() => this.version.project.applications.filter(isApplied).flatMap(({ parts }) => parts));
  readonly #heads = cached(() => grouped(this.#parts().flatMap(this.headsOf), ({ kind, name }) => [`${kind}/${name}`]));
  readonly #owners = cached(() =>
    grouped(this.version.project.owners, ({ object }) => [`${object.kind}/${object.name}`]),
  );
  readonly #variants = cached((owner: Owner) => entryVariants(this.version, owner));
  /** The documents with this word, and the namespace for those that name none. */
  readonly mentions = cached((word: string) =>
    this.#parts().flatMap((part: Part) =>
      this.documentsOf(part).flatMap(({ text }) => (text.includes(word) ? [{ text, namespace: part.namespace }] : [])),
    ),
  );
  readonly parsed = cached((text: string) => valueAt(readDocument(text), ['value']));

  constructor(version: Version) {
    this.version = version;
  }

  /** In any cluster. */
  objects(wanted: ObjectName): readonly Head[] {
    return (this.#heads().get(`${wanted.kind}/${wanted.name}`) ?? []).filter((each) => mayShareNamespace(each, wanted));
  }

  /** Those that may be in the cluster of `near`, which is an owner of `home`. */
  owners(wanted: ObjectName, near: Owner, home: Setting = this): readonly Owner[] {
    const isNear = (other: Owner): boolean =>
      this.#variants(other).every((mine) =>
        home.#variants(near).every(({ choice, option }) => choice !== mine.choice || option === mine.option),
      );
    const all = (this.#owners().get(`${wanted.kind}/${wanted.name}`) ?? []).filter(
      (each) => mayShareNamespace(ownerName(each), wanted) && isNear(each),
    );
    const own = all.filter(({ entryPoint }) => entryPoint === near.entryPoint);
    return own.length > 0 ? own : all;
  }

  /** The manifest that a field of the owner names. Undefined also if the clusters have different ones. */
  referenced(reference: unknown, { object }: Owner): unknown {
    const [kind, name, namespace = object.text('metadata', 'namespace')] = ['kind', 'name', 'namespace'].map((key) =>
      stringAt(reference, key),
    );
    const manifests = this.mentions(`kind: ${kind}`).map(({ text }) => this.parsed(text));
    const found = manifests.filter(isNamed).filter((each) => each.kind === kind && each.metadata.name === name);
    const [first, ...others] = found.filter(({ metadata }) => mayShareNamespace(metadata, { namespace }));
    return others.every((each) => deepEqual(each, first)) ? first : undefined;
  }

  twinOf(owner: Owner, home: Setting): Owner | undefined {
    return this.owners(ownerName(owner), owner, home).find(
      (each) => ownerKey(this.version, each) === ownerKey(home.version, owner),
    );
  }
}

export function mayShareNamespace(left: Pick<ObjectName, 'namespace'>, right: Pick<ObjectName, 'namespace'>): boolean {
  return left.namespace === undefined || right.namespace === undefined || left.namespace === right.namespace;
}
