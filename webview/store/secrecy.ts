// Takes out of the view's data what must stay hidden while the learner finds a cause or predicts an answer. The store
// gives out its state only through `shownState`, and what a screen derives from it passes through the other functions
// here. A level or an offer that is missing from the tables doesn't compile.
import type { ObjectAction } from '../../lab-cluster/base/text/object-actions.ts';
import {
  type ArchitectureFilter,
  architectureWithoutCauses,
  architectureWithoutFuture,
  componentWithoutState,
  flowWithoutWords,
} from '../../lab-cluster/explain/symptoms/architecture.ts';
import { diagramWithoutCauses } from '../../lab-cluster/explain/symptoms/diagram.ts';
import type { ComponentRow } from '../../lab-cluster/index.ts';
import type { Flow } from '../../lab-cluster/pictures/flow-types.ts';
import { type Hidden, isShown, type SecretPart } from '../secrecy-table.ts';
import type { Level, LevelKind } from './levels.ts';
import { memo } from './memo.ts';
import type { Operation } from './operation.ts';
import type { Picture } from './picture.ts';
import type { TextContent } from './text-types.ts';
import type { Application, ViewData } from './view-data.ts';

type HasLesson = Pick<ViewData, 'lesson'>;

/** Whether something may appear during a drill, an exam task or an open question. */
type Rule = 'shown' | 'hidden';

const LEVELS: Readonly<Record<LevelKind, Rule>> = {
  result: 'hidden',
  known: 'hidden',
  box: 'hidden',
  whatIf: 'hidden',
  trial: 'hidden',
  // The film of a check must stay open while its milestone starts again, and everything is hidden during a start.
  film: 'shown',
  fromFilm: 'shown',
  requests: 'shown',
  legend: 'shown',
};

const OFFERS: Readonly<Record<Operation['do'], Rule>> = {
  // These lead to a cause, or name its repair.
  showFailedRequest: 'hidden',
  showTrace: 'hidden',
  showStep: 'hidden',
  showComponent: 'hidden',
  showLine: 'hidden',
  playRequest: 'hidden',
  replay: 'hidden',
  showResult: 'hidden',
  openBox: 'hidden',
  cardAction: 'hidden',
  whatIf: 'hidden',
  tryEdit: 'hidden',
  restartProcess: 'hidden',
  openManifest: 'hidden',
  showField: 'hidden',
  remedy: 'hidden',
  addPart: 'hidden',
  repairFault: 'hidden',
  showFaultReport: 'hidden',
  draft: 'hidden',

  sendRequest: 'shown',
  toggleOpening: 'shown',
  visitArchitecture: 'shown',
  showAllParts: 'shown',
  film: 'shown',
  stopProcess: 'shown',
  runCommand: 'shown',
  applyFault: 'shown',
  applyAgain: 'shown',
  openRejected: 'shown',
  takeFirstStep: 'shown',
  startCluster: 'shown',
};

const SENTENCES: Readonly<Record<Hidden, string | undefined>> = {
  nothing: undefined,
  answer: 'Predict first. The explanations return after your answer.',
  causes: 'During a drill, the causes are hidden until you finish.',
};

function hiddenIn({ lesson }: HasLesson): Hidden {
  if (lesson?.hidesAnswer === true) return 'answer';
  return lesson?.hidesCauses === true ? 'causes' : 'nothing';
}

function shows(view: HasLesson, part: SecretPart): boolean {
  return isShown(part, hiddenIn(view));
}

/** Returns the value, or undefined while that part of the view is hidden. */
export function shownPart<Value>(view: HasLesson, part: SecretPart, value: Value): Value | undefined {
  return shows(view, part) ? value : undefined;
}

/** What the card says in place of an explanation. Undefined while nothing is hidden. */
export function puzzleSentence(view: HasLesson): string | undefined {
  return SENTENCES[hiddenIn(view)];
}

/** Whether these changes bring another task that begins with a question. */
export function beginsQuestion(before: HasLesson, { lesson }: Partial<HasLesson>): boolean {
  return hiddenIn({ lesson }) === 'answer' && lesson?.title !== before.lesson?.title;
}

/** The lab knows nothing of an open question, so its answers still have their problems and their due events. */
export function shownState<View extends ViewData>(view: View): View {
  if (shows(view, 'verdicts')) return view;
  return {
    ...view,
    picture: shownPicture(view.picture),
    application: view.application && shownApplication(view.application),
    film: view.levels.some(({ kind }) => kind === 'film') ? view.film : undefined,
    lastTrial: undefined,
    draft: shownPart(view, 'draft', view.draft),
  };
}

/** In a drill every component seems to run, because the one that is down may be the cause. */
export function shownComponents(view: ViewData): readonly ComponentRow[] {
  const { components } = view.picture;
  return shows(view, 'componentStates') ? components : components.map(componentWithoutState);
}

interface ArchitectureInput {
  readonly flow: Flow | undefined;
  /** A live diagram animates the messages between the components, so a silent one would stand out. */
  readonly isLive: boolean;
  readonly filter?: ArchitectureFilter;
}

export function shownArchitecture(view: HasLesson, whole: ArchitectureInput): ArchitectureInput {
  if (!shows(view, 'componentStates'))
    return { flow: whole.flow && wordlessFlow(whole.flow), isLive: false, filter: architectureWithoutCauses };
  return shows(view, 'schedulerQueue') ? whole : { ...whole, filter: architectureWithoutFuture };
}

export function shownText(view: HasLesson, whole: TextContent): TextContent {
  return {
    ...whole,
    ...(!shows(view, 'steps') && { flow: undefined, subject: undefined }),
    ...(!shows(view, 'schedulerQueue') && { progress: undefined }),
    ...(!shows(view, 'componentStates') && {
      progress: whole.progress && { ...whole.progress, summary: 'Faults are hidden in this task.' },
      stopped: [],
      store: undefined,
      controlPlane: whole.controlPlane.map(({ name, title }) => ({ name, title })),
    }),
  };
}

/** An unchanged stack keeps its identity. */
export function allowedLevels(view: ViewData): readonly Level[] {
  const allowed = view.levels.filter(({ kind }) => allows(view, LEVELS[kind]));
  return allowed.length === view.levels.length ? view.levels : allowed;
}

export function allowedOffers<Offer extends Operation>(view: HasLesson, offers: readonly Offer[]): readonly Offer[] {
  return offers.filter((offer) => allows(view, OFFERS[offer.do]));
}

export function allowedActions(view: HasLesson, actions: readonly ObjectAction[]): readonly ObjectAction[] {
  return actions.filter(({ needs }) => allows(view, needs === 'causes' ? 'hidden' : 'shown'));
}

function allows(view: HasLesson, rule: Rule): boolean {
  return rule === 'shown' || shows(view, 'explanations');
}

// The elements compare their inputs by identity, and paint again if one has changed.
const none = [] as const;
const wordlessFlow = memo(flowWithoutWords);
const shownDiagram = memo(diagramWithoutCauses);
const shownPicture = memo((picture: Picture): Picture => ({ ...picture, problems: none, due: none }));
const shownApplication = memo(
  (whole: Application): Application => ({ ...whole, diagram: shownDiagram(whole.diagram) }),
);
