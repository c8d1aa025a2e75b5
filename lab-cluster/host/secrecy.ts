// Says for each lab method what it may tell a learner who must find the causes alone, in a drill or an exam. Every
// request passes here, so a screen can draw whatever it gets. A method that is missing from the table doesn't compile.
import { explanationWithoutCauses, flowWithoutCauses, withoutCauses } from '../explain/symptoms/picture.ts';
import { ExamFeed } from './exam-feed.ts';
import type { Lab } from './lab.ts';
import type { LabMethod, LabMethods } from './protocol.ts';

/** Each of these allows less than the one before it. */
const SITUATIONS = ['free', 'drill', 'exam task', 'mock exam'] as const;
type Situation = (typeof SITUATIONS)[number];

interface Rule<Result> {
  /** The strictest situation in which the method is answered. */
  readonly upTo: Situation;
  /** Takes the causes out of its answer. */
  readonly withhold?: (result: Result) => Result;
}

const REFUSED = { upTo: 'free' } as const;
const ONLY_IN_DRILLS = { upTo: 'drill' } as const;
const HARMLESS = { upTo: 'exam task' } as const;
const ALWAYS = { upTo: 'mock exam' } as const;
/** The cluster leaves the causes out itself, because its terminal and its events tell the same without a method. */
const WITHHELD_BY_CLUSTER = HARMLESS;

const RULES: { readonly [M in LabMethod]: Rule<LabMethods[M]['result']> } = {
  // These exist to show causes.
  box: REFUSED,
  cardAction: REFUSED,
  chooseFlow: REFUSED,
  whatIfFields: REFUSED,
  beginWhatIf: REFUSED,
  beginWhatIfEdit: REFUSED,
  whatIfCommand: REFUSED,
  goalDiagram: REFUSED,
  rehearse: REFUSED,
  projectTry: REFUSED,
  projectPicture: REFUSED,
  spans: REFUSED,
  trafficFilm: REFUSED,
  filmedRequest: REFUSED,
  shownRequest: REFUSED,
  stepOfField: REFUSED,
  usedFields: REFUSED,

  // These answer with the symptoms.
  actions: withheld<LabMethods['actions']['result']>(() => []),
  activeFaults: withheld<LabMethods['activeFaults']['result']>(() => []),
  picture: withheld(withoutCauses),
  explain: withheld(explanationWithoutCauses),
  flow: withheld(flowWithoutCauses),
  loadPage: withheld<LabMethods['loadPage']['result']>(({ offer: _offer, ...page }) => page),
  why: WITHHELD_BY_CLUSTER,
  problemReport: WITHHELD_BY_CLUSTER,
  verdicts: WITHHELD_BY_CLUSTER,
  application: WITHHELD_BY_CLUSTER,
  packet: WITHHELD_BY_CLUSTER,
  failedRequest: WITHHELD_BY_CLUSTER,
  tryEntrance: WITHHELD_BY_CLUSTER,
  fault: WITHHELD_BY_CLUSTER,
  setFault: WITHHELD_BY_CLUSTER,
  follow: WITHHELD_BY_CLUSTER,
  followApplication: WITHHELD_BY_CLUSTER,

  // These would replace the cluster of an exam task, or offer one whose keys follow from its seed.
  rewind: ONLY_IN_DRILLS,
  restore: ONLY_IN_DRILLS,
  fork: ONLY_IN_DRILLS,
  goToBookmark: ONLY_IN_DRILLS,
  openSessionFile: ONLY_IN_DRILLS,
  replaceKeys: ONLY_IN_DRILLS,
  debugMove: ONLY_IN_DRILLS,
  runBack: ONLY_IN_DRILLS,
  undo: ONLY_IN_DRILLS,
  redo: ONLY_IN_DRILLS,
  serve: ONLY_IN_DRILLS,
  keep: ONLY_IN_DRILLS,

  // A mock exam has the terminal, the lists of objects, and what ends the cluster. It gives no other help.
  openTerminal: ALWAYS,
  closeTerminal: ALWAYS,
  typeInTerminal: ALWAYS,
  runIfIdle: ALWAYS,
  resizeTerminal: ALWAYS,
  answerTerminal: ALWAYS,
  api: ALWAYS,
  sendManifests: ALWAYS,
  watch: ALWAYS,
  unwatch: ALWAYS,
  confirmEvents: ALWAYS,
  followVerdicts: ALWAYS,
  reachServices: ALWAYS,
  callComputer: ALWAYS,
  actInExam: ALWAYS,
  startExam: ALWAYS,
  start: ALWAYS,
  startLesson: ALWAYS,
  unserve: ALWAYS,
  unkeep: ALWAYS,

  // These act for the learner, or tell what has happened without judging it.
  forecastTexts: HARMLESS,
  forecastRelease: HARMLESS,
  installRelease: HARMLESS,
  uninstallRelease: HARMLESS,
  releases: HARMLESS,
  addOnManifest: HARMLESS,
  lackingNeeds: HARMLESS,
  withStandIns: HARMLESS,
  offerStandIns: HARMLESS,
  projectFacts: HARMLESS,
  projectFromCompose: HARMLESS,
  projectPlan: HARMLESS,
  realClusterCommands: HARMLESS,
  projectVersions: HARMLESS,
  supplyProject: HARMLESS,
  openSession: HARMLESS,
  openLog: HARMLESS,
  sendToSession: HARMLESS,
  closeSession: HARMLESS,
  pause: HARMLESS,
  resume: HARMLESS,
  step: HARMLESS,
  speed: HARMLESS,
  skip: HARMLESS,
  runToIdle: HARMLESS,
  addBookmark: HARMLESS,
  changeBookmark: HARMLESS,
  cancelReplay: HARMLESS,
  reach: HARMLESS,
  objectHistory: HARMLESS,
  objectVersion: HARMLESS,
  deletedObjects: HARMLESS,
  undoObject: HARMLESS,
  saveSessionFile: HARMLESS,
  saveSessionTo: HARMLESS,
  makeLink: HARMLESS,
  openLink: HARMLESS,
  isolate: HARMLESS,
  usualRevisions: HARMLESS,
  openInstant: HARMLESS,
  importObjects: HARMLESS,
  setBreakpoints: HARMLESS,
  checkBreakpoint: HARMLESS,
  breakpointChoices: HARMLESS,
  callStack: HARMLESS,
  openService: HARMLESS,
  allowPort: HARMLESS,
  allowHost: HARMLESS,
  anonymousAccess: HARMLESS,
  kill: HARMLESS,
  restart: HARMLESS,
  changeControlPlane: HARMLESS,
  changeWorkers: HARMLESS,
  changeMachine: HARMLESS,
  setMachine: HARMLESS,
  setComponent: HARMLESS,
  setTraffic: HARMLESS,
  addLoad: HARMLESS,
  runningTraffic: HARMLESS,
  keepLooks: HARMLESS,
  memo: HARMLESS,
  episodes: HARMLESS,
  continueWhatIf: HARMLESS,
  cancelWhatIf: HARMLESS,
  endAction: HARMLESS,
  offerKindCluster: HARMLESS,
  entrances: HARMLESS,
  entranceState: HARMLESS,
  createKindCluster: HARMLESS,
  episode: HARMLESS,
  smallCluster: HARMLESS,
  requests: HARMLESS,
  flows: HARMLESS,
  objectsAround: HARMLESS,
  etcdKeys: HARMLESS,
  activity: HARMLESS,
  etcdValue: HARMLESS,
  lessonWork: HARMLESS,
  lessonDisk: HARMLESS,
  openWork: HARMLESS,
  reviewWork: HARMLESS,
  repairWork: HARMLESS,
  gradeHandIn: HARMLESS,
  exampleWork: HARMLESS,
  timeline: HARMLESS,
  kindNotes: HARMLESS,
  readLesson: HARMLESS,
  readPath: HARMLESS,
  prepareLesson: HARMLESS,
  checkMilestone: HARMLESS,
  prepareCheck: HARMLESS,
  referenceFigures: HARMLESS,
  takeCheck: HARMLESS,
  endLesson: HARMLESS,
  endDrill: HARMLESS,
  answerQuestion: HARMLESS,
  skipTask: HARMLESS,
  undoInLesson: HARMLESS,
  whatIf: HARMLESS,
  checkLesson: HARMLESS,
  draftLesson: HARMLESS,
  completeLesson: HARMLESS,
};

const REFUSALS: Readonly<Record<Exclude<Situation, 'free'>, string>> = {
  drill: 'this is not available in drills, because it would show the causes',
  'exam task': 'this is not available in an exam task',
  'mock exam': 'this is not available during a mock exam',
};

/** Throws an error if the method is refused. Otherwise returns its result, or a promise of it, without the secrets. */
export function guardedAnswer(lab: Lab, method: LabMethod, run: () => unknown): unknown {
  const { upTo, withhold } = RULES[method] as Rule<unknown>;
  const situation = situationOf(lab);
  if (situation !== 'free' && SITUATIONS.indexOf(situation) > SITUATIONS.indexOf(upTo))
    throw new Error(REFUSALS[situation]);
  if (withhold === undefined) return run();
  return Promise.resolve(run()).then((result) => (lab.isPreparing || hidesCauses(lab) ? withhold(result) : result));
}

function hidesCauses(lab: Lab): boolean {
  return lab.clusterIfAny?.faults.hidesCauses === true;
}

/** A lesson that is starting may turn out to be no drill, so nothing is refused yet. */
function situationOf(lab: Lab): Situation {
  const { sitting } = lab.feature(ExamFeed);
  if (sitting !== undefined) return sitting.exam === undefined ? 'exam task' : 'mock exam';
  return hidesCauses(lab) && !lab.isPreparing ? 'drill' : 'free';
}

function withheld<Result>(withhold: (result: Result) => Result): Rule<Result> {
  return { ...HARMLESS, withhold };
}
