// Keeps the ConfigMap kube-system/extension-apiserver-authentication. Aggregated servers read from it which
// certificates and headers to trust.
// Models pkg/controlplane/controller/clusterauthenticationtrust, with the flags that kubeadm sets.
// Simplified: a damaged value is replaced, while upstream stops repairing the ConfigMap. Bundles drop their oldest
// certificates, not the expired ones.
import { type ConfigMap, configMaps } from '../../../api/core/config-map/kind.ts';
import { pathOf } from '../../../api/kind.ts';
import { deepEqual } from '../../../api/shared/object/equal-and-clone.ts';
import type { KubeObject } from '../../../api/shared/object/object.ts';
import { ownHeaders } from '../../../api/shared/requests/release.ts';
import type { Context, Task } from '../../../base/sim/sim.ts';
import { sleep } from '../../../base/sim/task.ts';
import { FRONT_PROXY_CLIENT, frontProxyAuthority, GUESSABLE_AUTHORITY } from '../../../base/x509/front-proxy.ts';
import { pemBlocks, pemOf } from '../../../base/x509/pem.ts';
import type { Server } from '../server-state.ts';
import { registryKey } from '../storage/registry-key.ts';

type Data = Readonly<Record<string, string>>;

const NAMED = { name: 'extension-apiserver-authentication', namespace: 'kube-system' };
const EMPTY = { apiVersion: 'v1', kind: 'ConfigMap', metadata: NAMED };
const FIRST_WAIT_MS = 100;
const MAX_WAIT_MS = 60_000;
/** A saved cluster gets one more authority each time another server opens it. */
const MAX_EARLIER_CERTIFICATES = 20;
/** A list that stays empty is omitted. */
const LISTS: Readonly<Record<string, readonly string[]>> = {
  'requestheader-allowed-names': [FRONT_PROXY_CLIENT],
  'requestheader-extra-headers-prefix': ['X-Remote-Extra-'],
  'requestheader-group-headers': ['X-Remote-Group'],
  'requestheader-uid-headers': [],
  'requestheader-username-headers': ['X-Remote-User'],
};

/** The ConfigMap of a new cluster, ready to be stored. */
export function newAuthenticationMap(server: Server): KubeObject {
  const { sim } = server;
  const now = sim.clock.timestamp;
  const data = completed(server, {});
  const fieldsV1 = { 'f:data': Object.fromEntries([['.', {}], ...Object.keys(data).map((key) => [`f:${key}`, {}])]) };
  const managedFields = [
    { manager: 'kube-apiserver', operation: 'Update', apiVersion: 'v1', time: now, fieldsType: 'FieldsV1', fieldsV1 },
  ];
  // Its own random numbers leave the generated names of each seed as they are in lessons and docs.
  const uid = sim.child('authentication').rng.uuid();
  return {
    ...EMPTY,
    metadata: { ...NAMED, uid, resourceVersion: '', creationTimestamp: now, managedFields },
    data,
  } as KubeObject;
}

export function storedAuthenticationMap({ cache }: Server): ConfigMap | undefined {
  return cache.get(configMaps, registryKey(configMaps, NAMED.namespace, NAMED.name));
}

/**
 * Checks the ConfigMap after the server's start and after each change. A saved cluster may lack it, or have another
 * authority now.
 */
export function keepAuthenticationMap(server: Server, life: Context): void {
  let isDue = false;
  let isRunning = false;
  function* repair({ span }: Context): Task<void> {
    isRunning = true;
    for (let waitMs = FIRST_WAIT_MS; isDue; waitMs = Math.min(2 * waitMs, MAX_WAIT_MS)) {
      yield* sleep(server.sim, waitMs, true);
      isDue = false;
      if (!(yield* write(server, { span, background: true }))) isDue = true;
    }
    isRunning = false;
  }
  const plan = (ctx: Context): void => {
    isDue = true;
    if (!isRunning) server.sim.spawn(repair(ctx));
  };
  server.cache.of(configMaps).observe(({ object, previous, ctx }) => {
    const metadata = (object ?? previous)?.metadata;
    if (metadata?.name === NAMED.name && metadata.namespace === NAMED.namespace) plan(ctx);
  });
  plan(life);
}

/** Returns false if a write was needed and failed. */
function* write(server: Server, ctx: Context): Task<boolean> {
  const { namespace, name } = NAMED;
  const present = storedAuthenticationMap(server);
  const data = completed(server, present?.data ?? {});
  if (deepEqual(data, present?.data)) return true;
  const target =
    present === undefined
      ? ({ method: 'POST', path: pathOf(configMaps, namespace) } as const)
      : ({ method: 'PUT', path: pathOf(configMaps, namespace, name) } as const);
  const { code } = yield* server.ask(
    { ...target, headers: ownHeaders(server.release), body: { ...(present ?? EMPTY), data } },
    ctx,
  );
  return code < 300;
}

/** Keeps the certificates and names that others have added, and drops unknown keys. */
function completed({ clientAuthority, keySecret }: Server, present: Data): Data {
  const bundles = {
    'client-ca-file': clientAuthority(),
    'requestheader-client-ca-file': frontProxyAuthority(keySecret),
  };
  // A backup from before the cluster got its secret has the authority whose key is public.
  const earlier = (key: string): string =>
    (present[key] ?? '').replace(keySecret === undefined ? '' : GUESSABLE_AUTHORITY, '');
  const entries = [
    ...Object.entries(bundles).map(([key, own]) => [key, joinedBundle(earlier(key), own)] as const),
    ...Object.entries(LISTS).map(
      ([key, own]) => [key, JSON.stringify([...new Set([...listOf(present[key]), ...own])])] as const,
    ),
  ];
  return Object.fromEntries(
    entries.filter(([, value]) => value !== '' && value !== '[]').sort(([one], [other]) => (one < other ? -1 : 1)),
  );
}

function joinedBundle(present: string, own: string): string {
  const [known, wanted] = [certificatesIn(present), certificatesIn(own)];
  const missing = wanted.filter((certificate) => !known.includes(certificate));
  return (missing.length === 0 ? known : [...known.slice(-MAX_EARLIER_CERTIFICATES), ...missing]).join('');
}

function certificatesIn(bundle: string): readonly string[] {
  return [
    ...new Set(pemBlocks(bundle).flatMap(({ type, bytes }) => (type === 'CERTIFICATE' ? [pemOf(type, bytes)] : []))),
  ];
}

function listOf(text = '[]'): readonly string[] {
  try {
    const value: unknown = JSON.parse(text);
    return Array.isArray(value) ? value.filter((item) => typeof item === 'string') : [];
  } catch {
    return [];
  }
}
