// What is known of registries without knowing an image: tags that were withdrawn, and hosts that serve nothing without
// credentials.
import type { ImageReference } from './image-reference.ts';

const BITNAMI = /^(?:registry-1\.)?docker\.io\/bitnami\/(?!sealed-secrets|minideb$|charts-syncer$)/;
const BITNAMI_WITHOUT_TAGS = /\/(?:kafka|zookeeper)$/;
const WITHOUT_LATEST =
  /^(?:docker\.elastic\.co\/|docker\.io\/library\/(?:elasticsearch|kibana|logstash|consul|vault|jenkins|java)$)/;
const INVENTED_TAG =
  /(?:no[nt]?|doesnt)[-_]?exist|no[-_]?such|not[-_]?found|not[-_](?:an?[-_])?(?:real|valid|version|tag)|(?:^|[-_.])(?:invalid|wrong|missing|bogus)(?:[-_]?(?:tag|version))?\d*$/i;
const INVENTED_NAME =
  /(?:^|[-_./])(?:(?:no[nt]|does[-_]?no?t)[-_]?exist|no[-_]?such|(?:invalid|wrong|missing|bogus)[-_]?(?:image|repo|registry))/;
const PRIVATE_HOST =
  /^(?:\d+\.dkr\.ecr\.[\w-]+\.amazonaws\.com|[\w-]+\.azurecr\.io|[\w.-]+\.ocir\.io|registry\.digitalocean\.com|registry\.redhat\.io)\//;

/**
 * In 2025 Bitnami moved all tags but `latest` from docker.io/bitnami to docker.io/bitnamilegacy. Some images lost that
 * too.
 */
export function hasMovedToLegacy({ repository, tag, digest }: ImageReference): boolean {
  const isMovedTag = /^\d/.test(tag) || BITNAMI_WITHOUT_TAGS.test(repository);
  return digest === '' && isMovedTag && BITNAMI.test(repository);
}

/** Elastic publishes only version tags, and some retired official images have lost `latest`. */
export function isMissingLatest({ repository, tag, digest }: ImageReference): boolean {
  return digest === '' && tag === 'latest' && WITHOUT_LATEST.test(repository);
}

/** Simplified: the tags of an unknown image are unknown, except those that exercises invent to make a pull fail. */
export function hasInventedTag({ tag, digest }: ImageReference): boolean {
  return digest === '' && INVENTED_TAG.test(tag);
}

/** Simplified: an unknown repository exists, unless its name says otherwise. */
export function hasInventedName({ repository }: ImageReference): boolean {
  return INVENTED_NAME.test(repository);
}

export function isOnPrivateRegistry({ repository }: ImageReference): boolean {
  return PRIVATE_HOST.test(repository);
}
