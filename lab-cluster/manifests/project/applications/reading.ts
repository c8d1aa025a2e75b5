// What the steps share that read one named file or folder.
import type { SourceFiles } from '../../../clients/rendering/rendering.ts';
import type { SourceReader } from '../../sources/source-reader.ts';
import type { OverlaySource, Source } from '../../sources/source-types.ts';
import type { ApplicationSetting, ProjectConfig } from '../config/config-types.ts';
import type { OutsideGit } from '../files/outside-git.ts';
import type { LeftOut, Owner, Part, ProjectApplication, ProjectRequest } from '../project-types.ts';

export interface Reading {
  readonly request: ProjectRequest;
  readonly root: string;
  readonly named: string;
  /** They follow no link out of the project. */
  readonly files: SourceFiles;
  readonly config: ProjectConfig;
  readonly errors: string[];
  /** The files of the overlays that are built so far, for any named path. */
  readonly covered: Set<string>;
  /**
   * The overlays that use a base or a component, by its folder. A commit can name many of its files, and the search is
   * slow.
   */
  readonly knownUsers: Map<string, readonly OverlaySource[]>;
  /** Never for what the user or the config has named. */
  readonly outside: OutsideGit;
  reader(): SourceReader;
  /** All files of the repository. */
  allPaths(): readonly string[];
  pathsBelow(folder: string): readonly string[];
  /** The files below a folder that may have manifests. */
  yamlBelow(folder: string): readonly string[];
}

/** A chart, an overlay or a plain file that the search has found. */
export interface Seed {
  readonly path: string;
  readonly source?: Source | undefined;
  readonly setting?: ApplicationSetting | undefined;
  /** A kustomization or a chart above it does not use it. */
  readonly isUnused?: boolean;
}

/** An application, until it is chosen or found to be an alternative. */
export interface Candidate {
  name: string;
  readonly path: string;
  readonly parts: readonly Part[];
  readonly seed: Seed;
  /** The application with the Flux or Argo CD object that names this one. */
  readonly parent?: Candidate;
  /** Equal for the Flux and Argo CD objects that name the same cluster. */
  readonly target?: string;
  readonly owner?: Owner;
  /** Its Flux and Argo CD objects. */
  readonly declared: Owner[];
  readonly children: Candidate[];
  readonly leftOut: LeftOut[];
  skipped?: { readonly reason: NonNullable<ProjectApplication['reason']>; readonly rival?: Candidate | undefined };
}

export function familyOf(candidate: Candidate): readonly Candidate[] {
  return [candidate, ...candidate.children.flatMap(familyOf)];
}

export function nameIn({ root }: Reading, path: string): string {
  return path.startsWith(`${root}/`) ? path.slice(root.length + 1) : path.slice(path.lastIndexOf('/') + 1);
}
