// What ReplicaSets and ReplicationControllers have in common, so that one controller runs both.
// Models pkg/controller/replication/conversion.go.
import type { ReplicaSet } from '../../../api/apps/replica-set/kind.ts';
import type { PodTemplateSpec } from '../../../api/core/pod/spec/pod-spec.ts';
import type { ReplicationController } from '../../../api/core/replication-controller/kind.ts';
import type { LabelSelector } from '../../../api/shared/selectors/label-selector.ts';

export type Replicated = ReplicaSet | ReplicationController;

export function selectorOf(set: Replicated): LabelSelector {
  return set.kind === 'ReplicaSet' ? set.spec.selector : { matchLabels: set.spec.selector ?? {} };
}

/** The API server rejects a ReplicationController without a template. */
export function templateOf({ spec }: Replicated): PodTemplateSpec {
  return spec.template as PodTemplateSpec;
}
