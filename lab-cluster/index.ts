// The public interface of the simulated cluster: what other folders may import of it.
export { createCluster } from './cluster.ts';
export type {
  Action,
  BootStep,
  Cluster,
  ClusterOptions,
  ClusterParts,
  Input,
  InputLimit,
  LoggedInput,
  Output,
} from './lab/cluster-types.ts';
export { type KeyRisk, withKeys } from './lab/cluster-keys.ts';
export type { ReplyInput } from './lab/computer-calls.ts';
export { savedAllowedPorts } from './lab/saved-ports.ts';
export {
  type DialAnswer,
  type DialRequest,
  hostWithPort,
  isComputer,
  MOST_ANSWER_BYTES,
  TIMED_OUT,
  TOO_LARGE,
} from './apiserver/webhooks/dial.ts';
export type { StoredChange } from './lab/observe-store.ts';
export type { Preset } from './lab/presets/preset.ts';
export { DEFAULT_PRESET, presetNamed, presets } from './lab/presets/registry.ts';
export { failureLines } from './lab/observe-failure.ts';
export { acceptsClients } from './lab/etcd-reach.ts';
export { etcdSignature } from './lab/observe-etcd.ts';
export { outsidePorts } from './lab/outside-ports.ts';
export { schemeOf, type Scheme } from './lab/service-scheme.ts';
export { TLS_HELLO } from './unix/sockets/tls.ts';
export type { AnyVisit, Visit } from './lab/visits.ts';
export type { Login } from './lab/logins.ts';
export type * from './computer/terminal-messages.ts';
export type { MachineChange } from './lab/faults.ts';
export type { SavedState } from './lab/saved-state.ts';
export { type Breakpoint, readBreakpoint } from './debug/breakpoint.ts';
export { type Frame, framesOfNewestStep, framesOfWrite } from './debug/frames.ts';
export { finishFrames, lastWrite, revisionOfValue } from './debug/search.ts';
export { type Write, writesSince } from './debug/write.ts';
export { applyLasting, type LastingFault, lastingFaults } from './lab/lasting-faults.ts';
export { createBootCheck } from './lab/boot-check.ts';
export type { ContainerProcesses } from './node/runtime/container-processes.ts';
export type { ImageDefinition } from './node/images/image-definition.ts';
export { DEFAULT_RUNTIME, isRuntimeName, type RuntimeName, runtimeNames } from './node/runtime/products/registry.ts';
export { knownImages } from './node/images/known-images.ts';
export { readImageText } from './node/images/image-file.ts';
export { nearestName } from './api/shared/names/nearest-name.ts';
export { replay, type ReplayEnd, replaySteps } from './lab/replay.ts';
export { savedMemberCount } from './lab/saved-etcd.ts';
export { stateAtRevision } from './lab/time/earlier-state.ts';
export { COMPACTION_INTERVAL_MS, historyLimits } from './lab/time/history-limits.ts';
export { clockOf, type Reach, reachOf } from './lab/time/reach.ts';
export { historyOptionsOf, hostOptionsOf, inputEntry, inputIn, oneLine, type WrittenSession } from './lab/time/session-format.ts';
export { parseTaggedJson, taggedJson } from './lab/time/session-json.ts';
export { RELEASE } from './release.ts';
export { MOST_IMPORT_BYTES, MOST_SESSION_BYTES } from './lab/time/session-limits.ts';
export { checkManifest, isAboutOtherErrors, type ManifestProblem, problemOfCause, simplificationOf } from './api/check-manifest.ts';
export { printedReadiness, printedStatus } from './api/core/pod/printed-status.ts';
export { describeField, type FieldDescription } from './api/describe-field.ts';
export { fieldsAt } from './api/field-lookup.ts';
export type { FieldFacts } from './api/shared/schema/schema-lookup.ts';
export type { CustomResourceDefinition } from './api/apiextensions/custom-resource-definition/types.ts';
export type { TypeName } from './api/custom/catalog-for.ts';
export { controllerOf, type KubeObject, type ObjectMeta, type Condition, type Draft } from './api/shared/object/object.ts';
export type { ApiRequest, ApiResponse, ObjectList, Parameters, StreamFrame, UserInfo, WatchEvent } from './api/shared/requests/request.ts';
export {
  type Bytes,
  type ClientMessage,
  CONNECTION_STREAM,
  type ServerMessage,
  type SessionStatus,
  STDERR,
  STDIN,
  STDOUT,
  STREAM_WINDOW_BYTES,
} from './api/shared/requests/session.ts';
export { isCustomList, isTypedList, listHead, objectText, typeText } from './api/shared/go/json-text.ts';
export type { AuditEvent } from './apiserver/audit/audit-record.ts';
export { storesObjects } from './apiserver/request/stores-objects.ts';
export type { Result, Status, StatusCause } from './api/shared/errors/status.ts';
export { type HeaderValues, responseHeaders } from './api/shared/requests/response-headers.ts';
export type { Micros, NetFault, SpanId, SpanKind } from './sim/sim.ts';
export { createPictureDiffer } from './view/delta.ts';
export { spanLines } from './view/run-output.ts';
export { type FailedProbe, failedProbeOf } from './view/failed-probe.ts';
export { type PodHealth, podHealth } from './view/pod-health.ts';
export type * from './view/etcd-types.ts';
export type * from './view/picture-types.ts';
export type * from './network/packet-walk-types.ts';
export type * from './scheduler/table-types.ts';
export { type Analogy, type Role, roleOf } from './view/roles.ts';
export { customState } from './view/custom-state.ts';
export { taskState } from './view/task-state.ts';
export { actorTitle } from './view/titles.ts';
export type { Why } from './view/why/why.ts';
export { workloadCounts } from './view/workload-counts.ts';
export type { ClusterLink, RealForward, RequestResult, SessionLink, SessionReceiver, StreamReceiver } from './kubectl/cluster-link.ts';
export type { Progress } from './course/progress.ts';
export type { SavedAttempts } from './course/saved-attempts.ts';
export { FOLDER_LIMITS, LESSON_FILE, readLesson } from './course/read-lesson.ts';
export { trialsOf } from './course/check-lesson.ts';
export { failAll, grade, type GradedTask } from './course/grade.ts';
export type * from './course/lesson.ts';
export { earnedPoints } from './course/lesson.ts';
export type * from './course/lesson-state.ts';
export { selectorText } from './api/shared/selectors/selector.ts';
export { CONTROL_PLANE_NODES } from './lab/saved-control-plane.ts';
export { objectOf } from './lab/kubectl-process.ts';
