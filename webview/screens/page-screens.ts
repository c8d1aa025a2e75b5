// The screens without a picture of a running cluster: the start, the list of past requests, and the legend.
import { html, nothing } from 'lit';
import { clockChip } from '../frame/clock.ts';
import type { Screen } from '../frame/screen.ts';
import type { Story } from '../frame/story.ts';
import type { ScreenContext } from './screen-parts.ts';
import { isOpen } from '../store/levels.ts';

/** `picture` is absent in the first paint. */
export function startScreen(story: Story, picture: unknown = nothing): Screen {
  return {
    trail: [],
    clock: { kind: 'now' },
    picture,
    story,
    explanation: undefined,
    track: { kind: 'empty' },
    transport: undefined,
    menu: [],
  };
}

/** A page lies one level below the screen from which the user has opened it. */
export function withPage(screen: Screen, { view, conductor }: ScreenContext): Screen {
  const page = (label: string, leave: () => void, picture: unknown, sentence: string): Screen => ({
    ...screen,
    trail: [...screen.trail, { label, leave }],
    picture,
    story: { tone: 'plain', sign: { icon: 'book' }, sentence, offers: [] },
    explanation: undefined,
    menu: [],
  });
  const { requestSearch, lab } = view;
  if (isOpen(view, 'legend')) {
    if (customElements.get('kl-legend') === undefined) void import('../application/legend-page.ts');
    const legend = html`<kl-legend .chipOf=${sampleChip}></kl-legend>`;
    return page('Legend', () => conductor.leave('legend'), legend, 'All pictures use these words, marks and shapes.');
  }
  if (!isOpen(view, 'requests') || lab?.phase !== 'running') return screen;
  const list = html`<kl-requests .conductor=${conductor} .search=${requestSearch} .news=${`${lab.revision} ${lab.newest}`}></kl-requests>`;
  return page(
    'Past requests',
    () => conductor.leave('requests'),
    list,
    'These requests reached the API server. Choose one to see who sent it, and why.',
  );
}

function sampleChip(kind: 'now' | 'replay' | 'copy'): unknown {
  return clockChip(kind === 'replay' ? { kind, agoUs: 120_000_000 } : { kind }, undefined);
}
