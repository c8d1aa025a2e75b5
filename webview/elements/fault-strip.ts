// The strip under the transport bar that lists the active faults, and the outlines that mark their places in the picture.
import { html, nothing, type TemplateResult } from 'lit';
import type { FaultMark } from '../../lab-cluster/index.ts';
import type { Picture } from '../store/picture.ts';
import type { UserActions } from '../store/user-actions.ts';
import { icon } from '../theme/icons.ts';
import { addStyles } from '../theme/styles.ts';

/** `isLive`: faults of the past cannot be repaired. */
export function faultStrip(faults: readonly FaultMark[], isLive: boolean, actions: UserActions): TemplateResult | typeof nothing {
  if (faults.length === 0) {
    return nothing;
  }
  const row = ({ id, title, repair }: FaultMark) => html`<li>
    <button class="fault-title" title="${title}. Show the forecast and what has happened" @click=${() => actions.reportFault(id)}>
      ${icon('warning', 'size-14 bad')}<span class="ellipsis">${title}</span></button>
    ${isLive ? html`<button class="link" title=${repair} aria-label="Repair: ${title}" @click=${() => actions.repairFault(id)}>Repair</button>` : nothing}
  </li>`;
  const all = html`<li><button class="link" @click=${() => actions.repairFault('all')}>Repair all</button></li>`;
  return html`<section class="fault-strip" aria-label="Active faults"><ul>${faults.map(row)}${isLive && faults.length > 1 ? all : nothing}</ul></section>`;
}

let outlines: { readonly sheet: CSSStyleSheet; text: string } | undefined;

/** A style sheet does it, so that every form of the picture has the marks. Nodes name their fault in their header. */
export function outlineFaults({ components, nodes }: Picture, faults: readonly FaultMark[]): void {
  const selectors = faults.flatMap(({ machines, processes }) => {
    const isHit = ({ name, host }: (typeof components)[number]) =>
      processes.includes(name) || (machines.includes(host) && !(nodes.some((node) => node.name === host) && name.includes('/')));
    const names = components.filter(isHit).flatMap(({ name, controllers }) => [name, ...controllers.map((each) => each.name)]);
    return [
      ...[...new Set([...names, ...processes.filter((name) => name.startsWith('etcd-'))])].map(
        (name) => `[data-component="${CSS.escape(name)}"]`,
      ),
      ...machines.map((name) => `:is(.node,.upright-node):has(>[data-object="nodes/${CSS.escape(name)}"])`),
      ...processes.map((name) => `[data-object^="pods/"][data-object$="/${CSS.escape(name.slice(name.indexOf('/') + 1))}"]`),
    ];
  });
  const text =
    selectors.length === 0
      ? ''
      : `kl-stage :is(${selectors.join()}):not(:focus-visible){outline:2px dashed var(--bad);outline-offset:-3px}`;
  if (text === (outlines?.text ?? '')) {
    return;
  }
  if (outlines === undefined) {
    outlines = { sheet: new CSSStyleSheet(), text };
    document.adoptedStyleSheets = [...document.adoptedStyleSheets, outlines.sheet];
  }
  outlines.text = text;
  outlines.sheet.replaceSync(text);
}

addStyles(`
.fault-strip{padding:0 12px;border-bottom:1px solid var(--line);border-left:3px solid var(--bad);max-height:105px;overflow-y:auto}
.fault-strip ul{display:flex;flex-wrap:wrap;gap:0 16px;margin:0;padding:0;list-style:none}
.fault-strip li{display:flex;gap:8px;align-items:center;min-width:0;max-width:100%;height:26px;white-space:nowrap}
.fault-strip button{flex:none;height:24px}
.fault-strip .fault-title{display:flex;flex:0 1 auto;gap:6px;align-items:center;min-width:0}
.fault-title:hover .ellipsis{text-decoration:underline}
`);
