// The Application tab below the transport bar: answer, picture, trace and the row of time or of files.
import { html, nothing, type TemplateResult } from 'lit';
import { hiddenCauses } from '../elements/lesson-strip.ts';
import type { Conductor } from '../store/conductor.ts';
import { hasFacts } from '../store/subject.ts';
import type { ViewState } from '../store/view-state.ts';
import { addStyles } from '../theme/styles.ts';
import type { ApplicationGrid } from './grid.ts';
import { previewFiles } from './preview-bars.ts';

export interface FrameInput {
  readonly view: ViewState;
  readonly grid: ApplicationGrid;
  readonly conductor: Conductor;
  readonly themeVersion: number;
  /** The open trace, or nothing. */
  readonly trace: unknown;
}

export function applicationFrame(input: FrameInput): TemplateResult {
  const { view, grid, conductor, trace } = input;
  const isSide = grid.shape === 'side';
  const last =
    view.preview === undefined
      ? html`<kl-trace-line .state=${view} .conductor=${conductor} .width=${grid.pictureWidth}></kl-trace-line>`
      : previewFiles(view.preview, conductor);
  return html`${isSide ? nothing : answer(input)}${grid.pictureHeight > 0 ? picture(input) : nothing}${trace}${last}${isSide ? answer(input) : nothing}`;
}

function answer({ view, grid, conductor }: FrameInput): TemplateResult {
  const isSide = grid.shape === 'side';
  if (view.lesson?.hidesCauses === true) return hiddenCauses(isSide);
  const isOpen = isSide || view.isExplained;
  return html`<kl-inspector class="of-application" .conductor=${conductor} .state=${view} .shape=${grid.shape} .lines=${isOpen ? 0 : 2} .hasFixedHeight=${!isOpen}
    .width=${grid.answerWidth} .canExplain=${!isSide} .showsFacts=${isOpen && hasFacts(view)} .showsExplanation=${isOpen} .scrollsWhole=${true}
    .style=${isSide ? 'grid-column:2;grid-row:2/-1' : ''}></kl-inspector>`;
}

let loading: Promise<unknown> | undefined;

function picture({ view, grid, conductor, themeVersion }: FrameInput): TemplateResult {
  // The first paint of the view does not wait for the code of the drawing.
  loading ??= import('./application-element.ts');
  return html`<kl-application .state=${view} .conductor=${conductor} .width=${grid.pictureWidth} .height=${grid.restingHeight}
    .themeVersion=${themeVersion}></kl-application>`;
}

addStyles(`
kl-application{display:flex;flex-direction:column;position:relative;overflow:clip}
/* The row of the answer has a fixed height, so that no sentence moves the picture. */
.of-application .inspector:not(.opened) .answer.line{height:100%;padding-top:0;align-content:center;align-items:center;line-height:17px}
.of-application .inspector:not(.opened) .answer.line>*{align-self:center;margin-top:0}
.of-application .inspector.opened{overflow:hidden auto;scrollbar-width:thin}
.of-application .opened .explanation{flex:none;overflow:visible;mask-image:none}
.of-application .side .answer{padding:10px 8px 0 14px;border-bottom:0}
.of-application .answer.side>.answer-icon{grid-area:1/1}
.of-application .answer.side .answer-buttons{grid-column:2;margin:-2px 0 8px}
.of-application .answer.side p{grid-column:1/-1;min-height:0;padding-right:6px}
.of-application .side .explanation{padding:20px 14px}
.of-application .side .explanation :is(.section+.section,div:not(:empty)+div>.section:first-child){margin-top:20px}
.of-application .side .section>.heading{margin-bottom:6px}
.of-application .answer-facts{font-size:var(--small);padding-right:6px}
.of-application .answer-facts dd{-webkit-line-clamp:none}
`);
