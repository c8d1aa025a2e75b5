// The manifests that "Apply" of a preview sends: those of the objects in the picture. It runs in the worker.
import { loadKustomize } from '../../lab-cluster/clients/kubectl/kustomize/load-kustomize.ts';
import { readObjects } from '../../lab-cluster/clients/kubectl/read-objects.ts';
import { stringAt } from '../../lab-cluster/clients/kubectl/values.ts';
import type { DrawnObjects, Origin } from '../../lab-cluster/manifests/validation/picture/drawn-objects.ts';
import { commonFolderOf } from '../../lab-cluster/manifests/validation/warnings/folders.ts';
import { KUSTOMIZATION } from '../../lab-cluster/manifests/validation/warnings/kustomizations.ts';
import type { ManifestFile } from '../../lab-cluster/manifests/validation/warnings/written-document.ts';
import { grouped } from '../../lab-cluster/manifests/application/surroundings.ts';
import { textOf } from '../lab/errors.ts';
import type { AppliedFile, PreviewManifests } from './manifest-protocol.ts';

interface Previewed {
  readonly files: ReadonlyMap<string, ManifestFile>;
  readonly drawn: DrawnObjects;
  readonly kustomization: string | undefined;
  readonly nameOf: (file: string) => string;
}

/** Returns a sentence if the kustomization cannot be built. */
export function manifestsToApply(
  previewed: Previewed,
): Pick<PreviewManifests, 'manifests' | 'files' | 'built'> | string {
  const { files, drawn, kustomization, nameOf } = previewed;
  const origins = drawn.objects.flatMap(({ origin }) => origin ?? []);
  const applied = [...grouped(origins, ({ file }) => [file])].map(
    ([uri, own]): AppliedFile => ({
      uri,
      name: nameOf(uri),
      text: files.get(uri)?.text ?? '',
      // The offsets of a List do not lead to its items.
      outlines: own.filter(({ written }) => written.root.length === 0).map(outlineOf),
    }),
  );
  if (kustomization === undefined)
    return { manifests: namespacesFirst(origins.map(({ written }) => written.manifest)), files: applied };
  try {
    const built = build(previewed, kustomization);
    return { manifests: readObjects(built, 'kustomization').objects, files: applied, built };
  } catch (error) {
    return `The kustomization cannot be built from its YAML files (${textOf(error).replace(/^error: /, '')}). Apply its kustomization.yaml.`;
  }
}

function outlineOf({ placed: { start, document }, written: { object } }: Origin): AppliedFile['outlines'][number] {
  const { apiVersion, kind, metadata } = object;
  const firstField = Math.max(0, document.text.search(/^[^\s#%-]/m));
  return { apiVersion, kind, name: metadata.name, start: start + firstField, end: start + document.text.length };
}

/** The file of a Namespace may come after those of its objects in the alphabet. */
function namespacesFirst(manifests: readonly unknown[]): readonly unknown[] {
  const isNamespace = (manifest: unknown): boolean => stringAt(manifest, 'kind') === 'Namespace';
  return [...manifests.filter(isNamespace), ...manifests.filter((manifest) => !isNamespace(manifest))];
}

function build({ files, drawn }: Previewed, kustomization: string): string {
  const top = commonFolderOf([`${kustomization}/`, ...drawn.files]);
  const pathOf = (uri: string): string => decodeURIComponent(uri.slice(top.length + 1));
  const needed = [
    ...drawn.files,
    ...[...files.keys()].filter((file) => KUSTOMIZATION.test(file) && file.startsWith(`${top}/`)),
  ];
  return loadKustomize().kustomizeFiles(
    Object.fromEntries(needed.map((file) => [pathOf(file), files.get(file)?.text ?? ''])),
    pathOf(kustomization),
  );
}
