// What the explanation shows about a selected node: its pods by owner, and what they request.
import { html, nothing, type TemplateResult } from 'lit';
import { type Picture, podsOn } from '../store/picture.ts';
import { nameOf, percent, plural } from '../store/format.ts';
import { addStyles } from '../theme/styles.ts';
import { section } from './inspector-parts.ts';
import styles from './node-facts.css' with { type: 'text' };

const maxOwners = 8;
/** The picture names so few pods itself. */
const fewPods = 6;

export function nodeFacts(picture: Picture, name: string): TemplateResult | typeof nothing {
  const row = picture.nodes.find((node) => node.name === name);
  if (row === undefined) {
    return nothing;
  }
  const pods = podsOn(picture, name);
  const owners = new Map<string, number>();
  for (const pod of pods) {
    const owner = pod.workload === '' ? pod.name : nameOf(pod.workload);
    owners.set(owner, (owners.get(owner) ?? 0) + 1);
  }
  const largest = [...owners].sort((a, b) => b[1] - a[1]).slice(0, maxOwners);
  const most = largest[0]?.[1] ?? 1;
  const ready = pods.filter((pod) => pod.ready).length;
  const cpu = percent(row.cpuMilli.requested, row.cpuMilli.allocatable);
  const memory = percent(row.memoryBytes.requested, row.memoryBytes.allocatable);
  const rows = largest.map(([owner, count]) => {
    const bar = html`<u .style=${`width:${(100 * count) / most}%`}></u>`;
    return html`<tr><td>${owner}</td><td class="owned">${bar}</td><td>${count}</td></tr>`;
  });
  const requests = `${pods.length === 1 ? 'It requests' : 'They request'} ${cpu} % of the node’s CPU and ${memory} % of its memory.`;
  const text = pods.length === 0 ? 'No pods.' : `${plural(pods.length, 'pod')}, ${ready} ready. ${requests}`;
  return html`${section('', html`<p class="note">${text}</p>`)}
    ${pods.length > fewPods ? section('Pods by owner', html`<table>${rows}</table>`) : nothing}`;
}

addStyles(styles);
