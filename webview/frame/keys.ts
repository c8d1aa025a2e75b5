// The keyboard shortcuts of the frame.
import type { Conductor } from '../store/conductor.ts';
import type { ViewState } from '../store/view-state.ts';
import type { Screen } from './screen.ts';
import { showsDraft } from '../store/draft.ts';

type Shown = Pick<Screen, 'trail' | 'story' | 'explanation' | 'transport'>;
type Shortcuts = Readonly<Record<string, (() => void) | undefined>>;

export function handleKey(event: KeyboardEvent, screen: Shown, view: ViewState, conductor: Conductor): void {
  const isLeavingList =
    event.key === 'Escape' && !event.defaultPrevented && (event.target as Element).tagName === 'SELECT';
  if (!isShortcut(event) && !isLeavingList) return;
  const shortcuts = { ...shortcutsOfFrame(screen, view, conductor), ...shortcutsOfCluster(event, screen, conductor) };
  const act = shortcuts[event.key.toLowerCase()];
  if (act === undefined) return;
  event.preventDefault();
  act();
}

/** False if the key belongs to the editor, to a field, or to an element that has handled it. */
export function isShortcut(event: KeyboardEvent): boolean {
  return !(event.defaultPrevented || hasModifier(event) || isTyping(event.target));
}

/** On many keyboards, a bracket needs Option or AltGr, which Windows reports as Ctrl with Alt. */
function hasModifier({ key, altKey, ctrlKey, metaKey }: KeyboardEvent): boolean {
  const typesBracket = altKey && (key === '[' || key === ']');
  return metaKey || (!typesBracket && (altKey || ctrlKey));
}

function isTyping(target: EventTarget | null): boolean {
  return target instanceof HTMLElement && /^(input|textarea|select|vscode-text-field)$/i.test(target.tagName);
}

function shortcutsOfFrame(screen: Shown, view: ViewState, conductor: Conductor): Shortcuts {
  const hasPicture = screen.transport !== undefined || showsDraft(view);
  return {
    escape: escapeOf(screen, view, conductor),
    w: screen.explanation && conductor.toggleExplain,
    t: hasPicture ? () => conductor.setTextView(!view.textView) : undefined,
  };
}

/**
 * Esc closes Explain, then clears the selection, then goes up one level. At the top level it returns to the present.
 */
function escapeOf(
  { trail, story, explanation, transport }: Shown,
  view: ViewState,
  conductor: Conductor,
): (() => void) | undefined {
  if (view.isExplained && explanation !== undefined) return conductor.toggleExplain;
  if (story.isSelection || view.subject.kind === 'line') return conductor.clear;
  return trail.at(-1)?.leave ?? (transport && conductor.clear);
}

function shortcutsOfCluster(
  { shiftKey, target }: KeyboardEvent,
  { transport }: Shown,
  conductor: Conductor,
): Shortcuts {
  if (transport === undefined) return {};
  const ofBar = {
    ' ': isButton(target) ? undefined : transport.playOrPause,
    arrowleft: transport.previous,
    arrowright: transport.next,
    end: transport.toNow,
  };
  // The user's own cluster is not on screen.
  if (transport.plays === 'both runs' || transport.plays === 'film') return ofBar;
  return {
    ...ofBar,
    ...(shiftKey && { arrowright: () => conductor.time.skip(10_000) }),
    s: conductor.time.skipAhead,
    b: conductor.bookmark,
    '[': () => conductor.time.nextBookmark(-1),
    ']': () => conductor.time.nextBookmark(1),
    f: conductor.followSelection,
    r: conductor.replay,
    '/': () => conductor.showRequests(),
  };
}

/** The Space key presses the focused button, and does not also play. */
function isButton(target: EventTarget | null): boolean {
  return target instanceof HTMLElement && /^(button|vscode-button|summary)$/i.test(target.tagName);
}
