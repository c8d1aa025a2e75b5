// What is known about the pages that a controller serves to probes. The simulated one answers on every path.
import type { ImageDefinition } from './image-definition.ts';

/** The request of an HTTP probe. */
export interface ProbedPage {
  readonly port: number;
  readonly path: string;
}

/** Whether the program's work is simulated, but not its web server. */
export function hasAssumedPages({ component, operator, server }: ImageDefinition): boolean {
  return (component ?? operator) !== undefined && server === undefined;
}

/** Undefined if the image file says nothing about this port. */
export function healthPathsAt({ healthPaths = [] }: ImageDefinition, port: number): readonly string[] | undefined {
  return healthPaths.find((each) => each.port === port)?.paths;
}

/** An option may have moved a server to another port. The page is then known only if all the servers have it. */
export function isKnownPage(image: ImageDefinition, { port, path }: ProbedPage): boolean {
  const page = withoutQuery(path);
  const listed = healthPathsAt(image, port);
  if (listed !== undefined) return listed.includes(page);
  const { healthPaths = [] } = image;
  return healthPaths.length > 0 && healthPaths.every(({ paths }) => paths.includes(page));
}

/** Many servers also answer below a health path, as in `/livez/ping`. */
export function isNearKnownPage(paths: readonly string[], path: string): boolean {
  return paths.some((known) => `${withoutQuery(path)}/`.startsWith(`${known}/`));
}

/** The kubelet adds a missing slash at the start. */
function withoutQuery(path: string): string {
  return path.replace(/\?.*/s, '').replace(/^(?!\/)/, '/');
}
