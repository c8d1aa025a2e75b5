// Draws the answer and the explanation of a view's subject.
import { html } from 'lit';
import type { Explanation } from '../../lab-cluster/index.ts';
import { nothing } from '../dev/rows.ts';
import { subjectKey } from '../store/subject.ts';
import type { ViewState } from '../store/view-state.ts';
import { tabScreen } from '../screens/tab-screen.ts';
import { draw } from './browser.ts';
import type { View } from './open-view.ts';

/** Without `explanation`, the cluster has not answered yet. */
export function inspect(
  { conductor }: View,
  state: ViewState,
  explanation?: Partial<Explanation>,
  width = 340,
): Promise<void> {
  const explained = explanation && { explained: subjectKey(state), explanation: { ...nothing, ...explanation } };
  const shown = { ...state, ...explained };
  const { story, explanation: content } = tabScreen(
    { view: shown, conductor, size: { width: 600, height: 400 }, explainWidth: width },
    0,
  );
  return draw(html`<kl-card .conductor=${conductor} .story=${story}></kl-card>
    ${content && html`<kl-explain .conductor=${conductor} .view=${shown} .content=${content} .story=${story}></kl-explain>`}`);
}

const scene = { kind: 'cluster-now', problem: 0 } as const;

export function objectSubject(object: string): Pick<ViewState, 'subject'> {
  return { subject: { kind: 'object', object, scene } };
}

export function componentSubject(component: string): Pick<ViewState, 'subject'> {
  return { subject: { kind: 'component', component, scene } };
}
