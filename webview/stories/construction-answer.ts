// The answer while the user builds a cluster on bare machines: the first missing part, and the button that adds it.
import { constructionStory } from '../../lab-cluster/pictures/architecture/subjects/construction-story.ts';
import type { Construction } from '../../lab-cluster/pictures/architecture/subjects/construction-types.ts';
import { type Answer, plainAnswer } from '../store/answer.ts';
import { markedText } from '../store/steps.ts';
import type { ViewData } from '../store/view-data.ts';
import { noticesOf } from './notices/notices.ts';

/** A refused request comes first. So does any problem once pods can run, because the missing part may not be its cause. */
export function shownConstruction(view: ViewData): Construction | undefined {
  const { construction } = view.picture;
  if (construction === undefined) return undefined;
  const canRunPods = construction.parts.network === 'running' && ['proxy', 'dns'].includes(construction.missing);
  return noticesOf(view).some(({ isRefusal }) => canRunPods || isRefusal) ? undefined : construction;
}

/** In a lesson or an exam, the task says what to do. */
export function constructionAnswer({ lesson }: ViewData, construction: Construction): Answer {
  const { sentence, evidence, progress, action } = constructionStory(construction);
  const ask = { type: 'addPart', part: construction.missing } as const;
  const tooltip = `Runs in the terminal:\n${construction.commands.join('\n')}`;
  return {
    ...plainAnswer,
    icon: 'clock',
    tone: action === undefined ? '' : 'waiting',
    text: markedText(sentence),
    evidence: { cells: evidence },
    note: progress,
    offer: action === undefined || lesson !== undefined ? undefined : { label: action, tooltip, icon: 'plus', ask },
  };
}
