// The user agents of components, which name their release.
import type { Release } from '../releases/release.ts';

/**
 * The User-Agent header of a component. Models client-go/rest.DefaultKubernetesUserAgent, and AddUserAgent for `part`.
 */
export function userAgentOf({ version }: Pick<Release, 'version'>, component: string, part?: string): string {
  const agent = `${component}/${version} (linux/amd64) kubernetes/lab`;
  return part === undefined ? agent : `${agent}/${part}`;
}

/** For the requests that the API server sends to itself. */
export function ownHeaders(release: Release): Readonly<Record<string, string>> {
  return { 'user-agent': userAgentOf(release, 'kube-apiserver') };
}
