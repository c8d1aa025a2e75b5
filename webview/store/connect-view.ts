// Puts the parts of the view together, and passes each message of the extension to the part that it's for.
import { changesOf, type EditorState, type ToView } from '../protocol.ts';
import type { CodeLoader } from './boxes.ts';
import { Conductor } from './conductor.ts';
import { createHostLink, type EditorApi, type HostLink } from './host-link.ts';
import { Navigator } from './navigation.ts';
import { PastRestorer } from './past-restorer.ts';
import type { BoxPainter } from './saved-picture.ts';
import { loadSaved, saveChanges } from './saved-view.ts';
import { rememberChanges } from './remember-changes.ts';
import type { ScreenMemory } from './screen-memory.ts';
import { currentStep } from './subject.ts';
import type { ViewStore } from './view-store.ts';

export interface ConnectedView {
  readonly conductor: Conductor;
  readonly host: HostLink;
  /** Restores the saved view, and tells the extension that the page is ready. */
  start(): void;
  take(message: ToView): void;
}

export function connectView(store: ViewStore, editor: EditorApi, loadPainter: CodeLoader<BoxPainter>): ConnectedView {
  const host = createHostLink(editor);
  const conductor = new Conductor(store, host, loadPainter);
  const navigator = new Navigator(store, conductor, host);
  const restorer = new PastRestorer(store, host);
  saveChanges(store, editor, () => restorer.awaited);
  rememberChanges(store, host);
  reportChanges(store, host);

  function start(): void {
    const { part, past } = loadSaved(editor.getState());
    restorer.awaited = past;
    store.dispatch({ do: 'restore', part });
    editor.postMessage({ type: 'ready' });
  }

  function takeState(changes: Partial<EditorState>): void {
    // The first replay may still be waiting for its steps, and would cover the rejection.
    if (changes.rejection?.isEdited === false) conductor.replays.stop();
    store.dispatch({ do: 'editorState', changes });
  }

  function take(message: ToView): void {
    switch (message.type) {
      case 'rpc':
        return host.take(message);
      case 'sync':
        return void requestAnimationFrame(() => editor.postMessage({ type: 'synced' }));
      case 'editorState':
        return takeState(changesOf(message));
      case 'memory':
        // Only the page was reloaded, and the extension has its whole screen.
        if (message.lab?.phase === 'running') restorer.awaited = undefined;
        return store.dispatch({ do: 'recall', memory: message.memory as ScreenMemory, lab: message.lab });
      case 'state':
        conductor.feeds.takeLab(message.state);
        return restorer.takeLab(message.state);
      case 'picture':
      case 'application':
        return conductor.feeds.takePicture(message);
      case 'packetSeen':
        return conductor.paths.notice(message.walk);
      default:
        return navigator.go(message);
    }
  }

  return { conductor, host, start, take };
}

/** Tells the extension when a replay begins, moves on or ends. */
function reportChanges(store: ViewStore, { extension }: HostLink): void {
  let last = store.state;
  store.subscribe(() => {
    const before = last;
    const { state } = store;
    last = state;
    if (before.playing !== state.playing) extension.noteReplay({ isPlaying: state.playing });
    const step = currentStep(state);
    if (String(currentStep(before)?.spans) !== String(step?.spans))
      extension.noteStep({ step: step && { span: step.span, spans: step.spans } });
  });
}
