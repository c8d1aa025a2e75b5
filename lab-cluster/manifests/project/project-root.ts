// Finds the top of the repository that has a file or folder.
import { folderOf, foldersAbove } from '../validation/warnings/folders.ts';
import { isBelow } from '../../clients/rendering/is-below.ts';
import type { SourceFiles } from '../../clients/rendering/rendering.ts';
import type { ProjectRequest } from './project-types.ts';

export const CONFIG_FILE = '.kubelab/config.yaml';
export const IMAGE_FOLDER = '.kubelab/images';

/** A downloaded copy of a repository has no `.git`. */
const SIGNS_OF_A_COPY =
  /^(?:\.gitignore|\.github|\.gitlab-ci\.yml|Dockerfile|(?:docker-)?compose\.ya?ml|skaffold\.yaml)$/;

export function rootOf({ paths, project, workingFolder }: ProjectRequest, files: SourceFiles): string {
  const path = paths.find((each) => each !== '-') ?? workingFolder ?? '';
  const start = files.names(path) === undefined ? folderOf(path) : path;
  const isOpen = project !== undefined && isBelow(start, project);
  const folders = [start, ...foldersAbove(start)].filter((folder) => !isOpen || isBelow(folder, project));
  const isTop = (folder: string): boolean => {
    const hasGit = (files.names(`${folder}/.git`) ?? files.text(`${folder}/.git`)) !== undefined;
    return hasGit || files.text(`${folder}/${CONFIG_FILE}`) !== undefined;
  };
  const isCopy = (folder: string): boolean =>
    workingFolder !== undefined &&
    isBelow(folder, workingFolder) &&
    files.names(folder)?.some((name) => SIGNS_OF_A_COPY.test(name)) === true;
  return folders.find(isTop) ?? (isOpen ? project : (folders.findLast(isCopy) ?? start));
}

export function isRepository(root: string, files: SourceFiles): boolean {
  return (
    files.names(root)?.some((name) => name === '.git' || name === '.kubelab' || SIGNS_OF_A_COPY.test(name)) === true
  );
}
