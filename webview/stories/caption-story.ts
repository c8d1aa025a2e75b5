// Turns the caption about the view's subject into the card's story, and chooses its main button.
import { ACTION_NAMES } from '../../lab-cluster/base/text/object-actions.ts';
import type { BoxAddress } from '../../lab-cluster/pictures/inside/box-types.ts';
import { PARTS } from '../../lab-cluster/pictures/part-table.ts';
import type { Sign, Story } from '../frame/story.ts';
import type { Caption, Cell, Offer } from '../store/caption.ts';
import { OUTCOME } from '../store/facts.ts';
import type { Repair } from '../store/operation.ts';
import { factCells } from './fact-cells.ts';

const states = { ok: 'ready', waiting: 'waiting', bad: 'failing' } as const;

/** `inside` opens the box of the step, the problem or the selection. */
export function storyOf(caption: Caption, inside?: Offer): Story {
  const { problem, repair, reading, menuOf, note } = caption;
  const story: Story = {
    tone: caption.tone || (caption.step?.kind ?? 'plain'),
    sign: signOf(caption),
    sentence: caption.text,
    caveat: caption.caveat,
    evidence: caption.evidence ?? { cells: factCells(caption) },
    source: repair?.source && `${repair.source.file}, line ${repair.line}`,
    note,
    problem: problem && { ...problem, text: caption.placeText ?? `Problem ${problem.index + 1} of ${problem.of}` },
    offers: offersOf(caption, inside),
    menuOf,
    reading,
  };
  return caption.lead === undefined ? story : withLead(story, caption.lead);
}

export function insideOffer(box: BoxAddress | undefined, label = ACTION_NAMES.lookInside): Offer | undefined {
  return box && { label, tooltip: `Look inside the ${box.kind}`, do: 'openBox', address: box };
}

/** The first step of a replay also looks ahead. That row is named as the outcome, because the picture lacks it yet. */
function withLead(story: Story, { sentence, caveat, isFailed }: NonNullable<Caption['lead']>): Story {
  const value = caveat === undefined ? sentence : [...sentence, ` ${caveat}`];
  const outcome: Cell = { title: OUTCOME, value, ...(isFailed === true && { mark: 'failed' }) };
  const own = story.evidence && 'cells' in story.evidence ? story.evidence.cells : [];
  return { ...story, evidence: { cells: [outcome, ...own] } };
}

function signOf({ step, badge, icon, tone }: Caption): Sign {
  if (step !== undefined) return { step: step.number, from: step.isFolded ? 1 : step.number, of: step.of };
  if (badge !== undefined)
    return { hexagon: badge, ink: badge === 'power' || badge === 'bolt' ? 'bad' : PARTS[badge].role };
  if (tone !== '') return { state: states[tone] };
  return icon === 'assumed' ? { state: icon } : { icon };
}

/** The repair comes first, if one is known. */
function offersOf({ repair, offer, links = [] }: Caption, inside: Offer | undefined): readonly Offer[] {
  const file = repair && fileOffer(repair);
  const all = [offer, ...links].filter((each) => each !== undefined);
  const groups = [
    all.filter(isRepair),
    [repair?.source && file],
    all.filter(continuesWork),
    offer?.do === 'replay' ? [offer] : [],
    all.filter((each) => !canWait(each)),
    [inside, file],
    all,
  ];
  return [...new Set(groups.flat())].filter((each) => each !== undefined);
}

function fileOffer(repair: Repair): Offer {
  const { source, line } = repair;
  if (source === undefined) return { label: ACTION_NAMES.openYaml, do: 'openManifest', repair };
  return { label: `Edit ${source.file}`, tooltip: `Open ${source.file} at line ${line}`, do: 'openManifest', repair };
}

function isRepair(offer: Offer): boolean {
  return offer.do === 'repairFault' || offer.do === 'restartProcess' || offer.do === 'remedy';
}

/** These continue the user's own work: an edit, an Apply, or the construction of a cluster. */
function continuesWork(offer: Offer): boolean {
  return ['showField', 'applyAgain', 'openRejected', 'addPart'].includes(offer.do);
}

/** A look back, or breaking something, is never more urgent than a look inside. */
function canWait(offer: Offer): boolean {
  if (offer.do === 'tryEdit') return offer.isInLesson === true;
  return offer.do === 'replay' || offer.do === 'showFaultReport' || offer.do === 'stopProcess';
}
