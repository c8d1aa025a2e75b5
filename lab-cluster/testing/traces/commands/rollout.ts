// kubectl rollout: status, undo, pause, resume and restart, for Deployments, DaemonSets and StatefulSets.
import type { ControllerRevision } from '../../../api/apps/controller-revision/kind.ts';
import type { DaemonSet } from '../../../api/apps/daemon-set/types.ts';
import type { Deployment } from '../../../api/apps/deployment/types.ts';
import type { ReplicaSet } from '../../../api/apps/replica-set/kind.ts';
import type { StatefulSet } from '../../../api/apps/stateful-set/types.ts';
import { controllerOf, type KubeObject } from '../../../api/shared/object/object.ts';
import { lastApplied } from '../../../clients/kubectl/apply-object.ts';
import { type CommandLine, flagOf } from '../command-line.ts';
import { defineCommand, kindNamed, targetsOf } from '../define-command.ts';
import type { Terminal } from '../terminal.ts';

const REVISION = 'deployment.kubernetes.io/revision';
const MANAGER = 'kubectl-rollout';
/** A rollout without a timeout ends within it, or never. */
const MAX_SECONDS = 600;

export const rolloutStatusCommand = defineCommand({
  names: ['rollout status'],
  run(terminal, line) {
    const seconds = Number.parseInt(flagOf(line, 'timeout') ?? String(MAX_SECONDS), 10);
    for (const { kind, name } of targetsOf(terminal, line)) {
      terminal.waitUntil(() => {
        const object = terminal.peek(kind, name);
        return object === undefined || isRolledOut(object as Workload);
      }, seconds);
    }
  },
});

type Workload = Deployment | DaemonSet | StatefulSet;

/** Models pkg/polymorphichelpers/rollout_status.go. */
function isRolledOut(object: Workload): boolean {
  if ((object.metadata.generation ?? 0) > (object.status.observedGeneration ?? 0)) return false;
  switch (object.kind) {
    case 'Deployment': {
      const { updatedReplicas = 0, replicas = 0, availableReplicas = 0, conditions = [] } = object.status;
      if (conditions.some(({ reason }) => reason === 'ProgressDeadlineExceeded')) return true;
      return (
        updatedReplicas >= (object.spec.replicas ?? 1) &&
        replicas <= updatedReplicas &&
        availableReplicas >= updatedReplicas
      );
    }
    case 'DaemonSet': {
      const { updatedNumberScheduled = 0, desiredNumberScheduled, numberAvailable = 0 } = object.status;
      return updatedNumberScheduled >= desiredNumberScheduled && numberAvailable >= desiredNumberScheduled;
    }
    case 'StatefulSet': {
      const { readyReplicas = 0, updatedReplicas = 0, currentRevision, updateRevision } = object.status;
      const replicas = object.spec.replicas ?? 1;
      if (readyReplicas < replicas) return false;
      const partition = object.spec.updateStrategy?.rollingUpdate?.partition;
      return partition === undefined ? currentRevision === updateRevision : updatedReplicas >= replicas - partition;
    }
  }
}

export const rolloutPauseCommand = defineCommand({
  names: ['rollout pause'],
  run: (terminal, line) =>
    forDeployments(terminal, line, ({ spec }) => spec.paused !== true && { spec: { paused: true } }),
});

export const rolloutResumeCommand = defineCommand({
  names: ['rollout resume'],
  run: (terminal, line) =>
    forDeployments(terminal, line, ({ spec }) => spec.paused === true && { spec: { paused: null } }),
});

export const rolloutRestartCommand = defineCommand({
  names: ['rollout restart'],
  run(terminal, line) {
    const restartedAt = new Date(terminal.cluster.dateMs).toISOString().replace(/\.\d+/, '');
    const template = { metadata: { annotations: { 'kubectl.kubernetes.io/restartedAt': restartedAt } } };
    forDeployments(terminal, line, ({ spec }) => spec.paused !== true && { spec: { template } });
  },
});

/** kubectl does not send a patch that changes nothing, or that a paused Deployment cannot have. */
function forDeployments(terminal: Terminal, line: CommandLine, patchOf: (object: Deployment) => object | false): void {
  for (const { kind, name } of targetsOf(terminal, line)) {
    const object = terminal.get(kind, name);
    const patch = object !== undefined && patchOf(object as Deployment);
    if (patch !== false) terminal.patch(terminal.pathOf(kind, name), patch, MANAGER);
  }
}

export const rolloutUndoCommand = defineCommand({
  names: ['rollout undo'],
  run(terminal, line) {
    const revision = Number(flagOf(line, 'to-revision') ?? 0);
    for (const { kind, name } of targetsOf(terminal, line)) {
      const object = terminal.get(kind, name);
      if (object === undefined) continue;
      if (object.kind === 'Deployment') undoDeployment(terminal, object as Deployment, revision);
      else undoRevision(terminal, object, terminal.pathOf(kind, name), revision);
    }
  },
});

/** The wanted revision, or the one before the newest if `revision` is 0. */
function chosen<T>(objects: readonly T[], revisionOf: (object: T) => number, revision: number): T | undefined {
  if (revision > 0) return objects.find((object) => revisionOf(object) === revision);
  return objects.toSorted((left, right) => revisionOf(right) - revisionOf(left))[1];
}

/** Models DeploymentRollbacker.Rollback: the template and annotations of an old ReplicaSet come back. */
function undoDeployment(terminal: Terminal, deployment: Deployment, revision: number): void {
  const isOwn = (set: KubeObject): boolean => controllerOf(set)?.uid === deployment.metadata.uid;
  const sets = (terminal.list(kindNamed('replicasets')) as readonly ReplicaSet[]).filter(isOwn);
  const past = chosen(sets, ({ metadata }) => Number(metadata.annotations?.[REVISION]), revision);
  if (past === undefined || deployment.spec.paused === true) return;
  const { 'pod-template-hash': _, ...labels } = past.spec.template.metadata?.labels ?? {};
  const template = { ...past.spec.template, metadata: { ...past.spec.template.metadata, labels } };
  const isKept = (key: string): boolean => key === lastApplied || key.startsWith('deployment.kubernetes.io/');
  const annotations = {
    ...Object.fromEntries(Object.entries(deployment.metadata.annotations ?? {}).filter(([key]) => isKept(key))),
    ...Object.fromEntries(Object.entries(past.metadata.annotations ?? {}).filter(([key]) => !isKept(key))),
  };
  const patch = [
    { op: 'replace', path: '/spec/template', value: template },
    { op: 'replace', path: '/metadata/annotations', value: annotations },
  ];
  terminal.patch(terminal.pathOf(kindNamed('deployment'), deployment.metadata.name), patch, MANAGER, 'json');
}

/** DaemonSets and StatefulSets store their past templates as patches. */
function undoRevision(terminal: Terminal, object: KubeObject, path: string, revision: number): void {
  const revisions = (terminal.list(kindNamed('controllerrevisions')) as readonly ControllerRevision[]).filter(
    (candidate) => controllerOf(candidate)?.uid === object.metadata.uid,
  );
  const past = chosen(revisions, (candidate) => candidate.revision, revision);
  if (past !== undefined) terminal.patch(path, past.data, MANAGER);
}
