// Hides the values of Secrets in the target of a redirect, which a container may have built from its variables.
import type { Cluster } from '../../cluster/cluster-types.ts';
import type { LoggedRequest } from '../../components/network/logged-request.ts';
import { secretsNear, withoutValuesOf } from '../../explain/judge/hidden-secrets.ts';
import { parseUrl } from '../../unix/http/url.ts';
import type { Answer } from './requests.ts';

const SCHEME_AND_HOST = /^\w+:\/\/[\w.-]+(?=[:/?]|$)/;

export function shownRedirect(cluster: Cluster, { sent }: Answer, url: string): string {
  const [first] = sent;
  if (url === first.url) return url;
  const source = cluster.whySource();
  const pods = sent
    .flatMap(({ record }) => receiversOf(record.first.request))
    .flatMap((key) => cluster.objectAt(`pods/${key}`) ?? []);
  const secrets = [...new Set(pods)].flatMap((pod) => secretsNear(pod, source));
  // The host of the first request is from the manifests.
  const [known = ''] = (parseUrl(url)?.host === parseUrl(first.url)?.host && SCHEME_AND_HOST.exec(url)) || [];
  return known + withoutValuesOf(secrets, url.slice(known.length));
}

function receiversOf({ pod, calls = [] }: LoggedRequest): readonly string[] {
  return [...(pod === '' ? [] : [pod]), ...calls.flatMap(receiversOf)];
}
