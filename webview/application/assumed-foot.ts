// The foot of the Application picture: the one place on the screen that says what ≈ stands for.
import { html, nothing, type TemplateResult } from 'lit';
import { unsafeHTML } from 'lit/directives/unsafe-html.js';
import type { Card } from '../../lab-cluster/pictures/diagram-types.ts';
import type { Layout } from '../../lab-cluster/pictures/layout-types.ts';
import { assumedWords, FOOT_HEIGHT } from '../../lab-cluster/pictures/legend/assumed-foot.ts';
import { stateMarkSvg } from '../../lab-cluster/pictures/legend/state-marks.ts';
import { drawnDiagram } from '../store/draft.ts';
import { foldedNamespaces } from '../store/drawing-choices.ts';
import type { ViewState } from '../store/view-state.ts';
import { drawingMeasure } from '../theme/measure.ts';
import { addStyles } from '../theme/styles.ts';
import styles from './assumed-foot.css' with { type: 'text' };

/** The cards of open namespaces that carry the mark. A Service shares the mark of its workload. */
export function assumedCards(state: ViewState): readonly Card[] {
  const diagram = drawnDiagram(state);
  if (diagram === undefined) return [];
  const folded = new Set(foldedNamespaces(diagram, state.drawing.toggled));
  const marked = diagram.cards.filter(({ assumed, namespace }) => assumed.length > 0 && !folded.has(namespace));
  const keys = new Set(marked.map(({ key }) => key));
  const sharing = new Set(
    diagram.lines.filter(({ role, to }) => role === 'selects' && keys.has(to)).map(({ from }) => from),
  );
  return marked.filter(({ key }) => !sharing.has(key));
}

export function assumedFoot(assumed: readonly Card[], layout: Layout, width: number): TemplateResult | typeof nothing {
  const placed = new Set(layout.cards.map(({ key }) => key));
  const cards = assumed.filter(({ key }) => placed.has(key));
  const programs = cards.filter(({ role }) => role === 'workload').map(({ name }) => name);
  const wordings = assumedWords({ programs, others: cards.length - programs.length });
  const text = wordings.find((wording) => drawingMeasure()(wording, 11, 'regular') <= width - 48) ?? wordings.at(-1);
  if (text === undefined) return nothing;
  return html`<p class="assumed-foot">${unsafeHTML(stateMarkSvg('assumed', 14))}<span class="ellipsis">${text}</span></p>`;
}

addStyles(styles, { '--foot-height': `${FOOT_HEIGHT}px` });
