// An earlier version of a Git repository. Paths are absolute, with `/` between folders.
import type { SourceFiles } from '../../../clients/rendering/rendering.ts';

/** Plain data, so it can travel to a worker. */
export interface Revision {
  /** The top of the working tree. */
  readonly top: string;
  /** As the user would type it, such as `origin/main` or `HEAD`. */
  readonly name: string;
  /** The full hash. */
  readonly commit: string;
  /** `name` is a branch with later commits, which the comparison leaves out. */
  readonly isMergeBase: boolean;
  /** The local branch that the user has named. `name` is its copy on a remote, which has further commits. */
  readonly insteadOf?: string | undefined;
}

/**
 * A file or submodule that may have changed, but whose earlier content is unknown. Today's content stands in for it.
 */
export interface UnreadFile {
  readonly path: string;
  readonly reason: 'filter' | 'partial clone' | 'submodule' | 'dependency' | 'sparse';
}

/**
 * The computer's files as they would be after a checkout: the paths stay the same, and so do all files that Git does
 * not manage.
 */
export interface RevisionFiles extends SourceFiles {
  /** Among the files that were read so far, and the submodules that were listed below the `named` folders. */
  unread(named?: readonly string[]): readonly UnreadFile[];
  /**
   * The ignored manifests, values, archives and env files that were read so far. Both versions have today's content.
   */
  borrowed(): readonly string[];
  /** The files and folders that Git ignores. `old` lacks those that the revision still has. */
  ignored(): Readonly<Record<'old' | 'today', readonly string[]>>;
  statusOf(path: string): 'tracked' | 'untracked' | 'ignored' | 'outside';
  /**
   * False where the disk can hold a secret: Git's own files, a file that has left the index, and one with a filter such
   * as git-crypt.
   */
  readonly isTracked: (path: string) => boolean;
}

/** `near` is a file or folder of the repository. */
export interface GitReader {
  usualRevisions(near: string): {
    readonly lastCommit?: Revision | undefined;
    readonly mainBranch?: Revision | undefined;
  };
  /** A string is an error. */
  findRevision(near: string, name: string): Revision | string;
  revisionFiles(revision: Revision): RevisionFiles;
}
