// The public interface of the simulated cluster: what other folders may import of it.
export { createCluster } from './cluster/create-cluster.ts';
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
} from './cluster/cluster-types.ts';
export { type KeyRisk, withKeys } from './cluster/wiring/cluster-keys.ts';
export type { ReplyInput } from './cluster/inputs/computer-calls.ts';
export { savedAllowedPorts } from './cluster/saved/saved-ports.ts';
export {
  type DialAnswer,
  type DialRequest,
  hostWithPort,
  isComputer,
  MAX_ANSWER_BYTES,
  TIMED_OUT,
  TOO_LARGE,
} from './components/apiserver/webhooks/dial.ts';
export type { StoredChange } from './cluster/observe/observe-store.ts';
export {
  isNodeCpus,
  isNodeMemoryGi,
  MAX_NODE_CPUS,
  MAX_NODE_MEMORY_GI,
  memoryGiIn,
  memoryQuantity,
  type NodeSize,
  nodeSizeIn,
  USUAL_NODE_SIZE,
} from './components/node/node-size.ts';
export type { Preset } from './cluster/presets/preset.ts';
export { workerName } from './cluster/wiring/machines.ts';
export { DEFAULT_PRESET, defaultWorkers, presetNamed, presets } from './cluster/presets/registry.ts';
export { failureLines } from './cluster/observe/observe-failure.ts';
export { acceptsClients } from './cluster/observe/etcd-reach.ts';
export { etcdSignature } from './cluster/observe/observe-etcd.ts';
export { outsidePorts } from './cluster/observe/outside-ports.ts';
export { schemeOf, type Scheme } from './cluster/observe/service-scheme.ts';
export { TLS_HELLO } from './unix/sockets/tls.ts';
export type { AnyVisit, Visit } from './cluster/inputs/visits.ts';
export type { Login } from './cluster/inputs/logins.ts';
export { isSavedDisk, type SavedDisk } from './features/computer/saved-disk.ts';
export type * from './features/computer/terminal-messages.ts';
export type * from './unix/download-types.ts';
export type { MachineChange } from './cluster/faults/switches.ts';
export type { SavedState } from './cluster/saved/saved-state.ts';
export { type PackedState, packState, unpackState } from './cluster/saved/volumes/packed-state.ts';
export { savedBytes, type VolumeChange, volumeChanges } from './cluster/saved/volumes/volume-changes.ts';
export { VolumeSum } from './cluster/saved/volumes/volume-sum.ts';
export { type Breakpoint, readBreakpoint } from './features/debug/breakpoint.ts';
export { type Frame, framesOfNewestStep, framesOfWrite } from './features/debug/frames.ts';
export { finishFrames, lastWrite, revisionOfValue } from './features/debug/search.ts';
export { type Write, writesSince } from './features/debug/write.ts';
export { applyLasting, type LastingFault, lastingFaults } from './cluster/faults/lasting-faults.ts';
export { rootCauses } from './cluster/observe/root-causes.ts';
export { sharedAssumptions } from './explain/judge/settled/shared-assumptions.ts';
export type * from './features/forecast/forecast-types.ts';
export { untilProbesHaveRun } from './features/runner/run.ts';
export { loadTry } from './features/try/load-try.ts';
export type { TryReport } from './features/try/try-types.ts';
export { loadRehearsal } from './features/rehearsal/load-rehearsal.ts';
export type {
  RehearsalRequest,
  RehearsalResult,
  RehearsalSource,
  RehearsedEffect,
  Report as RehearsalReport,
} from './features/rehearsal/rehearsal-types.ts';
export type {
  FailingInstant,
  Finding,
  Progress as RehearsalProgress,
  ProvenRepair,
  Remark,
} from './features/rehearsal/rehearsal-types.ts';
export type { RehearsalOrder, RehearsedFiles } from './features/rehearsal/callers/rehearse-files.ts';
export { bootToIdle, bootWithAddons } from './cluster/boot-to-idle.ts';
export { ClusterApi } from './cluster/inputs/cluster-api.ts';
export { bootLimitUs, createBootCheck } from './cluster/observe/boot-check.ts';
export type { ContainerProcesses } from './components/node/runtime/container-processes.ts';
export { ImageCatalogue } from './components/node/images/image-catalogue.ts';
export type { ImageDefinition } from './components/node/images/image-definition.ts';
export {
  DEFAULT_RUNTIME,
  isRuntimeName,
  type RuntimeName,
  runtimeNames,
} from './components/node/runtime/products/registry.ts';
export { knownImages } from './components/node/images/known-images.ts';
export { readImageText } from './components/node/images/image-file.ts';
export { nearestName } from './api/shared/names/nearest-name.ts';
export { canContinue, replay, type ReplayEnd, replaySteps } from './cluster/time/replay.ts';
export {
  INSTALLED_RELEASE,
  releaseToInstall,
  savedRelease,
  saveRelease,
  withExactRelease,
} from './cluster/saved/saved-release.ts';
export { presentRelease } from './cluster/observe/versions.ts';
export { savedMemberCount } from './cluster/saved/saved-etcd.ts';
export { ResumedFaults, type SavedFault, savedFault } from './cluster/faults/saved-faults.ts';
export { reopenedText } from './cluster/time/reopen/reopened-text.ts';
export { earlyFaults } from './cluster/time/snapshots/start-snapshot.ts';
export { stateAtRevision } from './cluster/time/earlier-state.ts';
export { COMPACTION_INTERVAL_MS, historyLimits } from './cluster/time/history-limits.ts';
export { clockOf, type Reach, reachOf } from './cluster/time/reach.ts';
export {
  historyOptionsOf,
  faultsIn,
  hostOptionsOf,
  inputEntry,
  inputIn,
  oneLine,
  type WrittenSession,
  writeSession,
} from './cluster/time/session-format.ts';
export { parseTaggedJson, taggedJson } from './cluster/time/session-json.ts';
export { RELEASE } from './base/release.ts';
export { MAX_IMPORT_BYTES, MAX_SESSION_BYTES } from './cluster/time/session-limits.ts';
export { checkManifest, isAboutOtherErrors, problemOfCause, simplificationOf } from './api/check-manifest.ts';
export type { ManifestProblem } from './api/manifest-problem.ts';
export { printedReadiness, printedStatus } from './api/core/pod/printed-status.ts';
export { describeField, type FieldDescription } from './api/describe-field.ts';
export { fieldsAt } from './api/field-lookup.ts';
export type { FieldFacts } from './api/shared/schema/schema-lookup.ts';
export { configMapKey } from './api/shared/names/names.ts';
export type { CustomResourceDefinition } from './api/apiextensions/custom-resource-definition/types.ts';
export type { TypeName } from './api/custom/catalog-for.ts';
export {
  controllerOf,
  type KubeObject,
  type ObjectMeta,
  type Condition,
  type Draft,
} from './api/shared/object/object.ts';
export type {
  ApiRequest,
  ApiResponse,
  ObjectList,
  Parameters,
  StreamFrame,
  UserInfo,
  WatchEvent,
} from './api/shared/requests/request.ts';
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
export type { AuditEvent } from './components/apiserver/audit/audit-record.ts';
export { storesObjects } from './components/apiserver/request/stores-objects.ts';
export type { Result, Status, StatusCause } from './api/shared/errors/status.ts';
export { type HeaderValues, responseHeaders } from './api/shared/requests/response-headers.ts';
export type { Micros, NetFault, SpanId, SpanKind } from './base/sim/sim.ts';
export { createPictureDiffer } from './explain/view-model/delta.ts';
export { spanLines } from './explain/view-model/run-output.ts';
export { type PodWarning, podWarningOf } from './explain/view-model/pod-warning.ts';
export { brokenStates } from './explain/view-model/judged-picture.ts';
export { etcdCause, memberCause, processCause } from './explain/judge/machinery.ts';
export { type PodHealth, podHealth } from './explain/view-model/pod-health.ts';
export type * from './explain/view-model/etcd-types.ts';
export type * from './explain/view-model/picture-types.ts';
export type { ChainTable, PacketHop, PacketOrder, Reply } from './components/network/packet-walk-types.ts';
export type { ActionRow } from './explain/view-model/picture-types.ts';
export { flowOf } from './cluster/observe/observe-flow.ts';
export type { CompleteWalk as PacketWalk } from './cluster/observe/observe-request.ts';
export type * from './components/scheduler/table-types.ts';
export { type Analogy, type Role, roleOf } from './explain/view-model/roles.ts';
export { customState } from './explain/view-model/custom-state.ts';
export { taskState } from './explain/view-model/task-state.ts';
export { actorTitle, objectTitle } from './explain/view-model/titles.ts';
export { withoutSecrets } from './explain/judge/report-filter.ts';
export { hasFinding } from './explain/judge/why-types.ts';
export type { Why } from './explain/judge/why.ts';
export { workloadCounts } from './explain/view-model/workload-counts.ts';
export type {
  ClusterLink,
  RealForward,
  RequestResult,
  SessionLink,
  SessionReceiver,
  StreamReceiver,
} from './clients/kubectl/cluster-link.ts';
export type { Progress } from './features/course/progress.ts';
export type { SavedAttempts } from './features/course/saved-attempts.ts';
export { FOLDER_LIMITS, LESSON_FILE, readLesson } from './features/course/read-lesson.ts';
export { readPath } from './features/paths/read-path.ts';
export { continuedFolder, joinedWith, MAX_MILESTONES } from './features/paths/milestone-chain.ts';
export { trialsOf } from './features/course/check-lesson.ts';
export { ScriptRunner } from './features/computer/script-runner.ts';
export { failAll, grade, type GradedTask } from './features/course/grade.ts';
export type * from './features/course/lesson.ts';
export type * from './features/course/milestone/result-types.ts';
export { untriedRequirements } from './features/course/milestone/stated.ts';
export { earnedPoints } from './features/course/lesson.ts';
export type * from './features/course/lesson-state.ts';
export { curricula, domainOf, EXAM_NAMES, EXAM_TITLES, type ExamName } from './features/exam/curricula.ts';
export type { GoalResult } from './features/exam/grading/grade-task.ts';
export type { TimedCommand } from './features/hand-in/work.ts';
export type { Findings, Repair, ReviewedGoal } from './features/review/review-types.ts';
export { drawExam, type TaskEntry } from './features/exam/draw.ts';
export { type ExamScore, PASS_PERCENT, pointsOf, scoreOf } from './features/exam/score.ts';
export {
  EXAM_MINUTES,
  isFinished,
  isGraded,
  isSitting,
  leftMsOf,
  MAX_SEED,
  MIN_NEW_SEED,
  type SatTask,
  type Sitting,
} from './features/exam/sitting.ts';
export { changedFields } from './api/shared/object/field-pattern.ts';
export { humanDuration } from './api/shared/time/age.ts';
export { selectorText } from './api/shared/selectors/selector.ts';
export { CONTROL_PLANE_NODES } from './cluster/saved/saved-control-plane.ts';
export { objectOf } from './cluster/inputs/kubectl-process.ts';
export { DEFAULT_POD_LIMIT, MAX_POD_LIMIT } from './components/apiserver/write/pod-limit.ts';
export { findAmong } from './api/registry.ts';
export {
  checkedWarnings,
  choiceIn,
  choiceOrUsual,
  newClusterWarnings,
  chosenRelease,
  gateMistake,
  gateWarnings,
  COMPARISON_NOTE,
  type ReleaseChoice,
  releaseTitle,
  USUAL_CHOICE,
} from './api/shared/releases/choice.ts';
export {
  BASE_RELEASE,
  NEWEST_RELEASE,
  type Release,
  releaseOfVersion,
  RELEASES,
} from './api/shared/releases/release.ts';
export type { ActionMark } from './api/shared/requests/action-mark.ts';
export type { ExplainedField } from './manifests/fields/field-types.ts';
export type { PartnerRole } from './manifests/fields/partner-types.ts';
