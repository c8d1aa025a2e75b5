// What the explanation shows about a selected object: the data of a pod or node, and what the user can do with the
// object.
import { html, nothing } from 'lit';
import type { PodRow } from '../../lab-cluster/index.ts';
import type { UserActions } from '../store/user-actions.ts';
import { podWords } from '../store/pods.ts';
import type { ViewData } from '../store/view-data.ts';
import { icon } from '../theme/icons.ts';
import { button } from '../theme/toolkit.ts';
import { type Part, section } from './inspector-parts.ts';
import { nodeFacts } from './node-facts.ts';
import { leadingChoices } from '../store/object-choices.ts';

export function aboutObject(view: ViewData, object: string, actions: UserActions): readonly Part[] {
  return [nodePart(view, object), objectActions(view, object, actions), podFacts(view, object)];
}

function nodePart({ picture }: ViewData, object: string): Part {
  const [kind, name = ''] = object.split('/');
  return kind === 'nodes' ? nodeFacts(picture, name) : nothing;
}

function podFacts({ picture }: ViewData, object: string): Part {
  const [kind, namespace, name] = object.split('/');
  const pod =
    kind === 'pods'
      ? [...picture.pods.values()].find((row) => row.namespace === namespace && row.name === name)
      : undefined;
  if (pod === undefined) {
    return nothing;
  }
  const { containers, node, ip, restarts } = pod;
  const ready = containers.filter(({ state }) => state === 'ready').length;
  const address = `${node || 'none yet'}${ip === '' ? '' : `, ${ip}`}`;
  return section(
    '',
    html`<table>
      <tr><td>${podWords(pod)}${pod.isAssumed === true && pod.health !== 'broken' ? ', assumed' : ''}</td><td>${ready} of ${containers.length} ${containers.length === 1 ? 'container' : 'containers'} ready</td></tr>
      ${containers.map(containerRow)}
      <tr><td class="muted">name</td><td class="monospace"><span class="short-name">${pod.name}</span></td></tr>
      <tr><td class="muted">node, address</td><td class="monospace">${address}</td></tr>
      ${pod.version === undefined ? nothing : html`<tr><td class="muted">version</td><td>${pod.version}</td></tr>`}
      ${restarts > 0 ? html`<tr><td class="muted">restarts</td><td>${restarts}</td></tr>` : nothing}
    </table>`,
  );
}

const containerWords = {
  ready: 'ready',
  running: 'running, not ready',
  waiting: 'waiting',
  crashing: 'failing',
  ended: 'ended',
} as const;

function containerRow({ name, state }: PodRow['containers'][number]) {
  return html`<tr><td><span class="muted">container</span> ${name}</td><td>${containerWords[state]}</td></tr>`;
}

/** The menu of objects opens below the last button. */
export function objectActions(view: ViewData, object: string, actions: UserActions): Part {
  const buttons = leadingChoices(view, object, actions).map((choice) => button({ ...choice, secondary: true }));
  const more = html`<button class="text-button" data-menu-of=${object} aria-haspopup="menu">More actions${icon('down')}</button>`;
  return section('', html`<div class="actions">${buttons}${more}</div>`);
}
