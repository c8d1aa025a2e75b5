// The keyboard shortcuts of the view.
import type { Conductor } from '../store/conductor.ts';

export interface KeyContext {
  readonly isRunning: boolean;
  /** A preview has only the keys that need no cluster. */
  readonly isPreview?: boolean;
  readonly textView: boolean;
  /** The user can open and close the explanation in this panel. */
  readonly canExplain: boolean;
}

export function handleKey(event: KeyboardEvent, conductor: Conductor, context: KeyContext): void {
  const isOffered = context.isPreview === true ? /^([tw]|escape)$/i.test(event.key) : context.isRunning;
  if (!isOffered || !isShortcut(event)) {
    return;
  }
  const act = actionOf(event, conductor, context);
  if (act !== undefined) {
    event.preventDefault();
    act();
  }
}

/** False if the key belongs to the editor, to a field, or to an element that has handled it. */
export function isShortcut(event: KeyboardEvent): boolean {
  return !(event.defaultPrevented || event.ctrlKey || event.metaKey || event.altKey || isTyping(event.target));
}

function isTyping(target: EventTarget | null): boolean {
  return (
    target instanceof HTMLElement && /^(input|textarea|select|vscode-radio|vscode-radio-group|vscode-text-field)$/i.test(target.tagName)
  );
}

function actionOf(event: KeyboardEvent, conductor: Conductor, { textView, canExplain }: KeyContext): (() => void) | undefined {
  switch (event.key) {
    case ' ':
      return isButton(event.target) ? undefined : conductor.playOrPause;
    case 'ArrowRight':
      return event.shiftKey ? () => conductor.skip(10_000) : conductor.stepForward;
    case 'ArrowLeft':
      return conductor.stepBack;
    case 's':
    case 'S':
      return conductor.skipAhead;
    case 'End':
      return conductor.returnToLive;
    case 'b':
    case 'B':
      return conductor.bookmark;
    case '[':
      return () => conductor.nextBookmark(-1);
    case ']':
      return () => conductor.nextBookmark(1);
    case 'f':
    case 'F':
      return conductor.followSelection;
    case 'r':
    case 'R':
      return conductor.replay;
    case 'w':
    case 'W':
      return canExplain ? conductor.why : undefined;
    case 't':
    case 'T':
      return () => conductor.setTextView(!textView);
    case '/':
      return () => conductor.showRequests();
    case 'Escape':
      return conductor.clear;
    default:
      return undefined;
  }
}

/** The Space key presses the focused button, and does not also play. */
export function isButton(target: EventTarget | null): boolean {
  return target instanceof HTMLElement && /^(button|vscode-button)$/i.test(target.tagName);
}
