// Remembers which objects came from a file or an overlay, and finds those that it no longer describes.
import type { vscode } from '../../vscode.ts';
import type { ApplyForecast, Forecast, Relation } from '../../../lab-cluster/index.ts';
import { withoutHash } from '../../../lab-cluster/clients/kubectl/manifest-names.ts';
import { type ManifestNames, type ObjectRef, refText } from '../../../lab-cluster/clients/kubectl/resources.ts';
import type { LiveStore } from '../../kube/live-store.ts';
import { keyText } from '../../kube/owners.ts';
import { refOfManifest } from '../../kube/resources.ts';
import { Emitter } from '../../lab/emitter.ts';

const STATE_KEY = 'appliedObjects';
/** Of files, and of the objects of each. The oldest entries are dropped. */
const MAX_SOURCES = 100;
const MAX_OBJECTS = 2000;
export const APPLIED: readonly Relation[] = ['same', 'drifted'];

export interface AppliedObject {
  /** As they were written. */
  readonly names: ManifestNames;
  readonly ref: ObjectRef;
  readonly uid: string;
  /** Of the manifest that ran last. */
  readonly digest: number;
}

interface Services {
  readonly extension: vscode.ExtensionContext;
  readonly store: LiveStore;
  readonly namespace: string;
}

export class Leftovers {
  readonly #app: () => Services;
  readonly #changes = new Emitter<void>();
  #saved: Map<string, readonly AppliedObject[]> | undefined;

  readonly onChange = this.#changes.event;

  constructor(app: () => Services) {
    this.#app = app;
  }

  keep(source: string, objects: readonly AppliedObject[]): void {
    this.#save(
      source,
      this.#of(source).filter(({ uid }) => !objects.some((each) => each.uid === uid)),
    );
    this.#changes.fire();
  }

  forget(source: string): void {
    this.#sources.delete(source);
  }

  /**
   * An object comes from a source if it was applied with that text. The same name is not enough, because it may be half
   * typed.
   */
  note(source: string, forecasts: readonly Forecast[], applied = APPLIED): void {
    const known = this.#of(source);
    const digests = new Map(known.map(({ uid, digest }) => [uid, digest]));
    const added = forecasts.flatMap(({ names, ref, stored, relation, digest }) =>
      ref && stored && digests.get(stored.uid) !== digest && applied.includes(relation)
        ? [{ names, ref, uid: stored.uid, digest }]
        : [],
    );
    const uids = new Set(added.map(({ uid }) => uid));
    if (added.length > 0)
      this.#save(source, [...known.filter(({ uid }) => !uids.has(uid)), ...added].slice(-MAX_OBJECTS));
  }

  /**
   * kubectl's record does not show whether the user has edited this text after an Apply of another file, a rewind, or
   * stand-ins.
   */
  withHistory<T extends ApplyForecast>(source: string, forecast: T | undefined): T | undefined {
    if (forecast === undefined || forecast.objects.every(({ relation }) => APPLIED.includes(relation))) return forecast;
    const corrected = (object: Forecast): Forecast => {
      const { relation, stored, digest } = object;
      const known =
        stored && !APPLIED.includes(relation) ? this.#of(source).find(({ uid }) => uid === stored.uid) : undefined;
      if (known === undefined) return object;
      if (known.digest !== digest) return { ...object, relation: 'edited' };
      return relation === 'standIn' ? object : { ...object, relation: 'drifted' };
    };
    return { ...forecast, objects: forecast.objects.map(corrected) };
  }

  /** `written` are all objects that the source describes now. `hold` must make the store watch a resource. */
  find(source: string, written: readonly ManifestNames[], hold: (ref: ObjectRef) => void): readonly AppliedObject[] {
    const { store } = this.#app();
    return this.without(this.#of(source), written).filter(({ ref, uid }) => {
      hold(ref);
      const metadata = store.get(ref.plural, keyText(ref))?.metadata;
      return metadata?.uid === uid && metadata.deletionTimestamp === undefined;
    });
  }

  /** The earlier versions of a generated ConfigMap count as written, because running pods and rollbacks need them. */
  without(objects: readonly AppliedObject[], written: readonly ManifestNames[]): readonly AppliedObject[] {
    // Most edits keep all names and their order.
    if (objects.every(({ names }, index) => isSameName(names, written[index]))) return [];
    const keyOf = ({ kind, namespace, name }: ManifestNames): string => `${kind}/${namespace}/${withoutHash(name)}`;
    const keys = new Set(written.map(keyOf));
    const others = objects.filter(({ names }) => !keys.has(keyOf(names)));
    if (others.length === 0) return others;
    const { namespace } = this.#app();
    const refs = new Set(written.flatMap((names) => refOfManifest(names, namespace) ?? []).map(refText));
    return others.filter(({ ref }) => !refs.has(refText(ref)));
  }

  /** The other sources that have applied one of these objects. */
  sharers(source: string, objects: readonly AppliedObject[]): readonly string[] {
    const uids = new Set(objects.map(({ uid }) => uid));
    return [...this.#sources].flatMap(([other, own]) =>
      other !== source && own.some(({ uid }) => uids.has(uid)) ? [other] : [],
    );
  }

  get #sources(): Map<string, readonly AppliedObject[]> {
    return (this.#saved ??= new Map(this.#app().extension.workspaceState.get<[string, AppliedObject[]][]>(STATE_KEY)));
  }

  #of(source: string): readonly AppliedObject[] {
    return this.#sources.get(source) ?? [];
  }

  #save(source: string, objects: readonly AppliedObject[]): void {
    this.#sources.delete(source);
    this.#sources.set(source, objects);
    const lasting = [...this.#sources].filter(([uri]) => !uri.startsWith('untitled:'));
    void this.#app().extension.workspaceState.update(STATE_KEY, lasting.slice(-MAX_SOURCES));
  }
}

function isSameName(a: ManifestNames, b: ManifestNames | undefined): boolean {
  return a.name === b?.name && a.kind === b.kind && a.namespace === b.namespace;
}
