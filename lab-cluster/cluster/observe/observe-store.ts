// Reads etcd outside simulated time: objects now, objects at an earlier instant, and what changed in between.
import { customResourceDefinitions } from '../../api/apiextensions/custom-resource-definition/kind.ts';
import type { CustomResourceDefinition } from '../../api/apiextensions/custom-resource-definition/types.ts';
import { builtInCatalog, type Catalog, catalogOf } from '../../api/catalog.ts';
import { kinds } from '../../api/registry.ts';
import type { KubeObject } from '../../api/shared/object/object.ts';
import { BASE_RELEASE, type Release } from '../../api/shared/releases/release.ts';
import {
  customPrefix,
  customResourceOfKey,
  REGISTRY,
  registryKey,
  registryPrefix,
} from '../../components/apiserver/storage/registry-key.ts';
import { holdsObject, type KeyValue, prefixEnd } from '../../components/etcd/api.ts';
import type { StoreReader } from '../../components/etcd/data.ts';
import type { Micros, SpanId } from '../../base/sim/sim.ts';
import { ALL_KEYS, type Archive } from '../time/archive.ts';
import { type KeptRevision, lastVersionAt } from '../time/archive-segment.ts';

/** One write in the store. */
export interface StoredChange {
  /** `plural/namespace/name` or `plural/name`. */
  readonly object: string;
  /** As `Kind.collection`: the plural of a custom resource has its group. */
  readonly plural: string;
  readonly revision: number;
  /** The object after the write. Undefined if the write deleted it. */
  readonly next: KubeObject | undefined;
  /** The step of the commit in the trace, or 0. */
  readonly span: SpanId;
}

/** Prefix of a registry key → plural: `minions/` → `nodes`. Longest first, because some contain others. */
const prefixes = kinds
  .map((kind) => ({ prefix: registryPrefix(kind), plural: kind.plural }))
  .sort((a, b) => b.prefix.length - a.prefix.length);

/** Of two kinds with one plural, the first counts. */
const kindsByPlural = new Map(kinds.toReversed().map((kind) => [kind.plural, kind]));

/**
 * Returns `pods/default/web` for `/registry/pods/default/web`, and undefined if the key does not belong to an object.
 */
export function objectOfKey(key: string): { readonly object: string; readonly plural: string } | undefined {
  if (!key.startsWith(REGISTRY)) return undefined;
  const found = prefixes.find(({ prefix }) => key.startsWith(prefix));
  if (found !== undefined) return { object: `${found.plural}/${key.slice(found.prefix.length)}`, plural: found.plural };
  const plural = customResourceOfKey(key);
  return plural === undefined ? undefined : { object: `${plural}/${key.slice(customPrefix(plural)?.length)}`, plural };
}

/** One version of an object. */
export interface ObjectVersion {
  readonly revision: number;
  readonly timeUs: Micros;
  /** Undefined if the write deleted the object. */
  readonly value: KubeObject | undefined;
  /** Whether the write created the object. */
  readonly isFirst: boolean;
  /** The step of the commit in the trace, or 0. */
  readonly span: SpanId;
}

function keyOfObject(object: string): string | undefined {
  const [plural = '', second = '', third] = object.split('/');
  const kind = kindsByPlural.get(plural);
  if (kind !== undefined)
    return third === undefined ? registryKey(kind, undefined, second) : registryKey(kind, second, third);
  const prefix = customPrefix(plural);
  return prefix && prefix + object.slice(plural.length + 1);
}

/**
 * It reads the present from etcd. It reads the past from the archive if the cluster has one, and otherwise from etcd,
 * too.
 */
export class StoreObserver {
  readonly #store: () => StoreReader | undefined;
  readonly #archive: Archive | undefined;
  readonly #release: () => Release;
  #catalog = builtInCatalog;
  #present:
    | (Pick<StoreReader, 'revision' | 'generation'> & { readonly store: unknown; readonly catalog: Catalog })
    | undefined;

  constructor(store: () => StoreReader | undefined, archive?: Archive, release = () => BASE_RELEASE) {
    this.#release = release;
    this.#store = store;
    this.#archive = archive;
  }

  /** That of the API server, or of the last one that was seen running. */
  get release(): Release {
    return this.#release();
  }

  get revision(): number {
    return this.#store()?.revision ?? 0;
  }

  /** `changesSince` an earlier revision may be incomplete. */
  get compactRevision(): number {
    return this.#store()?.compactRevision ?? 0;
  }

  /** Grows with each restore, which replaces all objects at once. */
  get generation(): number {
    return this.#store()?.generation ?? 0;
  }

  /** The kinds that the cluster serves now. It stays the same value until a CustomResourceDefinition changes. */
  get catalog(): Catalog {
    const store = this.#store();
    const { revision, generation } = this;
    const known = this.#present;
    if (
      known?.catalog.release === this.release &&
      known.store === store &&
      known.revision === revision &&
      known.generation === generation
    )
      return known.catalog;
    return (this.#present = { store, revision, generation, catalog: this.catalogAt(undefined) }).catalog;
  }

  catalogAt(timeUs: Micros | undefined): Catalog {
    const definitions = this.listAt<CustomResourceDefinition>(customResourceDefinitions.plural, timeUs);
    const { release } = this;
    if (this.#catalog.release !== release || !this.#catalog.isOf(definitions))
      this.#catalog = catalogOf(definitions, [], release);
    return this.#catalog;
  }

  get archive(): Archive | undefined {
    this.#archive?.catchUp();
    return this.#archive;
  }

  /** The newest kept revision at an instant (undefined: now). */
  revisionAt(timeUs: Micros | undefined): number {
    return timeUs === undefined ? this.revision : (this.#at(timeUs)?.revisionAt(timeUs) ?? 0);
  }

  /** An object by `plural/namespace/name` or `plural/name`, now or at an instant. */
  objectAt(object: string, timeUs?: Micros): KubeObject | undefined {
    const key = keyOfObject(object);
    if (key === undefined) return undefined;
    if (timeUs === undefined) return objectIn(this.#store()?.get(key));
    const history = this.#at(timeUs)?.history(key) ?? [];
    return objectIn(history[lastVersionAt(history, this.revisionAt(timeUs))]);
  }

  /** The version of an object that `revision` wrote, and the one before it. */
  versionsAround(
    object: string,
    revision: number,
  ): { readonly before: KubeObject | undefined; readonly after: KubeObject | undefined } {
    const history = (this.archive?.holding(revision) ?? this.#store())?.history(keyOfObject(object) ?? '') ?? [];
    const at = lastVersionAt(history, revision);
    return { before: objectIn(history[at - 1]), after: objectIn(history[at]) };
  }

  /** All kept versions of an object, oldest first. */
  versionsOf(object: string): readonly ObjectVersion[] {
    const key = keyOfObject(object) ?? '';
    const store = this.#store();
    const timed = (version: KeyValue) => ({ version, timeUs: store?.timeOf(version.modRevision) ?? 0 });
    return (this.archive?.history(key) ?? store?.history(key).map(timed) ?? []).map(({ version, timeUs }) =>
      objectVersion(version, timeUs),
    );
  }

  /**
   * The kept versions under each name that has a wanted one, also of deleted objects. They are of the line of history
   * that has the instant.
   */
  versionsIn(
    plural: string,
    namespace: string,
    timeUs: Micros,
    isWanted: (object: KubeObject) => boolean,
  ): readonly (readonly ObjectVersion[])[] {
    const prefix = `${prefixOf(plural)}${namespace}/`;
    const segment = this.archive?.at(timeUs);
    const clock = segment ?? this.#store();
    return (segment?.histories(prefix, prefixEnd(prefix)) ?? this.#storedHistories(prefix))
      .filter((history) => history.some((version) => holdsObject(version) && isWanted(version.value as KubeObject)))
      .map((history) => history.map((version) => objectVersion(version, clock?.timeOf(version.modRevision) ?? 0)));
  }

  /** All objects of one kind, in key order, now or at an instant. */
  listAt<T extends KubeObject>(plural: string, timeUs?: Micros): readonly T[] {
    const prefix = prefixOf(plural);
    if (prefix === undefined) return [];
    const segment = timeUs === undefined ? undefined : this.archive?.at(timeUs);
    const revision = timeUs === undefined ? undefined : Math.max(1, this.revisionAt(timeUs));
    const items =
      segment?.range(prefix, prefixEnd(prefix), revision ?? 0) ?? this.#stored(prefix, prefixEnd(prefix), revision);
    return items?.filter(holdsObject).map((item) => item.value as T) ?? [];
  }

  /** All objects of one kind at a revision. Undefined if the revision is not kept. */
  listAtRevision(plural: string, revision: number): readonly KubeObject[] | undefined {
    const prefix = prefixOf(plural);
    return prefix === undefined
      ? undefined
      : this.#kept(prefix, prefixEnd(prefix), revision)
          ?.filter(holdsObject)
          .map((item) => item.value as KubeObject);
  }

  /** All keys at a revision. Undefined if the revision is not kept. */
  keysAt(revision: number): readonly KeyValue[] | undefined {
    return this.#kept(...ALL_KEYS, revision);
  }

  changesSince(revision: number): readonly StoredChange[] {
    const store = this.#store();
    if (store === undefined || revision >= store.revision) return [];
    const archived =
      revision < store.compactRevision ? this.archive?.segments.at(-1)?.versionsAfter(revision) : undefined;
    const events = store.eventsFrom(Math.max(revision, store.compactRevision) + 1);
    const changes: StoredChange[] = [];
    for (const event of archived ?? (events.ok ? events.value : [])) {
      const named = objectOfKey(event.key);
      if (named !== undefined)
        changes.push({ ...named, revision: event.modRevision, next: objectIn(event), span: event.commit.span });
    }
    return changes;
  }

  /** All kept revisions above `since`, with the instant of their commit. */
  revisions(since: number): readonly KeptRevision[] {
    const store = this.#store();
    if (this.#archive !== undefined || store === undefined) return this.archive?.revisions(since) ?? [];
    const found: KeptRevision[] = [];
    for (let revision = Math.max(since + 1, 1, store.compactRevision); revision <= store.revision; revision++) {
      const timeUs = store.timeOf(revision);
      if (timeUs !== undefined) found.push({ revision, timeUs });
    }
    return found;
  }

  #at(timeUs: Micros): Pick<StoreReader, 'history' | 'revisionAt'> | undefined {
    return this.archive?.at(timeUs) ?? this.#store();
  }

  #stored(start: string, end: string, revision: number | undefined): readonly KeyValue[] | undefined {
    const range = this.#store()?.range(start, end, revision);
    return range?.ok === true ? range.value.items : undefined;
  }

  #storedHistories(prefix: string): readonly (readonly KeyValue[])[] {
    const store = this.#store();
    if (store === undefined) return [];
    const events = store.eventsFrom(store.compactRevision + 1);
    const versions = [
      ...(this.#stored(prefix, prefixEnd(prefix), undefined) ?? []),
      ...(events.ok ? events.value : []),
    ];
    return [...new Set(versions.map(({ key }) => key))]
      .filter((key) => key.startsWith(prefix))
      .map((key) => store.history(key));
  }

  #kept(start: string, end: string, revision: number): readonly KeyValue[] | undefined {
    const stored = this.#stored(start, end, revision);
    if (stored !== undefined) return stored;
    const segment = this.archive?.holding(revision);
    return segment?.nearest(revision).revision === revision ? segment.range(start, end, revision) : undefined;
  }
}

function objectVersion(version: KeyValue, timeUs: Micros): ObjectVersion {
  return {
    revision: version.modRevision,
    timeUs,
    value: objectIn(version),
    isFirst: version.version === 1,
    span: version.commit.span,
  };
}

function objectIn(version: KeyValue | undefined): KubeObject | undefined {
  return version !== undefined && holdsObject(version) ? (version.value as KubeObject) : undefined;
}

function prefixOf(plural: string): string | undefined {
  const kind = kindsByPlural.get(plural);
  return kind === undefined ? customPrefix(plural) : registryPrefix(kind);
}
