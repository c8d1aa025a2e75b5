// The way back to a trial that has given way to something newer.
import type { Screen } from '../frame/screen.ts';
import { editedFile, isOutdated } from '../store/basis.ts';
import { isOpen } from '../store/levels.ts';
import type { ScreenContext } from './screen-parts.ts';

export function withLastTrial(screen: Screen, { view, conductor }: ScreenContext): Screen {
  const { lastTrial, lab, triedFiles } = view;
  if (lastTrial === undefined || isOpen(view, 'trial', 'film')) return screen;
  const isOld = isOutdated(lastTrial.basis, lab) || editedFile(lastTrial.question, triedFiles) !== undefined;
  const label = isOld ? 'Last What if (out of date)' : 'Last What if';
  return { ...screen, menu: [...screen.menu, { label, act: conductor.boxes.whatIfs.showLastTrial }] };
}
