// Adds the draft of the user's edits to the screen of the two tabs: its chip, its card and its items in the menu.
import type { Screen } from '../frame/screen.ts';
import { draftSubjectOf, hasCluster, showsDraft, showsEdits } from '../store/draft.ts';
import type { ScreenContext } from './screen-parts.ts';

export function withDraftParts(screen: Screen, { view, conductor }: ScreenContext): Screen {
  const subject = draftSubjectOf(view);
  if (subject === undefined && !showsDraft(view)) return screen;
  const { story, explanation } = screen;
  const show = { label: 'Show what Apply would do', act: () => conductor.showDraft() };
  const close = { label: 'Close the preview', act: () => conductor.actOnDraft({ type: 'close' }) };
  return {
    ...screen,
    ...(subject !== undefined && {
      story: { ...story, tone: story.tone === 'plain' ? 'action' : story.tone, isSelection: subject.selected !== '' },
      explanation: explanation && { ...explanation, title: 'What Apply would do' },
    }),
    menu: [...(subject === undefined ? [show] : []), ...(view.draft?.isRequested ? [close] : []), ...screen.menu],
    ...(showsEdits(view) && { clock: { kind: 'now', hasEdits: true } }),
    ...(!hasCluster(view) && { clock: { kind: 'files' }, track: { kind: 'empty' }, transport: undefined }),
  };
}
