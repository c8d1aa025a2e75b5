// The first page of the course: one sentence, one button, what will happen, and an example of the picture.
import { html, nothing, svg, type SVGTemplateResult, type TemplateResult } from 'lit';
import { button, heading, inline, numbered, type Send } from './parts.ts';
import { counted, entryName, type StartPage } from './protocol.ts';

export function startPage(page: StartPage, send: Send): TemplateResult {
  const { next, task, finished, total } = page;
  const isNew = finished === 0 && task === 0 && next?.number === 1;
  const begin =
    next === undefined
      ? nothing
      : html`<p class="begin">${button(
          isNew ? 'Start the first lesson' : `${task === 0 ? 'Start' : 'Continue'} ${entryName(next).toLowerCase()}: ${next.title}`,
          () => send({ type: 'start', id: next.id, task }),
        )}<span class="muted">${counted(next.minutes, 'minute')}</span></p>
        ${numbered(next.kind === 'lesson' ? next.taskTitles.slice(task, task + 3).map(inline) : [])}`;
  const lead =
    finished === 0
      ? 'A whole cluster runs in this window. There is nothing to install, and your own clusters are never touched.'
      : `You have finished ${finished} of ${counted(total, 'lesson')}. They stay in the list of lessons as a reference.`;
  return html`<div class="start"><div class="hero">${heading('Learn Kubernetes by watching it work')}<p class="lead">${lead}</p>${begin}
      <p class="links">${button('Choose another lesson', () => send({ type: 'chooseLesson' }), 'link')}
        ${button('Use my own manifests', () => send({ type: 'ownManifests' }), 'link')}</p></div>
    <figure>${example()}<figcaption>An example: the scheduler gives a new web server its node.</figcaption></figure></div>`;
}

const clients = [
  ['You', 'kubectl', 'create', 'Deployment'],
  ['Deployment', 'controller', 'create', 'ReplicaSet'],
  ['ReplicaSet', 'controller', 'create', '3 pods'],
  ['Scheduler', 'picks nodes', 'bind to', 'node-2'],
] as const;

function example(): TemplateResult {
  return html`<svg class="example" viewBox="0 0 484 376" role="img"
    aria-label="You create a Deployment. Two controllers create a ReplicaSet and three pods. The scheduler binds one pod to node-2.">
    <rect class="server" x="12" y="104" width="372" height="70" rx="6"/><text class="strong" x="22" y="163">API server</text>
    <path class="wire" d="M384 137h14M384 141h14"/><rect class="node" x="398" y="121" width="74" height="36" rx="4"/>
    <text class="middle" x="435" y="143">etcd</text>
    ${clients.map(client)}${['web-hx2m2', 'web-nh4ln', 'web-29g77'].map(node)}</svg>`;
}

function client([name, role, verb, object]: (typeof clients)[number], index: number): SVGTemplateResult {
  const isCurrent = index === clients.length - 1;
  return svg`<g class=${isCurrent ? 'current' : ''} transform="translate(${58 + index * 92} 0)">
    ${isCurrent ? svg`<rect class="chosen" x="-44" y="25" width="88" height="37" rx="4"/>` : nothing}
    <text class="middle name" y="41">${name}</text><text class="middle quiet" y="56">${role}</text>
    <path class="wire" d="M0 63v39m-4-5 4 5 4-5"/><circle class="badge" cx="-24" cy="119" r="8"/>
    <text class="middle digit" x="-24" y="123">${index + 1}</text>
    <text class="name" x="-12" y="123">${verb}</text><text class="middle name" y="141">${object}</text></g>`;
}

function node(pod: string, index: number): SVGTemplateResult {
  return svg`<g transform="translate(${12 + index * 156} 212)"><path class="line" d="M16-38v38"/>
    <rect class="node" width="148" height="148" rx="6"/><text class="strong" x="10" y="21">node-${index + 1}</text>
    <text class="quiet" x="10" y="39">${index === 1 ? '4.0' : '3.9'} CPU free</text>
    ${index === 1 ? svg`<rect class="chosen" x="5" y="48" width="138" height="40" rx="4"/>` : nothing}
    <rect class="pending" x="11" y="54" width="13" height="13" rx="4"/>
    <text class="mono" x="31" y="65">${pod}</text><text class="quiet" x="31" y="81">Pending</text></g>`;
}
