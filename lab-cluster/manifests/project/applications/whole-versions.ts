// Joins the folders of an unused version, such as plain/api and plain/ui, because a user chooses them together.
import { grouped } from '../../application/surroundings.ts';
import { commonFolderOf, foldersAbove } from '../../validation/warnings/folders.ts';
import { relativePath } from '../../sources/places.ts';
import { cached } from '../files/listing.ts';
import type { Project, ProjectApplication } from '../project-types.ts';
import { headsOf } from './heads.ts';
import { folderVariants } from './variants.ts';

export function partPaths({ parts }: ProjectApplication): readonly string[] {
  return parts.map((part) => ('text' in part ? part.path : part.rendered.source.path));
}

export function workloadNames({ parts }: ProjectApplication): readonly string[] {
  return [...new Set(parts.flatMap(headsOf).flatMap(({ isWorkload, name }) => (isWorkload ? [name] : [])))];
}

export function isPlainApplication({ parts, isDelivered }: ProjectApplication): boolean {
  return !isDelivered && parts.every((part) => 'text' in part);
}

/** Each is the highest folder that has only unused plain files, no workload twice, and no two environments. */
export function wholeVersions({
  applications,
  root,
}: Pick<Project, 'applications' | 'root'>): readonly ProjectApplication[] {
  const below = grouped(
    applications.filter(({ reason = 'version' }) => reason === 'version'),
    (each) => [...new Set(partPaths(each).flatMap(foldersAbove))],
  );
  const isOneVersion = cached((folder: string): boolean => {
    const members = below.get(folder) ?? [];
    if (!members.every((each) => each.reason === 'version' && isPlainApplication(each))) return false;
    const names = members.flatMap(workloadNames);
    const options = members.flatMap(partPaths).flatMap((path) => folderVariants(relativePath(root, path)));
    const choices = [...grouped(options, ({ choice }) => [choice]).values()];
    return (
      new Set(names).size === names.length &&
      choices.every((same) => same.every(({ option }) => option === same[0]?.option))
    );
  });
  const groups = grouped(
    applications.filter(({ reason }) => reason === 'version'),
    (each) => [foldersAbove(partPaths(each)[0] ?? '').findLast((folder) => isOneVersion(folder)) ?? each.name],
  );
  return [...groups.values()].map((members) => ({
    ...(members[0] as ProjectApplication),
    ...(members.length > 1 && { name: relativePath(root, commonFolderOf(members.flatMap(partPaths))) }),
    parts: members.flatMap(({ parts }) => parts),
  }));
}
