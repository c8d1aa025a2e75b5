// What the builder needs for an image of the user's project.
import type { ProjectImage } from '../../../components/node/images/image-definition.ts';

export interface ProjectOrder {
  readonly origin: Pick<ProjectImage, 'name' | 'dockerfile' | 'isNameGuessed' | 'gaps'>;
  readonly repository: string;
  /** Of the Dockerfile and of .dockerignore. */
  readonly text: string;
  readonly ignoreText: string;
  readonly context: ContextFiles;
  readonly target: string | undefined;
  readonly args: Readonly<Record<string, string>>;
  readonly use: ImageUse;
}

/** The paths begin at the context, with a slash. */
export interface ContextFiles {
  /** One character for each byte. */
  readonly contents: ReadonlyMap<string, string>;
  /** The files that the Dockerfile also copies. */
  readonly unread: readonly string[];
}

/** What the containers with an image do with it. */
export interface ImageUse {
  readonly hasOwnCommand: boolean;
  /** A volume, a ConfigMap or a Secret may give the program another port. */
  readonly hasHiddenSettings: boolean;
  readonly probedPaths: readonly string[];
}
