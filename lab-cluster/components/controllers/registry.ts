// Lists all controllers of kube-controller-manager. A new controller needs a file in this folder and one line here.
import type { Controller } from './define-controller.ts';
import { admissionPolicyStatusController } from './admission-policy-status.ts';
import { attachDetachController } from './attach-detach.ts';
import { clusterRoleAggregationController } from './clusterrole-aggregation.ts';
import { cronJobController } from './cron-job.ts';
import { csrApprovingController } from './csr-approving.ts';
import { csrSigningController } from './csr-signing.ts';
import { daemonSetController } from './daemonset.ts';
import { deploymentController } from './deployment.ts';
import { disruptionController } from './disruption.ts';
import { endpointSliceMirroringController } from './endpointslice-mirroring.ts';
import { endpointSliceController } from './endpointslice.ts';
import { endpointsController } from './endpoints.ts';
import { ephemeralVolumeController } from './ephemeral-volume.ts';
import { expandController } from './expand.ts';
import { garbageCollector } from './garbage-collector.ts';
import { jobController } from './job.ts';
import { namespaceController } from './namespace.ts';
import { nodeIpamController } from './node-ipam.ts';
import { nodeLifecycleController } from './node-lifecycle.ts';
import { persistentVolumeBinder } from './persistentvolume-binder.ts';
import { podAutoscaler } from './pod-autoscaler.ts';
import { podGarbageCollector } from './pod-garbage-collector.ts';
import { pvProtectionController } from './pv-protection.ts';
import { pvcProtectionController } from './pvc-protection.ts';
import { replicaSetController } from './replicaset.ts';
import { replicationController } from './replication-controller.ts';
import { resourceQuotaController } from './resource-quota.ts';
import { rootCaController } from './root-ca.ts';
import { serviceAccountTokenController } from './service-account-token.ts';
import { serviceAccountController } from './service-account.ts';
import { serviceCidrsController } from './service-cidrs.ts';
import { statefulSetController } from './statefulset.ts';
import { taintEvictionController } from './taint-eviction.ts';
import { ttlAfterFinishedController } from './ttl-after-finished.ts';
import { ttlController } from './ttl.ts';
import { vacProtectionController } from './vac-protection.ts';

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
];
