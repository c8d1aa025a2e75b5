// The record of what a learner did in one lesson, drill or exam task.
// Every later release must read it.
import type { ApiRequest } from '../../api/shared/requests/request.ts';
import type { Answer, ClusterOptions } from '../../cluster/cluster-types.ts';
import type { UserFiles } from '../computer/user-files.ts';
import type { LessonFolder } from '../course/lesson.ts';

export const WORK_FORMAT = 1;
/** `entries` holds for each run. */
export const WORK_LIMITS = { runs: 200, entries: 100_000, characters: 4 * 1024 * 1024 } as const;

/**
 * Its JSON is the *work text*. It has no starting state, goal or cluster state: a replay makes these from a
 * `WorkSource`.
 */
export interface Work {
  readonly format: number;
  readonly release: string;
  /** That of the lesson or task. Before 0.10.0 there was none, and the release tells it. */
  readonly revision?: string | undefined;
  /** Of a lesson or drill: a hash of what made its clusters. */
  readonly setup?: string | undefined;
  /** Another release, revision or setup marked a part of this lesson or drill. */
  readonly spansUpdate?: true | undefined;
  /** Of an exam task: the seed of its values. */
  readonly seed?: number;
  /** Of an exam task: the files of the candidate's computer at the end. */
  readonly files?: UserFiles;
  readonly runs: readonly Run[];
}

/**
 * The reader's own copy of what the work answers. `file` is the text of an exam task, and `samples` are the manifests
 * that tasks install.
 */
export type WorkSource =
  | { readonly folder: LessonFolder }
  | {
      readonly name: string;
      readonly file: string;
      readonly kubernetes?: string;
      readonly samples: Readonly<Record<string, string>>;
    };

/** The life of one cluster. */
export interface Run {
  readonly begin: Begin;
  /** The only options that come from the learner. The lesson or task sets all others. */
  readonly options: Pick<ClusterOptions, 'calendarMs' | 'keySecret' | 'rootCertificate'>;
  /** Where the learner took over. */
  readonly from: Checkpoint;
  readonly entries: readonly Entry[];
  readonly to: Checkpoint;
}

export type Begin =
  /**
   * A new cluster, in which the solutions of the tasks before `task` have run. `files`: the learner's folder of a
   * project. `isStored`: it resumed a stored state, and did not run the solutions of the earlier lessons.
   */
  | { readonly type: 'start'; readonly task: number; readonly files?: LessonFolder; readonly isStored?: true }
  /** The history of an earlier run up to `from`, where its cluster had this number of inputs. */
  | { readonly type: 'rewind'; readonly run: number; readonly inputs: number }
  /** The cluster of the run before was saved at its end, and started again. */
  | { readonly type: 'reload' }
  /** The same, but with etcd's content of an earlier instant. */
  | { readonly type: 'restore'; readonly revision: number; readonly atUs: number };

export type Checkpoint = readonly [eventCount: number, atUs: number, hash: string];

/** The last item is a `Note`, or an input as in a session file. */
export type Entry = readonly [eventCount: number, atUs: number, what: { readonly type: string }];

/** What a learner does besides the inputs of the cluster. */
export type Note =
  /** A command has ended. */
  | { readonly type: 'command'; readonly line: string; readonly exitCode: number }
  | { readonly type: 'output'; readonly text: string }
  | ({ readonly type: 'answer' } & Answer)
  /** A request to the paused cluster. */
  | { readonly type: 'read'; readonly request: ApiRequest }
  /** `files`: those of the learner, for the script of the question. */
  | {
      readonly type: 'choice';
      readonly task: number;
      readonly choice: number;
      readonly files?: Readonly<Record<string, string>>;
    }
  /** The learner had these files checked against the requirements of a milestone. */
  | { readonly type: 'check'; readonly files: LessonFolder }
  /** The learner left this task here. It says only when to test the goals. */
  | { readonly type: 'next'; readonly task: number }
  | Alias;

/** Says what a generated name or address in later entries stands for, because another release generates others. */
export interface Alias {
  readonly type: 'alias';
  readonly text: string;
  readonly plural: string;
  readonly field: string;
  /** The namespace and name of the object, or of the owner that it was generated for. */
  readonly family: string;
  /** Its place in that family, oldest first. */
  readonly rank: number;
}

export interface TimedCommand {
  /** When it ended, in the cluster's time since the learner took over. */
  readonly atMs: number;
  readonly line: string;
  readonly exitCode: number;
}

/** Oldest first. A replay can stop after one of them, by its index. */
export function commandsOf({ runs }: Work): readonly TimedCommand[] {
  return runs.flatMap(({ from, entries }, index) => {
    const beforeMs = durationMsOf({ runs: runs.slice(0, index) });
    return entries.flatMap(([, atUs, what]) => {
      const note = what as Note;
      if (note.type !== 'command') return [];
      return [{ atMs: beforeMs + Math.round((atUs - from[1]) / 1000), line: note.line, exitCode: note.exitCode }];
    });
  });
}

/** In the cluster's time. */
export function durationMsOf({ runs }: Pick<Work, 'runs'>): number {
  return Math.round(runs.reduce((sum, { from, to }) => sum + to[1] - from[1], 0) / 1000);
}
