// The fallback for all work that no other rule recognises. It shows the words of the component's decision, whole.
import type { Words } from '../../../base/sim/decision.ts';
import { counted } from '../../../base/text/phrases.ts';
import type { EvidenceCell } from '../../../pictures/flow-types.ts';
import type { SpanRow } from '../../view-model/picture-types.ts';
import { actorOf, subjectOf } from '../actors.ts';
import { type Acts, type StepRule, defineStepRule, writtenObjects } from '../step-rule.ts';
import { messageOf, watchBefore } from '../messages.ts';
import { isWork, pluralOf, type SpanTree, type Write } from '../span-tree.ts';
import { cell, distinct, kindOf, say, shapeOf, shortNames, titleOf, titleOfAll } from '../wording.ts';

const PAST = { create: 'created', update: 'updated', delete: 'deleted' } as const;
/** Controllers keep these for themselves, or for older clients. */
const BOOKKEEPING = /^(?:endpoints|controllerrevisions|ipaddresses)\//;

const MAX_STAGES = 12;

export const observed = defineStepRule({
  find(span, tree) {
    if (!isWork(span) && span.kind !== 'life') return undefined;
    const all = tree.writes(span);
    const main = all.filter(({ verb, object }) => verb !== 'update' && !BOOKKEEPING.test(object));
    const [first] = main;
    const words = tree.words(span);
    const inVain = effectInVain(tree, span, words);
    if (!words.did && !inVain && first === undefined && span.kind !== 'life') return undefined;
    if (
      first === undefined &&
      tree.outcome(span) !== 'unchanged' &&
      all.length > 0 &&
      all.every(({ object }) => BOOKKEEPING.test(object))
    )
      return undefined;
    const { rule, facts } = tree.source.endOf(span.id);
    const weight = rule?.weight?.(facts);
    if (weight === 'report' && !isLastReport(tree, span)) return [];
    const process = pluralOf(span.component).replace(/-\d+$/, '');
    const names = [span, ...all].flatMap(({ object }) => object.split('/').slice(1)).concat(span.host);
    const topic = [
      process,
      first ? `${first.verb} ${pluralOf(first.object)}` : span.verb,
      tree.outcome(span),
      shapeOf(`${words.did ?? inVain} ${words.because}`, names),
      weight === 'stage' && tree.workOn(span.object).slice(0, MAX_STAGES).indexOf(span),
    ].join(' ');
    const isMinor =
      span.kind === 'life' || weight === 'minor' || /^(?:root-ca|service-account|network-agent)/.test(process);
    return [{ span, topic, writes: first ? main : all, isMinor }];
  },
  describe: (acts, tree) => describeDecision(acts, tree),
});

/** `words` replace those of the first act. */
export function describeDecision(
  acts: Acts,
  tree: SpanTree,
  words = tree.words(acts[0].span),
): ReturnType<StepRule['describe']> {
  const { catalog } = tree.source;
  const [{ span, writes }] = acts;
  const [write] = writes;
  const isRelease = write !== undefined && writes.every(removesLastFinalizer);
  const isUniform = write !== undefined && write.verb !== 'update';
  const objects = isUniform
    ? acts.flatMap((act) => act.writes.filter(({ verb }) => verb === write.verb).map(({ object }) => object))
    : writes.slice(0, 1).map(({ object }) => object);
  const title = titleOfAll(objects, catalog);
  // A reason is about one object, so it cannot follow a count.
  const isCounted = isUniform && (!words.did || (acts.length > 1 && !isRelease && !words.because));
  const wrote = isRelease ? `removed its finalizer from ${title}` : write && `${PAST[write.verb]} ${title}`;
  const unnamed = write ? writtenObjects(acts).length - distinct(objects).length : 0;
  const did = isCounted ? wrote : words.did || plainActivity(span, titleOf(span.object, catalog));
  const others = isCounted ? 0 : distinct(acts.map((act) => `${act.span.component} ${act.span.object}`)).length - 1;
  const inVain = isUniform ? undefined : effectInVain(tree, span, words);
  const lesson = words.note ?? (isRelease && 'The API server removes a deleted object once it has no finalizers.');
  const notes = [
    others > 0 && `The same happened ${others === 1 ? 'once more' : `${others} more times`}.`,
    !inVain && lesson,
  ];
  const order = isRelease ? 'finalize' : (write?.verb ?? '');
  const labels = isUniform
    ? [`${order} ${title}`, `${order} ${objects.length > 1 ? title : kindOf(write.object, catalog)}`, order]
    : words.arrow
      ? [shortNames(words.arrow), order || span.verb]
      : [];
  const subject = subjectOf(actorOf(tree, span));
  return {
    sentence: inVain
      ? say`${shortNames(inVain)}`
      : say`${subject} ${shortNames(`${did}${words.because ? `, because ${words.because}` : ''}`)}.`,
    ...(isUniform && others > 0 && { summary: say`${subject} ${wrote ?? ''}.` }),
    evidence: { cells: cellsOf(span, words, unnamed > 0 ? `${wrote}, +${counted(unnamed, 'more object')}` : wrote) },
    note: notes.filter(Boolean).join(' '),
    ...(words.caveat && { caveat: words.caveat }),
    messages: [...watchBefore(tree, span), messageOf(tree, write?.request ?? span, ...labels)],
    ...((span.code >= 400 || tree.outcome(span) === 'failed') && { isFailed: true }),
  };
}

/** Observed, Decided and Wrote. An empty `wrote` leaves the last one out. */
export function decisionCells(tree: SpanTree, span: SpanRow, wrote?: string): readonly EvidenceCell[] {
  return cellsOf(span, tree.words(span), wrote);
}

function cellsOf({ host }: SpanRow, words: Words, wrote = words.wrote): readonly EvidenceCell[] {
  const texts = { Observed: words.saw, Decided: words.decided, Wrote: wrote };
  const cells = Object.entries(texts).flatMap(([title, text]) => (text ? [cell(title, shortNames(text))] : []));
  return cells.length > 0 ? cells : [cell('Runs on', host)];
}

/** The sentence of a component that does nothing, although learners expect it to act. */
function effectInVain(tree: SpanTree, span: SpanRow, { did, note }: Words): string | undefined {
  const outcome = tree.outcome(span);
  return !did && (outcome === 'unchanged' || outcome === 'waits') ? note : undefined;
}

function isLastReport(tree: SpanTree, span: SpanRow): boolean {
  return (
    span.object === tree.spans[0]?.object &&
    tree.workOn(span.object, span).findLast((each) => tree.words(each).did) === span
  );
}

function removesLastFinalizer({ serve, commit }: Write): boolean {
  return commit.verb === 'delete' && (serve.verb === 'update' || serve.verb === 'patch');
}

function plainActivity({ kind, verb }: SpanRow, title: string): string {
  if (kind === 'life') return verb.endsWith('start') ? `${verb}ed` : 'stopped';
  return `${kind === 'watch' ? 'heard about' : 'worked on'} ${title}`;
}
