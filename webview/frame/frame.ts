// The frame around every picture: one header, one card, one Explain and one bar.
import { html, nothing, type TemplateResult } from 'lit';
import { lessonStrip } from '../elements/lesson-strip.ts';
import type { Conductor } from '../store/conductor.ts';
import { sameCursor } from '../store/view-data.ts';
import type { ViewState } from '../store/view-state.ts';
import { addStyles } from '../theme/styles.ts';
import './card.ts';
import type { FrameLayout } from './frame-layout.ts';
import { header } from './header.ts';
import type { Screen } from './screen.ts';
import styles from './frame.css' with { type: 'text' };
import { isOpen } from '../store/levels.ts';

export interface FrameContext {
  readonly view: ViewState;
  readonly conductor: Conductor;
  readonly layout: FrameLayout;
  readonly width: number;
  /** Changes with the size and the font. */
  readonly room: string;
}

/** The parts of the panel's grid. The bar and Explain are defined after the first paint. */
export function frame(screen: Screen, { view, conductor, layout, width, room }: FrameContext): TemplateResult {
  const { story, explanation } = screen;
  const isExplained = explanation && view.isExplained;
  const isAwaitingPicture = !sameCursor(view.goal, view.cursor);
  const explain = html`<kl-explain class=${layout.explain.place} .conductor=${conductor} .view=${view} .content=${explanation} .story=${story}></kl-explain>`;
  return html`<div class="in-header">${header(screen, view, conductor)}<div class="lesson-room">${lessonStrip(isOpen(view, 'film') ? undefined : view.lesson, conductor)}</div></div>
    <div class="in-picture" aria-busy=${isAwaitingPicture ? 'true' : nothing}>${screen.picture}</div>
    ${isExplained ? explain : nothing}
    <kl-card .conductor=${conductor} .story=${story} .shape=${layout.card} .report=${screen.report} .isExplained=${isExplained} .room=${room}></kl-card>
    <kl-bar .conductor=${conductor} .view=${view} .screen=${screen} .width=${width}></kl-bar>`;
}

addStyles(styles);
