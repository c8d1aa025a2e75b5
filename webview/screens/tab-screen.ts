// The screen of the two tabs, at rest and in a replay: the application or the architecture.
import { html, nothing } from 'lit';
import type { BoxAddress } from '../../lab-cluster/pictures/inside/box-types.ts';
import { filePicture } from '../elements/file-shape.ts';
import type { Size } from '../frame/frame-layout.ts';
import type { Screen, Track } from '../frame/screen.ts';
import type { Story } from '../frame/story.ts';
import { tabTitles } from '../frame/tab-list.ts';
import type { MenuItem } from '../menus/menu-list.ts';
import type { Offer } from '../store/caption.ts';
import { boxFor } from '../store/opened-box.ts';
import { shownOpening } from '../store/opening.ts';
import { shownArchitecture } from '../store/secrecy.ts';
import { shownReport } from '../store/shown-result.ts';
import {
  captionOf,
  boxOfCard,
  currentStep,
  pictureOf,
  selectedName,
  selectionOf,
  shownFlow,
} from '../store/subject.ts';
import { shownFile, shownTab } from '../store/tabs.ts';
import { isPast, nowOf } from '../store/view-data.ts';
import type { ViewState } from '../store/view-state.ts';
import { insideOffer, storyOf } from '../stories/caption-story.ts';
import { lineLinks } from '../stories/line-links.ts';
import { faultyFieldOf } from '../stories/step-field.ts';
import { addStyles } from '../theme/styles.ts';
import {
  clockAt,
  explanationOf,
  replayCrumbs,
  type ScreenContext,
  selectionTitle,
  sequenceDiagram,
  sequenceLevel,
  transportOf,
} from './screen-parts.ts';
import styles from './tab-screen.css' with { type: 'text' };

/** In a picture this wide, the sequence diagram stands beside the architecture. */
const besideFrom = 1200;
const sequenceWidth = 520;

/** `themeVersion` changes with the theme. */
export function tabScreen(context: ScreenContext, themeVersion: number): Screen {
  const { view, conductor } = context;
  const hasSequence = shownTab(view) === 'cluster' && shownFile(view) === undefined;
  const sequence = hasSequence ? sequenceLevel(context) : undefined;
  const story = withFaultyField(context, withStepLines(view, subjectStory(view)));
  const replay = replayCrumbs(context);
  const opener =
    shownReport(view) !== undefined ? nothing : html`<kl-open .conductor=${conductor} .view=${view}></kl-open>`;
  return {
    trail: [...replay, ...(sequence?.crumbs ?? [])],
    clock: clockAt(view.cursor, view.lab),
    picture: html`${sequence?.isShown ? withSequence(context) : tabPicture(context, themeVersion)}${opener}`,
    story,
    explanation: explanationOf(context, explainTitle(view, story)),
    track: trackOf(view),
    transport: transportOf(context),
    menu: [...(sequence?.menu ?? []), ...(replay.length > 0 ? [otherTabItem(context)] : []), ...mapItems(context)],
  };
}

/** The screen of a drill or an open question. It has only what is listed here, so nothing new can slip into it. */
export function puzzleScreen(context: ScreenContext, story: Story, themeVersion: number): Screen {
  const { view } = context;
  const trail = replayCrumbs(context);
  return {
    trail,
    clock: clockAt(view.cursor, view.lab),
    picture: tabPicture(context, themeVersion),
    story,
    explanation: undefined,
    track: { kind: 'history' },
    transport: transportOf(context),
    menu: [...(trail.length > 0 ? [otherTabItem(context)] : []), ...mapItems(context)],
  };
}

export function architecture(view: ViewState, size: Size): unknown {
  const { lesson } = view;
  const whole = shownFlow(view);
  const { flow, filter, isLive } = shownArchitecture(view, {
    flow: whole?.kind === 'action' ? whole : undefined,
    isLive: !isPast(view),
  });
  return html`<kl-architecture .picture=${view.picture} .width=${size.width} .height=${size.height} .flow=${flow} .step=${pictureOf(view).step}
    .nowUs=${nowOf(view)} .selected=${selectedName(view)} .taught=${view.showsAllParts ? undefined : lesson?.taught}
    .filter=${filter} .showsSystemPods=${view.showsSystemPods} .isLive=${isLive}></kl-architecture>`;
}

function tabPicture({ view, conductor, size }: ScreenContext, themeVersion: number): unknown {
  const file = shownFile(view);
  if (file !== undefined) return filePicture(file);
  if (shownTab(view) === 'cluster')
    return view.textView ? html`<kl-text .state=${view} .conductor=${conductor}></kl-text>` : architecture(view, size);
  // The Architecture tab does not wait for the code of this drawing.
  if (customElements.get('kl-application') === undefined) void import('../application/application-element.ts');
  return html`<kl-application .state=${view} .conductor=${conductor} .width=${size.width} .height=${size.height}
    .themeVersion=${themeVersion}></kl-application>`;
}

function withSequence({ view, size }: ScreenContext): unknown {
  const { step } = pictureOf(view);
  if (size.width < besideFrom) return sequenceDiagram(view, step, size);
  return html`<div class="side-by-side">${architecture(view, { ...size, width: size.width - sequenceWidth })}
    ${sequenceDiagram(view, step, { ...size, width: sequenceWidth })}</div>`;
}

/** The story is the selection, else the current step, else the worst problem. */
function subjectStory(view: ViewState): Story {
  const selected = selectedName(view);
  const inside =
    selected === '' ? [insideOffer(boxOfCard(view))] : [insideOffer(boxFor(selected)), workloadOffer(view, selected)];
  const story = storyOf(captionOf(view), inside[0]);
  return {
    ...story,
    isSelection: selectionOf(view) !== undefined && view.subject.kind !== 'line',
    offers: [...story.offers, ...(inside[1] ? [inside[1]] : [])],
  };
}

/** The editor marks all lines that a step has used, and the card links to the first few. */
function withStepLines(view: ViewState, story: Story): Story {
  const { span, lines = [] } = view.stepLines ?? {};
  if (story.isSelection || span !== currentStep(view)?.span) return story;
  return lines.length === 0 ? story : { ...story, source: lineLinks(lines) };
}

/**
 * A step that fails because of a line in the user's file offers to edit it. Built-in objects have no file, and stay as
 * they are.
 */
function withFaultyField({ view, conductor }: ScreenContext, story: Story): Story {
  const step = story.isSelection ? undefined : currentStep(view);
  const place = step && faultyFieldOf(step, view.picture);
  const found = conductor.fieldLines.of(place);
  if (place === undefined || found === undefined) return story;
  const edit: Offer = { label: `Edit ${found.file}`, do: 'showField', place, purpose: 'edit' };
  return { ...story, source: `${found.file}, line ${found.line}`, offers: [edit, ...story.offers] };
}

/** The Architecture picture draws a workload only as its pods. */
function workloadOffer({ picture }: ViewState, selected: string): Offer | undefined {
  const pod = [...picture.pods.values()].find(({ namespace, name }) => selected === `pods/${namespace}/${name}`);
  const address: BoxAddress | undefined = pod && boxFor(pod.workload);
  return address?.kind === 'workload' ? insideOffer(address, 'Open workload') : undefined;
}

function explainTitle(view: ViewState, { problem }: Story): string {
  const [selection, step] = [selectionTitle(view), currentStep(view)];
  if (selection !== undefined) return selection;
  if (step !== undefined) return `Why step ${step.number} happened`;
  if (problem !== undefined) return 'Why this happens';
  return isPast(view) ? 'The cluster at that moment' : 'The cluster now';
}

function trackOf(view: ViewState): Track {
  const { step, walk } = pictureOf(view);
  const flow = step > 0 || walk !== undefined ? shownFlow(view) : undefined;
  if (flow === undefined || flow.steps.length === 0) return { kind: 'history' };
  return { kind: 'steps', flow, current: step, opening: shownOpening(view, flow) };
}

/** A replay has no tabs, but both pictures can show its steps. */
function otherTabItem({ view, conductor }: ScreenContext): MenuItem {
  const other = shownTab(view) === 'cluster' ? 'application' : 'cluster';
  return { label: `Show in ${tabTitles[other]}`, act: () => conductor.chooseTab(other) };
}

function mapItems({ view, conductor }: ScreenContext): readonly MenuItem[] {
  const { showsSystemPods } = view;
  const act = () => conductor.setSwitches({ showsSystemPods: !showsSystemPods });
  return shownTab(view) === 'cluster' ? [{ label: `${showsSystemPods ? 'Hide' : 'Show'} system pods`, act }] : [];
}

addStyles(styles);
