// The screen of an open box: its picture above its lanes, and a track on the lanes' scale.
import { html, nothing } from 'lit';
import type { Box } from '../../lab-cluster/pictures/inside/box.ts';
import type { Lanes } from '../../lab-cluster/pictures/inside/lane-types.ts';
import { paintLanes } from '../../lab-cluster/pictures/inside/lanes/paint-lanes.ts';
import { timeOnScale } from '../../lab-cluster/pictures/inside/lanes/time-scale.ts';
import { lanesOf, paintBox } from '../../lab-cluster/pictures/inside/paint-box.ts';
import type { TimeScale } from '../../lab-cluster/pictures/inside/painted-types.ts';
import type { Measure } from '../../lab-cluster/pictures/layout-types.ts';
import { phrase } from '../frame/evidence.ts';
import type { ExplainContent, Screen, TimeTrack, Track, Transport } from '../frame/screen.ts';
import { memo } from '../store/memo.ts';
import type { OpenedBox } from '../store/opened-box.ts';
import { selectedName, shownFlow } from '../store/subject.ts';
import type { ViewStore } from '../store/view-store.ts';
import { drawingMeasure } from '../theme/measure.ts';
import { addStyles } from '../theme/styles.ts';
import { clockAt, explanationOf, type ScreenContext, selectionTitle, transportOf } from '../screens/screen-parts.ts';
import './box-lanes.ts';
import './box-picture.ts';
import { boxStory, replayedStep } from './box-story.ts';
import { boxText } from './box-text.ts';
import { boxMenu, boxTrail } from './box-trail.ts';
import { InstantPlayer } from './instant-player.ts';
import { instantsOf } from './lane-instants.ts';
import { editScreen } from './what-if/edit-screen.ts';
import { fieldForm, fieldFormHeight, fieldStory } from './what-if/field-form.ts';
import { ResultScreens } from './what-if/result-screen.ts';
import styles from './box-screen.css' with { type: 'text' };
import { levelOf, shownComparison } from '../store/levels.ts';

const leastPicture = 190;
/** The lanes get this share of the height, if the picture keeps its least. */
const lanesShare = 0.32;
const leastLanes = 60;

export class BoxScreens {
  readonly #player: InstantPlayer;
  readonly #results: ResultScreens;
  readonly #lanesOf = memo(lanesOf);
  readonly #paint = memo(
    (box: Box, measure: Measure, selected: string | undefined, ...[width, height]: [number, number]) =>
      paintBox(box, { width, height, measure, selected }),
  );

  /** `update` draws the view again. */
  constructor(store: ViewStore, update: () => void) {
    this.#player = new InstantPlayer(update);
    this.#results = new ResultScreens(store, update);
    store.subscribe(() => {
      const { levels, goal } = store.state;
      if (levels.at(-1)?.kind !== 'box' || goal.at === 'live') this.#player.stop();
    });
  }

  /** Undefined until the data of the box has arrived. */
  screenOf(context: ScreenContext): Screen | undefined {
    const { view } = context;
    const trial = levelOf(view, 'trial');
    if (trial !== undefined) return editScreen(context, trial, this.#results);
    const opened = levelOf(view, 'box');
    if (opened?.box === undefined) return undefined;
    const { box } = opened;
    const whatIf = levelOf(view, 'whatIf');
    const trail = boxTrail(context, box);
    const comparison = shownComparison(view);
    if (whatIf && comparison)
      return this.#results.screenOf(context, {
        trail: [...trail, { label: 'Result', leave: context.conductor.boxes.whatIfs.back }],
        whatIf,
        comparison,
      });
    const lanes = {
      ...this.#lanesOf(box),
      ...opened.heldScale,
      ...(view.goal.at === 'past' && { atUs: view.goal.timeUs }),
    };
    const { picture, time } = this.#picture(context, box, opened, lanes);
    return {
      trail,
      clock: clockAt(view.goal, view.lab),
      picture,
      story: whatIf ? fieldStory(whatIf) : boxStory(view, box),
      explanation: whatIf ? undefined : boxExplanation(context, box),
      track: stepsOf(context) ?? time,
      transport: replayedStep(view) ? transportOf(context) : this.#transport(context, lanes),
      menu: whatIf ? [] : boxMenu(context, box),
    };
  }

  #picture(context: ScreenContext, box: Box, { selected, isMissing, isUnfolded }: OpenedBox, lanes: Lanes) {
    const { view, conductor, size } = context;
    const { width, height } = size;
    const whatIf = levelOf(view, 'whatIf');
    const measure = drawingMeasure();
    const most = Math.max(leastLanes, Math.min(Math.round(height * lanesShare), height - leastPicture));
    const paintedLanes = paintLanes(lanes, { width, height: most, measure, isUnfolded });
    const time = this.#timeTrack(context, lanes, paintedLanes.scale);
    // Explain leaves a low picture no room for its lanes.
    const hasLanes = whatIf === undefined && !(view.isExplained && height < leastPicture + leastLanes);
    const lanesHeight = hasLanes ? Math.min(paintedLanes.height, Math.round(height * 0.7)) : 0;
    const below = whatIf ? fieldFormHeight(size) : lanesHeight;
    const painted = this.#paint(box, measure, selected, width, Math.max(leastPicture, height - below));
    const main = () => {
      if (isMissing) return html`<div class="grow kl-dotted"></div>`;
      if (view.textView) return boxText(box, painted, paintedLanes, conductor.boxes);
      return html`<kl-box .boxes=${conductor.boxes} .kind=${box.address.kind} .label=${`Inside ${box.title}`} .painted=${painted} .selected=${selected}></kl-box>`;
    };
    const shownLanes = html`<kl-lanes .style=${`height:${lanesHeight}px`} .conductor=${conductor} .view=${view} .lanes=${lanes}
      .painted=${paintedLanes} .track=${time}></kl-lanes>`;
    const form = whatIf && fieldForm(conductor.boxes.whatIfs, whatIf, size);
    return {
      time,
      picture: html`<div class="box-screen">${main()}${form}${lanesHeight > 0 ? shownLanes : nothing}</div>`,
    };
  }

  #timeTrack({ view, conductor }: ScreenContext, { moments, nowUs, fromUs, toUs }: Lanes, scale: TimeScale): TimeTrack {
    const atUs = view.goal.at === 'past' ? view.goal.timeUs : undefined;
    return {
      kind: 'time',
      label: 'Time',
      scale,
      moments,
      nowUs,
      atUs,
      valueText: atUs === undefined ? 'Now' : timeOnScale(scale, atUs),
      moveTo: (timeUs) => {
        this.#player.stop();
        conductor.lookAt(timeUs ?? Number.POSITIVE_INFINITY);
      },
      hold: (isHeld) => conductor.boxes.setLanes({ heldScale: isHeld ? { fromUs, toUs } : undefined }),
    };
  }

  /** In the present, Play and Next run the cluster. In the past they go from one instant of the lanes to the next. */
  #transport(context: ScreenContext, lanes: Lanes): Transport {
    const { view, conductor } = context;
    const player = this.#player;
    const previous = () => {
      player.stop();
      const before = instantsOf(lanes).findLast((atUs) => atUs < lanes.atUs);
      if (before !== undefined) conductor.lookAt(before);
      else if (levelOf(view, 'box')?.isMissing !== true) conductor.replays.moveByRevision(-1);
    };
    if (view.goal.at === 'live') return { ...transportOf(context), previous };
    player.advance = () =>
      conductor.lookAt(instantsOf(lanes).find((atUs) => atUs > lanes.atUs) ?? Number.POSITIVE_INFINITY);
    const next = () => {
      player.stop();
      player.advance();
    };
    return {
      plays: 'replay',
      isPlaying: player.isPlaying,
      previous,
      playOrPause: () => player.toggle(),
      next,
      toNow: conductor.returnToLive,
    };
  }
}

/** The cluster knows nothing about docker's containers, so only the box can explain them. */
function boxExplanation(context: ScreenContext, { kind, title, point, subject }: Box): ExplainContent {
  // A link in the explanation can lead to something else.
  const isOwn = selectedName(context.view) === ('object' in subject ? subject.object : subject.component);
  if (kind !== 'container') return explanationOf(context, (!isOwn && selectionTitle(context.view)) || `About ${title}`);
  return {
    title: `About ${title}`,
    parts: () => [html`<p class="sentence">${phrase(point.sentence)} ${point.note}</p>`, nothing],
  };
}

/** A replay that has opened its workload keeps its numbered steps. */
function stepsOf({ view }: ScreenContext): Track | undefined {
  const [flow, step] = [shownFlow(view), replayedStep(view)];
  return flow && step && { kind: 'steps', flow, current: step.number };
}

addStyles(styles);
