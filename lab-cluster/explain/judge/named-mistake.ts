// Looks up the mistake that an answer names. The answer has only its identity, because an edit can have the value of a
// Secret.
import type { Application } from '../../manifests/application/application.ts';
import type { Mistake } from '../../manifests/application/model-types.ts';
import { chainOf, isCausedBy } from './cause.ts';
import type { Why } from './why-types.ts';

/** `files`: their model. Only that predicts what a program finds on a new disk. */
export function mistakeBehind({ cause, place }: Why, live: Application, files?: Application): Mistake | undefined {
  const owners = chainOf(cause).flatMap(({ mistake }) =>
    mistake === undefined ? [] : live.around.named(mistake.object),
  );
  const named = owners.flatMap((each) => live.mistakesOf(each)).find((mistake) => isCausedBy(cause, mistake));
  if (named !== undefined || cause?.name !== 'start-condition' || place === undefined) return named;
  const written = files?.around.named(place.object).flatMap((each) => files.mistakesOf(each));
  return written?.find(({ name, path }) => name === 'image-start-fails' && path.join() === place.path.join());
}
