// The card for all work without a card of its own: what the component observed, decided and wrote.
import { counted } from '../../../../base/text/phrases.ts';
import type { EvidenceCell } from '../../../../clients/drawing/flow-types.ts';
import type { SpanRow } from '../../picture-types.ts';
import { actorOf, subjectOf } from '../actors.ts';
import { defineCard, writtenObjects } from '../card.ts';
import { messageOf, watchBefore } from '../messages.ts';
import { isAssumedAt } from '../pod-work.ts';
import { isWork, pluralOf, type Write } from '../span-tree.ts';
import { brief, cell, distinct, kindOf, say, titleOf, titleOfAll } from '../wording.ts';

const PAST = { create: 'created', update: 'updated', delete: 'deleted' } as const;
/** Controllers keep these for themselves, or for older clients. */
const BOOKKEEPING = /^(?:endpoints|controllerrevisions|ipaddresses)\//;

const MAX_PASSES = 12;

export const observed = defineCard({
  find(span, tree) {
    if (!isWork(span) && span.kind !== 'life') return undefined;
    const all = tree.writes(span);
    const main = all.filter(({ verb, object }) => verb !== 'update' && !BOOKKEEPING.test(object));
    const [first] = main;
    if (span.did === '' && first === undefined && span.kind !== 'life') return undefined;
    if (first === undefined && all.some(({ object }) => BOOKKEEPING.test(object))) return undefined;
    const deed = first ? `${first.verb} ${pluralOf(first.object)}` : `${span.verb} ${span.did.split(' ')[0]}`;
    // An operator reports progress after each pass. Only its last report on the user's object is a step.
    const isReport = span.did.startsWith('set the status');
    if (isReport && (span.object !== tree.spans[0]?.object || tree.workOn(span.object).findLast(({ did }) => did !== '') !== span))
      return [];
    const process = pluralOf(span.component).replace(/-\d+$/, '');
    const isMinor = span.kind === 'life' || span.did.startsWith('asked') || /^(?:root-ca|service-account|network-agent)/.test(process);
    // An operator works in stages, so each of its first passes over an object is a step.
    const stage = process === 'operator' ? tree.workOn(span.object).slice(0, MAX_PASSES).indexOf(span) : 0;
    return [{ span, topic: `${process} ${deed} ${stage}`, writes: first ? main : all, isMinor }];
  },
  describe(acts, tree) {
    const { catalog } = tree.source;
    const [{ span, writes }] = acts;
    const [write] = writes;
    const isRelease = write !== undefined && writes.every(removesLastFinalizer);
    const isUniform = write !== undefined && write.verb !== 'update';
    const objects = isUniform
      ? acts.flatMap((act) => act.writes.filter(({ verb }) => verb === write.verb).map(({ object }) => object))
      : writes.slice(0, 1).map(({ object }) => object);
    const title = titleOfAll(objects, catalog);
    const [own = '', ...reasons] = span.did.replace(/(?:, set the status of .*)? \(simulated\)$/, '').split(/, because |: /);
    const isCounted = isUniform && (own === '' || (acts.length > 1 && !isRelease));
    const wrote = isRelease ? `removed its finalizer from ${title}` : write ? `${PAST[write.verb]} ${title}` : span.wrote;
    const unnamed = write ? writtenObjects(acts).length - distinct(objects).length : 0;
    const allWritten = unnamed > 0 ? `${brief(wrote, 44)}, +${counted(unnamed, 'more object')}` : wrote;
    const did = isCounted ? wrote : own || plainDeed(span, titleOf(span.object, catalog));
    const others = isCounted ? 0 : distinct(acts.map((act) => `${act.span.component} ${act.span.object}`)).length - 1;
    // The span of a namespace's last pass describes only its end, when the namespace is empty.
    const isSweep = !isRelease && span.object.startsWith('namespaces/') && writes.some(removesLastFinalizer);
    const notes = [
      reasons.length > 0 && acts.length === 1 && !span.saw.includes('its owner') ? `Reason: ${brief(reasons.join(': '), 80)}.` : '',
      others > 0 ? `The same happened ${others === 1 ? 'once more' : `${others} more times`}.` : '',
      isRelease ? 'The API server removes a deleted object once it has no finalizers.' : '',
      span.did.endsWith('(simulated)') ? 'Simplified: this operator follows rules that imitate the real one.' : '',
    ];
    const isAssumed = span.did.startsWith('marked the Job as complete') && isAssumedAt(tree, span);
    const order = isRelease ? 'finalize' : (write?.verb ?? '');
    const labels = isUniform
      ? [`${order} ${title}`, `${order} ${objects.length > 1 ? title : kindOf(write.object, catalog)}`, order]
      : write
        ? asOrder(own)
        : [];
    return {
      sentence: say`${subjectOf(actorOf(tree, span))} ${brief(did, 80).replace(/([^\u2026])$/, '$1.')}`,
      evidence: {
        cells: observedCells(isSweep ? { ...span, saw: '', decided: 'delete the contents, then remove its finalizer' } : span, allWritten),
      },
      note: notes.filter(Boolean).join(' '),
      ...(isAssumed && { caveat: 'The simulation only assumes that its program succeeds.' }),
      messages: [...watchBefore(tree, span), messageOf(tree, write?.request ?? span, ...labels)],
      ...((span.code >= 400 || /^(?:could not|marked the Job as failed)/.test(span.did)) && { isFailed: true }),
    };
  },
});

export function observedCells({ saw, decided, host }: SpanRow, wrote: string): readonly EvidenceCell[] {
  const texts = {
    Observed: saw.replace(/^\S+\/\S+: /, ''),
    Decided: decided.replace(/; try again.*|^(?:keep its|follow the rules) .*/, ''),
    Wrote: wrote,
  };
  const firstSentence = (text: string): string => brief(text.replaceAll('node.kubernetes.io/', '').replace(/\.(?: .*|$)/, ''));
  const cells = Object.entries(texts).flatMap(([title, text]) => (text === '' ? [] : [cell(title, firstSentence(text))]));
  return cells.length > 0 ? cells : [cell('Runs on', host)];
}

function removesLastFinalizer({ serve, commit }: Write): boolean {
  return commit.verb === 'delete' && (serve.verb === 'update' || serve.verb === 'patch');
}

/** Wordings of an arrow that say more than `update Node`. */
function asOrder(did: string): readonly string[] {
  const [, verb, rest = ''] = /^(mark|taint|attach)ed ([^,]*)/.exec(did) ?? [];
  return verb === undefined ? [] : [brief(`${verb} ${rest}`, 40), verb];
}

function plainDeed({ kind, verb }: SpanRow, title: string): string {
  if (kind === 'life') return verb.endsWith('start') ? `${verb}ed` : 'stopped';
  return `${kind === 'watch' ? 'heard about' : 'worked on'} ${title}`;
}
