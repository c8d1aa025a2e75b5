// Expands image names to their full form: `nginx` is `docker.io/library/nginx:latest`.
// Models github.com/distribution/reference ParseDockerRef, which drops the tag of a name that also has a digest.
import { readImageTag, splitRegistry } from '../../../api/core/pod/image-reference.ts';

export interface ImageReference {
  /** `docker.io/library/nginx` */
  readonly repository: string;
  readonly tag: string;
  /** `sha256:…`, when the name gives one. */
  readonly digest: string;
  /** `docker.io/library/nginx:1.27`, or with `@sha256:…`. */
  readonly full: string;
}

/** Undefined when the name is not a valid reference. */
export function parseImageReference(name: string): ImageReference | undefined {
  const read = readImageTag(name);
  if (read === undefined) return undefined;
  const [named = '', digest = ''] = name.split('@');
  const colon = named.lastIndexOf(':');
  const { registry, path } = splitRegistry(colon > named.lastIndexOf('/') ? named.slice(0, colon) : named);
  const repository = `${registry}/${path}`;
  const full = digest === '' ? `${repository}:${read.tag}` : `${repository}@${digest}`;
  return { repository, tag: read.tag, digest, full };
}
