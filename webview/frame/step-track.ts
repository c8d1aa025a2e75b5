// The track during a replay: the numbered steps or stations, with their names below them where there is room.
import { html, nothing, type TemplateResult } from 'lit';
import { repeat } from 'lit/directives/repeat.js';
import type { FlowStep } from '../../lab-cluster/pictures/flow-types.ts';
import { stepState } from '../../lab-cluster/pictures/legend/states.ts';
import { clamp } from '../layout/boxes.ts';
import { plainText } from '../store/steps.ts';
import { measuredFont } from '../theme/measure.ts';
import { addStyles } from '../theme/styles.ts';
import type { Track } from './screen.ts';
import styles from './step-track.css' with { type: 'text' };

const stepWidth = 24;
const aroundName = 8;
/** `1–3` is so much wider than one number. */
const rangeWidth = 12;

type Steps = Extract<Track, { readonly kind: 'steps' }>;

/** With too many steps, it shows those around the current one. With 0 as `current`, all steps are done. */
export function stepTrack(
  { flow, current, opening }: Steps,
  width: number,
  goTo: (step: number) => void,
): TemplateResult {
  const start = opening?.number ?? 1;
  const steps = opening ? [opening, ...flow.steps.slice(start)] : flow.steps;
  const free = width - (opening ? rangeWidth : 0);
  const places = Math.floor(free / stepWidth);
  const room = steps.length <= places ? steps.length : Math.max(1, places - 1);
  const first = clamp(0, current - start + 1 - Math.ceil(room / 2), steps.length - room);
  const hidden = steps.length - first - room;
  const nameWidth = ({ name }: FlowStep) => measuredFont().width(name, 11, 'strong');
  const pitch = free / (room + Number(hidden > 0));
  const hasNames = steps.every((step) => nameWidth(step) + aroundName <= pitch);
  const isDropped = flow.path?.failure?.cause.blames === 'policy';
  const item = (step: FlowStep, index: number) => {
    const { number, name, sentence, isFailed } = step;
    const isFolded = step === opening;
    const failed = isDropped || stepState(step) === 'waiting' ? 'failed waits' : 'failed';
    const label = isFolded ? `1–${number}` : number;
    // Steps that move under the pointer would run away from it.
    const drag = ({ buttons }: PointerEvent) => buttons === 1 && room === steps.length && goTo(number);
    // A name that is wider than its place moves away from the ends of the track.
    const [middle, half] = [(index + 0.5) * pitch, nameWidth(step) / 2];
    const shift = clamp(half, middle, free - half) - middle;
    const shownName = html`<span class="step-name" aria-hidden="true" .style=${`margin-left:${shift}px`}>${name}</span>`;
    return html`<li class=${current > 0 && number > current ? 'ahead' : nothing}><button class="step ${isFailed ? failed : ''}"
      data-number=${number} aria-current=${number === current ? 'step' : nothing} tabindex=${number === Math.max(start, current) ? 0 : -1}
      aria-label="${isFolded ? 'Steps' : 'Step'} ${label} ${name}" title=${plainText(sentence)} @click=${() => goTo(number)} @pointerenter=${drag}>
      <i class=${isFolded ? 'folded' : nothing}>${label}</i></button>${hasNames || number === current ? shownName : nothing}</li>`;
  };
  return html`<ol class="step-track ${flow.kind}" aria-label="Steps" data-steps=${flow.steps.length}>
    ${repeat(steps.slice(first, first + room), ({ number }) => number, item)}${hidden > 0 ? html`<li class="ahead further">+${hidden}</li>` : nothing}
  </ol>`;
}

addStyles(styles, { '--folded-step-width': `${19 + rangeWidth}px` });
