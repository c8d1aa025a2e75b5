// The way back to a trial that has given way to something newer.
import type { Screen } from '../frame/screen.ts';
import { isOutdated } from '../store/basis.ts';
import { hidesExplanations } from '../store/hidden-explanations.ts';
import { isOpen } from '../store/levels.ts';
import type { ScreenContext } from './screen-parts.ts';

export function withLastTrial(screen: Screen, { view, conductor }: ScreenContext): Screen {
  const { lastTrial, lab } = view;
  if (lastTrial === undefined || hidesExplanations(view) || isOpen(view, 'trial', 'film', 'preview')) return screen;
  const label = isOutdated(lastTrial.basis, lab) ? 'Last What if (out of date)' : 'Last What if';
  return { ...screen, menu: [...screen.menu, { label, act: conductor.boxes.whatIfs.showLastTrial }] };
}
