// The icons of Home: those of the other views, and a few of its own.
import { html, type TemplateResult } from 'lit';
import { ICONS } from '../../../lab-cluster/pictures/paint/icons.ts';
import { icon as viewIcon, type IconName } from '../../theme/icons.ts';

const OUTLINES = {
  lesson: 'M8 4.2C6.6 3 4.5 2.8 2 3v9.3c2.5-.2 4.6 0 6 1.2 1.4-1.2 3.5-1.4 6-1.2V3c-2.5-.2-4.6 0-6 1.2v9.3',
  drill:
    'M13.8 4.7a3.7 3.7 0 0 1-4.9 4.5l-4.2 4.3a1.5 1.5 0 0 1-2.2-2.2l4.3-4.2a3.7 3.7 0 0 1 4.5-4.9L9.3 4.4l.4 1.9 1.9.4z',
  task: 'M2.8 9a5.2 5.2 0 1 0 10.4 0A5.2 5.2 0 1 0 2.8 9M8 6.3V9l1.7 1.2M6.3 1.6h3.4',
  code: 'M5.5 4.5 2 8l3.5 3.5M10.5 4.5 14 8l-3.5 3.5',
  cup: 'M2.5 6.5h9V11a3 3 0 0 1-3 3h-3a3 3 0 0 1-3-3zm9 1h1a1.8 1.8 0 0 1 0 3.6h-1M5.5 2v2.2m3-2.2v2.2',
  blocks: 'M2 8.5h5.5V14H2zm5.5 0H13V14H7.5zM2 8.5V3h5.5v5.5M12 1.5v4m-2-2h4',
  board: 'M1.5 2h13v9h-13zM5 14.5 6.5 11m4.5 3.5L9.5 11M4.5 5h7M4.5 8h4',
  save: 'M8 2v8M5 7.2l3 3 3-3M2.5 11v2.5h11V11',
  again: 'M3 6a5.4 5.4 0 1 1-.1 3.8M2.5 2.5V6H6',
  external: 'M6.5 3.5H3V13h9.5V9.5M9.5 2.5h4v4m0-4L8 8',
  cross: ICONS.cross,
  right: ICONS.right,
  cube: ICONS.pod,
  layers: ICONS.workload,
  service: ICONS.service,
  servers: ICONS.statefulSet,
} as const;

export type HomeIcon = IconName | keyof typeof OUTLINES;

export function icon(name: HomeIcon, classes = ''): TemplateResult {
  if (!isOwn(name)) return viewIcon(name, classes);
  return html`<svg class="icon ${classes}" viewBox="0 0 16 16" aria-hidden="true"><path d=${OUTLINES[name]}/></svg>`;
}

function isOwn(name: HomeIcon): name is keyof typeof OUTLINES {
  return name in OUTLINES;
}
