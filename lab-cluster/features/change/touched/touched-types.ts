// What a change touches, as far as the files of its two sides tell.
import type { Advice } from '../../../base/text/repair-harm.ts';
import type { ObjectName } from '../../../manifests/application/model-types.ts';
import type { Owner, Project, ProjectApplication } from '../../../manifests/project/project-types.ts';
import type { Reason } from '../change-types.ts';
import type { ChartFacts } from '../charts/chart-types.ts';
import type { Unjudged } from './unjudged/unjudged-types.ts';
import type { Both, Version } from './versions.ts';

export interface Touched {
  /** Empty if the change alters no object. */
  readonly environments: readonly TouchedEnvironment[];
  readonly versions: Both<Version>;
  readonly unjudged: readonly Unjudged[];
  /** The new side cannot be read, so a command must fail. */
  readonly errors: readonly string[];
}

/** What shares one cluster. Both projects have only the applications of `pairs`, and none of them is an alternative. */
export interface TouchedEnvironment {
  /** Such as `overlays/prod`, `clusters/home` or `chart with values-prod.yaml`. */
  readonly name: string;
  /** It has no applications if all are new. */
  readonly before: Project;
  readonly after: Project;
  /** In the order in which they are applied. The removed ones come last. */
  readonly pairs: readonly ApplicationPair[];
  readonly blocked: readonly BlockedOwner[];
}

/** A Flux or Argo CD object that the change keeps from applying its files as they are meant. */
export interface BlockedOwner {
  readonly owner: Owner;
  /** The other owners with the same obstacle. */
  readonly others: readonly ObjectName[];
  readonly reason: Reason;
  readonly text: string;
  readonly advice: Advice;
  /** The files show it, whatever else the cluster has. */
  readonly isProven: boolean;
  /** Only the previous version is blocked. */
  readonly isRepaired?: boolean;
  readonly place: Unjudged['place'];
}

/** Two versions of what one owner applies: a release, a Flux or Argo CD object, an overlay, or plain files. */
export interface ApplicationPair extends ChartFacts {
  /** Undefined for a new one. One that does not render is here, with its failures. */
  readonly before: ProjectApplication | undefined;
  /** Undefined for a removed one. */
  readonly after: ProjectApplication | undefined;
  /**
   * False if it only runs because it uses a changed object, or a changed application uses it. It is not applied again.
   */
  readonly isChanged: boolean;
}
