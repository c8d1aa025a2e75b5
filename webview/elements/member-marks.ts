// The marks of a member of etcd, which both pictures and the explanation use: its role, and the log entries that it has.
import { html, svg, type TemplateResult } from 'lit';
import type { EtcdMemberRow } from '../../lab-cluster/index.ts';
import { addStyles } from '../theme/styles.ts';

export const cellPitch = 8;

/** Filled: the leader. Ring: a follower. Dashed: a candidate. Diamond: a learner. Cross: down. */
export function roleMark(role: EtcdMemberRow['role']): TemplateResult {
  const path = role === 'down' ? 'M2 2l6 6M8 2l-6 6' : role === 'learner' ? 'M5 1l4 4-4 4-4-4z' : '';
  const shape = path === '' ? svg`<circle class=${role} cx="5" cy="5" r="4"/>` : svg`<path class=${role} d=${path}/>`;
  return html`<svg class="role-mark" width="10" height="10" viewBox="0 0 10 10" aria-hidden="true">${shape}</svg>`;
}

/**
 * The newest log entries: filled if the member has them, otherwise hollow. With `isFollowed`, the newest one is blue.
 * A row with too little room cuts off the oldest.
 */
export function logCells(log: readonly boolean[], { cells = log.length, isFollowed = false } = {}): TemplateResult {
  const entries = log.slice(-cells);
  const first = cells - entries.length;
  return html`<svg class="cells" width=${cells * cellPitch} height="8" viewBox="0 0 ${cells * cellPitch} 8"
    preserveAspectRatio="xMaxYMid slice" aria-hidden="true">${entries.map((isHeld, index) => {
      const x = (first + index) * cellPitch;
      const tone = isFollowed && index === entries.length - 1 ? 'blue' : '';
      return isHeld
        ? svg`<rect class="full ${tone}" x=${x} y="0" width="6" height="8"/>`
        : svg`<rect class="empty ${tone}" x=${x + 0.5} y="0.5" width="5" height="7"/>`;
    })}</svg>`;
}

addStyles(`
.role-mark{margin-right:6px;fill:none;stroke:var(--mute);stroke-width:1.3;flex:none}
.role-mark .leader{fill:var(--fg);stroke:var(--fg)}
.role-mark .candidate{stroke-dasharray:2 2}
.role-mark .down{stroke:var(--bad)}
.cells .full{fill:var(--work)}
.cells .full.blue{fill:var(--acc)}
.cells .empty{fill:none;stroke:var(--quiet)}
.cells .empty.blue{stroke:var(--acc)}
`);
