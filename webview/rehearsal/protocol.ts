// The messages between the extension and the page of a rehearsal. No timeline reaches the page, because it contains the
// user's Secrets.
import type { RehearsalProgress, RehearsalReport, RehearsedEffect, Remark } from '../../lab-cluster/index.ts';

export type RehearsalPage = { readonly title: string } & (
  | RunningPage
  /** Without errors, the user has cancelled. */
  | { readonly kind: 'ended'; readonly errors: readonly string[] }
  | ReportPage
);

export interface RunningPage extends RehearsalProgress {
  readonly kind: 'running';
}

export interface ReportPage extends Pick<RehearsalReport, 'outcome' | 'scenarios' | 'assumptions'> {
  readonly kind: 'report';
  /** `repaired`: the files differ from the rehearsed ones only by repairs of this report. */
  readonly state: 'current' | 'repaired' | 'stale';
  readonly changedFiles: readonly string[];
  readonly files: readonly string[];
  readonly previousFiles: readonly string[];
  readonly change?: ShownChange | undefined;
  /** Without those that repeat an effect. */
  readonly findings: readonly ShownRemark[];
  readonly notJudged: readonly ShownRemark[];
  readonly ignored: readonly ShownRemark[];
  readonly unavoidable: readonly (ShownRemark & { readonly duration: string })[];
  /** How many repairs "Apply all" would write. */
  readonly openRepairs: number;
}

export interface ShownChange extends Omit<NonNullable<RehearsalReport['change']>, 'effects'> {
  /** Worst first. */
  readonly effects: readonly ShownEffect[];
}

export interface ShownEffect
  extends Pick<RehearsedEffect, 'kind' | 'text' | 'advice' | 'fails' | 'isAccepted' | 'acceptWith' | 'environment'> {
  readonly hasReplay: boolean;
  readonly id: number;
  readonly place: string | undefined;
}

export interface ShownRemark
  extends Pick<Remark, 'cause' | 'scenarios' | 'what' | 'because' | 'advice' | 'isOfChange'> {
  readonly id: number;
  /** `web.yaml:12` */
  readonly place: string | undefined;
  readonly repair: ShownRepair | undefined;
}

export interface ShownRepair {
  readonly text: string;
  /** Sentences that say what the runs have shown. */
  readonly proof: string;
  /** `manual`: the editor cannot write it. */
  readonly state: 'offered' | 'applied' | 'manual';
  /** Each begins with `+`, `-` or a space. */
  readonly lines: readonly string[];
}

export type FromRehearsalPage =
  | { readonly type: 'ready' | 'cancel' | 'again' | 'allScenarios' | 'upgrade' | 'repairAll' }
  | { readonly type: 'openPlace' | 'repair' | 'showInstant' | 'openEffect' | 'replayEffect'; readonly id: number };
