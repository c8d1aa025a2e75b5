// Creates the rehearsals of a window when a command first needs them.
import type { App } from '../app.ts';
import { loadRehearsals } from './load-rehearsals.ts';
import type { Rehearsals } from './rehearsals.ts';

export function createRehearsalLoader(app: () => App): App['rehearsals'] {
  let rehearsals: Rehearsals | undefined;
  return () => {
    if (rehearsals !== undefined) return rehearsals;
    rehearsals = new (loadRehearsals())(app());
    app().extension.subscriptions.push(rehearsals);
    return rehearsals;
  };
}
