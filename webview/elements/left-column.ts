// The left column of the sideways picture: the control plane's clients of the API server, and a row for each etcd member.
import { html, nothing, svg, type TemplateResult } from 'lit';
import type { EtcdMemberRow } from '../../lab-cluster/index.ts';
import type { StageGeometry } from '../layout/stage.ts';
import { placeIcon } from '../store/places.ts';
import { count } from '../store/format.ts';
import { instancesText } from '../store/instances.ts';
import { icon } from '../theme/icons.ts';
import { addStyles, boxStyle } from '../theme/styles.ts';
import type { LeftRow } from '../views/left-rows.ts';
import type { SidewaysModel } from '../views/stage-model.ts';
import { instanceMarks } from './instance-marks.ts';

export function leftColumn(model: SidewaysModel, selected: string): TemplateResult {
  const { geometry, rows } = model;
  return html`<div class="place" .style=${boxStyle(geometry.region)}></div>
    <div class="absolute heading" .style=${`left:${geometry.region.x + 8}px;top:${geometry.region.y + 6}px`}>Control plane</div>
    ${rows.map((row) => leftRow(row, model, selected))}`;
}

function leftRow(row: LeftRow, model: SidewaysModel, selected: string): TemplateResult {
  const { geometry } = model;
  const { key, sub, up, label, kind } = row;
  const y = geometry.leftY.get(key) ?? 0;
  const isClient = key === 'kubectl';
  const indent = isClient ? 0 : sub ? 24 : 4;
  const height = isClient ? 36 : Math.max(24, geometry.leftRow - 2);
  const lit = model.path.get(key);
  const tone = key === 'kube-controller-manager' || lit === undefined ? '' : lit.current ? 'current' : 'lit';
  const classes = `row ${sub ? 'indented' : ''} ${tone} ${up ? '' : 'off'} ${selected === key ? 'selected' : ''}`;
  const style = boxStyle({ x: geometry.left.x + indent, y: isClient ? y - 18 : y - height / 2, w: geometry.left.w - indent, h: height });
  const name = isClient ? html`You<br><span class="monospace muted">kubectl</span>` : label;
  return html`<button class=${classes} tabindex="-1" data-col="0" data-y=${y} data-component=${key}
    aria-description=${instancesText(model.components, key) || (up ? nothing : 'down')} .style=${style}>
    ${sub ? nothing : icon(placeIcon(kind))}
    <span class="ellipsis grow">${name}</span>
    ${instanceMarks(model.components, key)}
  </button>`;
}

export function etcdRows(members: readonly EtcdMemberRow[], geometry: StageGeometry, model: SidewaysModel): TemplateResult {
  const { etcd } = geometry;
  return html`<div class="absolute etcd" .style=${boxStyle(etcd)}>
    ${members.map((member, index) => memberRow(member, index, geometry, model))}
  </div>`;
}

function memberRow(member: EtcdMemberRow, index: number, geometry: StageGeometry, model: SidewaysModel): TemplateResult {
  const { name, role, term } = member;
  const isDown = role === 'down';
  const top = 4 + index * geometry.etcdRow;
  const middle = geometry.etcd.y + top + geometry.etcdRow / 2;
  return html`<button class="member ${isDown ? 'muted' : ''}" tabindex="-1" data-col="0" data-y=${middle} data-component=${name}
    aria-description="${name}, ${role}, term ${term}, revision ${member.index}" .style=${`top:${top}px;height:${geometry.etcdRow}px`}>
    ${index === 0 ? icon('store') : html`<span class="icon-gap"></span>`}
    <span class="monospace name">${name}</span>
    ${roleMark(role)}
    <span class="role ${role === 'leader' ? 'lead' : ''} ${geometry.wide ? 'wide' : ''}">${role}</span>
    ${geometry.slim ? nothing : html`<span class="muted number term">term ${term}</span>`}
    ${logCells(member, geometry.etcdCells, model.etcdStep > 0 && !isDown)}
    <span class="number monospace index">${count(member.index)}</span>
  </button>`;
}

function roleMark(role: EtcdMemberRow['role']): TemplateResult {
  const shape = role === 'down' ? svg`<path class="down" d="M2 2l6 6M8 2l-6 6"/>` : svg`<circle class=${role} cx="5" cy="5" r="4"/>`;
  return html`<svg class="role-mark" width="10" height="10" viewBox="0 0 10 10" aria-hidden="true">${shape}</svg>`;
}

/** The newest log entries: filled if this member has them, otherwise hollow. With `followed`, the newest one is blue. */
function logCells(member: EtcdMemberRow, cells: number, followed: boolean): TemplateResult {
  const entries = member.log.slice(-cells);
  const first = cells - entries.length;
  return html`<svg class="cells" width=${cells * 8} height="8" aria-hidden="true">${entries.map((entry, index) => {
    const x = (first + index) * 8;
    const newest = index === entries.length - 1;
    return entry.replicated
      ? svg`<rect class=${followed && newest ? 'blue' : 'full'} x=${x} y="0" width="6" height="8"/>`
      : svg`<rect class="empty" x=${x + 0.5} y="0.5" width="5" height="7"/>`;
  })}</svg>`;
}

addStyles(`
.row{position:absolute;display:flex;align-items:center;gap:6px;padding:0 8px 0 6px;border-radius:4px;white-space:nowrap;border:1px solid transparent}
.row .icon{color:var(--mute)}
.row .icon.bad{color:var(--bad)}
.row.lit{color:var(--fg)}
.row.lit .icon:not(.bad){color:var(--acc)}
.row.current{background:var(--acc0);border-color:var(--bd)}
.row.indented{color:var(--mute)}
.row.indented.lit,.row.indented.current{color:var(--fg)}
.row.off{color:var(--mute)}
.row:hover,.member:hover{background:var(--hover)}
.row.selected{outline:var(--focus) solid var(--vscode-focusBorder);outline-offset:-1px}
body[data-vscode-theme-kind^=vscode-high-contrast] .row.current{border:2px solid var(--acc)}
.etcd .member{position:absolute;left:0;width:100%;padding:0 8px;display:flex;align-items:center;font-size:12px;white-space:nowrap;border-radius:4px}
.member .icon-gap{width:16px;flex:none}
.member .name{min-width:52px;margin:0 6px}
.member .role-mark{margin-right:6px;fill:none;stroke:var(--mute);stroke-width:1.3;flex:none}
.member .leader{fill:var(--fg);stroke:var(--fg)}
.member .candidate{stroke-dasharray:2 2}
.member .down{stroke:var(--bad)}
.member .role{min-width:58px;margin-right:4px}
.member .role.wide{min-width:68px}
.member .lead{font-weight:600}
.member .term{min-width:48px}
.member .cells{margin:0 8px 0 auto;flex:0 1 auto;min-width:0}
.member .full{fill:var(--work)}
.member .blue{fill:var(--acc)}
.member .empty{fill:none;stroke:var(--quiet)}
.member .index{min-width:3ch;text-align:right}
`);
