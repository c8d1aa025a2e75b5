// What a lab gets from the program that hosts it. A browser, the editor and the command each have some of it.
import type { SourceFiles } from '../clients/rendering/rendering.ts';
import type { GitReader } from '../manifests/sources/git/revision-types.ts';
import type { Cluster, ClusterOptions, SavedState } from '../index.ts';
import type { ListenLocally, Serve } from './gateway.ts';
import type { CallLoopback } from './loopback-types.ts';
import type { OpenSaved } from './saved-folder-types.ts';
import type { Saver } from './saver.ts';
import type { UserFiles } from './user-files.ts';
import type { LabFeature } from './lab-feature.ts';

export interface LabExtras {
  /** The state leaves out the progress of a start, if nobody shows it. */
  readonly hidesBoot?: boolean;
  /**
   * A new cluster runs on until its add-ons are ready. Its date is then ahead of the real one, so this is for hosts
   * without real clients.
   */
  readonly waitsForAddons?: boolean;
  /** Starts an HTTPS server. Absent in browsers. */
  readonly serve?: Serve;
  /** Listens on a port of this computer. Absent in browsers. */
  readonly listen?: ListenLocally;
  /** Calls webhooks and aggregated servers on this computer. Absent in browsers. */
  readonly callLoopback?: CallLoopback;
  /** Ports of this computer that a cluster may call although it has objects from a session file, lesson or import. */
  readonly allowedPorts?: readonly number[];
  /** Creates the secret for the keys of a new cluster. Every host with `serve` or `callLoopback` needs it. */
  readonly createSecret?: () => string;
  /** A saved cluster, which the first start continues. */
  readonly resume?: SavedState;
  /** How much history a cluster keeps, instead of what follows from `historyMegabytes`. */
  readonly historyLimits?: Pick<ClusterOptions, 'inputLimit' | 'compactionIntervalMs' | 'archiveBytes'>;
  /**
   * Whether spare clusters follow the running one, so that going back in time is fast. For hosts whose users can go
   * back.
   */
  readonly keepsSpares?: boolean;
  /** Once it returns true, a cluster loses its spares. Files in containers can be large, and each spare has its own. */
  readonly isMemoryScarce?: () => boolean;
  /** What runs in containers, for tests of sessions. */
  readonly processes?: ClusterOptions['processes'];
  /** These replace the options of each new cluster. */
  readonly clusterOptions?: Pick<ClusterOptions, 'calendarMs' | 'chosenParts' | 'rootCertificate'>;
  /**
   * A feature that only this program has. An answer of `hasStarted` replaces the usual check between the events of a
   * start.
   */
  readonly feature?: LabFeature & { hasStarted(): boolean | undefined };
  /** Saves the cluster to disk. Absent if it is not saved. */
  readonly saver?: Saver;
  /** Opens the folder in which the editor keeps its cluster. Absent in an embedded page. */
  readonly openSaved?: OpenSaved;
  /** Absent in the command, which reads its files itself. */
  readonly userFiles?: () => Promise<UserFiles>;
  /** The files that the editor rehearses. `unsaved` gives the text of one that is open. */
  readonly diskFiles?: (unsaved: (path: string) => string | undefined) => SourceFiles;
  /** Runs the user's `git`, so only for the files of a trusted workspace. */
  readonly git?: () => Promise<GitReader>;
  /** In a browser, `diskFiles` has only the files that a trial has read. */
  readonly fetchFiles?: (trial: () => unknown) => Promise<void>;
  /** Called with each new cluster, also after a rewind, before it continues to run. */
  readonly onCluster?: (cluster: Cluster, options: ClusterOptions) => void;
}
