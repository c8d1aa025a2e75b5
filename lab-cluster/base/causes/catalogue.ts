// The one catalogue of causes: all that a warning, a verdict, a rehearsal or a change can name. To add one, add an
// entry in `topics/`.
import type { CauseEntry, CauseOrigin, Report } from './entry.ts';
import { accessCauses } from './topics/access.ts';
import { containerCauses } from './topics/containers.ts';
import { generalCauses } from './topics/general.ts';
import { gitopsCauses } from './topics/gitops.ts';
import { manifestCauses } from './topics/manifests.ts';
import { networkCauses } from './topics/network.ts';
import { rolloutCauses } from './topics/rollouts.ts';
import { routeCauses } from './topics/routes.ts';
import { schedulingCauses } from './topics/scheduling.ts';
import { storageCauses } from './topics/storage.ts';

/** The entries by the heading under which the manual lists them. */
export const topics = {
  'Services and the network': networkCauses,
  'Routes and answers': routeCauses,
  Containers: containerCauses,
  'Configuration and storage': storageCauses,
  'Nodes and resources': schedulingCauses,
  Permissions: accessCauses,
  'Updates and evictions': rolloutCauses,
  'Files and changes': manifestCauses,
  'Flux and Argo CD': gitopsCauses,
  'Any object': generalCauses,
};

type Topic = (typeof topics)[keyof typeof topics];

type NamesOfTopic<T, R extends Report> = {
  [Key in keyof T]: T[Key] extends { readonly in: Record<R, infer Name> } ? (Name extends string ? Name : Key) : never;
}[keyof T];

/** The names that a report can print. */
export type NameIn<R extends Report, T = Topic> = R extends Report
  ? T extends Topic
    ? NamesOfTopic<T, R>
    : never
  : never;

export type MistakeName = NameIn<'check'>;
export type ObservedName = NameIn<'why'>;
export type RequestCauseName = NameIn<'request'>;
/** A rehearsal also reports the mistakes that it confirms. */
export type CauseName = NameIn<'check' | 'test' | 'remark'>;

/** A database has turned its client away. */
export const LOGIN_CAUSES: readonly string[] = ['login-refused', 'unknown-database'] satisfies ObservedName[];
/** Only the answer to a request shows these. */
export const ANSWER_CAUSES = ['login-refused', 'unknown-database', 'mount-hides-page', 'empty-volume'] as const;

const indexes = new Map<Report, ReadonlyMap<string, CauseEntry>>();

/** The entries of a report, by the names that it prints. */
export function causesIn(report: Report): ReadonlyMap<string, CauseEntry> {
  const index = indexes.get(report) ?? indexOf(report);
  indexes.set(report, index);
  return index;
}

function indexOf(report: Report): ReadonlyMap<string, CauseEntry> {
  const index = new Map<string, CauseEntry>();
  for (const [key, entry] of Object.values(topics).flatMap((topic) => Object.entries<CauseEntry>(topic))) {
    const name = entry.in[report];
    if (name !== undefined) index.set(name === true ? key : name, entry);
  }
  return index;
}

export function namesIn(...reports: readonly Report[]): readonly string[] {
  return reports.flatMap((report) => [...causesIn(report).keys()]);
}

/** The entry that has this name in one of the reports. */
export function causeNamed(name: string, ...reports: readonly Report[]): CauseEntry | undefined {
  return reports.map((report) => causesIn(report).get(name)).find((entry) => entry !== undefined);
}

/** The description of a rule in SARIF. Only warnings, findings, remarks and effects are such rules. */
export function meaningOf(name: string): string | undefined {
  return causeNamed(name, 'check', 'chart', 'gitops', 'test', 'remark', 'effect')?.meaning;
}

export function usualOriginOf(name: ObservedName): CauseOrigin {
  return causeNamed(name, 'why')?.origin ?? 'manifest';
}

/** Whether a cluster with this mistake shows it as the cause that `why` has observed. */
export function showsAs(mistake: MistakeName, observed: ObservedName): boolean {
  const entry = causeNamed(mistake, 'check');
  return entry !== undefined && (entry.observedAs === observed || entry === causeNamed(observed, 'why'));
}
