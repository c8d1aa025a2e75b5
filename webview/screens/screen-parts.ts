// What the screens of the map, the boxes and the requests have in common: the clock, the buttons of the bar, and the
// explanation.
import { html } from 'lit';
import type { Size } from '../frame/frame-layout.ts';
import type { Clock, Crumb, ExplainContent, Transport } from '../frame/screen.ts';
import type { Conductor } from '../store/conductor.ts';
import { nameOf } from '../store/format.ts';
import { placeOf } from '../store/places.ts';
import { shownRequest } from '../store/shown-request.ts';
import { explanationColumns, pictureOf, shownFlow } from '../store/subject.ts';
import type { ViewState } from '../store/view-state.ts';
import type { Cursor } from '../../lab-cluster/host/protocol.ts';

export interface ScreenContext {
  readonly view: ViewState;
  readonly conductor: Conductor;
  /** The room of the picture. */
  readonly size: Size;
  readonly explainWidth: number;
}

export function clockAt(instant: Cursor, lab: ViewState['lab']): Clock {
  return instant.at === 'past' ? replayClock(instant.timeUs, lab) : { kind: 'now' };
}

export function replayClock(timeUs: number, lab: ViewState['lab']): Clock {
  return { kind: 'replay', agoUs: Math.max(0, (lab?.timeUs ?? 0) - timeUs) };
}

export function transportOf({ view, conductor }: ScreenContext): Transport {
  const { isReplay } = conductor.time;
  return {
    plays: isReplay ? 'replay' : 'cluster',
    isPlaying: isReplay ? view.playing : view.lab?.paused === false,
    previous: conductor.time.stepBack,
    playOrPause: conductor.time.playOrPause,
    next: conductor.time.stepForward,
    toNow: conductor.returnToLive,
  };
}

/** The level of the replay or the request, if one is open. */
export function replayCrumbs({ view, conductor }: ScreenContext): readonly Crumb[] {
  const { step, walk } = pictureOf(view);
  if (step === 0 && walk === undefined) return [];
  const label = shownRequest(view)?.path.title ?? shownFlow(view)?.title ?? walk?.title ?? 'Replay';
  return [{ label, leave: conductor.returnToLive }];
}

/** What the subject's definition in subjects/ says. `lead` comes before it. */
export function explanationOf(
  { view, conductor, explainWidth }: ScreenContext,
  title: string,
  lead?: () => unknown,
): ExplainContent {
  const parts = () => {
    const [sentences, raw] = explanationColumns(view, { actions: conductor.inExplanation, width: explainWidth });
    return [[lead?.(), sentences], raw] as const;
  };
  return { title, parts };
}

/** The heading of Explain. Undefined without a selection. */
export function selectionTitle({ subject }: ViewState): string | undefined {
  if (subject.kind === 'object') return `About ${nameOf(subject.object)}`;
  if (subject.kind === 'line')
    return subject.line.object === '' ? 'About this line' : `About ${nameOf(subject.line.object)}`;
  if (subject.kind === 'component') return `About ${placeOf(subject.component).title}`;
  return subject.kind === 'cause' ? 'Why this happened' : undefined;
}

export function sequenceDiagram(view: ViewState, step: number, { width, height }: Size): unknown {
  const { subject } = view;
  return html`<kl-sequence .flow=${shownFlow(view)} .step=${step} .showsEveryMessage=${view.showsEveryMessage}
    .selectedSpan=${subject.kind === 'cause' ? subject.span : undefined} .width=${width} .height=${height}></kl-sequence>`;
}

/** The sequence diagram is a level of its own below a picture. */
export function sequenceLevel({ view, conductor }: ScreenContext) {
  const show = (showsSequence: boolean) => {
    conductor.setTextView(false);
    conductor.setSwitches({ showsSequence });
  };
  const isShown = view.showsSequence && !view.textView;
  return {
    isShown,
    crumbs: isShown ? [{ label: 'Sequence', leave: () => show(false) }] : [],
    menu: isShown ? [] : [{ label: 'Sequence', act: () => show(true) }],
  };
}
