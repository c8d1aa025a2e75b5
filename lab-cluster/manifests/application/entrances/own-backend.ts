// Tells the routes of the user's application from those of another program, such as a dashboard that the files do not
// install. Pure.
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { standInTexts } from '../../../api/shared/object/stand-in.ts';
import type { Application } from '../application.ts';

/** Whether an Ingress or route leads to a Service that exists and is not a stand-in. */
export function hasOwnBackend({ linksOf }: Application, route: KubeObject): boolean {
  const targets = linksOf(route).flatMap((link) => link.targets);
  return targets.some((target) => target.kind === 'Service' && standInTexts(target).length === 0);
}
