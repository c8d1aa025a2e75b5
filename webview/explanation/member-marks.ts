// The marks of a member of etcd in the explanation: its role, and the log entries that it has.
import { html, svg, type TemplateResult } from 'lit';
import type { EtcdMemberRow } from '../../lab-cluster/index.ts';
import { addStyles } from '../theme/styles.ts';
import styles from './member-marks.css' with { type: 'text' };

const cellPitch = 8;

/** Filled: the leader. Ring: a follower. Dashed: a candidate. Diamond: a learner. Cross: down. */
export function roleMark(role: EtcdMemberRow['role']): TemplateResult {
  const path = role === 'down' ? 'M2 2l6 6M8 2l-6 6' : role === 'learner' ? 'M5 1l4 4-4 4-4-4z' : '';
  const shape = path === '' ? svg`<circle class=${role} cx="5" cy="5" r="4"/>` : svg`<path class=${role} d=${path}/>`;
  return html`<svg class="role-mark" width="10" height="10" viewBox="0 0 10 10" aria-hidden="true">${shape}</svg>`;
}

/** A cell for each member: filled if it has the log entry, otherwise hollow. */
export function logCells(log: readonly boolean[]): TemplateResult {
  const cells = log.map(
    (isHeld, index) =>
      svg`<rect class=${isHeld ? 'full' : 'empty'} x=${index * cellPitch + 0.5} y="0.5" width="5" height="7"/>`,
  );
  return html`<svg class="cells" width=${log.length * cellPitch} height="8" aria-hidden="true">${cells}</svg>`;
}

addStyles(styles);
