// Knows the values that kubelab has made up for a release, and decides whether a failure may come from one of them
// alone.
import { checkManifest } from '../../../api/check-manifest.ts';
import { onlyBuiltInOf } from '../../../api/custom/catalog-for.ts';
import { deepEqual } from '../../../api/shared/object/equal-and-clone.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { type Path, valueAt } from '../../../api/shared/schema/field-path.ts';
import { type Application, createApplication } from '../../application/application.ts';
import { objectsBehind } from '../../application/links/objects-behind.ts';
import { objectOfManifest } from '../../application/manifest-object.ts';
import type { Mistake, ObjectName } from '../../application/model-types.ts';
import { objectNameOf } from '../../application/object-names.ts';
import type { ApplicationInput } from '../../application/surroundings.ts';
import { CONFIG_FILE } from '../project-root.ts';
import type { Release } from '../release.ts';
import { candidatesFor, filledWith, type MadeUpValue, type Use, usesIn, valueFor } from './made-up-uses.ts';

export interface Failure {
  /** The name of its cause, such as `selector-matches-nothing`. */
  readonly name: string;
  readonly object: ObjectName | undefined;
  /** The API server or the tool has refused the object. */
  readonly isRejection: boolean;
  /** A database behind the object has refused a login. */
  readonly isLogin?: boolean | undefined;
  /** Whether it blames this field. */
  readonly isAt: (object: ObjectName, path: Path) => boolean;
}

/** A mistake in the files, or a reference to something that they lack. */
interface Trouble extends Pick<Mistake, 'object' | 'path'> {
  readonly mistake: Mistake | undefined;
}

export type { MadeUpValues };

type Context = Pick<ApplicationInput, 'images'> & { readonly release: NonNullable<ApplicationInput['release']> };

/** Each costs a model of all files. */
const MAX_CANDIDATES = 40;

const OF_LOGINS = /pass|pwd|user|auth|database|db_?name|_db\b|ur[li]\b|dsn|connection/i;

const known = new WeakMap<Release, MadeUpValues>();

/** It reads nothing until it is asked. */
export function madeUpIn(release: Release, context: Context): MadeUpValues {
  if (!known.has(release)) known.set(release, new MadeUpValues(release, context));
  return known.get(release) as MadeUpValues;
}

/** A clause that says what kubelab lacks, and the advice on how to give it. */
export function requestFor({ type, name }: MadeUpValue): { readonly lack: string; readonly advice: string } {
  const variable = variableOf(name) ?? 'it';
  return {
    placeholder: {
      lack: `kubelab had to make up a value for ${name}`,
      advice: `Set ${variable} under \`variables\` in ${CONFIG_FILE}`,
    },
    value: {
      lack: `kubelab had to make up the chart's value ${name}`,
      advice: `Give it with --set ${name}=VALUE, or with --values`,
    },
    namespace: {
      lack: 'kubelab had to assume that the release is in the namespace default',
      advice: 'Name its namespace with -n',
    },
  }[type];
}

/**
 * The key under `variables` that fills a placeholder. Undefined for one that the report names by its field, such as
 * `data.password`.
 */
export function variableOf(placeholder: string): string | undefined {
  return placeholder.startsWith('data.') ? undefined : placeholder.replace(/^(?:\W|__)+|(?:\W|__)+$/g, '');
}

class MadeUpValues {
  readonly #release: Release;
  readonly #context: Context;
  #knownUses: readonly Use[] | undefined;
  #written: Files | undefined;

  constructor(release: Release, context: Context) {
    this.#release = release;
    this.#context = context;
  }

  /** The value with which the failure may go away. Undefined if the files are wrong with any value. */
  behind(failure: Failure): MadeUpValue | undefined {
    if (this.#uses.length === 0) return undefined;
    if (failure.isRejection) return this.#behindRejection(failure);
    if (failure.isLogin) return this.#behindLogin(failure);
    const troubles = this.#files.troubles.filter(({ object, path }) => failure.isAt(objectNameOf(object), path));
    const named = troubles.filter(({ mistake }) => mistake?.name === failure.name);
    const meant =
      named.length > 0 ? named : troubles.filter(({ mistake }) => mistake === undefined || failure.name === 'broken');
    const values = meant.map((trouble) => this.#behindTrouble(trouble));
    if (named.length > 0 || values.some(Boolean)) return values.includes(undefined) ? undefined : values[0];
    return this.#useAt(failure)?.value;
  }

  /**
   * For an object of another version: the value with which one of ours, or only `own`, would have its name and
   * namespace.
   */
  behindName(
    { kind, name, namespace = this.#release.namespace }: ObjectName,
    own?: ObjectName,
  ): MadeUpValue | undefined {
    const release = this.#release;
    if (release.objects.some((each) => release.isManifestOf(each, { kind, name, namespace }))) return undefined;
    return this.#uses.find((use) => {
      if (own !== undefined && !release.isManifestOf(use.manifest, own)) return false;
      const wanted = { name, namespace }[String(use.path[1])];
      const value =
        use.manifest.kind === kind && use.path[0] === 'metadata' && wanted !== undefined
          ? valueFor(use, wanted)
          : undefined;
      return (
        value !== undefined &&
        release.isManifestOf(filledWith(use.manifest, this.#usesOf(use.value), value), { kind, name, namespace })
      );
    })?.value;
  }

  /** The value that is part of this object's name. */
  inNameOf(object: ObjectName): MadeUpValue | undefined {
    return this.#uses.find(
      ({ manifest, path }) => path.join() === 'metadata,name' && this.#release.isManifestOf(manifest, object),
    )?.value;
  }

  /** The value that is part of this field. */
  inField(object: ObjectName, field: Path): MadeUpValue | undefined {
    return this.#uses.find(
      ({ manifest, path }) => deepEqual(path, field) && this.#release.isManifestOf(manifest, object),
    )?.value;
  }

  get #uses(): readonly Use[] {
    return (this.#knownUses ??= usesIn(this.#release));
  }

  get #files(): Files {
    return (this.#written ??= new Files(this.#release.objects, this.#release.namespace, this.#context));
  }

  #usesOf({ name }: MadeUpValue): readonly Use[] {
    return this.#uses.filter(({ value }) => value.name === name);
  }

  /** A field that the object leaves out, such as its namespace, has no line that a failure could blame. */
  #useAt({ isAt }: Failure): Use | undefined {
    return this.#uses.find(
      ({ manifest, path }) => valueAt(manifest, path) !== undefined && isAt(objectNameOf(manifest), path),
    );
  }

  /** Either end may have the value: the client, the database, or the settings of one of them. */
  #behindLogin({ object }: Failure): MadeUpValue | undefined {
    const behind = object === undefined ? [] : this.#files.linkedFrom(object);
    const isOfLogin = ({ manifest, path, value }: Use): boolean => {
      const variable = path.at(-1) === 'value' ? valueAt(manifest, [...path.slice(0, -1), 'name']) : path.at(-1);
      return value.type !== 'namespace' && [String(variable), value.name].some((name) => OF_LOGINS.test(name));
    };
    return this.#uses.find(
      (use) => isOfLogin(use) && behind.some((each) => this.#release.isManifestOf(use.manifest, objectNameOf(each))),
    )?.value;
  }

  #behindRejection(failure: Failure): MadeUpValue | undefined {
    const { object } = failure;
    const uses = this.#uses.filter(
      ({ manifest }) => object !== undefined && this.#release.isManifestOf(manifest, object),
    );
    const manifest = uses[0]?.manifest;
    if (manifest === undefined) return undefined;
    const errorsOf = (each: unknown): ReturnType<typeof checkManifest> =>
      checkManifest(each, onlyBuiltInOf(this.#context.release)).filter(({ severity }) => severity === 'error');
    const errors = errorsOf(manifest);
    // Only the cluster objects. To a Namespace, it does so because one of that name exists.
    if (errors.length === 0)
      return (
        manifest.kind === 'Namespace' ? uses.find(({ path }) => path.join() === 'metadata,name') : this.#useAt(failure)
      )?.value;
    const own = errors.map(({ path, reason }) =>
      uses.find((use) => reason !== 'UnknownField' && deepEqual(use.path, path)),
    );
    if (!own.includes(undefined)) return own[0]?.value;
    return this.#find(manifest, (changed) => errorsOf(changed(manifest)).length === 0);
  }

  #behindTrouble({ object, path, mistake }: Trouble): MadeUpValue | undefined {
    const { objects, namespace } = this.#release;
    const index = this.#files.objects.indexOf(object);
    const manifest = objects[index] as KubeObject;
    const own = this.#uses.find(
      (use) => use.manifest === manifest && deepEqual(use.path, path) && use.value.type !== 'namespace',
    );
    if (own !== undefined && !keepsValue(mistake, own)) return own.value;
    return this.#find(manifest, (changed) => {
      const other = new Files(objects.map(changed), namespace, this.#context);
      const twin = other.objects[index];
      if (twin === undefined || other.troublesOf(twin).some((each) => deepEqual(each.path, path))) return false;
      // A value that only cuts the link would hide the mistake behind another one.
      return other.faults < this.#files.faults;
    });
  }

  /** Tries the values that the files suggest in place of each made-up one. */
  #find(
    manifest: KubeObject,
    isRepaired: (changed: (manifest: KubeObject) => KubeObject) => boolean,
  ): MadeUpValue | undefined {
    const values = new Map(this.#uses.map(({ value }) => [value.name, value]));
    return [...values.values()].find((value) => {
      const uses = this.#usesOf(value);
      const candidates = candidatesFor(uses, manifest, this.#release).slice(0, MAX_CANDIDATES);
      return candidates.some((candidate) => isRepaired((each) => filledWith(each, uses, candidate)));
    });
  }
}

/** The model of the files with one choice of values. */
class Files {
  /** In the order of the manifests. Undefined for an invalid one. */
  readonly objects: readonly (KubeObject | undefined)[];
  readonly #model: Application;

  constructor(manifests: readonly KubeObject[], namespace: string, context: Context) {
    this.objects = manifests.map((manifest) => objectOfManifest(manifest, namespace, context.release));
    this.#model = createApplication({
      ...context,
      objects: this.objects.flatMap((each) => each ?? []),
      scope: 'files',
    });
  }

  get troubles(): readonly Trouble[] {
    return this.#model.around.objects.flatMap((object) => this.troublesOf(object));
  }

  /** A warning counts less, because an object that is now linked may get some. */
  get faults(): number {
    const weights = this.troubles.map(({ mistake }) => (mistake?.outcome === 'can-hang' ? 0.01 : 1));
    return weights.reduce((sum, weight) => sum + weight, 0) + this.objects.filter((each) => each === undefined).length;
  }

  /** The object, and all that it needs or calls. */
  linkedFrom(name: ObjectName): readonly KubeObject[] {
    return this.#model.around.named(name).flatMap((object) => objectsBehind(object, this.#model));
  }

  troublesOf(object: KubeObject): readonly Trouble[] {
    const loose = this.#model
      .linksOf(object)
      .filter(({ state, targets }) => state === 'unknown' && targets.length === 0);
    return [
      ...this.#model.mistakesOf(object).map((mistake) => ({ object, path: mistake.path, mistake })),
      ...loose.map(({ path }) => ({ object, path, mistake: undefined })),
    ];
  }
}

/** `${APP}-confg` is a typo with any value. That shows in a repair that changes only the text around the value. */
function keepsValue(mistake: Mistake | undefined, { standIn, pieces }: Use): boolean {
  const texts = (mistake?.repair.edits ?? []).flatMap((edit) =>
    edit.op === 'set' && typeof edit.value === 'string' ? edit.value : [],
  );
  return pieces.join('') !== '' && texts.some((text) => text.includes(standIn));
}
