// ServiceAccount: gives every pod a service account. It also adds a volume with the account's token, the cluster's root
// certificate and the namespace. Models plugin/pkg/admission/serviceaccount.
import { forbiddenStatus } from '../../../api/shared/errors/status-errors.ts';
import type { Status } from '../../../api/shared/errors/status.ts';
import type { Pod } from '../../../api/core/pod/types.ts';
import { type ServiceAccount, serviceAccounts } from '../../../api/core/service-account/kind.ts';
import type { Container } from '../../../api/core/pod/spec/container.ts';
import type { Volume } from '../../../api/core/pod/spec/volume.ts';
import { writable } from '../../../api/shared/object/writable.ts';
import { registryKey } from '../storage/registry-key.ts';
import { isMirror, mirrorProblem } from './mirror-pods.ts';
import { enforcesSecrets, foreignSecret, foreignSecretIn } from './mountable-secrets.ts';
import type { AdmissionEnv, AdmissionPlugin, AdmissionRequest } from './plugin.ts';

const DEFAULT_ACCOUNT = 'default';
const MOUNT_PATH = '/var/run/secrets/kubernetes.io/serviceaccount';
const VOLUME_PREFIX = 'kube-api-access-';
/** One hour, and 7 seconds so that the kubelet renews the token before the hour is over. */
const TOKEN_SECONDS = 3607;

export const serviceAccount: AdmissionPlugin<Pod> = {
  name: 'ServiceAccount',
  plurals: ['pods'],
  handles: (request) =>
    request.subresource === undefined ? request.operation === 'CREATE' : addsEphemeralContainers(request),
  // A controller creates the default account of a new namespace a moment after the namespace.
  ready: (request, env) =>
    request.operation !== 'CREATE' || accountName(request) !== DEFAULT_ACCOUNT || accountOf(request, env) !== undefined,
  mutate: (request, env) => {
    const pod = request.object;
    if (request.operation !== 'CREATE') return undefined;
    // A changed mirror pod would no longer match the static pod of the kubelet.
    if (isMirror(pod)) return checkMirror(request);
    const name = accountName(request);
    const account = accountOf(request, env);
    if (account === undefined) return unknownAccount(request);
    const spec = writable(pod).spec;
    spec.serviceAccountName = name;
    spec.serviceAccount = name;
    if (pod.spec.automountServiceAccountToken ?? account.automountServiceAccountToken ?? true) mountToken(pod, env);
    if ((pod.spec.imagePullSecrets ?? []).length === 0 && account.imagePullSecrets !== undefined) {
      spec.imagePullSecrets = account.imagePullSecrets.map((secret) => ({ ...secret }));
    }
    return checkSecrets(request, account);
  },
  validate: (request, env) => {
    const pod = request.object;
    if (request.operation === 'CREATE' && isMirror(pod)) return checkMirror(request);
    if ((pod.spec.serviceAccountName ?? '') === '' && request.operation === 'CREATE') {
      return forbiddenStatus(
        request.kind,
        request.name,
        `no service account specified for pod ${request.namespace}/${pod.metadata.name}`,
      );
    }
    const account = accountOf(request, env);
    if (account === undefined) return unknownAccount(request);
    return checkSecrets(request, account);
  },
};

/** Upstream checks this twice: before other plugins change the pod, and after. */
function checkSecrets(
  { kind: named, name, operation, object: pod }: AdmissionRequest<Pod>,
  account: ServiceAccount,
): Status | undefined {
  if (!enforcesSecrets(account)) return undefined;
  const why =
    operation === 'CREATE'
      ? foreignSecret(pod, account)
      : foreignSecretIn(pod.spec.ephemeralContainers, 'ephemeral container', account);
  return why === undefined ? undefined : forbiddenStatus(named, name, why);
}

function addsEphemeralContainers({ operation, subresource }: AdmissionRequest): boolean {
  return operation === 'UPDATE' && subresource === 'ephemeralcontainers';
}

function checkMirror({ kind: named, name, object }: AdmissionRequest<Pod>): Status | undefined {
  const why = mirrorProblem(object);
  return why === undefined ? undefined : forbiddenStatus(named, name, why);
}

function unknownAccount(request: AdmissionRequest<Pod>): Status {
  const name = accountName(request);
  const why = `error looking up service account ${request.namespace}/${name}: serviceaccount ${JSON.stringify(name)} not found`;
  return forbiddenStatus(request.kind, request.name, why);
}

function accountName(request: AdmissionRequest<Pod>): string {
  return request.object.spec?.serviceAccountName || DEFAULT_ACCOUNT;
}

function accountOf(request: AdmissionRequest<Pod>, { cache }: AdmissionEnv): ServiceAccount | undefined {
  return cache.get(serviceAccounts, registryKey(serviceAccounts, request.namespace, accountName(request)));
}

function mountToken(pod: Pod, { rng }: AdmissionEnv): void {
  const spec = writable(pod).spec;
  const mounted = (container: Container): boolean =>
    container.volumeMounts?.some((mount) => mount.mountPath === MOUNT_PATH) ?? false;
  const bare = [...(pod.spec.initContainers ?? []), ...(pod.spec.containers ?? [])].filter(
    (container) => !mounted(container),
  );
  if (bare.length === 0) return;
  // A copied pod manifest may already contain such a volume. It is used instead of a second one.
  const present = pod.spec.volumes?.find((volume) => (volume.name ?? '').startsWith(VOLUME_PREFIX));
  const name = present?.name ?? `${VOLUME_PREFIX}${rng.suffix(5)}`;
  if (present === undefined) spec.volumes = (spec.volumes ?? []).concat(writable(tokenVolume(name)));
  for (const container of bare) {
    const mount = { name, readOnly: true, mountPath: MOUNT_PATH };
    writable(container).volumeMounts = (container.volumeMounts ?? []).concat(mount);
  }
}

/** All pods share this object, because only the volume's name differs. */
const TOKEN_SOURCES = {
  sources: [
    { serviceAccountToken: { expirationSeconds: TOKEN_SECONDS, path: 'token' } },
    { configMap: { name: 'kube-root-ca.crt', items: [{ key: 'ca.crt', path: 'ca.crt' }] } },
    {
      downwardAPI: { items: [{ path: 'namespace', fieldRef: { apiVersion: 'v1', fieldPath: 'metadata.namespace' } }] },
    },
  ],
  defaultMode: 0o644,
};

function tokenVolume(name: string): Volume {
  return { name, projected: TOKEN_SOURCES } as Volume;
}
