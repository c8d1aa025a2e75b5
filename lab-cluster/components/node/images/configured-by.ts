// Decides whether a pod uses one of the files or variables that configure the program of an image.

interface Image {
  readonly configuredBy: readonly string[];
  readonly built?: { readonly layers: readonly unknown[] };
}

interface Given {
  readonly mounts: readonly { readonly path: string }[];
  readonly env: readonly { readonly name: string; readonly value: string }[];
}

/** A Service called `nginx` sets NGINX_PORT to such a value. */
const SERVICE_LINK = /^(?:tcp|udp|sctp):\/\//;

/**
 * Whether the pod passes options to the program, or has one of the files or variables that configure it. A Dockerfile
 * may, too.
 */
export function isConfigured(
  { configuredBy, built }: Image,
  { mounts, env }: Given,
  options: readonly string[],
): boolean {
  const configures = (by: string): boolean =>
    by.startsWith('/')
      ? mounts.some(({ path }) => isWithin(path, by) || isWithin(by, path))
      : env.some(({ name, value }) => isVariableOf(by, name) && !SERVICE_LINK.test(value));
  return options.length > 0 || Boolean(built?.layers.length) || configuredBy.some(configures);
}

/** An entry that ends with `*` stands for all variables that begin like it. */
function isVariableOf(entry: string, name: string): boolean {
  return entry.endsWith('*') ? name.startsWith(entry.slice(0, -1)) : name === entry;
}

export function isWithin(path: string, folder: string): boolean {
  return (
    path.startsWith(folder) && (path.length === folder.length || folder.endsWith('/') || path[folder.length] === '/')
  );
}
