// Lists all controllers of kube-controller-manager. A new controller needs a file in this folder and one line here.
import type { Controller } from './define-controller.ts';
import { admissionPolicyStatusController } from './admission-policy-status.ts';
import { deviceTaintEvictionController } from './devices/device-taint-eviction.ts';
import { resourceClaimController } from './devices/resource-claim.ts';
import { attachDetachController } from './volumes/attach-detach.ts';
import { bootstrapSigner, tokenCleaner } from './certificates/bootstrap-tokens.ts';
import { clusterRoleAggregationController } from './clusterrole-aggregation.ts';
import { cronJobController } from './cron-job/cron-job.ts';
import { csrApprovingController } from './certificates/csr-approving.ts';
import { csrSigningController } from './certificates/csr-signing.ts';
import { daemonSetController } from './daemonset/daemonset.ts';
import { deploymentController } from './deployment/deployment.ts';
import { disruptionController } from './disruption.ts';
import { endpointSliceMirroringController } from './endpoints/endpointslice-mirroring.ts';
import { endpointSliceController } from './endpoints/endpointslice.ts';
import { endpointsController } from './endpoints/endpoints.ts';
import { ephemeralVolumeController } from './volumes/ephemeral-volume.ts';
import { expandController } from './volumes/expand.ts';
import { garbageCollector } from './garbage-collector/garbage-collector.ts';
import { jobController } from './job/job.ts';
import { namespaceController } from './namespace/namespace.ts';
import { nodeIpamController } from './nodes/node-ipam.ts';
import { nodeLifecycleController } from './nodes/node-lifecycle.ts';
import { persistentVolumeBinder } from './volumes/persistentvolume-binder.ts';
import { podAutoscaler } from './pod-autoscaler/pod-autoscaler.ts';
import { podGarbageCollector } from './pod-garbage-collector.ts';
import { pvProtectionController } from './volumes/pv-protection.ts';
import { pvcProtectionController } from './volumes/pvc-protection.ts';
import { replicaSetController } from './replicaset/replicaset.ts';
import { replicationController } from './replicaset/replication-controller.ts';
import { resourceQuotaController } from './resource-quota.ts';
import { podCertificateCleaner } from './certificates/pod-certificate-cleaner.ts';
import { trustBundlePublisher } from './certificates/trust-bundle-publisher.ts';
import { storageVersionMigrator } from './storage-version-migrator.ts';
import { rootCaController } from './certificates/root-ca.ts';
import { serviceAccountTokenController } from './service-account-token.ts';
import { serviceAccountController } from './service-account.ts';
import { serviceCidrsController } from './service-cidrs.ts';
import { statefulSetController } from './statefulset/statefulset.ts';
import { taintEvictionController } from './nodes/taint-eviction.ts';
import { ttlAfterFinishedController } from './job/ttl-after-finished.ts';
import { ttlController } from './nodes/ttl.ts';
import { vacProtectionController } from './volumes/vac-protection.ts';

export const controllers: readonly Controller[] = [
  deploymentController,
  replicaSetController,
  daemonSetController,
  jobController,
  cronJobController,
  ttlAfterFinishedController,
  statefulSetController,
  replicationController,
  podAutoscaler,
  endpointsController,
  endpointSliceController,
  endpointSliceMirroringController,
  namespaceController,
  serviceAccountController,
  rootCaController,
  trustBundlePublisher,
  podCertificateCleaner,
  storageVersionMigrator,
  nodeIpamController,
  nodeLifecycleController,
  taintEvictionController,
  ttlController,
  disruptionController,
  garbageCollector,
  podGarbageCollector,
  resourceQuotaController,
  clusterRoleAggregationController,
  serviceAccountTokenController,
  persistentVolumeBinder,
  attachDetachController,
  expandController,
  ephemeralVolumeController,
  pvcProtectionController,
  pvProtectionController,
  vacProtectionController,
  csrApprovingController,
  csrSigningController,
  admissionPolicyStatusController,
  serviceCidrsController,
  resourceClaimController,
  deviceTaintEvictionController,
];

/** They run only if `--controllers` names them, as the manifest of kubeadm does. */
export const controllersOffByDefault: readonly Controller[] = [bootstrapSigner, tokenCleaner];
