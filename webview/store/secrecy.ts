// Decides what the view may show while the learner must find a cause or predict an answer. The store gives out its
// state only through `shownState`, so a screen can draw whatever it gets. A level or an offer that is missing from the
// tables doesn't compile.
import type { ObjectAction } from '../../lab-cluster/base/text/object-actions.ts';
import { diagramWithoutCauses } from '../../lab-cluster/explain/symptoms/diagram.ts';
import type { Level, LevelKind } from './levels.ts';
import { memo } from './memo.ts';
import type { Operation } from './operation.ts';
import type { Picture } from './picture.ts';
import type { Application, ViewData } from './view-data.ts';

type HasLesson = Pick<ViewData, 'lesson'>;

/** Whether something may appear during a drill, an exam task or an open question. */
type Rule = 'shown' | 'hidden';

const LEVELS: Readonly<Record<LevelKind, Rule>> = {
  result: 'hidden',
  known: 'hidden',
  preview: 'hidden',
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
  applyPreview: 'hidden',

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

export function hidesExplanations({ lesson }: HasLesson): boolean {
  return lesson?.hidesCauses === true || lesson?.hidesAnswer === true;
}

/** What the card says in place of an explanation. Undefined while nothing is hidden. */
export function secrecySentence({ lesson }: HasLesson): string | undefined {
  if (lesson?.hidesAnswer === true) return 'Predict first. The explanations return after your answer.';
  return lesson?.hidesCauses === true ? 'During a drill, the causes are hidden until you finish.' : undefined;
}

/** The lab knows nothing of an open question, so its answers still have their problems and their due events. */
export function shownState<View extends ViewData>(view: View): View {
  if (!hidesExplanations(view)) return view;
  return {
    ...view,
    picture: shownPicture(view.picture),
    application: view.application && shownApplication(view.application),
    film: view.levels.some(({ kind }) => kind === 'film') ? view.film : undefined,
    lastTrial: undefined,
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
  return rule === 'shown' || !hidesExplanations(view);
}

// The elements compare their inputs by identity, and paint again if one has changed.
const none = [] as const;
const shownDiagram = memo(diagramWithoutCauses);
const shownPicture = memo((picture: Picture): Picture => ({ ...picture, problems: none, due: none }));
const shownApplication = memo(
  (whole: Application): Application => ({ ...whole, diagram: shownDiagram(whole.diagram) }),
);
