// Reads the Secrets with which a pod pulls its images. Models getPullSecretsForPod of pkg/kubelet/kubelet_pods.go.
import type { Pod } from '../../../api/core/pod/types.ts';
import type { Context, Task } from '../../../base/sim/sim.ts';
import { isPlainObject } from '../../../api/shared/object/plain-object.ts';
import { latinOfBase64 } from '../../../base/text/base64.ts';
import { toText } from '../../../unix/bytes.ts';
import { isOnRegistry, loginsIn, parsed, type RegistryLogin } from '../images/built/image-registry.ts';
import { parseImageReference } from '../images/image-reference.ts';
import type { SourceRead } from '../pod-records.ts';
import type { PullRequest } from '../runtime/cri.ts';
import type { Kubelet } from './kubelet-state.ts';
import { addSource } from './object-reader.ts';

const CREDENTIAL_KEYS = ['.dockerconfigjson', '.dockercfg'];

interface PullSecrets {
  readonly credentials: Omit<PullRequest, 'image'>;
  readonly sources: readonly SourceRead[];
  /** Records an event if some Secrets do not exist. */
  warnOfMissing(): void;
}

/** What the pull secrets of a pod have for an image. */
export function* pullCredentials(
  { reader, recorder }: Kubelet,
  pod: Pod,
  image: string,
  ctx: Context,
): Task<PullSecrets> {
  const reference = parseImageReference(image);
  const logins: RegistryLogin[] = [];
  const names = (pod.spec.imagePullSecrets ?? []).flatMap(({ name }) => name || []);
  const missing: string[] = [];
  const sources: SourceRead[] = [];
  let hasCredentials = false;
  for (const name of names) {
    const read = yield* reader.read(ctx, 'secret', pod.metadata.namespace ?? '', name);
    addSource(sources, 'secret', name, read);
    if (!read.ok) missing.push(name);
    else hasCredentials ||= CREDENTIAL_KEYS.some((key) => read.object.data?.[key] !== undefined);
    if (read.ok && reference !== undefined && isOnRegistry(reference))
      logins.push(...loginsIn(authsOf(read.object), reference));
  }
  const message = `Unable to retrieve some image pull secrets (${missing.join(', ')}); attempting to pull the image may not succeed.`;
  return {
    credentials: {
      ...(names.length > 0 && !hasCredentials && { lacksCredentials: true }),
      ...(logins.length > 0 && { logins }),
    },
    sources,
    warnOfMissing() {
      if (missing.length > 0) recorder.event(ctx, pod, 'Warning', 'FailedToRetrieveImagePullSecret', message);
    },
  };
}

/** The kubelet ignores Secrets of other types, whatever keys they have. */
function authsOf({
  type,
  data = {},
}: {
  readonly type?: string;
  readonly data?: Readonly<Record<string, string>>;
}): unknown {
  const read = (key: string): unknown => parsed(toText(latinOfBase64(data[key])));
  if (type === 'kubernetes.io/dockercfg') return read('.dockercfg');
  const config = type === 'kubernetes.io/dockerconfigjson' ? read('.dockerconfigjson') : undefined;
  return isPlainObject(config) ? config['auths'] : undefined;
}
