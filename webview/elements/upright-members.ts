// The members of etcd in the upright picture: role, term, last log entries and revision of each, and their line to the box of etcd.
import { html, nothing, svg, type TemplateResult } from 'lit';
import type { EtcdMemberRow } from '../../lab-cluster/index.ts';
import type { Box } from '../layout/boxes.ts';
import type { MemberStrip } from '../layout/upright-types.ts';
import { memberText } from '../store/etcd.ts';
import { count } from '../store/format.ts';
import { addStyles, boxStyle } from '../theme/styles.ts';
import type { UprightModel } from '../views/upright-model.ts';
import { cellPitch, logCells, roleMark } from './member-marks.ts';
import { spot } from './upright-control.ts';

const maxCells = 10;

export function membersStrip(model: UprightModel): TemplateResult | typeof nothing {
  const { strip } = model.geometry;
  if (strip === undefined) {
    return nothing;
  }
  const members = model.input.picture.etcd.map((member, index) => memberBox(member, strip.members[index] ?? strip, strip, model));
  return html`<svg class="overlay" aria-hidden="true">${link(strip, model)}</svg>
    <div class="upright-strip" .style=${boxStyle(strip)}></div>${members}`;
}

/** Leads straight down to a folded control plane, and otherwise along the margin, past the clients. */
function link(strip: MemberStrip, { geometry: { etcd, folded } }: UprightModel) {
  const right = strip.x + strip.w;
  const path = folded
    ? `M${etcd.x + etcd.w / 2} ${strip.y + strip.h}V${etcd.y}`
    : `M${right} ${strip.y + strip.h / 2}h2q4 0 4 4V${etcd.y + etcd.h / 2 - 4}q0 4 -4 4h-2`;
  return svg`<path class="strand upright-link" d=${path}/>`;
}

function memberBox(member: EtcdMemberRow, box: Box, { lines }: MemberStrip, { input, etcd }: UprightModel): TemplateResult {
  const { name, role, term, index, log } = member;
  const { font, selected, picture } = input;
  const room = box.w - (lines === 2 ? 18 : 10);
  // All members use the same words and the same number of cells, so that they can be compared.
  const widest = (text: (row: EtcdMemberRow) => string) => Math.max(...picture.etcd.map((row) => font.width(text(row), 12)));
  const revisionWidth = widest((row) => count(row.index)) + 4;
  const fitsTerm = lines === 2 || widest((row) => `${row.name} term ${row.term}`) + 2 <= room;
  const beside = lines === 2 ? widest((row) => `term ${row.term}`) + 6 : 0;
  const cells = Math.max(1, Math.min(maxCells, Math.floor((room - revisionWidth - beside) / cellPitch)));
  const title = html`<span class="ellipsis">${name}</span>`;
  const roleWords = html`<span class="member-role ${role}">${roleMark(role)}${role}</span>`;
  const termWords = html`<span class="muted number">${fitsTerm ? 'term ' : 't'}${term}</span>`;
  const isFollowed = etcd.lit !== undefined && etcd.acting === '' && role !== 'down';
  const entries = html`<span class="member-log">${logCells(log, { cells, isFollowed })}<span class="number">${count(index)}</span></span>`;
  const classes = `${lines === 2 ? 'two' : ''} ${role === 'down' ? 'muted' : ''} ${etcd.acting === name ? 'current' : ''}`;
  const text = `${name}: ${memberText(member)}`;
  return html`<button class="upright-member ${classes} ${selected === name ? 'selected' : ''}" tabindex="-1" data-at=${spot(box)}
    data-component=${name} aria-description=${text} title=${text} .style=${boxStyle(box)}>
    ${
      lines === 2
        ? html`<span>${title}${roleWords}</span><span>${termWords}${entries}</span>`
        : html`<span>${title}${termWords}</span><span>${roleWords}</span><span>${entries}</span>`
    }
  </button>`;
}

addStyles(`
.strand.upright-link{stroke:var(--work)}
.upright-strip{position:absolute;background:var(--tint);border:1px solid var(--bd);border-radius:6px}
.upright-member{position:absolute;padding:3px 0 3px 6px;font-size:12px;line-height:16px;white-space:nowrap;border-radius:4px}
.upright-member.two{padding:3px 0 3px 10px}
.upright-member>span{display:flex;align-items:center;gap:4px}
.upright-member.two>span{gap:6px}
.upright-member.two>span>:first-child{min-width:38px}
.upright-member .member-role,.upright-member .member-log{display:flex;align-items:center}
.upright-member .member-log{gap:2px}
.upright-member .role-mark{margin-right:4px}
.upright-member .member-role.leader{font-weight:600}
.upright-member.current{background:var(--acc0)}
.upright-member.current .muted{color:var(--fg)}
.upright-member:hover{background:var(--hover)}
.upright-member.selected{outline:var(--focus) solid var(--vscode-focusBorder);outline-offset:-1px}
body[data-vscode-theme-kind^=vscode-high-contrast] .upright-member.current{outline:2px solid var(--acc);outline-offset:-2px}
`);
