// The caption while the user builds a cluster on bare machines: the first missing part, and the button that adds it.
import { constructionStory } from '../../lab-cluster/pictures/architecture/subjects/construction-story.ts';
import { type Construction, OF_TRAFFIC } from '../../lab-cluster/pictures/architecture/subjects/construction-types.ts';
import { type Caption, plainCaption } from '../store/caption.ts';
import { markedText } from '../store/steps.ts';
import type { ViewData } from '../store/view-data.ts';
import type { Notice } from './notices/notice.ts';
import { noticesOf } from './notices/notices.ts';

const LACK_OF_PART: ReadonlySet<string | undefined> = new Set(['component-down', 'no-load-balancer']);

/**
 * A refused request comes first. So does any problem once pods can run, because the missing part may not be its cause.
 */
export function shownConstruction(view: ViewData): Construction | undefined {
  const { construction } = view.picture;
  if (construction === undefined) return undefined;
  const { parts, missing, chain } = construction;
  const canRunPods = parts.network === 'running' && OF_TRAFFIC.includes(missing);
  const waitsForPart = (object: string): boolean =>
    object === chain?.service?.object &&
    (view.picture.problems ?? []).some((row) => row.object === object && LACK_OF_PART.has(row.cause?.name));
  const comesFirst = ({ isRefusal, object }: Notice): boolean =>
    isRefusal === true || (canRunPods && !waitsForPart(object));
  return noticesOf(view).some(comesFirst) ? undefined : construction;
}

/** In a lesson or an exam, the task says what to do. */
export function constructionCaption({ lesson }: ViewData, construction: Construction): Caption {
  const { sentence, evidence, progress, action } = constructionStory(construction);
  const add = { do: 'addPart', part: construction.missing } as const;
  const tooltip = `Runs in the terminal:\n${construction.commands.join('\n')}`;
  return {
    ...plainCaption,
    icon: 'clock',
    tone: action === undefined ? '' : 'waiting',
    text: markedText(sentence),
    evidence: { cells: evidence },
    note: progress,
    offer: action === undefined || lesson !== undefined ? undefined : { label: action, tooltip, icon: 'plus', ...add },
  };
}
