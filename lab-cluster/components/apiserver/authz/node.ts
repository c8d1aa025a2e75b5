// The Node authoriser: a kubelet may do only what concerns its own node and the pods bound to it.
// Models plugin/pkg/auth/authorizer/node/node_authorizer.go.
// Simplified: kubelets may not read Secrets that only a PersistentVolume names.
import { persistentVolumeClaims } from '../../../api/core/persistent-volume-claim/kind.ts';
import type { PolicyRule } from '../../../api/rbac/rules-and-subjects.ts';
import { resourceSlices } from '../../../api/resource/resource-slice/kind.ts';
import type { UserInfo } from '../../../api/shared/requests/request.ts';
import { volumeAttachments } from '../../../api/storage/volume-attachment/kind.ts';
import { registryKey } from '../storage/registry-key.ts';
import type { WatchCache } from '../storage/watch-cache.ts';
import { type Access, selectedValue } from './access.ts';
import { ALLOWED, type Authorizer, type KnownRules, NO_OPINION, noOpinion, type Opinion } from './authorizer.ts';
import { bootstrapRules, NODE_ROLE } from './bootstrap-policy.ts';
import type { NodeGraph } from './node-graph.ts';
import { allows } from './rules.ts';
import { podCertificateRequests } from '../../../api/certificates/pod-certificate-request/kind.ts';

const USER_PREFIX = 'system:node:';
const GROUP = 'system:nodes';
const LEASE_NAMESPACE = 'kube-node-lease';
const READS: ReadonlySet<string> = new Set(['get', 'list', 'watch']);
const OWN_THINGS: ReadonlySet<string> = new Set(['get', 'create', 'update', 'patch', 'delete']);

/**
 * The name of a kubelet's node. Empty if the user is in the group of nodes but names none, undefined for all other
 * users.
 */
export function nodeOf({ name, groups }: UserInfo): string | undefined {
  return name.startsWith(USER_PREFIX) && groups.includes(GROUP) ? name.slice(USER_PREFIX.length) : undefined;
}

export class NodeAuthorizer implements Authorizer {
  readonly name = 'Node';
  readonly #graph: NodeGraph;
  readonly #cache: WatchCache;
  #rules: readonly PolicyRule[] | undefined;
  /** Tried first, because kubelets send many requests of the same kind. */
  #lastRule: PolicyRule | undefined;

  constructor(cache: WatchCache, graph: NodeGraph) {
    this.#cache = cache;
    this.#graph = graph;
  }

  authorize(access: Access): Opinion {
    const node = nodeOf(access.user);
    if (node === undefined) return NO_OPINION;
    if (node === '') return noOpinion(`unknown node for user ${JSON.stringify(access.user.name)}`);
    const special = access.isResource ? this.#special(access, node) : undefined;
    if (special !== undefined) return special;
    if (this.#lastRule !== undefined && allows(this.#lastRule, access)) return ALLOWED;
    this.#rules ??= bootstrapRules(NODE_ROLE, this.#cache.release);
    this.#lastRule = this.#rules.find((rule) => allows(rule, access));
    return this.#lastRule === undefined ? NO_OPINION : ALLOWED;
  }

  rulesFor(user: UserInfo): KnownRules {
    if (nodeOf(user) === undefined) return { rules: [] };
    return { rules: [], problem: 'node authorizer does not support user rule resolution', isIncomplete: true };
  }

  /** Decides about resources of which a node may access only some. Undefined for all other resources. */
  #special(access: Access, node: string): Opinion | undefined {
    switch (access.group === '' ? access.resource : `${access.resource}.${access.group}`) {
      case 'pods':
        return this.#pods(access, node);
      case 'nodes':
        return ownNode(access, node);
      case 'secrets':
      case 'configmaps':
        return this.#read(access, node, access.resource as 'secrets' | 'configmaps');
      case 'serviceaccounts':
        return access.verb === 'get' && access.subresource === ''
          ? this.#ifUsed(access, node, 'serviceaccounts')
          : this.#token(access, node);
      case 'podcertificaterequests.certificates.k8s.io':
        return this.#cache.release.has('PodCertificateRequest') ? this.#podCertificate(access, node) : NO_OPINION;
      case 'leases.coordination.k8s.io':
        return ownLease(access, node);
      case 'persistentvolumeclaims':
        return access.subresource === 'status'
          ? this.#claimStatus(access, node)
          : this.#get(access, () => this.#ifUsed(access, node, 'persistentvolumeclaims'));
      case 'persistentvolumes':
        return this.#get(access, () => this.#volume(access, node));
      case 'volumeattachments.storage.k8s.io':
        return this.#get(access, () => this.#attachment(access, node));
      case 'resourceclaims.resource.k8s.io':
        return this.#get(access, () => this.#ifUsed(access, node, 'resourceclaims'));
      case 'resourceslices.resource.k8s.io':
        return this.#slice(access, node);
      case 'csinodes.storage.k8s.io':
        return ownCsiNode(access, node);
      default:
        return undefined;
    }
  }

  #ifUsed(access: Access, node: string, resource: Parameters<NodeGraph['uses']>[1]): Opinion {
    if (access.name === '') return noOpinion('No Object name found');
    return this.#graph.uses(node, resource, access.namespace, access.name) ? ALLOWED : unrelated(node);
  }

  #get(access: Access, lookUp: () => Opinion): Opinion {
    if (access.verb !== 'get') return noOpinion('can only get individual resources of this type');
    if (access.subresource !== '') return noOpinion('cannot get subresource');
    return lookUp();
  }

  #read(access: Access, node: string, resource: 'secrets' | 'configmaps'): Opinion {
    if (!READS.has(access.verb)) return noOpinion('can only read resources of this type');
    if (access.subresource !== '') return noOpinion('cannot read subresource');
    if (access.namespace === '') return noOpinion('can only read namespaced object of this type');
    return this.#ifUsed(access, node, resource);
  }

  #token(access: Access, node: string): Opinion {
    if (access.verb !== 'create' || access.name === '')
      return noOpinion('can only create tokens for individual service accounts');
    if (access.subresource !== 'token') return noOpinion('can only create token subresource of serviceaccount');
    return this.#ifUsed(access, node, 'serviceaccounts');
  }

  #podCertificate({ verb, subresource, namespace, name, fieldSelector }: Access, node: string): Opinion {
    if (subresource !== '') return noOpinion('nodes may not access the status subresource of PodCertificateRequests');
    if (verb === 'create') return ALLOWED;
    if (!READS.has(verb)) return noOpinion(`nodes may not ${verb} podcertificaterequests`);
    if (verb === 'get') {
      const request = this.#cache.get(podCertificateRequests, registryKey(podCertificateRequests, namespace, name));
      return request?.spec.nodeName === node ? ALLOWED : unrelated(node);
    }
    const isOwn = selectedValue(fieldSelector, 'spec.nodeName') === node;
    return isOwn ? ALLOWED : noOpinion('can only list/watch podcertificaterequests with nodeName field selector');
  }

  #claimStatus(access: Access, node: string): Opinion {
    if (access.verb !== 'update' && access.verb !== 'patch') return noOpinion('can only get/update/patch this type');
    return this.#ifUsed(access, node, 'persistentvolumeclaims');
  }

  #pods(access: Access, node: string): Opinion {
    const { verb, subresource } = access;
    if (subresource === 'status') return verb === 'update' || verb === 'patch' ? ALLOWED : NO_OPINION;
    if (subresource === 'eviction') return verb === 'create' ? ALLOWED : NO_OPINION;
    if (subresource !== '') return NO_OPINION;
    if (verb === 'get') return this.#ifUsed(access, node, 'pods');
    if (verb === 'create' || verb === 'delete') return ALLOWED;
    if (verb !== 'list' && verb !== 'watch') return NO_OPINION;
    if (selectedValue(access.fieldSelector, 'spec.nodeName') === node) return ALLOWED;
    return access.name === ''
      ? noOpinion('can only list/watch pods with spec.nodeName field selector')
      : this.#ifUsed(access, node, 'pods');
  }

  /** A node may read a volume if a pod on the node uses the claim that is bound to it. */
  #volume(access: Access, node: string): Opinion {
    if (access.name === '') return noOpinion('No Object name found');
    const bound = this.#graph.claims(node).some((path) => {
      const [namespace, name = ''] = path.split('/');
      const claim = this.#cache.get(persistentVolumeClaims, registryKey(persistentVolumeClaims, namespace, name));
      return claim?.spec?.volumeName === access.name;
    });
    return bound ? ALLOWED : unrelated(node);
  }

  #slice({ verb, subresource, name, fieldSelector }: Access, node: string): Opinion {
    if (subresource !== '') return noOpinion('cannot authorize ResourceSlice subresources');
    if (verb === 'create') return ALLOWED;
    if (OWN_THINGS.has(verb))
      return this.#cache.get(resourceSlices, registryKey(resourceSlices, undefined, name))?.spec.nodeName === node
        ? ALLOWED
        : unrelated(node);
    const isOwn =
      (READS.has(verb) || verb === 'deletecollection') && selectedValue(fieldSelector, 'spec.nodeName') === node;
    return isOwn
      ? ALLOWED
      : noOpinion('can only list/watch/deletecollection resourceslices with nodeName field selector');
  }

  #attachment(access: Access, node: string): Opinion {
    if (access.name === '') return noOpinion('No Object name found');
    const attachment = this.#cache.get(volumeAttachments, registryKey(volumeAttachments, undefined, access.name));
    return attachment?.spec?.nodeName === node ? ALLOWED : unrelated(node);
  }
}

function unrelated(node: string): Opinion {
  return noOpinion(`no relationship found between node '${node}' and this object`);
}

function ownNode({ verb, subresource, name }: Access, node: string): Opinion {
  const changes = verb === 'update' || verb === 'patch';
  if (subresource === 'status') return changes ? ALLOWED : NO_OPINION;
  if (subresource !== '') return NO_OPINION;
  if (changes || verb === 'create') return ALLOWED;
  if (!READS.has(verb)) return NO_OPINION;
  if (name === node) return ALLOWED;
  const others = name === '' ? 'all nodes' : `'${name}'`;
  return noOpinion(`node '${node}' cannot read ${others}, only its own Node object`);
}

function ownLease({ verb, namespace, name }: Access, node: string): Opinion {
  if (!OWN_THINGS.has(verb)) return noOpinion('can only get, create, update, patch, or delete a node lease');
  if (namespace !== LEASE_NAMESPACE)
    return noOpinion(`can only access leases in the ${JSON.stringify(LEASE_NAMESPACE)} system namespace`);
  // On create the name is in the body, which admission checks.
  if (verb !== 'create' && name !== node)
    return noOpinion('can only access node lease with the same name as the requesting node');
  return ALLOWED;
}

function ownCsiNode({ verb, subresource, name }: Access, node: string): Opinion {
  if (!OWN_THINGS.has(verb)) return noOpinion('can only get, create, update, patch, or delete a CSINode');
  if (subresource !== '') return noOpinion('cannot authorize CSINode subresources');
  if (verb !== 'create' && name !== node)
    return noOpinion('can only access CSINode with the same name as the requesting node');
  return ALLOWED;
}
