// What a milestone requires of the learner's files. docs/reference/lesson-checks.md describes the fields for authors.

/** The field `rehearsal`, completed by those of the earlier milestones. */
export interface RehearsalPlan {
  /** A script with the reference files, for what the learner may expect of a cluster. */
  readonly prepare: string;
  /** The runner installs a folder of the learner's. A lesson that needs more than that has a script. */
  readonly install: { readonly folder: string } | { readonly script: string };
  readonly namespace: string;
  readonly tiers: readonly Tier[];
  /** `service/NAME`, or a URL. */
  readonly entrance: string | undefined;
  /** What each customer asks during a disturbance. */
  readonly customer: Visit | undefined;
}

/** A part of the application. Its image identifies it, because the learner chooses all names and labels. */
export interface Tier {
  readonly name: string;
  /** Without a tag. */
  readonly image: string;
  readonly port: number;
}

export interface Visit {
  readonly path: string;
  /** With it, the request is a POST. */
  readonly form: string | undefined;
  /** In place of the entrance: another one, or a pod. */
  readonly at: string | Tier | undefined;
  readonly shows: readonly string[];
  readonly lacks: readonly string[];
  readonly through: readonly Tier[];
}

export interface Disturbing {
  readonly tiers: readonly Tier[];
  readonly isLossless: boolean;
  /** It is sent before, and its result must still be there afterwards. */
  readonly keeps: Visit | undefined;
}

export type StepFields =
  | { readonly type: 'runs'; readonly tiers: readonly Tier[]; readonly least: number; readonly most: number }
  | { readonly type: 'containers'; readonly tiers: readonly Tier[]; readonly where: string; readonly wanted: string }
  | {
      readonly type: 'variable';
      readonly tiers: readonly Tier[];
      readonly name: string;
      readonly from: 'ConfigMap' | 'Secret';
    }
  | { readonly type: 'internal'; readonly tiers: readonly Tier[]; readonly allowsRoutes: boolean }
  | { readonly type: 'reserves'; readonly milliCpu: number; readonly memoryBytes: number }
  | { readonly type: 'guarded'; readonly tiers: readonly Tier[]; readonly except: readonly Tier[] }
  | { readonly type: 'visit'; readonly visit: Visit }
  | {
      readonly type: 'script';
      readonly script: string;
      readonly tiers: readonly Tier[];
      readonly failed: string | undefined;
    }
  | { readonly type: 'rush'; readonly perSecond: number }
  | ({ readonly type: 'replace' | 'grow' | 'drain' | 'switchOff' | 'hang' } & Disturbing)
  | ({ readonly type: 'release'; readonly tag: string; readonly isBroken: boolean } & Disturbing);

export type RequirementStep = StepFields & { readonly namespace: string | undefined };
export type StepOf<Type extends StepFields['type']> = RequirementStep & { readonly type: Type };

/** The fields of the check `rehearse`. */
export interface Requirement {
  readonly steps: readonly RequirementStep[];
  /** The heading under which the result counts its customers. */
  readonly figures: string | undefined;
}

export const REHEARSE = 'rehearse';

/** Whether the task needs a check of the learner's files. */
export function isChecked({
  goals,
}: {
  readonly goals: readonly { readonly check: { readonly key: string } }[];
}): boolean {
  return goals.some(({ check }) => check.key === REHEARSE);
}
