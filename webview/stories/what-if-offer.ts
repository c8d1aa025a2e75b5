// Offers What if on the card of an object whose problem the judge can repair with an edit.
import type { Caption, Offer } from '../store/caption.ts';
import type { ViewData } from '../store/view-data.ts';

export function withWhatIf({ goal, lesson, picture }: ViewData, object: string, caption: Caption): Caption {
  const hasEdit = picture.problems?.some((row) => row.object === object && row.hasEdit === true) === true;
  if (!hasEdit || goal.at !== 'live') return caption;
  const offer: Offer = {
    label: 'What if?',
    tooltip: 'Try a repair on a copy of your cluster',
    do: 'tryEdit',
    question: { broken: object },
    isInLesson: lesson !== undefined,
  };
  return { ...caption, links: [...(caption.links ?? []), offer] };
}
