// Entry of What if: the fields of an open box, and the experiments with one of them, with the user's files, or with a
// repair.
import type { Cluster, ClusterOptions } from '../../cluster/cluster-types.ts';
import type { BoxAddress } from '../../pictures/inside/box-types.ts';
import type {
  EditQuestion,
  ReplayQuestion,
  WhatIfOffer,
  WhatIfQuestion,
} from '../../pictures/inside/what-if/change-types.ts';
import type { WhatIfRefusal } from '../../pictures/inside/what-if/what-if-types.ts';
import { presentOf } from './edit/copy.ts';
import { type Edit, EditNow, namedKeys } from './edit/edit-now.ts';
import { editFor, repairTarget, withMeasuredMemory } from './edit/proposal.ts';
import { Experiment } from './experiment.ts';
import { fieldName } from './fields/field.ts';
import { typedChange } from './fields/typed-change.ts';
import { offerOf } from './offer.ts';
import { Replay, unrepeatable } from './replay.ts';
import { firstCommandUs, LEAD_US } from './run/additions.ts';
import type { Steps } from './run/copy-run.ts';
import { podCountOf, tooManyToRun } from './size-limit.ts';
import { subjectOf, type WhatIfSubject } from './subject.ts';

export const whatIfs = { offer, begin };

/** It has steps to run only if it must measure how much memory a program needs. */
function* offer(cluster: Cluster, options: ClusterOptions, address: BoxAddress, timeUs?: number): Steps<WhatIfOffer> {
  const subject = subjectOf(cluster, address, timeUs);
  const edit = editFor(cluster, subject.key, timeUs);
  const present = edit?.needsMemory && presentOf(cluster, options, namedKeys(cluster, edit));
  if (edit?.needsMemory === undefined) return offerOf(subject, edit);
  return offerOf(subject, typeof present === 'object' ? yield* withMeasuredMemory(edit, present) : undefined);
}

function begin(cluster: Cluster, options: ClusterOptions, question: WhatIfQuestion): Experiment | WhatIfRefusal {
  return 'address' in question ? beginReplay(cluster, options, question) : beginEdit(cluster, options, question);
}

function beginEdit(cluster: Cluster, options: ClusterOptions, question: EditQuestion): Experiment | WhatIfRefusal {
  if ('files' in question) return experimentWith(cluster, options, question);
  const { broken } = question;
  if (cluster.objectAt(broken) === undefined) return { stage: 'refused', reason: notFoundText(broken) };
  const target = repairTarget(cluster, broken);
  const repair = editFor(cluster, broken) ?? editFor(cluster, target);
  return repair === undefined ? undecided(noEditText(cluster, target)) : experimentWith(cluster, options, repair);
}

function experimentWith(cluster: Cluster, options: ClusterOptions, edit: Edit): Experiment | WhatIfRefusal {
  const present = presentOf(cluster, options, namedKeys(cluster, edit));
  return typeof present === 'string' ? undecided(present) : new Experiment(new EditNow(present, edit));
}

function notFoundText(key: string): string {
  const [plural, ...rest] = key.split('/');
  const place = rest.length > 1 ? ` in namespace ${rest[0]}` : '';
  return `${plural} "${rest.at(-1)}" not found${place}`;
}

function noEditText(cluster: Cluster, key: string): string {
  const why = cluster.why(key);
  if (why?.verdict !== 'broken') return `There is nothing to repair yet. ${why?.text ?? ''}`.trim();
  return `kubelab knows no edit that repairs this. ${why.text} ${why.next}`.trim();
}

function undecided(reason: string): WhatIfRefusal {
  return { stage: 'refused', reason, isUndecided: true };
}

function beginReplay(cluster: Cluster, options: ClusterOptions, question: ReplayQuestion): Experiment | WhatIfRefusal {
  const tooLarge = tooManyToRun(podCountOf(cluster));
  if (tooLarge !== undefined) return undecided(tooLarge);
  const shown = subjectOf(cluster, question.address, question.timeUs);
  const field = shown.fields.find((each) => fieldName(each) === question.field);
  if (field === undefined)
    return { stage: 'refused', reason: `${shown.object.kind} ${shown.object.metadata.name} no longer has this field.` };
  const change = typedChange(cluster, field, question.value);
  if (typeof change === 'string') return { stage: 'refused', reason: change };
  const commandUs = firstCommandUs(cluster.inputs);
  const earliestUs = Math.max(options.resume?.timeUs ?? 0, commandUs < shown.window.toUs ? commandUs - LEAD_US : 0);
  const subject = { ...shown, window: { ...shown.window, fromUs: Math.max(shown.window.fromUs, earliestUs) } };
  const obstacle = obstacleTo(cluster, subject);
  return obstacle === undefined
    ? new Experiment(new Replay(cluster, options, subject, field, change))
    : unrepeatable(obstacle);
}

function obstacleTo({ inputs, inputsEndUs = Infinity }: Cluster, { window }: WhatIfSubject): string | undefined {
  if (window.toUs <= window.fromUs)
    return 'It happened before the cluster started from its saved state. Repeat your command, and try again.';
  if (inputsEndUs <= window.toUs) return 'The cluster got more requests than its log holds.';
  const hasReplies = inputs.some(({ atUs, input }) => input.type === 'reply' && atUs <= window.toUs);
  return hasReplies ? 'It depends on answers from a server on your computer, which a copy must not call.' : undefined;
}
