// The screen of the two runs of a What if. Its handle moves through both runs, and never through the user's cluster.
import { html, nothing, type TemplateResult } from 'lit';
import { periodText } from '../../../lab-cluster/pictures/inside/amounts.ts';
import type { LaneMoment } from '../../../lab-cluster/pictures/inside/lane-types.ts';
import { timeOnScale } from '../../../lab-cluster/pictures/inside/lanes/time-scale.ts';
import type { Painted, TimeScale } from '../../../lab-cluster/pictures/inside/painted-types.ts';
import {
  countAt,
  headlineText,
  paintWhatIf,
  runNames,
} from '../../../lab-cluster/pictures/inside/what-if/paint-what-if.ts';
import type { RunComparison } from '../../../lab-cluster/pictures/inside/what-if/what-if-types.ts';
import type { Measure } from '../../../lab-cluster/pictures/layout-types.ts';
import type { Crumb, Screen, TimeTrack, Transport } from '../../frame/screen.ts';
import type { Story } from '../../frame/story.ts';
import type { Cell, Offer } from '../../store/caption.ts';
import { memo } from '../../store/memo.ts';
import type { WhatIfRun } from '../../store/opened-box.ts';
import { markedText } from '../../store/steps.ts';
import type { ViewStore } from '../../store/view-store.ts';
import type { WhatIfs } from '../../store/what-ifs.ts';
import { drawingMeasure } from '../../theme/measure.ts';
import type { ScreenContext } from '../../screens/screen-parts.ts';
import { paintedSvg } from '../box-picture.ts';
import { InstantPlayer } from '../instant-player.ts';
import { instantsOf } from '../lane-instants.ts';
import './styles.ts';
import { shownComparison } from '../../store/levels.ts';

interface Shown {
  readonly trail: readonly Crumb[];
  readonly whatIf: WhatIfRun;
  readonly comparison: RunComparison;
}

const METHODS = {
  replay: 'Your commands ran again at their times. A difference counts only if all seeds show it.',
  edit: 'One copy of your cluster got the edit, and another one did not.',
};
const inks = { good: 'ok', bad: 'bad', assumed: 'edge', plain: 'decide' } as const;
const tones = { good: 'ok', bad: 'bad', assumed: 'plain', plain: 'plain' } as const;

export class ResultScreens {
  readonly #player: InstantPlayer;
  readonly #paint = memo(
    (comparison: RunComparison, measure: Measure, atUs: number | undefined, ...[width, height]: [number, number]) =>
      paintWhatIf(comparison, { width, height, measure }, atUs),
  );

  constructor(store: ViewStore, update: () => void) {
    this.#player = new InstantPlayer(update);
    store.subscribe(() => {
      if (shownComparison(store.state) === undefined) this.#player.stop();
    });
  }

  screenOf(context: ScreenContext, shown: Shown): Screen {
    const { view, conductor, size } = context;
    const { whatIf, comparison } = shown;
    const { whatIfs } = conductor.boxes;
    const painted = this.#paint(comparison, drawingMeasure(), whatIf.atUs, size.width, size.height);
    const track = this.#track(shown, painted.scale, whatIfs);
    return {
      trail: shown.trail,
      clock: { kind: 'copy' },
      picture: view.textView ? resultText(comparison, painted) : resultPicture(comparison, painted, whatIfs),
      story: resultStory(shown),
      explanation: { title: 'All figures and assumptions', parts: () => [details(comparison), nothing] },
      track,
      transport: this.#transport(context, comparison, track),
      menu: [],
    };
  }

  #track({ whatIf: { atUs }, comparison }: Shown, scale: TimeScale, whatIfs: WhatIfs): TimeTrack {
    const { runs } = comparison;
    const shownUs = atUs ?? scale.toUs;
    const counts = runs.flatMap(({ lanes }, index) => {
      const count = countAt(lanes, shownUs);
      return count === undefined ? [] : [`${runNames(comparison)[index]}: ${count}`];
    });
    return {
      kind: 'time',
      label: 'Time in both runs',
      scale,
      moments: [
        ...runs[0].lanes.moments,
        ...firstFailure(comparison),
        { atUs: scale.toUs, words: periodText(scale.toUs - scale.fromUs), tone: 'run' },
      ],
      nowUs: scale.toUs,
      atUs,
      valueText: [timeOnScale(scale, shownUs), ...counts].join('. '),
      moveTo: (timeUs) => {
        this.#player.stop();
        whatIfs.setRun({ atUs: timeUs });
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
    player.advance = () => (following() === undefined ? moveTo(undefined) : whatIfs.setRun({ atUs: following() }));
    return {
      plays: 'both runs',
      isPlaying: player.isPlaying,
      previous: () => moveTo(instants().findLast((each) => each < shownUs) ?? scale.fromUs),
      next: () => moveTo(following()),
      playOrPause: () => {
        whatIfs.setRun({ atUs: atUs ?? scale.fromUs });
        player.toggle();
      },
      toNow: () => {
        whatIfs.closeEdit();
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
    if (place !== undefined && comparison.kind === 'replay') whatIfs.choose(place);
  };
  return html`<div class="box-paper what-if-paper" role="img" tabindex="0" @click=${press}
    aria-label="${headlineText(comparison)}: ${comparison.caption}" aria-description="T shows both runs as text.">${paintedSvg(painted)}</div>`;
}

/** The first time that a container ends in the changed run. */
function firstFailure({ runs: [, { lanes }] }: RunComparison): readonly LaneMoment[] {
  const [mark] = lanes.lanes.find(({ id }) => id === 'pod')?.marks ?? [];
  return mark === undefined ? [] : [{ atUs: mark.atUs, words: mark.label ?? '', tone: 'bad' }];
}

function resultStory({ whatIf, comparison }: Shown): Story {
  const { tone, sentence, price, evidence, outcome } = comparison;
  const { state, done } = whatIf;
  const progress = state?.stage === 'checking' || state?.stage === 'confirming' ? state.share : undefined;
  const back = backOffer(comparison, progress !== undefined);
  const keep = keepOffers(whatIf, comparison);
  const rows = evidence ?? (price === '' ? [] : [{ title: '', text: price, marked: undefined }]);
  const cells = rows.map(
    ({ title, text, marked }): Cell => ({
      title,
      value: [text],
      ...(marked && { highlight: { text: marked, tone: 'wrong' } }),
    }),
  );
  return {
    tone: tones[tone],
    sign: outcome === 'failing' ? { state: 'failing' } : { hexagon: 'fork', ink: inks[tone] },
    sentence: markedText(sentence),
    evidence: { cells },
    // The result of a click must be seen at every size.
    caveat: done,
    progress,
    offers: ['better', 'trade'].includes(outcome) ? [...keep, back] : [back, ...keep],
  };
}

/** Another edit of the present is made in the file, and another value for a replay in the form. */
function backOffer({ kind, fields, result }: RunComparison, isRunning: boolean): Offer {
  if (isRunning)
    return { label: 'Cancel', icon: 'close', do: 'whatIf', action: kind === 'edit' ? 'closeEdit' : 'back' };
  if (kind === 'replay') return { label: 'Try another edit', do: 'whatIf', action: 'back' };
  const [field] = fields;
  if (field === undefined || field.path.length === 0 || result === 'passed')
    return { label: 'Back to your cluster', icon: 'close', do: 'whatIf', action: 'closeEdit' };
  const place = { object: field.object, path: field.path };
  return {
    label: 'Try another edit',
    tooltip: 'Opens the field in its file',
    icon: 'fork',
    do: 'showField',
    place,
    purpose: 'edit',
  };
}

function keepOffers({ file }: WhatIfRun, { changes }: RunComparison): readonly Offer[] {
  if (file === undefined || changes.length === 0) return [];
  if (file === '')
    return [
      {
        label: 'Copy the change',
        tooltip: 'Copies the field as YAML. No open manifest can take it.',
        icon: 'copy',
        do: 'whatIf',
        action: 'keep',
      },
    ];
  return [
    {
      label: `Write to ${file}`,
      tooltip: 'Makes one edit, which you can undo. It applies nothing.',
      icon: 'edit',
      do: 'whatIf',
      action: 'keep',
    },
  ];
}

function resultText(comparison: RunComparison, { lines }: Painted): TemplateResult {
  return html`<div class="box-text"><div class="text-view" tabindex="0" role="region" aria-label="What if as text">
    <h2>${headlineText(comparison)}</h2>${details(comparison)}${list('History', lines)}</div></div>`;
}

function details(comparison: RunComparison): TemplateResult {
  const { kind, fields, table, notes, better, worse, problems, ending } = comparison;
  const diagnoses = problems.map(({ text, advice }) => `${text} ${advice}`.trim());
  return html`<div class="what-if-details">
    <p>${METHODS[kind]} Where the seeds differ, a cell has a figure for each, and the picture shows the first.</p>
    ${list('Better', better)}${list('Worse', worse)}${list(ending === 'failing' ? 'Fails with the change' : 'Not judged', diagnoses)}
    <table><tr><th scope="col">Measure</th>${runNames(comparison).map((name) => html`<th scope="col">${name}</th>`)}</tr>
      ${[...fields, ...table].map(({ name, before, after }) => html`<tr><th scope="row">${name}</th><td>${before}</td><td>${after}</td></tr>`)}</table>
    ${list('Added and assumed', notes)}</div>`;
}

function list(heading: string, items: readonly string[]) {
  return items.length === 0
    ? nothing
    : html`<h2 class="heading">${heading}</h2><ul>${items.map((item) => html`<li>${item}</li>`)}</ul>`;
}
