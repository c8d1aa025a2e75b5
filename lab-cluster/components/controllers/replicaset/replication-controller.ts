// The ReplicationController controller: works like that of ReplicaSets. Models
// pkg/controller/replication/replication_controller.go.
import { replicationControllers } from '../../../api/core/replication-controller/kind.ts';
import { defineReplicaController } from './replicaset.ts';

export const replicationController = defineReplicaController('replication-controller', replicationControllers);
