// Lists the lab methods. The protocol, the check of requests and the types of all callers are derived from this list.
import { actInExam } from './act-in-exam.ts';
import { actions } from './actions.ts';
import { activeFaults } from './active-faults.ts';
import { activity } from './activity.ts';
import { api } from './api.ts';
import { application } from './application.ts';
import { changeControlPlane } from './change-control-plane.ts';
import { changeMachine } from './change-machine.ts';
import { changeWorkers } from './change-workers.ts';
import { box } from './box.ts';
import { cardAction } from './card-action.ts';
import { chooseFlow } from './choose-flow.ts';
import { closeSession } from './close-session.ts';
import { objectsAround } from './objects-around.ts';
import { openLog } from './open-log.ts';
import { openSession } from './open-session.ts';
import { sendToSession } from './send-to-session.ts';
import { allowHost } from './allow-host.ts';
import { allowPort } from './allow-port.ts';
import { anonymousAccess } from './anonymous-access.ts';
import { answerQuestion } from './answer-question.ts';
import { checkLesson } from './check-lesson.ts';
import { completeLesson } from './complete-lesson.ts';
import { draftLesson } from './draft-lesson.ts';
import { endDrill } from './end-drill.ts';
import { endLesson } from './end-lesson.ts';
import { kindNotes } from './kind-notes.ts';
import { redo } from './redo.ts';
import { undo } from './undo.ts';
import { goalDiagram } from './goal-diagram.ts';
import { readLesson } from './read-lesson.ts';
import { readPath } from './read-path.ts';
import { skipTask } from './skip-task.ts';
import { startExam } from './start-exam.ts';
import { checkMilestone, prepareCheck, referenceFigures } from './check-milestone.ts';
import { takeCheck } from './take-check.ts';
import { prepareLesson, startLesson } from './start-lesson.ts';
import { undoInLesson } from './undo-in-lesson.ts';
import { whatIf } from './what-if.ts';
import { openTerminal } from './open-terminal.ts';
import { runIfIdle } from './run-if-idle.ts';
import { typeInTerminal } from './type-in-terminal.ts';
import { resizeTerminal } from './resize-terminal.ts';
import { answerTerminal } from './answer-terminal.ts';
import { closeTerminal } from './close-terminal.ts';
import { episode } from './episode.ts';
import { episodes } from './episodes.ts';
import { etcdKeys } from './etcd-keys.ts';
import { etcdValue } from './etcd-value.ts';
import { explain } from './explain.ts';
import { failedRequest } from './failed-request.ts';
import { fault } from './fault.ts';
import { stepOfField, usedFields } from './field-steps.ts';
import { flow } from './flow.ts';
import { flows } from './flows.ts';
import { follow } from './follow.ts';
import { followApplication } from './follow-application.ts';
import { keepLooks } from './keep-looks.ts';
import { followVerdicts } from './follow-verdicts.ts';
import { breakpointChoices } from './breakpoint-choices.ts';
import { callComputer } from './call-computer.ts';
import { callStack } from './call-stack.ts';
import { checkBreakpoint } from './check-breakpoint.ts';
import { debugMove } from './debug-move.ts';
import { runBack } from './run-back.ts';
import { setBreakpoints } from './set-breakpoints.ts';
import { keep } from './keep.ts';
import { kill } from './kill.ts';
import { packet } from './packet.ts';
import { pause } from './pause.ts';
import { picture } from './picture.ts';
import { problemReport } from './problem-report.ts';
import { openService } from './open-service.ts';
import { reachServices } from './reach-services.ts';
import {
  addOnManifest,
  lackingNeeds,
  offerStandIns,
  realClusterCommands,
  projectFacts,
  projectFromCompose,
  projectPicture,
  projectPlan,
  projectTry,
  projectVersions,
  supplyProject,
  withStandIns,
} from './projects.ts';
import { forecastRelease, forecastTexts } from './forecast.ts';
import { installRelease, releases, uninstallRelease } from './releases.ts';
import { replaceKeys } from './replace-keys.ts';
import { requests } from './requests.ts';
import { restart } from './restart.ts';
import { sendManifests } from './send-manifests.ts';
import { resume } from './resume.ts';
import { repairWork, reviewWork } from './review-work.ts';
import { rewind } from './rewind.ts';
import { runToIdle } from './run-to-idle.ts';
import { serve } from './serve.ts';
import { setComponent } from './set-component.ts';
import { setFault } from './set-fault.ts';
import { addLoad } from './add-load.ts';
import { setTraffic } from './set-traffic.ts';
import { runningTraffic } from './running-traffic.ts';
import { setMachine } from './set-machine.ts';
import { shownRequest } from './shown-request.ts';
import { skip } from './skip.ts';
import { smallCluster } from './small-cluster.ts';
import { spans } from './spans.ts';
import { speed } from './speed.ts';
import { start } from './start.ts';
import { step } from './step.ts';
import { timeline } from './timeline.ts';
import { filmedRequest, trafficFilm } from './traffic-film.ts';
import { unkeep } from './unkeep.ts';
import { unserve } from './unserve.ts';
import { confirmEvents } from './confirm-events.ts';
import { unwatch } from './unwatch.ts';
import { verdicts } from './verdicts.ts';
import { watch } from './watch.ts';
import { why } from './why.ts';
import { exampleWork, gradeHandIn, lessonDisk, lessonWork, openWork } from './work.ts';
import { restore } from './restore.ts';
import { fork } from './fork.ts';
import { addBookmark } from './add-bookmark.ts';
import { changeBookmark } from './change-bookmark.ts';
import { goToBookmark } from './go-to-bookmark.ts';
import { cancelReplay } from './cancel-replay.ts';
import { reach } from './reach.ts';
import { objectHistory } from './object-history.ts';
import { objectVersion } from './object-version.ts';
import { deletedObjects } from './deleted-objects.ts';
import { undoObject } from './undo-object.ts';
import { saveSessionFile } from './save-session-file.ts';
import { openSessionFile } from './open-session-file.ts';
import { openInstant } from './open-instant.ts';
import { rehearse } from './rehearse.ts';
import { usualRevisions } from './usual-revisions.ts';
import { importObjects } from './import-objects.ts';
import { isolate } from './isolate.ts';
import { loadPage } from './load-page.ts';
import { makeLink } from './make-link.ts';
import { memo } from './memo.ts';
import { openLink } from './open-link.ts';
import { saveSessionTo } from './save-session-to.ts';
import { endAction } from './end-action.ts';
import { entrances, entranceState, tryEntrance } from './entrances.ts';
import { createKindCluster, offerKindCluster } from './kind-cluster.ts';
import { whatIfFields } from './what-if-fields.ts';
import { beginWhatIf } from './begin-what-if.ts';
import { beginWhatIfEdit, whatIfCommand } from './what-if-edit.ts';
import { continueWhatIf } from './continue-what-if.ts';
import { cancelWhatIf } from './cancel-what-if.ts';

export const methods = [
  start,
  api,
  sendManifests,
  watch,
  unwatch,
  confirmEvents,
  forecastTexts,
  forecastRelease,
  installRelease,
  uninstallRelease,
  releases,
  addOnManifest,
  lackingNeeds,
  withStandIns,
  offerStandIns,
  realClusterCommands,
  projectFacts,
  projectFromCompose,
  projectPicture,
  projectPlan,
  projectTry,
  projectVersions,
  supplyProject,
  openSession,
  openLog,
  sendToSession,
  closeSession,
  openTerminal,
  typeInTerminal,
  runIfIdle,
  resizeTerminal,
  answerTerminal,
  closeTerminal,
  pause,
  resume,
  step,
  speed,
  skip,
  runToIdle,
  rewind,
  restore,
  fork,
  addBookmark,
  changeBookmark,
  goToBookmark,
  cancelReplay,
  reach,
  objectHistory,
  objectVersion,
  deletedObjects,
  undo,
  redo,
  undoObject,
  saveSessionFile,
  saveSessionTo,
  openSessionFile,
  makeLink,
  openLink,
  isolate,
  rehearse,
  usualRevisions,
  openInstant,
  importObjects,
  serve,
  unserve,
  keep,
  unkeep,
  setBreakpoints,
  checkBreakpoint,
  breakpointChoices,
  debugMove,
  runBack,
  callStack,
  reachServices,
  openService,
  loadPage,
  callComputer,
  allowPort,
  allowHost,
  replaceKeys,
  anonymousAccess,
  kill,
  restart,
  changeControlPlane,
  changeWorkers,
  changeMachine,
  setMachine,
  setComponent,
  setTraffic,
  addLoad,
  runningTraffic,
  failedRequest,
  trafficFilm,
  filmedRequest,
  shownRequest,
  fault,
  setFault,
  activeFaults,
  follow,
  application,
  followApplication,
  keepLooks,
  memo,
  followVerdicts,
  verdicts,
  picture,
  episodes,
  actions,
  chooseFlow,
  box,
  cardAction,
  whatIfFields,
  beginWhatIf,
  beginWhatIfEdit,
  whatIfCommand,
  continueWhatIf,
  cancelWhatIf,
  endAction,
  offerKindCluster,
  entrances,
  entranceState,
  tryEntrance,
  createKindCluster,
  episode,
  flow,
  spans,
  smallCluster,
  requests,
  flows,
  stepOfField,
  usedFields,
  objectsAround,
  etcdKeys,
  activity,
  etcdValue,
  explain,
  why,
  problemReport,
  lessonWork,
  lessonDisk,
  openWork,
  reviewWork,
  repairWork,
  gradeHandIn,
  exampleWork,
  packet,
  timeline,
  kindNotes,
  goalDiagram,
  readLesson,
  readPath,
  startLesson,
  prepareLesson,
  checkMilestone,
  prepareCheck,
  referenceFigures,
  takeCheck,
  endLesson,
  endDrill,
  answerQuestion,
  skipTask,
  undoInLesson,
  whatIf,
  checkLesson,
  draftLesson,
  completeLesson,
  startExam,
  actInExam,
] as const;
