// The screens of a folder's result and of a known route, and their places in the trail of every screen below them.
import type { Crumb, Screen } from '../frame/screen.ts';
import { nameOf } from '../store/format.ts';
import { openReports, shownReport } from '../store/shown-result.ts';
import { selectedName, selectionOf } from '../store/subject.ts';
import type { ScreenContext } from '../screens/screen-parts.ts';
import { knownBody, knownStory } from './known-card.ts';
import { resultBody } from './result-card.ts';
import { knownExplanation, resultExplanation } from './result-explanation.ts';
import { otherProblems, resultStory } from './result-story.ts';
import { draftSubjectOf } from '../store/draft.ts';

/** `screen` is what the view would show without a result. `isTall`: a report stands beside the picture. */
export function withResult(screen: Screen, context: ScreenContext, isTall: boolean): Screen {
  const { view, conductor } = context;
  const { result, known, waitingToOpen: waiting } = view;
  const crumbs = crumbsOf(context);
  const shown = shownReport(view);
  if (shown === 'known' && known !== undefined)
    return {
      ...screen,
      trail: crumbs,
      story: knownStory(known),
      report: knownBody(known, conductor),
      explanation: knownExplanation(known),
    };
  if (shown === 'result' && result !== undefined) {
    const others =
      result.state.type === 'checking'
        ? []
        : otherProblems(view, result.state.type === 'done' ? result.state.result.findings : []);
    const report = resultBody(result, { conductor, others, waiting, isTall });
    return {
      ...screen,
      trail: crumbs,
      story: resultStory(result, others),
      report,
      explanation: resultExplanation(result),
    };
  }
  if (crumbs.length === 0) return result === undefined ? screen : withWayBack(screen, context, result.title);
  // Back must lead to the result, and not past it.
  const label = selectionOf(view) === undefined ? 'Earlier' : nameOf(selectedName(view)) || 'Selection';
  return {
    ...screen,
    trail: [...crumbs, ...(screen.trail.length > 0 ? screen.trail : [{ label, leave: conductor.clear }])],
  };
}

function crumbsOf({ view, conductor }: ScreenContext): readonly Crumb[] {
  return openReports(view).map((kind) => ({
    label: kind === 'result' ? folderLabel(view.result?.title ?? '') : (view.known?.title ?? ''),
    leave: () => conductor.leave(kind),
  }));
}

/** At rest, the way back is the card's button. Elsewhere it is under ⋯. */
function withWayBack(screen: Screen, { view, conductor }: ScreenContext, title: string): Screen {
  const label = `Result of ${title}`;
  const { story, trail, menu } = screen;
  if (!view.hasPicture) return screen;
  if (
    trail.length > 0 ||
    story.isSelection ||
    draftSubjectOf(view) !== undefined ||
    story.problem !== undefined ||
    story.tone === 'bad'
  )
    return { ...screen, menu: [{ label, act: conductor.showResult }, ...menu] };
  return { ...screen, story: { ...story, offers: [{ label, icon: 'text', do: 'showResult' }, ...story.offers] } };
}

function folderLabel(title: string): string {
  return `Folder ${title.replace(/\/$/, '')}`;
}
