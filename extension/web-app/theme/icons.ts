// Draws the icons that the extension names as in VS Code, such as `$(check)`, with the outlines of the cluster view and
// a few more.
import { html, nothing, svg, type TemplateResult } from 'lit';
import { icon, type IconName } from '../../../webview/theme/icons.ts';

const ring = svg`<circle cx="8" cy="8" r="4.5"/>`;
const dot = svg`<circle cx="8" cy="8" r="4" fill="currentColor"/>`;
const folder = svg`<path d="M2 3.5h4.2l1.5 1.7H14v7.3H2z"/>`;

const outlines = new Map(
  Object.entries({
    'circle-outline': ring,
    'circle-filled': dot,
    record: dot,
    folder,
    'folder-library': folder,
    'symbol-namespace': folder,
    info: svg`<circle cx="8" cy="8" r="6"/><path d="M8 7.4V11M8 5v.01"/>`,
    layers: svg`<path d="M8 2 14 5 8 8 2 5zM2 8l6 3 6-3M2 11l6 3 6-3"/>`,
    loading: svg`<path d="M8 2.5A5.5 5.5 0 1 1 2.5 8"/>`,
    lock: svg`<path d="M3.5 7h9v6.5h-9zM5.5 7V5a2.5 2.5 0 0 1 5 0v2"/>`,
    moon: svg`<path d="M13.5 9.6A5.8 5.8 0 1 1 6.4 2.5a5.2 5.2 0 0 0 7.1 7.1z"/>`,
    share: svg`<path d="M8 10V2M5 4.8 8 2l3 2.8M3 8v5.5h10V8"/>`,
    sun: svg`<circle cx="8" cy="8" r="3"/><path d="M8 1v1.5M8 13.5V15M1 8h1.5M13.5 8H15M3 3l1.1 1.1M11.9 11.9 13 13M13 3l-1.1 1.1M4.1 11.9 3 13"/>`,
    trash: svg`<path d="M2.5 4.5h11M6 4.5v-2h4v2M4 4.5l.7 9h6.6l.7-9"/>`,
    zap: svg`<path d="M9 1.8 3.5 9H8l-1 5.2L12.5 7H8z"/>`,
  }),
);

const ofTheView = new Map(
  Object.entries<IconName>({
    add: 'plus',
    archive: 'store',
    bookmark: 'bookmark',
    check: 'check',
    'circuit-board': 'api',
    clock: 'clock',
    database: 'store',
    'debug-pause': 'pause',
    'debug-step-over': 'forward',
    discard: 'undo',
    ellipsis: 'more',
    error: 'broken',
    gear: 'gear',
    globe: 'globe',
    history: 'history',
    'link-external': 'balancer',
    package: 'pod',
    pass: 'check',
    rocket: 'scheduler',
    server: 'node',
    'symbol-file': 'file',
    terminal: 'terminal',
    warning: 'warning',
    watch: 'clock',
  }),
);

const NAMED = /\$\(([a-z-]+)(~spin)?\) ?/;

/** Undefined for an icon that the page lacks. Icons only decorate their texts. */
export function namedIcon(name: string, classes = ''): TemplateResult | undefined {
  const [shared, outline] = [ofTheView.get(name), outlines.get(name)];
  if (shared !== undefined) return icon(shared, classes);
  return outline && html`<svg class="icon ${classes}" viewBox="0 0 16 16" aria-hidden="true">${outline}</svg>`;
}

/** Splits off the icon with which a label begins. Later ones may be a user's text, such as `$(date)`. */
export function splitIcon(label: string): { readonly icon: TemplateResult | typeof nothing; readonly text: string } {
  const found = NAMED.exec(label);
  if (found?.index !== 0) return { icon: nothing, text: label };
  return {
    icon: namedIcon(found[1] ?? '', found[2] === undefined ? '' : 'spin') ?? nothing,
    text: label.slice(found[0].length),
  };
}

/** A button that shows only an icon. */
export function toolButton(
  label: string,
  shape: TemplateResult | undefined,
  act: (button: HTMLElement) => unknown,
): TemplateResult {
  const click = (event: Event): void => void act(event.currentTarget as HTMLElement);
  return html`<button class="tool" aria-label=${label} title=${label} @click=${click}>${shape}</button>`;
}
