// The line above the sideways picture: the namespaces, or the numbers of pods in each state, and a legend.
import { html, nothing, svg, type SVGTemplateResult, type TemplateResult } from 'lit';
import type { PodRow } from '../../lab-cluster/index.ts';
import type { Font } from '../layout/font.ts';
import type { HeadOutside } from '../layout/stage.ts';
import { headParts, type LegendMark } from '../layout/stage-head.ts';
import { podLook } from '../store/pods.ts';
import { count, nameOf, plural } from '../store/format.ts';
import { addStyles } from '../theme/styles.ts';

/** There are four colours, so a fifth namespace repeats the first one. */
export function tickClass(namespaces: readonly string[], namespace: string): string {
  if (namespace.startsWith('kube-')) {
    return 'namespace-1';
  }
  const own = namespaces.filter((name) => !name.startsWith('kube-'));
  return ['namespace-0', 'namespace-2', 'namespace-3', 'namespace-1'][Math.max(0, own.indexOf(namespace)) % 4] ?? 'namespace-1';
}

export interface HeadOptions {
  /** The namespaces that have pods. */
  readonly namespaces: readonly string[];
  /** Colours follow this list, as those of the pods do. */
  readonly allNamespaces: readonly string[];
  readonly packet: boolean;
  /** Some pods have an old version. */
  readonly hasRollout: boolean;
  readonly width: number;
  readonly font: Font;
  /** Internet client and load balancer, if they are in this line because there is no column for them. */
  readonly outside: HeadOutside | undefined;
}

const control: readonly LegendMark[] = ['request', 'response', 'watch event'];

const versions: readonly LegendMark[] = ['old version', 'new version'];

const shapes: Readonly<Record<LegendMark, SVGTemplateResult>> = {
  request: svg`<path d="M0 5h16" class="stroked"/><path d="M22 5l-6-3.5v7z" class="filled"/>`,
  response: svg`<path d="M0 5h15" class="stroked"/><circle cx="18" cy="5" r="3" class="stroked thick"/>`,
  'watch event': svg`<path d="M0 5h14" class="stroked dots"/><path d="M14 5l4-4 4 4-4 4z" class="filled"/>`,
  'old version': svg`<circle cx="17" cy="5" r="4.5" class="filled"/>`,
  'new version': svg`<rect x="13" y=".5" width="9" height="9" class="new"/>`,
  packet: svg`<path d="M0 5h22" class="packet"/><rect x="7" y="1" width="8" height="8" class="packet-mark"/>`,
};

export function stageHead(options: HeadOptions): TemplateResult {
  const { namespaces, allNamespaces, packet, hasRollout, width, font, outside } = options;
  // A packet in this line does not pass the control plane, whose marks then need no legend.
  const marks = outside !== undefined ? [] : packet ? [...control, 'packet' as const] : hasRollout ? versions : control;
  const { namespaces: room, legend } = headParts(width, namespaces, marks, font, outside === undefined ? 0 : width - outside.clientX);
  const rest = room === 0 ? plural(namespaces.length, 'namespace') : `${namespaces.length - room} more`;
  return html`<div class="stage-head">
    ${namespaces.slice(0, room).map((name) => {
      const tick = html`<i class="tick ${tickClass(allNamespaces, name)}"></i>`;
      return html`<span class="namespace">${tick}${name}</span>`;
    })}
    ${namespaces.length > room ? html`<span>${rest}</span>` : nothing}
    <span class="grow"></span>
    <span class="legend">${legend.map((mark) => key(22, shapes[mark], mark))}</span>
  </div>`;
}

function key(width: number, shape: SVGTemplateResult, label: string): TemplateResult {
  return html`<span><svg width=${width} height="10" aria-hidden="true">${shape}</svg>${label}</span>`;
}

/** With tiles: how many pods are in each state. */
export function tilesHead(nodes: number, pods: ReadonlyMap<string, PodRow>, chosen: string, width: number): TemplateResult {
  const counts = { ready: 0, chosen: 0, starting: 0, notReady: 0, broken: 0, terminating: 0, old: 0, new: 0 };
  for (const pod of pods.values()) {
    const look = podLook(pod);
    if (look === 'broken' || look === 'terminating' || look === 'notReady') {
      counts[look]++;
    } else if (look === 'ready' || look === 'ended') {
      counts[pod.version ?? (chosen !== '' && pod.workload === chosen ? 'chosen' : 'ready')]++;
    } else {
      counts.starting++;
    }
  }
  const square = (classes: string) => svg`<rect class=${classes} x=".7" y=".7" width="8" height="8"/>`;
  const cross = svg`<path class="crash" d="M1 1l8 8M9 1l-8 8"/>`;
  const item = (amount: number, shape: SVGTemplateResult, label: string) =>
    amount === 0 ? nothing : html`<span>${key(10, shape, `${count(amount)} ${label}`)}</span>`;
  return html`<div class="stage-head tiles-head">
    <span class="strong">${plural(nodes, 'node')}, ${plural(pods.size, 'pod')}</span>
    <span class="grow"></span>
    <span class="legend">
      ${item(counts.ready, square('filled'), 'ready')}${item(counts.chosen, square('chosen'), nameOf(chosen))}
      ${item(counts.old, svg`<circle class="filled" cx="5" cy="5" r="4"/>`, 'old')}${item(counts.new, square('new'), 'new')}
      ${item(counts.starting, square('start'), 'starting')}${item(counts.notReady, square('start'), 'not ready')}
      ${item(counts.broken, cross, 'failing')}
      ${width < 640 ? nothing : item(counts.terminating, square('terminating'), 'terminating')}
    </span>
  </div>`;
}

addStyles(`
.stage-head{position:absolute;left:0;right:0;top:0;height:28px;display:flex;align-items:center;gap:12px;padding:0 12px;font-size:12px;color:var(--mute);white-space:nowrap;overflow:clip}
.stage-head .strong{color:var(--fg)}
.namespace{display:flex;align-items:center;gap:5px}
.legend{display:flex;gap:12px;align-items:center}
.legend>span,.legend>span>span{display:flex;gap:5px;align-items:center;font-variant-numeric:tabular-nums}
.legend svg{fill:none;flex:none}
.legend .stroked{stroke:var(--work)}
.legend .thick{stroke-width:1.3}
.legend .dots{stroke-dasharray:1.5 3.5;stroke-linecap:round}
.legend .filled{fill:var(--work)}
.legend .chosen{fill:var(--acc1)}
.legend .start{stroke:var(--warn);stroke-width:1.3}
.legend .crash{stroke:var(--bad);stroke-width:1.6}
.legend .terminating{stroke:var(--mute);stroke-dasharray:1.5 1.5}
.legend .new{fill:var(--fg)}
`);
