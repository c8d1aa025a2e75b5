// How features change the default roles of the oldest release. The notation of rules is explained in
// bootstrap-roles.ts.
// Models plugin/pkg/auth/authorizer/rbac/bootstrappolicy.
import type { Feature } from '../../../api/shared/releases/release.ts';

/**
 * Adds rules, separated by `; `, at the end of a role, which may be new. With `replaced`, they take the place of that
 * text.
 */
type RoleChange = readonly [role: string, rules: string, replaced?: string | RegExp];

export const TRUST_BUNDLE_READER = 'system:cluster-trust-bundle-discovery';

const EVENTS = 'core,events.k8s.io: events';
const LEADER =
  'read,create,update coordination.k8s.io: leases; read,create,update coordination.k8s.io: leasecandidates';
const READ_BUNDLES = 'read certificates.k8s.io: clustertrustbundles';
const BIND_CLAIMS = 'patch,update resource.k8s.io: resourceclaims/binding';
const READ_TAINT_RULES = 'read resource.k8s.io: devicetaintrules';

export const ROLE_CHANGES: Readonly<Partial<Record<Feature, readonly RoleChange[]>>> = {
  EventsGroupInRoles: [
    ['system:aggregate-to-edit', '', ' events'],
    ['system:aggregate-to-edit', `write ${EVENTS}; write apps:`, 'write apps:'],
    ['system:aggregate-to-view', '', ' events'],
    ['system:aggregate-to-view', `read ${EVENTS}; read discovery`, 'read discovery'],
    ['system:node', EVENTS, 'core: events'],
  ],
  LeaderRolesWithoutConfigMaps: [
    ['kube-system/system::leader-locking-kube-controller-manager', LEADER, /.+/],
    ['kube-system/system::leader-locking-kube-scheduler', LEADER, /.+/],
  ],
  VolumeControllerRights: [
    ['system:controller:expand-controller', '', 'get core: services'],
    ['system:controller:persistent-volume-binder', '', 'get core: services'],
    [
      'system:controller:pvc-protection-controller',
      'update core: persistentvolumeclaims/status; read core: pods',
      'read core: pods',
    ],
  ],
  ComponentFlagz: [['system:monitoring', 'on /flagz ', 'on ']],
  ComponentStatusz: [['system:monitoring', '/readyz/* /statusz', '/readyz/*']],
  DRAExtendedResource: [['system:kube-scheduler', 'create,delete resource.k8s.io: resourceclaims']],
  DRADeviceTaints: [
    [
      'system:controller:device-taint-eviction-controller',
      `read,delete core: pods; patch,update core: pods/status; read resource.k8s.io: resourceclaims;
      read resource.k8s.io: resourceslices; read resource.k8s.io: deviceclasses; report events`,
    ],
  ],
  DRADeviceTaintRules: [
    ['system:kube-scheduler', READ_TAINT_RULES],
    [
      'system:controller:device-taint-eviction-controller',
      `patch,update resource.k8s.io: devicetaintrules/status; ${READ_TAINT_RULES}`,
    ],
  ],
  DRAResourceClaimGranularStatusAuthorization: [
    ['system:kube-scheduler', BIND_CLAIMS],
    ['system:controller:resource-claim-controller', BIND_CLAIMS],
  ],
  ClusterTrustBundle: [
    ['system:node', READ_BUNDLES],
    [TRUST_BUNDLE_READER, READ_BUNDLES],
    [
      'system:controller:kube-apiserver-serving-clustertrustbundle-publisher',
      `attest certificates.k8s.io: signers named kubernetes.io/kube-apiserver-serving;
      create,delete,list,update,watch certificates.k8s.io: clustertrustbundles; report events`,
    ],
  ],
  PodCertificateRequest: [
    ['system:node', 'read,create certificates.k8s.io: podcertificaterequests'],
    ['system:controller:podcertificaterequestcleaner', 'read,delete certificates.k8s.io: podcertificaterequests'],
  ],
  StorageVersionMigrator: [
    [
      'system:controller:storage-version-migrator-controller',
      `create,list,patch *: *; get apiextensions.k8s.io: customresourcedefinitions;
      patch apiextensions.k8s.io: customresourcedefinitions/status; update storagemigration.k8s.io: storageversionmigrations/status`,
    ],
  ],
};
