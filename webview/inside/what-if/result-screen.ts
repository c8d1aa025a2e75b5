// The screen of the two runs of a What if. Its handle moves through both runs, and never through the user's cluster.
import { html, nothing, type TemplateResult } from 'lit';
import { timeOnScale } from '../../../lab-cluster/pictures/inside/lanes/time-scale.ts';
import type { Painted, TimeScale } from '../../../lab-cluster/pictures/inside/painted-types.ts';
import { countAt, headlineText, paintWhatIf, RUN_NAMES } from '../../../lab-cluster/pictures/inside/what-if/paint-what-if.ts';
import type { RunComparison } from '../../../lab-cluster/pictures/inside/what-if/what-if-types.ts';
import type { Measure } from '../../../lab-cluster/pictures/layout-types.ts';
import type { Crumb, Screen, TimeTrack, Transport } from '../../frame/screen.ts';
import type { Story } from '../../frame/story.ts';
import type { Offer } from '../../store/answer.ts';
import { memo } from '../../store/memo.ts';
import { type OpenWhatIf, shownComparison } from '../../store/opened-box.ts';
import { markedText } from '../../store/steps.ts';
import type { ViewStore } from '../../store/view-store.ts';
import type { WhatIfs } from '../../store/what-ifs.ts';
import { drawingMeasure } from '../../theme/measure.ts';
import type { ScreenContext } from '../../views/screen-parts.ts';
import { paintedSvg } from '../box-picture.ts';
import { InstantPlayer } from '../instant-player.ts';
import { instantsOf } from '../lane-instants.ts';
import './styles.ts';

interface Shown {
  /** Up to the choice of a field. */
  readonly trail: readonly Crumb[];
  readonly whatIf: OpenWhatIf;
  readonly comparison: RunComparison;
}

const inks = { good: 'ok', bad: 'bad', assumed: 'edge', plain: 'decide' } as const;
const tones = { good: 'ok', bad: 'bad', assumed: 'plain', plain: 'plain' } as const;

export class ResultScreens {
  readonly #player: InstantPlayer;
  readonly #paint = memo((comparison: RunComparison, measure: Measure, atUs: number | undefined, ...[width, height]: [number, number]) =>
    paintWhatIf(comparison, { width, height, measure }, atUs),
  );

  constructor(store: ViewStore, update: () => void) {
    this.#player = new InstantPlayer(update);
    store.subscribe(() => {
      if (shownComparison(store.state.opened?.whatIf) === undefined) this.#player.stop();
    });
  }

  screenOf(context: ScreenContext, shown: Shown): Screen {
    const { view, conductor, size } = context;
    const { whatIf, comparison } = shown;
    const { whatIfs } = conductor.boxes;
    const painted = this.#paint(comparison, drawingMeasure(), whatIf.atUs, size.width, size.height);
    const track = this.#track(shown, painted.scale, whatIfs);
    return {
      trail: [...shown.trail, { label: 'Result', leave: whatIfs.back }],
      clock: { kind: 'copy' },
      picture: view.textView ? resultText(comparison, painted) : resultPicture(comparison, painted, whatIfs),
      story: resultStory(shown),
      explanation: { title: 'All figures and assumptions', parts: () => [details(comparison), nothing] },
      track,
      transport: this.#transport(context, comparison, track),
      menu: [],
    };
  }

  #track({ whatIf: { atUs }, comparison: { runs } }: Shown, scale: TimeScale, whatIfs: WhatIfs): TimeTrack {
    const shownUs = atUs ?? scale.toUs;
    const counts = runs.flatMap(({ lanes }, index) => {
      const count = countAt(lanes, shownUs);
      return count === undefined ? [] : [`${RUN_NAMES[index]}: ${count}`];
    });
    return {
      kind: 'time',
      label: 'Time in both runs',
      scale,
      moments: runs[0].lanes.moments,
      nowUs: scale.toUs,
      atUs,
      valueText: [timeOnScale(scale, shownUs), ...counts].join('. '),
      moveTo: (timeUs) => {
        this.#player.stop();
        whatIfs.set({ atUs: timeUs });
      },
    };
  }

  #transport({ conductor }: ScreenContext, { runs }: RunComparison, { scale, atUs, moveTo }: TimeTrack): Transport {
    const player = this.#player;
    const { whatIfs } = conductor.boxes;
    const shownUs = atUs ?? scale.toUs;
    const instants = () =>
      runs
        .flatMap(({ lanes }) => instantsOf(lanes))
        .filter((each) => each >= scale.fromUs && each < scale.toUs)
        .sort((a, b) => a - b);
    const following = () => instants().find((each) => each > shownUs);
    player.advance = () => (following() === undefined ? moveTo(undefined) : whatIfs.set({ atUs: following() }));
    return {
      plays: 'both runs',
      isPlaying: player.isPlaying,
      previous: () => moveTo(instants().findLast((each) => each < shownUs) ?? scale.fromUs),
      next: () => moveTo(following()),
      playOrPause: () => {
        whatIfs.set({ atUs: atUs ?? scale.fromUs });
        player.toggle();
      },
      toNow: () => {
        whatIfs.close();
        conductor.returnToLive();
      },
    };
  }
}

/** Its blue labels are shortcuts for the pointer. The choice of a field offers the same to the keyboard. */
function resultPicture(comparison: RunComparison, painted: Painted, whatIfs: WhatIfs): TemplateResult {
  const press = ({ target }: Event): void => {
    const id = (target as Element).closest('[data-part^="limit/"]')?.getAttribute('data-part');
    const place = painted.parts.find((part) => part.id.endsWith(`/${id}`))?.place;
    if (place !== undefined) whatIfs.choose(place);
  };
  return html`<div class="box-paper what-if-paper" role="img" tabindex="0" @click=${press}
    aria-label="${headlineText(comparison)}: ${comparison.caption}" aria-description="T shows both runs as text.">${paintedSvg(painted)}</div>`;
}

function resultStory({ whatIf, comparison }: Shown): Story {
  const { tone, sentence, price } = comparison;
  const { state, done } = whatIf;
  const progress = state?.stage === 'checking' ? state.share : undefined;
  const back: Offer =
    progress === undefined ? { label: 'Try another', whatIf: 'back' } : { label: 'Cancel', icon: 'close', whatIf: 'back' };
  const keep = keepOffers(whatIf, comparison);
  return {
    tone: tones[tone],
    sign: { hexagon: 'fork', ink: inks[tone] },
    sentence: markedText(sentence),
    evidence: { cells: price === '' ? [] : [{ title: '', value: [price] }] },
    // The result of a click must be seen at every size.
    caveat: done,
    progress,
    offers: ['better', 'trade'].includes(comparison.outcome) ? [...keep, back] : [back, ...keep],
  };
}

function keepOffers({ file }: OpenWhatIf, { isUnchanged }: RunComparison): readonly Offer[] {
  if (file === undefined || isUnchanged) return [];
  if (file === '')
    return [{ label: 'Copy the change', tooltip: 'Copies the field as YAML. No open manifest can take it.', icon: 'copy', whatIf: 'keep' }];
  return [{ label: `Write to ${file}`, tooltip: 'Makes one edit, which you can undo. It applies nothing.', icon: 'edit', whatIf: 'keep' }];
}

function resultText(comparison: RunComparison, { lines }: Painted): TemplateResult {
  return html`<div class="box-text"><div class="text-view" tabindex="0" role="region" aria-label="What if as text">
    <h2>${headlineText(comparison)}</h2>${details(comparison)}${list('History', lines)}</div></div>`;
}

function details({ field, runs, table, notes }: RunComparison): TemplateResult {
  return html`<div class="what-if-details">
    <p>Your commands ran again at their times. Where the seeds differ, a cell has a figure for each, and the picture shows the first.
      A difference counts only if all seeds show it.</p>
    <table><tr><th scope="col">Measure</th>${RUN_NAMES.map((name) => html`<th scope="col">${name}</th>`)}</tr>
      <tr><th scope="row">${field}</th>${runs.map(({ value }) => html`<td>${value}</td>`)}</tr>
      ${table.map(({ name, before, after }) => html`<tr><th scope="row">${name}</th><td>${before}</td><td>${after}</td></tr>`)}</table>
    ${list('Added and assumed', notes)}</div>`;
}

function list(heading: string, items: readonly string[]) {
  return items.length === 0 ? nothing : html`<h2 class="heading">${heading}</h2><ul>${items.map((item) => html`<li>${item}</li>`)}</ul>`;
}
