// What each page of Home gets for drawing.
import type { Today } from '../../../lab-cluster/features/paths/course-types.ts';
import type { FromHome, HomeState } from '../protocol.ts';
import type { Route } from '../routes.ts';

export interface HomeContext {
  readonly state: HomeState;
  readonly nowMs: number;
  readonly send: (message: FromHome) => void;
  /** For a link. In the web app it is a whole address, so the user can copy it. */
  readonly href: (route: Route) => string;
  /** Does what a click on such a link does. */
  readonly open: (route: Route) => void;
  /** Draws again, after a page has changed something that only it keeps. */
  readonly redraw: () => void;
}

export function todayOf({ nowMs }: HomeContext): Today {
  return { nowMs, offsetMinutes: new Date(nowMs).getTimezoneOffset() };
}
