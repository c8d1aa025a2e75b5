// Finds the containers whose page the simulation could only make up. Pure.
import type { Application } from '../application.ts';
import { definitionOf } from '../assumptions/known-image.ts';
import type { PlacedContainer, Workload } from '../workload.ts';

/** Where nginx, httpd and Caddy look for pages, and where Dockerfiles usually put them. */
const SITE_FOLDER = /\/(?:html|htdocs|www|srv|caddy|dist|build|public|app)(?:\/|$)/;

/**
 * True for an unknown image or program, a known one whose pages aren't simulated, and a web server whose site we
 * couldn't build.
 */
export function lacksRealPage({ object }: Workload, { container, path }: PlacedContainer, model: Application): boolean {
  const image = definitionOf(container, model.around);
  if (image === undefined) return false;
  const { project, built, isUnlisted, hasAssumedPages } = image;
  if (project?.runs === 'server') return built?.unknowns.places.some((place) => SITE_FOLDER.test(place)) === true;
  if (project !== undefined) return project.runs !== 'command';
  const isOwn = (each: { readonly object: unknown; readonly path: readonly unknown[] }): boolean =>
    each.object === object && path.every((step, depth) => step === each.path[depth]);
  const hasUnknownProgram = model.assumptionsOf(object).some((each) => each.name === 'unknown-program' && isOwn(each));
  return isUnlisted === true || hasAssumedPages === true || hasUnknownProgram;
}
