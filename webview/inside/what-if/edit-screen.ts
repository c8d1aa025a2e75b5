// The screen of the What if of an edit: its progress or its refusal, and then its result.
import { html } from 'lit';
import type { EditQuestion } from '../../../lab-cluster/pictures/inside/what-if/change-types.ts';
import type { Screen } from '../../frame/screen.ts';
import type { Story } from '../../frame/story.ts';
import { nameOf } from '../../store/format.ts';
import { shownComparison, type TriedEdit } from '../../store/opened-box.ts';
import { markedText } from '../../store/steps.ts';
import type { ScreenContext } from '../../screens/screen-parts.ts';
import { boxTrail } from '../box-trail.ts';
import type { ResultScreens } from './result-screen.ts';

export function editScreen(context: ScreenContext, whatIf: TriedEdit, results: ResultScreens): Screen {
  const { view, conductor } = context;
  const { closeEdit } = conductor.boxes.whatIfs;
  const box = view.opened?.box;
  const own = { label: box === undefined ? `What if: ${titleOf(whatIf.question)}` : 'Repair', leave: closeEdit };
  const trail = [...(box === undefined ? [] : boxTrail(context, box)), own];
  const comparison = shownComparison(view);
  if (comparison !== undefined) return results.screenOf(context, { trail, whatIf, comparison });
  return {
    trail,
    clock: { kind: 'copy' },
    picture: html`<div class="box-paper what-if-paper what-if-waiting"></div>`,
    story: waitingStory(whatIf),
    explanation: undefined,
    track: { kind: 'empty' },
    transport: undefined,
    menu: [],
  };
}

function titleOf(question: EditQuestion): string {
  return 'broken' in question ? nameOf(question.broken) : question.files.map(({ name }) => name).join(', ');
}

function waitingStory({ question, state }: TriedEdit): Story {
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
