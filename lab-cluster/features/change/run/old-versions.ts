// If the previous version uses API versions that are removed, the user's cluster must be an older one. Both versions
// then run converted.
import { groupOf } from '../../../api/custom/catalog-for.ts';
import { isServedGroup, kindOf } from '../../../api/registry.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { valueAt } from '../../../api/shared/schema/field-path.ts';
import { listed } from '../../../base/text/phrases.ts';
import { NO_ADVICE } from '../../../base/text/repair-harm.ts';
import { usualApiVersion } from '../../../clients/kubectl/resources.ts';
import { objectNameOf, titleOf } from '../../../manifests/application/object-names.ts';
import { isNamed, Release } from '../../../manifests/project/release.ts';
import { convertTo } from '../../../manifests/validation/rewrite/api-versions.ts';
import { EditedObject } from '../../../manifests/validation/rewrite/edited-object.ts';
import { linesOfField, type Written } from '../../try/trial.ts';
import type { ChangeEffect, Side } from '../change-types.ts';
import type { Watched } from '../watcher.ts';

const SELECTOR = ['spec', 'selector'];

export class OldVersions {
  readonly #previous: Release;
  readonly #old: readonly KubeObject[];

  constructor(previous: Release) {
    this.#previous = previous;
    this.#old = previous.objects.filter(isRemoved);
  }

  releaseOf(release: Release, side: Side): Release {
    const sources = release.parts.map(({ source }) => source);
    return this.#old.length === 0
      ? release
      : new Release(sources, release.namespace, (manifest) => this.convert(manifest, side));
  }

  convert<T>(manifest: T, side: Side): T {
    if (this.#old.length === 0 || !isNamed(manifest) || !isRemoved(manifest)) return manifest;
    const edited = new EditedObject(manifest);
    // The server derived an absent selector only once, from the first labels.
    const first =
      side === 'next' && valueAt(manifest, ['spec', 'template']) !== undefined
        ? this.#oldVersionOf(manifest)
        : undefined;
    edited.add(SELECTOR, valueAt(this.convert(first, 'previous'), SELECTOR));
    convertTo(edited, usualApiVersion(manifest.kind) ?? manifest.apiVersion);
    return edited.object as T;
  }

  /** Its kind has no successor, like PodSecurityPolicy. */
  isLeftOut(converted: KubeObject): boolean {
    return this.#old.length > 0 && isRemoved(converted);
  }

  /** A warning about a file with a converted object. The checks of files know only today's API. */
  excuses({ kind, reason, place }: ChangeEffect, objects: readonly KubeObject[], next: Written): boolean {
    if (this.#old.length === 0 || kind !== 'may-fail' || reason !== 'invalid') return false;
    return objects
      .filter(isRemoved)
      .some((object) => linesOfField(next, object, ['kind']).some(({ file }) => file === place?.file));
  }

  /** `objects`: those of the new version as written. */
  remarks(objects: readonly KubeObject[], next: Written): Pick<Watched, 'effects' | 'shared' | 'assumptions'> {
    const effects = objects.flatMap((object): readonly ChangeEffect[] => {
      const old = isRemoved(object) ? undefined : this.#oldVersionOf(object);
      if (old === undefined) return [];
      const [line] = linesOfField(next, object, ['apiVersion']);
      const words = {
        text: `${titleOf(object)} no longer uses the removed API version ${old.apiVersion}.`,
        advice: NO_ADVICE,
      };
      const facts = {
        object: objectNameOf(object),
        fields: ['apiVersion'],
        others: [],
        fails: false,
        isQuestion: false,
        isAccepted: false,
      };
      return [
        {
          kind: 'repaired',
          reason: 'removed-api-version',
          ...facts,
          ...words,
          place: line && { ...line, side: 'next' },
        },
      ];
    });
    const remaining = this.#old.length === 0 ? [] : objects.filter(isRemoved);
    const versions = listed([...new Set(remaining.map(({ apiVersion }) => apiVersion))]);
    const assumptions =
      remaining.length === 0
        ? []
        : [`Your cluster is old enough to serve ${versions}. kubelab has converted these objects.`];
    return { effects, shared: remaining.map((each) => `${titleOf(each)} uses a removed API version`), assumptions };
  }

  #oldVersionOf(manifest: KubeObject): KubeObject | undefined {
    return this.#old.find((each) => this.#previous.isManifestOf(each, objectNameOf(manifest)));
  }
}

function isRemoved({ apiVersion, kind }: KubeObject): boolean {
  const group = groupOf(apiVersion);
  return (
    /\/v\dbeta\d$/.test(apiVersion) &&
    (group === 'extensions' || isServedGroup(group)) &&
    kindOf(apiVersion, kind) === undefined
  );
}
