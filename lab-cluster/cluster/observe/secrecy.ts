// Says what the observers of a cluster may tell: everything, or in a drill or an exam only the symptoms. Both answers
// have the same shape, so no observer asks which one applies.
import type { ComponentTrouble } from '../../explain/judge/question.ts';
import type { Why } from '../../explain/judge/why.ts';
import type { FlowSource } from '../../explain/request-flow/flow-source.ts';
import { diagramWithoutCauses } from '../../explain/symptoms/diagram.ts';
import { loopSymptoms, withoutCauses } from '../../explain/symptoms/picture.ts';
import { callWithoutCauses } from '../../explain/symptoms/request.ts';
import { judgedPicture, judgedWorkloads } from '../../explain/view-model/judged-picture.ts';
import { verdictRows } from '../../explain/view-model/verdict-rows.ts';
import type { Diagram } from '../../pictures/diagram-types.ts';
import type { Flow } from '../../pictures/flow-types.ts';
import type { Call } from '../../pictures/request/request-types.ts';
import type { Cluster } from '../cluster-types.ts';
import { componentTroubles } from './component-troubles.ts';
import { constructionOf } from './observe-construction.ts';
import { verdictsAt } from './observe-verdicts.ts';
import { type ProblemReport, problemReport } from './problem-report.ts';
import { failureWithEdit } from './requests/request-failure.ts';
import { whyAnything } from './why-anything.ts';
import type { WhyParts } from './why-source.ts';

export type Disclosure = typeof EVERYTHING;

/** The parts of a packet walk that a drill may hide. */
export interface WalkDetails {
  /** Its steps and its path. Absent if its record is no longer kept. */
  readonly flow?: Flow;
  /** Tells `kubelab packet`, which may run in another process, to print only the first packet. */
  readonly hidesCauses?: true;
}

export function disclosureOf({ faults }: Pick<WhyParts, 'faults'>): Disclosure {
  return faults.hidesCauses ? SYMPTOMS : EVERYTHING;
}

/** A drill has its faults before it can hide them, so no picture has causes while a lesson prepares its cluster. */
export function pictureDisclosureOf(
  cluster: Cluster,
  { isPreparing }: { readonly isPreparing: boolean },
): Pick<Disclosure, 'name' | 'picture'> {
  const { name, picture } = disclosureOf(cluster);
  if (!isPreparing) return { name, picture };
  return { name: 'preparing', picture: (whole, verdicts) => withoutCauses(picture(whole, verdicts)) };
}

const EVERYTHING = {
  /** What was computed under one name must not be reused under another. */
  name: 'everything',
  why: whyAnything,
  verdicts: verdictsAt,
  problemReport: (parts: WhyParts, namespace?: string): ProblemReport | undefined => problemReport(parts, namespace),
  construction: constructionOf,
  picture: judgedPicture,
  workloads: judgedWorkloads,
  requestFailure: failureWithEdit,
  trouble: ({ state, problem }: ComponentTrouble): string | undefined => `${state}: ${problem}`,
  flowSource: (source: FlowSource) => source,
  diagram: (diagram: Diagram) => diagram,
  call: (call: Call) => call,
  walk: (flow: Flow): WalkDetails => ({ flow }),
};

const SYMPTOMS: Disclosure = {
  name: 'symptoms',
  why: hiddenWhy,
  // The rows get no judge, because an assumption of "why?" may name a mistake too.
  verdicts: ({ application, store }, timeUs) => ({
    problems: [],
    assumptions: verdictRows(application.at(timeUs), store.catalogAt(timeUs)).assumptions,
  }),
  problemReport: () => undefined,
  construction: () => undefined,
  // Without verdicts, the rows keep the colours of their statuses.
  picture: withoutCauses,
  workloads: ({ pods, loops }) => ({ pods, loops: loops.map(loopSymptoms) }),
  requestFailure: () => undefined,
  trouble: ({ state }) => (state === 'does not start' || state === 'has no container' ? 'is down' : undefined),
  flowSource: (source) => ({ ...source, why: () => undefined, deniedAccess: () => undefined }),
  diagram: diagramWithoutCauses,
  call: callWithoutCauses,
  walk: ({ headline: _headline, ...flow }) => ({ flow, hidesCauses: true }),
};

const HIDDEN: Why = {
  verdict: 'assumed',
  assumed: [],
  isProblem: false,
  text: 'A drill hides the causes until it ends.',
  because: '',
  steps: [],
  next: 'Look at the state, the events and the logs of the object',
};

/**
 * The answers about etcd stay, because they replace the logs of its members. But a member that does not start has the
 * reason in the log of its container.
 */
function hiddenWhy(cluster: Cluster, subject: string): Why | undefined {
  if (/^(?:rejected|deleted):/.test(subject)) return undefined;
  if (!/^etcd(?:\/|$)/.test(subject)) return cluster.why(subject.replace(/^itself:/, '')) && HIDDEN;
  const hasRefusedMember = componentTroubles(cluster.parts.kernel, []).some(({ component }) => component === 'etcd');
  return hasRefusedMember ? HIDDEN : whyAnything(cluster, subject);
}
