// Which service account tokens a kubelet may request: those for pods bound to its node, for audiences that these pods
// use.
// Models admitServiceAccount and podReferencesAudience of plugin/pkg/admission/noderestriction.
import { csiDrivers } from '../../../../api/storage/csi-driver/kind.ts';
import { persistentVolumeClaims } from '../../../../api/core/persistent-volume-claim/kind.ts';
import { persistentVolumes } from '../../../../api/core/persistent-volume/kind.ts';
import { claimNameOf } from '../../../../api/core/pod/claim-name.ts';
import type { Pod } from '../../../../api/core/pod/types.ts';
import { pods } from '../../../../api/core/pod/kind.ts';
import type { Volume } from '../../../../api/core/pod/spec/volume.ts';
import { registryKey } from '../../storage/registry-key.ts';
import type { AdmissionEnv, AdmissionRequest } from '../plugin.ts';
import { missing, type Objection } from './pods.ts';

/** The verb that permits requests for any audience. */
const ANY_AUDIENCE = 'request-serviceaccounts-token-audience';

interface TokenRequest {
  readonly spec?: {
    readonly audiences?: readonly string[] | null;
    readonly boundObjectRef?: {
      readonly kind?: string;
      readonly apiVersion?: string;
      readonly name?: string;
      readonly uid?: string;
    } | null;
  };
}

export function tokenObjection(request: AdmissionRequest, node: string, env: AdmissionEnv): Objection {
  if (request.operation !== 'CREATE' || request.subresource !== 'token') return undefined;
  const { spec } = request.object as unknown as TokenRequest;
  const bound = spec?.boundObjectRef;
  if (!bound || bound.apiVersion !== 'v1' || bound.kind !== 'Pod' || !bound.name)
    return 'node requested token not bound to a pod';
  if (!bound.uid) return 'node requested token with a pod binding without a uid';
  const pod = env.cache.get(pods, registryKey(pods, request.namespace, bound.name));
  if (pod === undefined) return missing(pods, bound.name);
  if (bound.uid !== pod.metadata.uid) {
    return `the UID in the bound object reference (${bound.uid}) does not match the UID in record. The object might have been deleted and then recreated`;
  }
  if (pod.spec.nodeName !== node) return 'node requested token bound to a pod scheduled on a different node';
  return audienceObjection(request, spec?.audiences ?? [], pod, env);
}

function audienceObjection(
  request: AdmissionRequest,
  audiences: readonly string[],
  pod: Pod,
  env: AdmissionEnv,
): string | undefined {
  if (audiences.length > 1) return 'node may only request 0 or 1 audiences';
  const [audience = ''] = audiences;
  if ((pod.spec.volumes ?? []).some((volume) => asksFor(volume, audience, pod, env))) return undefined;
  const { user, namespace = '', name } = request;
  const { decision } = env.authorizers.authorize({
    user,
    verb: ANY_AUDIENCE,
    isResource: true,
    group: '',
    resource: audience,
    subresource: '',
    namespace,
    name,
    path: '',
    fieldSelector: '',
  });
  if (decision === 'allow') return undefined;
  return `audience "${audience}" not found in pod spec volume, ${user.name} is not authorized to request tokens for this audience`;
}

/** A volume uses an audience if it projects a token for it, or if its CSI driver needs one. */
function asksFor(volume: Volume, audience: string, pod: Pod, { cache }: AdmissionEnv): boolean {
  for (const { serviceAccountToken } of volume.projected?.sources ?? []) {
    if (serviceAccountToken !== undefined && (serviceAccountToken.audience ?? '') === audience) return true;
  }
  const name = driverOf(volume, pod, { cache });
  if (name === undefined) return false;
  const driver = cache.get(csiDrivers, registryKey(csiDrivers, undefined, name));
  return (driver?.spec.tokenRequests ?? []).some((wanted) => wanted.audience === audience);
}

function driverOf(volume: Volume, pod: Pod, { cache }: Pick<AdmissionEnv, 'cache'>): string | undefined {
  const inline = volume['csi'] as { readonly driver?: string } | undefined;
  if (inline !== undefined) return inline.driver;
  const claimName = claimNameOf(pod, volume);
  if (claimName === undefined) return undefined;
  const claim = cache.get(
    persistentVolumeClaims,
    registryKey(persistentVolumeClaims, pod.metadata.namespace, claimName),
  );
  if (!claim?.spec.volumeName) return undefined;
  const found = cache.get(persistentVolumes, registryKey(persistentVolumes, undefined, claim.spec.volumeName));
  return found?.spec.csi?.driver;
}
