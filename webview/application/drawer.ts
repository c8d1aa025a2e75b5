// Turns the state of the view into the parts of the Application picture. It repeats no step whose inputs are the same.
import type { Diagram, Problem, Traffic } from '../../lab-cluster/pictures/diagram-types.ts';
import { boundsOf } from '../../lab-cluster/pictures/layout/boxes.ts';
import type { Box, Measure } from '../../lab-cluster/pictures/layout-types.ts';
import { paint } from '../../lab-cluster/pictures/paint/paint.ts';
import type { Part, Scene } from '../../lab-cluster/pictures/paint/scene.ts';
import { cardOf, shownApplication } from '../store/application.ts';
import { currentProblem, type Trouble, troublesOf } from '../store/current-problem.ts';
import { draftSubjectOf, drawnDiagram } from '../store/draft.ts';
import { foldedNamespaces } from '../store/drawing-choices.ts';
import { keepEqual, memo } from '../store/memo.ts';
import { shownPart } from '../store/secrecy.ts';
import { shownReport } from '../store/shown-result.ts';
import { currentStep, selectedName } from '../store/subject.ts';
import type { ViewState } from '../store/view-state.ts';
import { type Arrangement, Arranger } from './arranger.ts';
import type { Drawing } from './drawing.ts';
import { hiddenOf } from './hidden.ts';
import { litFieldsOf } from './lit-line.ts';
import { Overview } from './overview.ts';
import { partsOf } from '../subjects/draft.ts';

const margin = 12;
const drawers = new WeakMap<object, Drawer>();

/** It outlasts the element, so that the cards keep their places while the other tab is shown. */
export function drawerOf(owner: object): Drawer {
  const drawer = drawers.get(owner) ?? new Drawer();
  drawers.set(owner, drawer);
  return drawer;
}

class Drawer {
  readonly #arranger = new Arranger();
  /** Another value asks for a fresh layout. */
  #source = '';
  readonly #keepTroubles = keepEqual<readonly Trouble[]>();
  readonly #hidden = memo(hiddenOf);
  readonly #lit = memo(litFieldsOf);
  readonly #painted = memo(painted);
  readonly #overview = new Overview();

  forget(): void {
    this.#arranger.forget();
  }

  /** Undefined until the diagram has arrived. */
  draw(state: ViewState, size: Pick<Box, 'width' | 'height'>, measure: Measure): Drawing | undefined {
    const { drawing: choices, subject } = state;
    const application = shownApplication(state);
    const diagram = drawnDiagram(state);
    if (diagram === undefined) return undefined;
    const report = shownReport(state);
    if (report !== undefined)
      return this.#overview.draw(diagram, { ...size, measure }, report === 'known' ? state.known : undefined);
    const source = JSON.stringify([choices.toggled, state.endedClusters]);
    if (source !== this.#source) this.forget();
    this.#source = source;
    const focus = diagram.cards.some(({ key }) => key === choices.focus) ? choices.focus : undefined;
    const wish = { ...size, level: choices.level, folded: foldedNamespaces(diagram, choices.toggled), focus, measure };
    const arrangement = this.#arranger.arrange(diagram, wish, { isPast: application?.isPast === true });
    const troubles = this.#keepTroubles(troublesOf(state, diagram));
    const draft = draftSubjectOf(state);
    const current = draft ? troubleOf(partsOf(draft, state).problem) : troubles[currentProblem(state, troubles)];
    const selected = draft?.selected ?? (selectedName(state) || objectOfStep(state, diagram));
    // An outline would hide the dashes of a draft.
    const outlined = selected || (subject.kind === 'cluster-now' && !draft ? state.underCursor : '');
    const lit = this.#lit(shownPart(state, 'explanations', subject.kind === 'line' ? subject.line : undefined));
    const marks = [outlined, current?.note, choices.filter.trim(), lit] as const;
    const picture = this.#painted(arrangement, application?.traffic, choices.zoom, ...marks);
    const boxes = subjectBoxes(picture, { selected: lit?.[0]?.object ?? selected, current });
    return {
      ...picture,
      isEmpty: arrangement.layout.cards.every(({ key }) => key === 'outside'),
      hidden: this.#hidden(diagram, arrangement.layout, choices, troubles),
      troubles,
      subject: {
        key: JSON.stringify([arrangement.version, choices.zoom, selected, lit?.[0]?.object, current, boxes.length]),
        boxes,
      },
    };
  }
}

function troubleOf(problem: Problem | undefined): Trouble | undefined {
  return problem && { note: problem.key, card: problem.card, object: problem.object, namespace: problem.namespace };
}

/** A step of a replay outlines the first object in the picture that it touched. */
function objectOfStep(state: ViewState, diagram: Diagram): string {
  return currentStep(state)?.objects.find((object) => cardOf(diagram, object) !== undefined) ?? '';
}

type Marks = readonly [selected: string, currentProblem: string | undefined, filter: string, lit: Scene['lit']];

function painted(arrangement: Arrangement, traffic: Traffic | undefined, zoom: number, ...marks: Marks) {
  const { diagram, wish, layout } = arrangement;
  const [selected, currentProblem, filter, lit] = marks;
  const scale = layout.scale * zoom;
  const room = { x: 0, y: 0, width: wish.width / scale, height: wish.height / scale };
  const scene: Scene = { diagram, layout, measure: wish.measure, traffic, selected, currentProblem, filter, lit, room };
  const parts = paint(scene);
  const used = boundsOf(parts.filter(({ role }) => role !== 'decoration').map(({ box }) => box));
  // Empty paper and a shadow at the edge must not make a picture scroll that fits.
  const extent = (visible: number, end: number) =>
    end < visible + margin ? Math.min(visible, end + margin / 2) : end + margin;
  const view = { width: extent(room.width, used.x + used.width), height: extent(room.height, used.y + used.height) };
  return { scene, parts, view, scale };
}

interface Subject {
  readonly selected: string;
  readonly current: Trouble | undefined;
}

function subjectBoxes(
  { parts, scene }: Pick<Drawing, 'parts' | 'scene'>,
  { selected, current }: Subject,
): readonly Box[] {
  const around = (found: readonly Part[]) => (found.length === 0 ? [] : [boundsOf(found.map(({ box }) => box))]);
  const holding = (keys: readonly (string | undefined)[]) =>
    around(
      parts.filter(
        (part) =>
          part.role === 'card' &&
          [part.object ?? '', ...part.targets.map(({ key }) => key)].some((key) => keys.includes(key)),
      ),
    );
  if (selected !== '') return holding([cardOf(scene.diagram, selected)?.key]);
  if (current === undefined) return [];
  if (current.note === undefined) return holding([current.card]);
  const marks = parts.filter((part) => part.problem === current.note);
  return [...holding([current.card]), ...around(marks), ...around(marks.filter(({ role }) => role === 'cross'))];
}
