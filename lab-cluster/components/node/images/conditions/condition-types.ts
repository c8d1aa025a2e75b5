// The start conditions of an image as plain data, and the facts about a container that decide them.
// docs/reference/image-files.md has the format.
import type { Harm } from '../../../../base/text/repair-harm.ts';
import type { CapabilityChanges } from '../../../../unix/system/capabilities.ts';

/** A situation in which the program of an image does not work. */
export interface StartCondition {
  readonly when: ConditionTests;
  /**
   * `loopback`: the program runs, but listens only on 127.0.0.1. `refuse`: its simulated server rejects the clients in
   * other pods. `ignored`: the program runs, but the variables of `setOnce` have no effect.
   */
  readonly effect: 'exit' | 'loopback' | 'refuse' | 'ignored';
  readonly afterMs: number;
  /** How long the program waits for the situation to pass before it exits. */
  readonly retryMs: number;
  /** 137 is reported as OOMKilled. */
  readonly code: number;
  /** The program's last lines. */
  readonly log: string;
  /** A clause without an end. */
  readonly cause: string;
  /** A sentence without an end. */
  readonly repair: string;
  /** Of the repair. Default: none. */
  readonly harm?: Harm | undefined;
}

export interface VersionRange {
  readonly from: string | undefined;
  readonly before: string | undefined;
}

export const DATA_STATES = ['new', 'older', 'newer', 'locked'] as const;

/** All tests that are present must hold. */
export interface ConditionTests extends VersionRange {
  readonly except: readonly VersionRange[];
  readonly memoryBelow: number | undefined;
  readonly notMounted: readonly string[];
  readonly notPrivate: string | undefined;
  readonly entrypoint: 'used' | 'replaced' | undefined;
  readonly user: 'root' | 'other' | undefined;
  readonly dropped: readonly string[];
  readonly set: readonly string[];
  readonly unset: readonly string[];
  readonly env: Readonly<Record<string, string>>;
  readonly option: readonly string[];
  readonly noOption: readonly string[];
  readonly heapAboveLimit: string | undefined;
  readonly mounted: string | undefined;
  readonly exists: string | undefined;
  readonly missing: string | undefined;
  readonly cannotWrite: string | undefined;
  readonly notOwned: string | undefined;
  readonly fileHas: Readonly<Record<string, string>>;
  readonly fileLacks: Readonly<Record<string, string>>;
  readonly data: (typeof DATA_STATES)[number] | undefined;
  readonly dataBefore: string | undefined;
  readonly dataHas: readonly string[];
}

/** Where a program keeps its data, and what stays with that folder. */
export interface ImageData {
  /** A path, or choices such as `{--datadir|DATA_DIR|/var/lib/app}`. */
  readonly folder: string;
  /** A start script that runs as root gives the folder to this user. */
  readonly owner: number | undefined;
  /** Variables that count only while the folder is new. */
  readonly setOnce: readonly string[];
  /** How many numbers of the version name the format of the data: 1 for `16`, 2 for `8.4`. */
  readonly versionParts: number;
  /** A file of the folder that gets this version. */
  readonly versionFile: string | undefined;
  /** Files that the program creates in the folder, with rights for their owner alone. */
  readonly privateFiles: readonly string[];
  /** Only `migrations/data-folders.ts` uses it. */
  readonly earlierFolder: string | undefined;
}

/** `likely`: true on a new block disk, which a manifest cannot promise. Undefined: unknown. */
export type Truth = boolean | 'likely' | undefined;

/** A container before its program starts. The container runtime knows all of it, a manifest only a part. */
export interface StartFacts {
  /** The image with its tag. */
  readonly name: string;
  readonly options: readonly string[];
  /** False if the pod's command skips the start script of the image. */
  readonly usesEntrypoint: boolean;
  /** A script has run before, and may have made any file. */
  readonly isAfterScript: boolean;
  readonly uid: number;
  /** The pod has `fsGroup` or further groups. */
  readonly hasGroups: boolean;
  readonly capabilities: CapabilityChanges | undefined;
  readonly isRootReadOnly: boolean;
  /** The profile of AppArmor that forbids writing the path. A manifest does not know it. */
  readonly forbidding?: (path: string) => string | undefined;
  readonly memoryLimitBytes: number | undefined;
  readonly workingDir: string;
  readonly mounts: readonly MountFacts[];
  /** Empty if it is not set. `true`: it has an unknown value. Undefined: it may be set. */
  readonly variable: (name: string) => string | true | undefined;
}

/** One volume mount. Its methods get absolute paths at or below `path`. */
export interface MountFacts {
  readonly path: string;
  isReadOnly(): boolean;
  /** Whether the user can neither write to the path nor create it. */
  isDenied(path: string): Truth;
  /** Whether the path exists and belongs to another user. */
  isForeign(path: string): Truth;
  /** Whether a file has rights for its group or for other users. */
  isShared(path: string): Truth;
  /** Undefined if the file is absent, but another container may write it. */
  exists(path: string): boolean | undefined;
  /** Empty if the file is missing. Undefined: unknown. */
  read(path: string): string | undefined;
  /** The paths that may be files of a ConfigMap or Secret. Empty for other volumes. */
  filePaths(): readonly string[];
  dataAt(path: string): DataFacts;
}

export interface DataFacts {
  readonly isNew: Truth;
  readonly isLocked: Truth;
  /** What the folder contains, and whether that is certain. */
  readonly names: readonly string[];
  readonly hasNames: Truth;
  /** The version of the program that last used the folder. */
  readonly version?: string | undefined;
}

/** A condition that holds, with its texts filled in. */
export interface MetCondition extends StartCondition {
  readonly isCertain: boolean;
  /** The option, variable or path that made it hold. */
  readonly found: Readonly<Record<string, string>>;
}

/** Why a program does not do what its pod asks for, from the start conditions of its image. */
export interface StartProblem {
  /** `ignored`: the program runs, but with the settings of its first start. */
  readonly effect: 'exit' | 'loopback' | 'refuse' | 'ignored';
  readonly cause: string;
  readonly repair: string;
  /** Of the repair. Default: none. */
  readonly harm?: Harm | undefined;
  /** The file or folder at fault. */
  readonly path?: string | undefined;
  /** None of these variables is set. */
  readonly unset?: readonly string[] | undefined;
  /** The memory limit is below so many bytes. */
  readonly memoryBelow?: number | undefined;
  /** The version of the program that wrote the data, if this one cannot use it. */
  readonly dataVersion?: string | undefined;
}

/** What the start script of an image has found. */
export interface StartResult {
  readonly met?: MetCondition | undefined;
  /** An earlier start has set up the data folder. */
  readonly hasOldData?: boolean;
  readonly problem?: StartProblem | undefined;
}
