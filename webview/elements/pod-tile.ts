// The tile of a pod or workload, as the Application picture draws it. A part of the cluster itself is a grey cell.
import { html, type TemplateResult } from 'lit';
import { unsafeHTML } from 'lit/directives/unsafe-html.js';
import { podCellSvg, podTileSvg, type Tile } from '../../lab-cluster/pictures/legend/pod-tile.ts';
import { podState } from '../../lab-cluster/pictures/legend/states.ts';
import { BEAD_PERIOD, pictureStyles } from '../../lab-cluster/pictures/paint/styles.ts';
import type { LoopRow, PodRow } from '../../lab-cluster/index.ts';
import { ownLook } from '../store/loops.ts';
import { addStyles } from '../theme/styles.ts';
import styles from './pod-tile.css' with { type: 'text' };

function tileOf(pod: PodRow): Tile {
  return { look: ownLook(pod), state: podState(pod), isOld: pod.version === 'old' };
}

export function podTile(pod: PodRow): TemplateResult {
  return drawn(tileOf(pod), pod.isAssumed === true);
}

/** It is filled only if the workload has all its pods. */
export function workloadTile(loop: LoopRow): TemplateResult {
  return drawn({ look: ownLook(loop), state: workloadState(loop) }, loop.isAssumed === true);
}

function workloadState(loop: LoopRow): Tile['state'] {
  const { health, actual, desired } = loop;
  if (health === 'broken') return 'failing';
  if (health === 'ended') return 'done';
  if (actual < desired) return 'starting';
  return desired === 0 ? 'none' : 'ready';
}

/** The markup has no text of the user but the escaped symbol. */
function drawn(tile: Tile, isAssumed: boolean): TemplateResult {
  const { look, state, isOld } = tile;
  const isCell = look === undefined && state !== 'failing';
  const classes = `pod-tile ${state} ${look === undefined ? 'system' : `colour-${look.colour}`} ${isOld === true ? 'old' : ''}`;
  const markup = isCell ? podCellSvg(tile) : podTileSvg({ ...tile, isAssumed: isAssumed && state !== 'failing' });
  return html`<span class=${classes} aria-hidden="true">${unsafeHTML(markup)}</span>`;
}

addStyles(pictureStyles + styles, { '--bead-offset': `-${BEAD_PERIOD}px` });
