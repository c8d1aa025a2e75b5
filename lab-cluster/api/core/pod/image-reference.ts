// Parses image names like container registries do: `registry.example.com:5000/team/app:v1@sha256:…`.
// Models distribution/reference ParseNormalizedNamed as far as Kubernetes needs it. Does not check whether the image
// exists.

const COMPONENT = '[a-z0-9]+(?:(?:[._]|__|-+)[a-z0-9]+)*';
const HOST_PART = '(?:[a-zA-Z0-9]|[a-zA-Z0-9][a-zA-Z0-9-]*[a-zA-Z0-9])';
const DOMAIN = `(?:${HOST_PART}(?:\\.${HOST_PART})*|\\[[a-fA-F0-9:]+\\])(?::[0-9]+)?`;
const PATH = new RegExp(`^${COMPONENT}(?:/${COMPONENT})*$`);
const REGISTRY = new RegExp(`^${DOMAIN}$`);
const TAG = /^\w[\w.-]{0,127}$/;
const DIGEST = /^[A-Za-z][A-Za-z0-9]*(?:[-_+.][A-Za-z][A-Za-z0-9]*)*:[0-9a-fA-F]{32,}$/;
const IDENTIFIER = /^[a-f0-9]{64}$/;
const MAX_NAME = 255;

export interface ImageTag {
  /** `latest` if the name has neither tag nor digest. */
  readonly tag: string;
}

/** Undefined if the name is invalid. */
export function readImageTag(image: string): ImageTag | undefined {
  if (image !== last.image) last = { image, tag: parseTag(image) };
  return last.tag;
}

/** The pods of a workload come one after another, with the same image. */
let last: { readonly image: string | undefined; readonly tag: ImageTag | undefined } = {
  image: undefined,
  tag: undefined,
};

function parseTag(image: string): ImageTag | undefined {
  if (image.length > MAX_NAME * 4 || IDENTIFIER.test(image)) return undefined;
  const at = image.indexOf('@');
  const digest = at < 0 ? undefined : image.slice(at + 1);
  if (digest !== undefined && !DIGEST.test(digest)) return undefined;
  const named = at < 0 ? image : image.slice(0, at);
  const colon = named.lastIndexOf(':');
  // A colon before a slash separates a port.
  const hasTag = colon > named.lastIndexOf('/');
  const tag = hasTag ? named.slice(colon + 1) : undefined;
  if (tag !== undefined && !TAG.test(tag)) return undefined;
  if (!isRepository(hasTag ? named.slice(0, colon) : named)) return undefined;
  return { tag: tag ?? (digest === undefined ? 'latest' : '') };
}

/** The error for a name that `readImageTag` rejects, in the words of distribution/reference. */
export function imageNameProblem(image: string): string {
  const { path } = splitRegistry(image);
  const repository = path.split(':', 1)[0] ?? '';
  const isLower = repository === repository.toLowerCase();
  return `invalid reference format${isLower ? '' : `: repository name (${repository}) must be lowercase`}`;
}

function isRepository(name: string): boolean {
  const { registry, path } = splitRegistry(name);
  return path.length <= MAX_NAME && PATH.test(path) && REGISTRY.test(registry);
}

/**
 * `nginx` means `library/nginx` at docker.io. The part before the first slash is the registry if it looks like a host
 * name.
 */
export function splitRegistry(name: string): { readonly registry: string; readonly path: string } {
  const slash = name.indexOf('/');
  const first = name.slice(0, Math.max(slash, 0));
  const isHost = /[.:]/.test(first) || first === 'localhost' || first !== first.toLowerCase();
  const path = isHost ? name.slice(slash + 1) : name;
  if (isHost && !/^(?:index\.|registry-1\.)?docker\.io$/.test(first)) return { registry: first, path };
  return { registry: 'docker.io', path: path.includes('/') ? path : `library/${path}` };
}
