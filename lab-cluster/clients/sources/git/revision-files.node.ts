// The files of a Git revision, at the paths that they have in the working tree.
import type { Revision, RevisionFiles } from './revision-types.ts';

export declare function revisionFiles(revision: Revision): RevisionFiles;
