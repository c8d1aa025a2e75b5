// Says what the run of the new version has not shown: the code that did not run, and what else its ledger has assumed.
import { isDown } from '../../../explain/judge/settled/workload-state.ts';
import { nameKey } from '../../../manifests/application/object-names.ts';
import { kindsWithPods } from '../../../manifests/application/workload.ts';
import { caveatsOf } from '../../runner/result/caveats.ts';
import { isQuestion, type LedgerEntry } from '../../runner/result/ledger.ts';
import { distinctObjects } from '../../try/findings.ts';
import { hooksOf } from '../../runner/hooks.ts';
import type { EnvironmentReport, Verdict } from '../change-types.ts';
import { delivers } from './custom-kinds.ts';
import type { ObjectChange } from './object-changes.ts';
import type { Observed } from './observed.ts';
import { idOf, isWell, judged } from './snapshot.ts';
import { titlesOf } from './words.ts';

/** Every result assumes that the cluster has what the files need, and a risk is an effect. */
const SAID_ELSEWHERE = ['invented-content', 'despite-risk'];

export function evidenceOf(
  observed: Observed,
): Pick<EnvironmentReport, 'codeNotRun' | 'notRun' | 'workloads' | 'assumptions'> {
  const { changes, after } = observed;
  const caveats = caveatsIn(observed);
  const assumed = new Set(caveats.flatMap(({ objects }) => objects.map(nameKey)));
  const verdictOf = ({ after: object, step }: ObjectChange): Verdict => {
    if (object === undefined) return step?.type === 'created' ? 'works' : 'not-run';
    if (step?.type === 'not applied' || !isWell(after.rulings.get(idOf(object)))) return 'not-run';
    return assumed.has(idOf(object)) ? 'assumed' : 'works';
  };
  const workloads = [...changes.values()].filter(
    ({ name, next }) => next && kindsWithPods.includes(name.kind) && hooksOf(next) === undefined,
  );
  const hasWebhooks = [...changes.values()].some(({ name }) => name.kind.endsWith('WebhookConfiguration'));
  return {
    codeNotRun: distinctObjects(caveats.flatMap(({ type, objects }) => (type === 'code-not-run' ? objects : []))),
    notRun: workloads.filter(ranInNeither).map(({ name }) => name),
    workloads: workloads.map((change) => ({ object: change.name, verdict: verdictOf(change) })),
    assumptions: [
      ...caveats.filter((each) => each.type !== 'code-not-run' && !repeatsQuestion(each, observed)).map(sentenceOf),
      ...(hasWebhooks ? ['Webhooks accept the change.'] : []),
    ],
  };
}

/** Those of the run, and of the hooks, which are over before it. */
function caveatsIn({ cluster, next, runs, steps, changes }: Observed): readonly LedgerEntry[] {
  const hooks = steps.flatMap((step) =>
    step.type === 'hook' ? (judged(cluster, next, step.after, step.atUs) ?? []) : [],
  );
  // The installer stands in for Flux and Argo CD.
  const isOfInstaller = ({ objects }: LedgerEntry): boolean =>
    objects
      .map((name) => changes.get(nameKey(name))?.next)
      .some((manifest) => manifest !== undefined && delivers(manifest));
  return [...runs.next.ledger, ...caveatsOf(hooks)]
    .filter((entry) => !isQuestion(entry) && entry.type !== 'need')
    .filter((entry) => !SAID_ELSEWHERE.includes(entry.name) && !isOfInstaller(entry));
}

/** The judge also words its doubt about an object as an assumption. */
function repeatsQuestion({ objects }: LedgerEntry, { after }: Observed): boolean {
  return objects.length > 0 && objects.every((name) => after.rulings.get(nameKey(name))?.ruling.state === 'uncertain');
}

/** A Service and a route repeat the assumptions of their pods. */
function sentenceOf({ objects, text }: LedgerEntry): string {
  if (objects.length === 0) return text;
  const workloads = objects.filter(({ kind }) => kindsWithPods.includes(kind));
  return `${titlesOf(workloads.length > 0 ? workloads : objects)}: ${text}`;
}

function ranInNeither({ previous, before, after, step }: ObjectChange): boolean {
  if (before === undefined) return previous !== undefined && after === undefined && step?.type === 'rejected';
  return isDown(before) && after !== undefined && isDown(after);
}
