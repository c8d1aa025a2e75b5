// Builds a kustomization from the manifests that the editor knows, and remembers where each object was written. Pure.
// Simplified: objects keep their names, because kustomize adds a prefix or suffix to the references, too.
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { objectOfManifest } from '../../application/manifest-object.ts';
import type { ObjectName } from '../../application/model-types.ts';
import { POD_PATHS } from '../../application/workload.ts';
import type { DraftObject } from '../../../clients/kubectl/kustomize/draft.ts';
import { loadKustomize } from '../../../clients/kubectl/kustomize/load-kustomize.ts';
import { storedResources } from '../../../clients/kubectl/resources.ts';
import { isEqual, type JsonMap } from '../../../clients/kubectl/values.ts';
import { filesInMemory } from '../../../clients/rendering/files-in-memory.ts';
import { type Content, type ManifestFile, nameIn, type WrittenObject } from './written-document.ts';

export interface Build {
  readonly folder: string;
  readonly objects: readonly KubeObject[];
  readonly unreadable: readonly ObjectName[];
  readonly objectsOf: ReadonlyMap<WrittenObject, readonly KubeObject[]>;
  /** `Kind/name` of the names with a prefix or suffix, which references may use, too. */
  readonly newNames: ReadonlySet<string>;
}

/** Stands for any number of unknown objects. */
const ANYTHING: readonly ObjectName[] = [...storedResources.map(({ kind }) => kind), 'Gateway'].map((kind) => ({
  kind,
  name: '',
}));

/** The keys are absolute paths or URIs. */
export function createBuilder(given: ReadonlyMap<string, ManifestFile>): (folder: string) => Build {
  const { buildDraft } = loadKustomize();
  const files = new Map([...given].map(([key, file]) => [pathOf(key), file]));
  const texts = filesInMemory(Object.fromEntries([...files].map(([path, { text }]) => [path, text])));
  return (folder) => {
    const contents = new Map<string, Content>();
    const draft = buildDraft(texts, pathOf(folder), {
      manifestsIn(path) {
        const file = files.get(path);
        if (file === undefined) return undefined;
        const content = contents.get(path) ?? contentOf(file);
        contents.set(path, content);
        return [
          ...content.objects.map(({ manifest }) => manifest),
          ...content.unreadable.filter(({ name }) => name !== '').map(standIn),
        ];
      },
      isUnsure: (path, index) => index >= (contents.get(path)?.objects.length ?? 0),
    });
    const nameless = [...contents.values()].flatMap(({ unreadable }) => unreadable.filter(({ name }) => name === ''));
    const isElsewhere = draft.objects.every(
      ({ manifest }) => !POD_PATHS.has(nameIn(manifest).kind) || !isInDefault(manifest),
    );
    const [objects, unreadable] = [[] as KubeObject[], [...(draft.lacksObjects ? ANYTHING : []), ...nameless]];
    const objectsOf = new Map<WrittenObject, readonly KubeObject[]>();
    for (const item of draft.objects) {
      const written = contents.get(item.source)?.objects[item.index ?? -1];
      const object = item.isUnsure ? undefined : objectOf(isElsewhere ? withLostHash(item) : item.manifest, written);
      const own = nameIn(item.manifest);
      if (object === undefined) unreadable.push(own, ...item.otherNames.map((name) => ({ ...own, name })));
      else objects.push(object);
      if (object !== undefined && written !== undefined)
        objectsOf.set(written, [...(objectsOf.get(written) ?? []), object]);
    }
    const newNames = new Set(
      draft.objects.flatMap(({ manifest, otherNames }) => otherNames.map((name) => `${nameIn(manifest).kind}/${name}`)),
    );
    return { folder, objects, unreadable, objectsOf, newNames };
  };
}

/** In a URI, VS Code escapes all characters but a few. */
function pathOf(key: string): string {
  if (!/^[\w+.-]{2,}:/.test(key)) return key || '/';
  try {
    return decodeURIComponent(key);
  } catch {
    return key;
  }
}

function contentOf(file: ManifestFile): Content {
  const contents = file.documents().map(({ document }) => document.content);
  return {
    objects: contents.flatMap(({ objects }) => objects),
    unreadable: contents.flatMap(({ unreadable }) => unreadable),
  };
}

/** An object with errors is renamed and moved like any other. */
function standIn({ kind, name, namespace }: ObjectName): JsonMap {
  const { group = '', version = 'v1' } = storedResources.find((resource) => resource.kind === kind) ?? {};
  return { apiVersion: group === '' ? version : `${group}/${version}`, kind, metadata: { name, namespace } };
}

function isInDefault(manifest: JsonMap): boolean {
  return (nameIn(manifest).namespace ?? 'default') === 'default';
}

/** kustomize adds the hash only to references in the namespace of the generated object. */
function withLostHash({ manifest, hashedName }: DraftObject): JsonMap {
  if (hashedName === undefined || nameIn(manifest).namespace !== undefined) return manifest;
  return { ...manifest, metadata: { ...(manifest['metadata'] as JsonMap), name: hashedName } };
}

interface Converted {
  readonly manifest: JsonMap;
  readonly object: KubeObject | undefined;
}

/** One for each overlay of a base. */
const MAX_REMEMBERED = 8;
const converted = new WeakMap<WrittenObject, readonly Converted[]>();

/** A keystroke changes one manifest. The others keep their objects, and are not validated again. */
function objectOf(manifest: JsonMap, written: WrittenObject | undefined): KubeObject | undefined {
  if (written === undefined) return objectOfManifest(manifest);
  if (isEqual(manifest, written.manifest)) return written.object;
  const earlier = converted.get(written) ?? [];
  const known = earlier.find((one) => isEqual(one.manifest, manifest));
  if (known !== undefined) return known.object;
  const object = objectOfManifest(manifest, undefined, written.release);
  converted.set(written, [{ manifest, object }, ...earlier].slice(0, MAX_REMEMBERED));
  return object;
}
