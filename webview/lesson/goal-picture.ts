// The fold that shows the Application picture as it will be when the task is solved.
import { html, nothing, type TemplateResult } from 'lit';
import type { LessonTask } from '../../lab-cluster/index.ts';
import { fold, type Part, type Send } from './parts.ts';
import type { RunningPage } from './protocol.ts';

/** The picture would look the same before and after a task about anything else. */
const DRAWN = new Set([
  'pods',
  'deployments',
  'statefulsets',
  'daemonsets',
  'jobs',
  'cronjobs',
  'services',
  'ingresses',
  'persistentvolumeclaims',
]);

export function goalPicture({ goal }: RunningPage, { goals, solution }: LessonTask, send: Send): Part {
  const isDrawn = goals.some(({ check }) => {
    const { selection } = (check.fields ?? {}) as {
      readonly selection?: Readonly<Record<'plural' | 'namespace', string>>;
    };
    return (
      check.key === 'reach' ||
      (check.key === 'object' && DRAWN.has(selection?.plural ?? '') && selection?.namespace !== 'kube-system')
    );
  });
  const onOpen = (): void => {
    send({ type: 'drawGoal' });
    void import('../home/return/left-cluster-element.ts');
  };
  return isDrawn && solution !== '' ? fold('Picture of the goal', drawing(goal), { onOpen }) : nothing;
}

function drawing(diagram: RunningPage['goal']): TemplateResult {
  if (typeof diagram !== 'object')
    return html`<p class="muted">${diagram ?? 'Solving the task in another cluster…'}</p>`;
  if (diagram.cards.every(({ role }) => role === 'outside'))
    return html`<p class="muted">No application is left in the cluster.</p>`;
  return html`<kl-left-cluster caption="After the lesson’s solution" .picture=${{ step: '', diagram, traffic: {} }}></kl-left-cluster>`;
}
