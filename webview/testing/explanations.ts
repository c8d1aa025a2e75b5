// Draws the answer and the explanation of a view's subject.
import { html } from 'lit';
import type { Explanation } from '../../lab-cluster/index.ts';
import { nothing } from '../dev/rows.ts';
import { answerOf, canClose, subjectKey } from '../store/subject.ts';
import type { ViewState } from '../store/view-state.ts';
import { draw } from './browser.ts';
import type { View } from './open-view.ts';

/** Without `explanation`, the cluster has not answered yet. */
export function inspect({ conductor }: View, state: ViewState, explanation?: Partial<Explanation>, width = 340): Promise<void> {
  const explained = explanation && { explained: subjectKey(state), explanation: { ...nothing, ...explanation } };
  const shown = { ...state, ...explained };
  return draw(html`<kl-card .conductor=${conductor} .answer=${answerOf(shown)} .canClose=${canClose(shown)}></kl-card>
    <kl-inspector .conductor=${conductor} .state=${shown} .width=${width}></kl-inspector>`);
}

const scene = { kind: 'cluster-now', problem: 0 } as const;

export function objectSubject(object: string): Pick<ViewState, 'subject'> {
  return { subject: { kind: 'object', object, scene } };
}

export function componentSubject(component: string): Pick<ViewState, 'subject'> {
  return { subject: { kind: 'component', component, scene } };
}
