// What the explanation shows about a selected component: its data flow, and how to kill or restart its process.
import { html, nothing } from 'lit';
import type { UserActions } from '../store/user-actions.ts';
import type { ViewData } from '../store/view-data.ts';
import { button } from '../theme/toolkit.ts';
import { type Part, section } from './inspector-parts.ts';
import { flowOf } from '../store/data-flow.ts';
import {
  actingRow,
  apiLoadBalancer,
  apiServer,
  instancesOf,
  isStaticInstance,
  standingOf,
} from '../store/instances.ts';
import { controllerTitle } from '../store/places.ts';
import { flowList } from './flow-list.ts';

const manager = 'kube-controller-manager';

export function aboutComponent(view: ViewData, component: string, actions: UserActions): readonly Part[] {
  return [
    processActions(view, component, actions),
    instances(view, component, actions),
    dataFlow(view, component),
    controllersOf(view, component, actions),
  ];
}

/** Each instance is a process that the user can select and kill. */
function instances({ picture }: ViewData, component: string, actions: UserActions): Part {
  const balancer = picture.components.filter(({ name }) => component === apiServer && name === apiLoadBalancer);
  const rows = [...balancer, ...instancesOf(picture.components, component)].map(
    (row) =>
      html`<button class="link" @click=${() => actions.selectComponent(row.name)}>${row.host}: ${standingOf(row)}</button>`,
  );
  return rows.length === 0 ? nothing : section('Machines', html`<div class="links">${rows}</div>`);
}

function dataFlow(view: ViewData, component: string): Part {
  const lines = flowOf(view, component);
  return lines.length === 0 ? nothing : section('Data flow', flowList(lines));
}

/** The picture draws all controllers as one part. */
function controllersOf({ picture }: ViewData, component: string, actions: UserActions): Part {
  if (component !== manager) {
    return nothing;
  }
  const controllers = actingRow(picture.components, manager)?.controllers ?? [];
  const links = controllers.map(
    ({ name }) =>
      html`<button class="link" @click=${() => actions.selectComponent(name)}>${controllerTitle(name)}</button>`,
  );
  return section('Controllers in this process', html`<div class="links">${links}</div>`);
}

/** Users can kill any process, because all lasting state is in etcd. */
export function processActions({ picture, goal }: ViewData, component: string, actions: UserActions): Part {
  const row = picture.components.find((candidate) => candidate.name === component);
  if (row === undefined || goal.at === 'past') {
    return nothing;
  }
  const { up, restarts } = row;
  if (!up && isStaticInstance(picture.components, component)) {
    return section(
      '',
      html`<span class="muted">It is a static pod, so only the kubelet on ${row.host} can restart it.</span>`,
    );
  }
  const act = up
    ? button({ label: 'Stop this process', act: () => actions.kill(component), secondary: true })
    : button({ label: 'Restart this process', act: () => actions.restart(component) });
  const more = button({ label: 'More faults…', act: () => actions.applyFault({ target: component }), secondary: true });
  const times = `restarted ${restarts === 1 ? 'once' : `${restarts} times`}`;
  return section(
    '',
    html`<div class="actions">${act}${up && component !== 'kubectl' ? more : nothing}${restarts > 0 ? html`<span class="muted">${times}</span>` : nothing}</div>`,
  );
}
