// The chip in the header, which says whether the picture shows the present, the past or a copy.
import { html, nothing, type TemplateResult } from 'lit';
import type { LabState } from '../../lab-cluster/host/protocol.ts';
import { count, minutes, plural } from '../store/format.ts';
import { icon } from '../theme/icons.ts';
import { addStyles } from '../theme/styles.ts';
import type { Clock } from './screen.ts';
import { speedText } from './speeds.ts';
import styles from './clock.css' with { type: 'text' };

type Lab = LabState | null | undefined;

export function clockChip(clock: Clock, lab: Lab): TemplateResult {
  const [name, detail] = clockWords(clock, lab);
  const edits = clock.kind === 'now' && clock.hasEdits ? html` <span class="edits">+ your edits</span>` : nothing;
  return html`<span class="clock-chip ${clock.kind}" title=${lab === undefined ? nothing : tooltipOf(clock, lab)}>${signOf(clock, lab)}
    <span>${name}<span class="number">${detail === undefined ? '' : ` · ${detail}`}</span>${edits}</span></span>`;
}

export function clockWords(clock: Clock, lab: Lab): readonly [name: string, detail?: string] {
  switch (clock.kind) {
    case 'replay':
      return [isRepeated(clock, lab) ? 'Repeated' : 'Replay', clock.of ?? agoText(clock.agoUs)];
    case 'copy':
      return ['A copy'];
    case 'files':
      return ['Not applied'];
    case 'now':
      if (lab?.phase !== 'running') return ['Now'];
      if (lab.paused) return ['Now', 'paused'];
      return lab.speed === 1 ? ['Now'] : ['Now', speedText(lab.speed)];
  }
}

/** Whether the picture shows a history that did not replay exactly when it was opened. */
function isRepeated(clock: Clock, lab: Lab): boolean {
  const untilUs = lab?.past?.repeatedUntilUs;
  if (untilUs === undefined || clock.kind !== 'replay' || clock.of !== undefined) return false;
  return (lab?.timeUs ?? 0) - clock.agoUs <= untilUs;
}

/** It counts the cluster's time, in whole units. */
function agoText(agoUs: number): string {
  const seconds = Math.floor(agoUs / 1_000_000);
  if (seconds < 1) return 'just now';
  if (seconds < 60) return `${seconds} s ago`;
  if (seconds < 3600) return `${Math.floor(seconds / 60)} min ago`;
  if (seconds < 86_400) return `${Math.floor(seconds / 3600)} h ago`;
  return `${plural(Math.floor(seconds / 86_400), 'day')} ago`;
}

function signOf({ kind }: Clock, lab: Lab): TemplateResult {
  const icons = { replay: 'replay', copy: 'copy', files: 'file' } as const;
  if (kind !== 'now') return icon(icons[kind], 'size-14');
  return html`<i class="dot ${lab?.paused ? 'paused' : ''} ${lab?.waiting.length ? 'waits' : ''}"></i>`;
}

function tooltipOf(clock: Clock, lab: Lab): string {
  if (clock.kind === 'files') return 'The picture shows only what the files say.';
  if (clock.kind === 'copy') return 'This is an experiment. Your cluster is untouched.';
  if (clock.kind === 'replay' && clock.of !== undefined)
    return 'This is what happened in the check’s own cluster, with the waiting shortened.';
  if (lab?.phase !== 'running') return 'No cluster is running.';
  if (isRepeated(clock, lab))
    return 'This version of kubelab repeated the saved commands, so times and events may differ from the original.';
  if (clock.kind === 'replay') return `This is the cluster at ${minutes(lab.timeUs - clock.agoUs)} on its own clock.`;
  if (clock.hasEdits) return 'The picture shows the cluster now. Dashed parts and blue values are not applied yet.';
  const version = lab.kubernetes === undefined ? '' : ` ${lab.kubernetes.detail}`;
  return `The cluster's clock is at ${minutes(lab.timeUs)}, and etcd at revision ${count(lab.revision)}.${version}`;
}

addStyles(styles);
