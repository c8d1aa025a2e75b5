// Lists all commands of the extension, in the order of their pickers. A new command needs its own file and an entry
// here, which says what it can give away in a drill.
import { addControlPlane } from './cluster/add-control-plane.ts';
import { addWorker } from './cluster/add-worker.ts';
import { applyDocument } from './apply/apply-document.ts';
import { applyFault } from './faults/apply-fault.ts';
import { repairAllFaults } from './faults/repair-all-faults.ts';
import { repair } from './objects/repair.ts';
import { repairFault } from './faults/repair-fault.ts';
import { takeBackup } from './share/take-backup.ts';
import { addLoad } from './traffic/add-load.ts';
import { revealSecret } from './objects/reveal-secret.ts';
import { editSecret } from './objects/edit-secret.ts';
import { runCronJob } from './objects/run-cron-job.ts';
import { saveManifest } from './manifests/save-manifest.ts';
import { showEvents } from './inspect/show-events.ts';
import { showFaultReport } from './faults/show-fault-report.ts';
import { applyFile } from './apply/apply-file.ts';
import { applySource } from './charts/apply-source.ts';
import { chooseForSource } from './charts/choose-for-source.ts';
import { getStarted } from './help/get-started.ts';
import { applySample } from './apply/apply-sample.ts';
import { applySelection } from './apply/apply-selection.ts';
import { browseEtcd } from './inspect/browse-etcd.ts';
import { checkLesson } from './teach/check-lesson.ts';
import { registryOf } from './command.ts';
import { deleteDocument } from './apply/delete-document.ts';
import { deleteFile } from './apply/delete-file.ts';
import { deleteSource } from './charts/delete-source.ts';
import { deleteObject } from './objects/delete-object.ts';
import { describe } from './inspect/describe.ts';
import { diffDocument } from './apply/diff-document.ts';
import { whatIf } from './manifests/what-if.ts';
import { diffSource } from './charts/diff-source.ts';
import { drain } from './objects/drain.ts';
import { editObject } from './objects/edit-object.ts';
import { endExam } from './course/end-exam.ts';
import { explain } from './inspect/explain.ts';
import { exportProgress } from './course/export-progress.ts';
import { fillMachine } from './faults/fill-machine.ts';
import { followLogs } from './inspect/follow-logs.ts';
import { importProgress } from './course/import-progress.ts';
import { installGatewayApi } from './apply/install-gateway-api.ts';
import { killComponent } from './faults/kill-component.ts';
import { moreCommands } from './palette/more-commands.ts';
import { applyChart } from './charts/apply-chart.ts';
import { deletePod } from './objects/delete-pod.ts';
import { explainField } from './manifests/explain-field.ts';
import { createFromCompose } from './manifests/create-from-compose.ts';
import { explainFile } from './manifests/explain-file.ts';
import { getPods } from './inspect/get-pods.ts';
import { newManifestCommands } from './manifests/new-manifest.ts';
import { showArchitecture } from './inspect/show-architecture.ts';
import { showResourceUsage } from './inspect/show-resource-usage.ts';
import { validateFile } from './manifests/validate-file.ts';
import { newLesson } from './teach/new-lesson.ts';
import { openApp } from './traffic/open-app.ts';
import { openClusterView } from './inspect/open-cluster-view.ts';
import { openLesson } from './course/open-lesson.ts';
import { openLessonText } from './course/open-lesson-text.ts';
import { askQuestion } from './help/ask-question.ts';
import { openManual } from './help/open-manual.ts';
import { openProductionSample } from './help/open-production-sample.ts';
import { openSample } from './help/open-sample.ts';
import { openSampleChart, openSampleOverlay } from './help/open-sample-source.ts';
import { openSampleWithTypo } from './help/open-sample-with-typo.ts';
import { openShell } from './inspect/open-shell.ts';
import { openKubelabTerminal } from './cluster/open-kubelab-terminal.ts';
import { openEtcdKey } from './inspect/open-etcd-key.ts';
import { openYaml } from './inspect/open-yaml.ts';
import { pause } from './time/pause.ts';
import { pickerCommands } from './palette/pickers.ts';
import { plugMachine } from './faults/plug-machine.ts';
import { practiseExamTask } from './course/practise-exam-task.ts';
import { previewApplication } from './manifests/preview-application.ts';
import { previewLesson } from './teach/preview-lesson.ts';
import { previewSource } from './charts/preview-source.ts';
import { savePicture } from './share/save-picture.ts';
import { recordLesson } from './teach/record-lesson.ts';
import { recordNextTask } from './teach/record-next-task.ts';
import { removeControlPlane } from './cluster/remove-control-plane.ts';
import { removeWorker } from './cluster/remove-worker.ts';
import { replaceKeys } from './cluster/replace-keys.ts';
import { reportLesson } from './course/report-lesson.ts';
import { reset } from './cluster/reset.ts';
import { resetLesson } from './course/reset-lesson.ts';
import { restartComponent } from './faults/restart-component.ts';
import { restartWorkload } from './objects/restart-workload.ts';
import { resume } from './time/resume.ts';
import { redo } from './time/redo.ts';
import { undo } from './time/undo.ts';
import { rewind } from './time/rewind.ts';
import { scale } from './objects/scale.ts';
import { sendPacket } from './traffic/send-packet.ts';
import { sendPacketFrom } from './traffic/send-packet-from.ts';
import { sendTraffic } from './traffic/send-traffic.ts';
import { stopTraffic } from './traffic/stop-traffic.ts';
import { showCoverage } from './help/show-coverage.ts';
import { showRequests } from './inspect/show-requests.ts';
import { showTrace } from './inspect/show-trace.ts';
import { skip } from './time/skip.ts';
import { skipTask } from './course/skip-task.ts';
import { speed } from './time/speed.ts';
import { start } from './cluster/start.ts';
import { startExam } from './course/start-exam.ts';
import { startPreset } from './cluster/start-preset.ts';
import { addBreakpoint } from './time/add-breakpoint.ts';
import { cordon } from './objects/cordon.ts';
import { debugCluster } from './time/debug-cluster.ts';
import { runBack } from './time/run-back.ts';
import { step } from './time/step.ts';
import { stop } from './cluster/stop.ts';
import { stopRecording } from './teach/stop-recording.ts';
import { undoFileChanges } from './manifests/undo-file-changes.ts';
import { undoInLesson } from './course/undo-in-lesson.ts';
import { switchCluster } from './cluster/switch-cluster.ts';
import { switchMachine } from './faults/switch-machine.ts';
import { uncordon } from './objects/uncordon.ts';
import { undoRollout } from './objects/undo-rollout.ts';
import { useNamespace } from './cluster/use-namespace.ts';
import { why } from './inspect/why.ts';
import { lookInside } from './inspect/look-inside.ts';
import { lookAt } from './time/look-at.ts';
import { fork } from './time/fork.ts';
import { restore } from './time/restore.ts';
import { addBookmark } from './time/add-bookmark.ts';
import { showBookmarks } from './time/show-bookmarks.ts';
import { continueFromBookmark } from './time/continue-from-bookmark.ts';
import { renameBookmark } from './time/rename-bookmark.ts';
import { removeBookmark } from './time/remove-bookmark.ts';
import { showHint } from './course/show-hint.ts';
import { showHistory } from './inspect/show-history.ts';
import { showDeletedHistory } from './inspect/show-deleted-history.ts';
import { openLink } from './share/open-link.ts';
import { manageDownloads } from './share/manage-downloads.ts';
import { shareLink } from './share/share-link.ts';
import { saveSession } from './share/save-session.ts';
import { openSession } from './share/open-session.ts';
import { rehearse } from './manifests/rehearse.ts';
import { rehearseUpgrade } from './manifests/rehearse-upgrade.ts';
import { importObjects } from './share/import-objects.ts';

export const commands = registryOf([
  [start, 'nothing'],
  [stop, 'nothing'],
  [openClusterView, 'nothing'],
  [showArchitecture, 'nothing'],
  [showTrace, 'nothing'],
  ...newManifestCommands.map((command) => [command, 'nothing'] as const),
  [applyFile, 'nothing'],
  [applyDocument, 'nothing'],
  [getStarted, 'nothing'],
  [applySample, 'nothing'],
  [deleteDocument, 'nothing'],
  [diffSource, 'nothing'],
  [deleteSource, 'nothing'],
  [openEtcdKey, 'nothing'],
  [why, 'explanations'],
  [pause, 'nothing'],
  [resume, 'nothing'],
  [renameBookmark, 'nothing'],
  [removeBookmark, 'nothing'],
  [openShell, 'nothing'],
  [followLogs, 'nothing'],
  [openKubelabTerminal, 'nothing'],
  [openLesson, 'nothing'],
  [openLessonText, 'nothing'],
  [startExam, 'nothing'],
  [endExam, 'nothing'],
  [previewLesson, 'nothing'],
  [moreCommands, 'nothing'],
  ...pickerCommands.map((command) => [command, 'nothing'] as const),
  [switchCluster, 'nothing'],
  [startPreset, 'nothing'],
  [reset, 'nothing'],
  [addWorker, 'nothing'],
  [removeWorker, 'nothing'],
  [addControlPlane, 'nothing'],
  [removeControlPlane, 'nothing'],
  [replaceKeys, 'nothing'],
  [previewApplication, 'explanations'],
  [diffDocument, 'nothing'],
  [whatIf, 'explanations'],
  [rehearse, 'explanations'],
  [rehearseUpgrade, 'explanations'],
  [previewSource, 'explanations'],
  [chooseForSource, 'nothing'],
  [applySource, 'nothing'],
  [applyChart, 'nothing'],
  [applySelection, 'nothing'],
  [deleteFile, 'nothing'],
  [validateFile, 'explanations'],
  [explainField, 'nothing'],
  [createFromCompose, 'explanations'],
  [explainFile, 'explanations'],
  [undoFileChanges, 'nothing'],
  [scale, 'nothing'],
  [editObject, 'nothing'],
  [restartWorkload, 'nothing'],
  [undoRollout, 'nothing'],
  [deleteObject, 'nothing'],
  [deletePod, 'nothing'],
  [cordon, 'nothing'],
  [uncordon, 'nothing'],
  [drain, 'nothing'],
  [useNamespace, 'nothing'],
  [describe, 'nothing'],
  [getPods, 'nothing'],
  [showResourceUsage, 'nothing'],
  [showEvents, 'nothing'],
  [revealSecret, 'nothing'],
  [editSecret, 'nothing'],
  [runCronJob, 'nothing'],
  [saveManifest, 'nothing'],
  [openYaml, 'nothing'],
  [explain, 'nothing'],
  [lookInside, 'explanations'],
  [showHistory, 'nothing'],
  [showDeletedHistory, 'nothing'],
  [showRequests, 'nothing'],
  [browseEtcd, 'nothing'],
  [addBreakpoint, 'nothing'],
  [runBack, 'nothing'],
  [debugCluster, 'nothing'],
  [skip, 'nothing'],
  [speed, 'nothing'],
  [step, 'nothing'],
  [lookAt, 'nothing'],
  [undo, 'nothing'],
  [redo, 'nothing'],
  [rewind, 'nothing'],
  [fork, 'nothing'],
  [restore, 'nothing'],
  [addBookmark, 'nothing'],
  [continueFromBookmark, 'nothing'],
  [showBookmarks, 'nothing'],
  [switchMachine, 'nothing'],
  [plugMachine, 'nothing'],
  [fillMachine, 'nothing'],
  [killComponent, 'nothing'],
  [applyFault, 'nothing'],
  [restartComponent, 'nothing'],
  [repair, 'causes'],
  [repairFault, 'nothing'],
  [repairAllFaults, 'nothing'],
  [showFaultReport, 'nothing'],
  [openApp, 'nothing'],
  [sendPacket, 'nothing'],
  [sendPacketFrom, 'nothing'],
  [sendTraffic, 'nothing'],
  [stopTraffic, 'nothing'],
  [addLoad, 'nothing'],
  [installGatewayApi, 'nothing'],
  [shareLink, 'nothing'],
  [saveSession, 'nothing'],
  [savePicture, 'causes'],
  [takeBackup, 'nothing'],
  [openLink, 'nothing'],
  [manageDownloads, 'nothing'],
  [openSession, 'nothing'],
  [importObjects, 'nothing'],
  [askQuestion, 'nothing'],
  [openManual, 'nothing'],
  [openSample, 'nothing'],
  [openProductionSample, 'nothing'],
  [openSampleWithTypo, 'nothing'],
  [openSampleChart, 'nothing'],
  [openSampleOverlay, 'nothing'],
  [showCoverage, 'nothing'],
  [undoInLesson, 'nothing'],
  [showHint, 'nothing'],
  [skipTask, 'nothing'],
  [resetLesson, 'nothing'],
  [practiseExamTask, 'nothing'],
  [exportProgress, 'nothing'],
  [importProgress, 'nothing'],
  [reportLesson, 'nothing'],
  [newLesson, 'nothing'],
  [recordLesson, 'nothing'],
  [recordNextTask, 'nothing'],
  [stopRecording, 'nothing'],
  [checkLesson, 'nothing'],
]);
