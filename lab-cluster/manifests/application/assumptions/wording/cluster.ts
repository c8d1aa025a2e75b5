// The words for what is assumed about the controllers, add-ons and nodes of a cluster.
import { manualReference } from '../../../../base/text/manual-reference.ts';
import { listed } from '../../../../base/text/phrases.ts';
import { defineAssumptions } from './define.ts';

/** What is missing here, because nothing follows an annotation or a label. */
const EFFECTS = {
  mesh: 'its pods get no sidecar of the service mesh',
  sidecar: 'its pods get no injected sidecar',
  agent: 'its pods get no injected agent',
  network: 'its pods get no additional network',
  bandwidth: 'its traffic is not limited',
  identity: 'its pods get no cloud identity',
  balancer: 'it gets no such load balancer',
  dns: 'it gets no public DNS name',
  proxy: 'the real Traefik may pass on its requests differently',
  reload: 'a changed ConfigMap or Secret restarts none of its pods',
};

export type Effect = keyof typeof EFFECTS;

/** What a placeholder does instead of the real server. */
export const SERVED_KINDS: Readonly<Record<string, string>> = {
  ValidatingWebhookConfiguration: 'its webhook allows every request',
  MutatingWebhookConfiguration: 'its webhook allows every request and changes nothing',
  APIService: 'kubelab does not simulate this API',
};

/** Built-in kinds that change nothing in the simulation. */
export const ONLY_STORED: Readonly<Record<string, string>> = {
  FlowSchema: 'its API server queues no requests',
  PriorityLevelConfiguration: 'its API server queues no requests',
  VolumeAttributesClass: 'its parameters change no disk',
};

type Named = Readonly<Record<'kind' | 'name', string>>;

/** A workload with an unknown image. */
export type Placeholder = Named & { readonly image: string };

export function placeholderText({ kind, name, image }: Placeholder): string {
  return `${kind} ${name} has the image ${image}, which kubelab cannot run`;
}

export const clusterAssumptions = defineAssumptions({
  unknownServer: ({ kind, image }: { kind: string; image: string }) => ({
    text: `${SERVED_KINDS[kind]}, because kubelab does not know the image ${image} of its server`,
  }),
  signer({ signerName, keyType }: { signerName: string | undefined; keyType: string | undefined }) {
    const key = keyType === 'ECDSAP256' ? '' : `, whose key is ECDSAP256 instead of ${keyType}`;
    return {
      text: `kubelab does not run the signer ${signerName}, and the pod cannot start without its certificate${key}`,
      next: 'Run your signer against kubelab serve',
    };
  },
  ignoredOrder: ({
    kind,
    name,
    map,
    keys,
    effect,
  }: Named & { map: string; keys: readonly string[]; effect: Effect }) => ({
    text: `kubelab ignores the ${keys.length === 1 ? map.slice(0, -1) : map} ${listed(keys)} of ${kind} ${name}, so ${EFFECTS[effect]}`,
  }),
  ingressAnnotations({ keys }: { keys: readonly string[] }, ownName: string) {
    const summary = `kubelab ignores the annotation${keys.length === 1 ? '' : 's'} ${listed(keys)}`;
    return { text: `${summary} of Ingress ${ownName}`, summary };
  },
  unverifiedHash: ({ secret }: { secret: string }) => ({
    text: `kubelab cannot compute a hash in Secret ${secret}, and accepts any password for that user`,
    next: 'Hash the password with htpasswd -m',
  }),
  proxySettings: ({ keys, configMap }: { keys: readonly string[]; configMap: string }) => ({
    text: `kubelab ignores ${listed(keys)} in ConfigMap ${configMap} of ingress-nginx`,
  }),
  classOfOperator: ({ className, creator }: { className: string; creator: Placeholder }) => ({
    text: `kubelab does not simulate the operator that creates the StorageClass ${className}: ${placeholderText(creator)}`,
  }),
  controller: ({
    role,
    controller,
    placeholder,
  }: {
    role: string;
    controller: string;
    placeholder: Placeholder | undefined;
  }) => ({
    text: `kubelab does not simulate the ${role} ${controller}${placeholder === undefined ? '' : `: ${placeholderText(placeholder)}`}`,
  }),
  storedKind: ({ kind }: { kind: string }) => ({ text: `kubelab only stores ${kind} objects: ${ONLY_STORED[kind]}` }),
  noOperator({ kind, placeholder }: { kind: string; placeholder: Placeholder | undefined }) {
    const reason =
      placeholder === undefined ? 'no simulated operator in this cluster acts on them' : placeholderText(placeholder);
    return {
      text: `kubelab only stores ${kind} objects: ${reason}`,
      next: `To simulate the operator, describe it in an image file. See ${manualReference('use/operators')}`,
    };
  },
});
