// The short names of charts, overlays and their files in CodeLenses, messages and pictures. Pure.
import type { Source } from '../../lab-cluster/manifests/sources/source-types.ts';
import type { Failure, Target } from './source-protocol.ts';

/** Explain links to at most so many files of a draft. */
export const MAX_FILE_LINKS = 30;

/** `templates/service.yaml` in a chart, `prod/kustomization.yaml` otherwise. */
export function nameIn({ type, path: folder }: Source, path: string): string {
  return type === 'chart' && path.startsWith(`${folder}/`) ? path.slice(folder.length + 1) : lastParts(path, 2);
}

export function lastParts(path: string, count: number): string {
  return path.split('/').slice(-count).join('/');
}

export function folderTitle({ paths: [folder = ''] }: { readonly paths: readonly string[] }): string {
  return `${lastParts(folder, 1)}/`;
}

/** `release shop` or `overlay prod`. */
export function titleOf({ source, release }: Target): string {
  return source.type === 'chart' ? `release ${release}` : `overlay ${lastParts(source.path, 1)}`;
}

/** `values.yaml + values-prod.yaml`. Empty for an overlay. */
export function valuesText(source: Source): string {
  return source.type === 'chart'
    ? ['values.yaml', ...source.valueFiles.map((path) => nameIn(source, path))].join(' + ')
    : '';
}

/** `values.yaml, line 3`, or `The chart` for a failure without a place. */
export function failurePlace(source: Source, { spot }: Failure): string {
  return spot === undefined ? `The ${source.type}` : `${nameIn(source, spot.path)}, line ${spot.start[0] + 1}`;
}
