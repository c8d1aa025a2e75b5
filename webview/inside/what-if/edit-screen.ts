// The screen of the What if of an edit: its progress or its refusal, and then its result.
import { html } from 'lit';
import type { Screen } from '../../frame/screen.ts';
import type { Story } from '../../frame/story.ts';
import type { TrialQuestion } from '../../protocol.ts';
import { nameOf } from '../../store/format.ts';
import type { Trial } from '../../store/opened-box.ts';
import { markedText } from '../../store/steps.ts';
import { replayCrumbs, type ScreenContext } from '../../screens/screen-parts.ts';
import { boxTrail } from '../box-trail.ts';
import type { ResultScreens } from './result-screen.ts';
import { editedFile, isOutdated, withPresentTexts } from '../../store/basis.ts';
import type { Offer } from '../../store/caption.ts';
import { levelOf, shownComparison } from '../../store/levels.ts';

export function editScreen(context: ScreenContext, whatIf: Trial, results: ResultScreens): Screen {
  const { view, conductor } = context;
  const { closeEdit } = conductor.boxes.whatIfs;
  const box = levelOf(view, 'box')?.box;
  // The crumb of a box already names what is repaired.
  const isRepairInBox = box !== undefined && 'broken' in whatIf.question;
  const own = { label: isRepairInBox ? 'Repair' : `What if: ${titleOf(whatIf.question)}`, leave: closeEdit };
  const trail = [...(box === undefined ? replayCrumbs(context) : boxTrail(context, box)), own];
  const comparison = shownComparison(view);
  // The picture has verdicts too, and they must not stand beside a text that wasn't tried.
  const edited = editedFile(whatIf.question, view.triedFiles);
  if (comparison !== undefined && edited === undefined) {
    const screen = results.screenOf(context, { trail, whatIf, comparison });
    const reason = 'It ran on a copy of your cluster from before your last action.';
    return isOutdated(whatIf.basis, view.lab) ? { ...screen, story: outdatedStory(whatIf, reason) } : screen;
  }
  return {
    trail,
    clock: { kind: 'copy' },
    picture: html`<div class="box-paper what-if-paper what-if-waiting"></div>`,
    story:
      edited === undefined
        ? waitingStory(whatIf)
        : outdatedStory(whatIf, markedText([{ strong: edited.name }, ' has changed since it ran.'])),
    explanation: undefined,
    track: { kind: 'empty' },
    transport: undefined,
    menu: [],
  };
}

function titleOf(question: TrialQuestion): string {
  return 'broken' in question ? nameOf(question.broken) : question.files.map(({ name }) => name).join(', ');
}

/** The verdict may no longer be true, so the card neither repeats it nor offers to keep the change. */
function outdatedStory({ question }: Trial, reason: string): Story {
  const back: Offer = { label: 'Back to your cluster', icon: 'close', do: 'whatIf', action: 'closeEdit' };
  const again: Offer = { label: 'Try it again', do: 'tryEdit', question: withPresentTexts(question) };
  return {
    tone: 'plain',
    sign: { icon: 'clock' },
    sentence: `This What if is **out of date**. ${reason}`,
    offers: [again, back],
  };
}

function waitingStory({ question, state }: Trial): Story {
  const sign = { hexagon: 'fork', ink: 'decide' } as const;
  if (state?.stage === 'refused') {
    const back = { label: 'Back to your cluster', icon: 'close', do: 'whatIf', action: 'closeEdit' } as const;
    return {
      tone: state.isUndecided === true ? 'plain' : 'bad',
      sign,
      sentence: markedText([state.reason]),
      offers: [back],
    };
  }
  const what = 'broken' in question ? 'a repair of ' : '';
  return {
    tone: 'plain',
    sign,
    sentence: markedText([`Trying ${what}`, { strong: titleOf(question) }, ' on a copy of your cluster…']),
    progress: state?.share ?? 0,
    offers: [{ label: 'Cancel', icon: 'close', do: 'whatIf', action: 'closeEdit' }],
  };
}
