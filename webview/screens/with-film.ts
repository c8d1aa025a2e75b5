// The ways into a film from the other screens: Back from a request that a dot has led to, and the items under ⋯.
import type { Screen } from '../frame/screen.ts';
import { isOpen, levelOf } from '../store/levels.ts';
import type { ScreenContext } from './screen-parts.ts';

export function withWaysToFilm(screen: Screen, { view, conductor }: ScreenContext): Screen {
  if (isOpen(view, 'film')) return screen;
  const { films } = conductor;
  const [request, ...below] = screen.trail;
  const from = levelOf(view, 'fromFilm');
  const film = from?.traffic ?? view.film;
  if (from !== undefined && film !== undefined && request !== undefined) {
    const leave = (): void => {
      request.leave();
      films.show(from.traffic);
    };
    return { ...screen, trail: [{ label: film.title, leave: films.hide }, { ...request, leave }, ...below] };
  }
  const traffic = view.application?.isPast === false ? Object.values(view.application.traffic) : [];
  const hasTraffic = traffic.some(({ total }) => total > 1);
  const items = [
    ...(view.film === undefined ? [] : [{ label: 'Watch the check', act: () => films.show() }]),
    ...(hasTraffic ? [{ label: 'Watch the traffic', act: () => void films.watchTraffic() }] : []),
  ];
  return items.length === 0 ? screen : { ...screen, menu: [...screen.menu, ...items] };
}
