// The Application picture with its tools and its foot. It arranges and paints the diagram, and turns clicks and keys
// into actions.
import { html, nothing } from 'lit';
import { customElement, property, query } from 'lit/decorators.js';
import { describeDiagram } from '../../lab-cluster/pictures/describe.ts';
import type { Box, Point } from '../../lab-cluster/pictures/layout-types.ts';
import { FOOT_HEIGHT } from '../../lab-cluster/pictures/legend/assumed-foot.ts';
import { lineAtPoint, partAtPoint } from '../../lab-cluster/pictures/paint/lit-fields.ts';
import type { Part, Scene } from '../../lab-cluster/pictures/paint/scene.ts';
import { reducedMotion, ViewElement } from '../elements/view-element.ts';
import type { PickedObject } from '../extension-api.ts';
import type { Conductor } from '../store/conductor.ts';
import { withToggled, zoomed } from '../store/drawing-choices.ts';
import { plannedProblems } from '../store/draft-diagram.ts';
import { nameOf } from '../store/format.ts';
import { keepEqual, memo } from '../store/memo.ts';
import { shownReport } from '../store/shown-result.ts';
import { isPast } from '../store/view-data.ts';
import type { ViewState } from '../store/view-state.ts';
import { drawingMeasure } from '../theme/measure.ts';
import { addStyles } from '../theme/styles.ts';
import { assumedCards, assumedFoot } from './assumed-foot.ts';
import { drawerOf } from './drawer.ts';
import type { Drawing } from './drawing.ts';
import { scrollToBox, sightOf, startDrag } from './panning.ts';
import { neighbourOf, nextInside } from './part-keys.ts';
import { PartLayer } from './part-layer.ts';
import { emptyPicture, textView } from './picture-texts.ts';
import { type PictureTools, toolsHeight } from './picture-tools.ts';
import styles from './application-element.css' with { type: 'text' };

/** From this height on, the room for the foot stays free, so that no card moves when the foot appears. */
const footRoomFrom = 360;
/** Moving beads make the browser paint the picture in each frame, which takes too long with more cards. */
const maxMovingCards = 100;
/** One turn of a wheel sends many events. */
const wheelPauseMs = 200;

const keyHelp = 'Arrow keys move between the cards. Enter selects, M opens the menu, and T shows the picture as text.';

@customElement('kl-application')
export class ApplicationElement extends ViewElement {
  @property({ attribute: false }) conductor!: Conductor;
  @property({ attribute: false }) state!: ViewState;
  /** The size that the cards are arranged for, with tools and foot. */
  @property({ type: Number }) width = 0;
  @property({ type: Number }) height = 0;
  @property({ type: Number }) themeVersion = 0;
  @query('.paper') private readonly paper!: HTMLElement | null;
  @query('kl-picture-tools') private readonly tools!: PictureTools | null;

  readonly #layer = new PartLayer();
  readonly #described = memo((diagram: Scene['diagram'], traffic: Scene['traffic']) =>
    describeDiagram(diagram, traffic ?? {}),
  );
  readonly #keepSight = keepEqual<Box>();
  /** Reading it from the element would make the browser lay out the page. */
  #scroll = { x: 0, y: 0 };
  #root: Element | undefined;
  #drawing: Drawing | undefined;
  /** What was last scrolled into view. The user may then pan away from it. */
  #revealed = '';
  #wheelMs = Number.NEGATIVE_INFINITY;

  /** Arranges the cards anew, at the most detailed level that has room. */
  readonly fit = (): void => {
    drawerOf(this.conductor).forget();
    this.conductor.setDrawing({ level: 'fit', zoom: 1 });
    this.requestUpdate();
  };

  protected override render() {
    const { state, conductor, width } = this;
    // A report says itself what is assumed, and its picture is only an overview.
    const isOverview = shownReport(state) !== undefined;
    const assumed = isOverview ? [] : assumedCards(state);
    const hasFootRoom = assumed.length > 0 || this.height >= footRoomFrom;
    const height = isOverview ? this.height : this.height - toolsHeight - (hasFootRoom ? FOOT_HEIGHT : 0);
    const drawing = drawerOf(conductor).draw(state, { width, height }, drawingMeasure());
    this.#drawing = drawing;
    if (drawing === undefined) return html`<div class="paper kl-dotted"></div>`;
    const { scene, hidden, view, scale, isEmpty } = drawing;
    if (state.textView) return textView(this.#described(scene.diagram, scene.traffic));
    const isFolded = state.drawing.toggled.some((name) =>
      hidden.namespaces.some((row) => row.name === name && row.isFolded),
    );
    // The diagram of another instant is on its way.
    const isStale = (state.application?.isPast ?? false) !== (state.cursor.at === 'past');
    const picture = html`<svg class="kl-picture" role="application" aria-label="Application picture" aria-description=${keyHelp} width=${Math.floor(view.width * scale)}
      height=${Math.floor(view.height * scale)} viewBox="0 0 ${view.width} ${view.height}" preserveAspectRatio="xMinYMin slice"></svg>`;
    const tools = html`<kl-picture-tools .conductor=${conductor} .choices=${state.drawing} .hiddenParts=${hidden} .level=${scene.layout.level}
        .width=${width} .fit=${this.fit} .leave=${this.#focus} @keydown=${this.#toolKey}></kl-picture-tools>`;
    return html`${isOverview ? nothing : tools}
      <div class="paper ${this.#paperClasses(drawing)}" aria-busy=${isStale}
        @click=${this.#click} @keydown=${this.#key} @focusin=${this.#focused} @pointerdown=${startDrag} @wheel=${this.#wheel} @scroll=${this.#scrolled}>
        ${isEmpty ? emptyPicture(state, { isFolded }, conductor) : picture}
      </div>
      ${assumedFoot(assumed, scene.layout, width)}`;
  }

  #paperClasses({ scene }: Drawing): string {
    const { state } = this;
    const isTimeStopped = state.lab?.paused === true || isPast(state);
    const isCrowded = scene.layout.cards.length > maxMovingCards;
    const isStill = isTimeStopped || isCrowded || reducedMotion();
    return isStill ? 'kl-dotted kl-still' : 'kl-dotted';
  }

  protected override updated(): void {
    const drawing = this.#drawing;
    const root = this.paper?.querySelector('svg.kl-picture');
    if (drawing === undefined || !root) return;
    if (root !== this.#root) this.#scroll = { x: 0, y: 0 };
    this.#root = root;
    this.#drawParts();
    const { boxes } = drawing.subject;
    // The explanation may cover the subject.
    const key = `${drawing.subject.key} ${this.state.isExplained}`;
    for (const box of key === this.#revealed ? [] : boxes) this.#reveal(box);
    this.#revealed = key;
  }

  #drawParts(): void {
    if (this.#drawing === undefined || this.#root === undefined) return;
    const { parts, scene, scale } = this.#drawing;
    this.#layer.draw(this.#root, parts, scene.selected ?? '', this.#keepSight(sightOf(this.#scroll, this, scale)));
  }

  readonly #scrolled = (): void => {
    this.#scroll = { x: this.paper?.scrollLeft ?? 0, y: this.paper?.scrollTop ?? 0 };
    this.#drawParts();
  };

  #reveal({ x, y, width, height }: Box): void {
    if (this.paper === null || this.#drawing === undefined) return;
    const { scale } = this.#drawing;
    scrollToBox(this.paper, { x: x * scale, y: y * scale, width: width * scale, height: height * scale });
  }

  readonly #focus = (): void => this.#layer.focus();

  readonly #focused = ({ target }: FocusEvent): void => {
    const part = this.#layer.partAt(target);
    if (part !== undefined) this.#layer.setStop(part.key);
  };

  /** The view itself selects what has `data-object`. */
  readonly #click = (event: MouseEvent): void => {
    const data = (event.target as Element).closest<SVGElement>('[data-object],[data-problem],[data-fold]')?.dataset;
    const isOwn = data === undefined || (data['problem'] ?? data['fold']) !== undefined;
    if (!isOwn) return this.#pickField(event, data['object']);
    const part = this.#layer.partAt(event.target);
    const problem = data?.['problem'] ?? part?.problem;
    if (data?.['fold'] !== undefined) this.#fold(data['fold']);
    else if (problem !== undefined) this.#show(problem);
    else return this.#pickLine(event);
    event.stopPropagation();
  };

  /** A click on a label, an image or a port marks that line of the manifest. */
  #pickField(event: MouseEvent, object: string | undefined): void {
    const card = this.#layer.partAt(event.target);
    const point = this.#pointOf(event);
    const part = card && point && partAtPoint(card, point);
    if (object !== undefined && part !== undefined) this.#pick(event, { object, part });
  }

  /** A click on a line marks the lines of the manifest that make this link. */
  #pickLine(event: MouseEvent): void {
    const [drawing, point] = [this.#drawing, this.#pointOf(event)];
    // After a drag, the paper itself gets the click.
    if (drawing === undefined || point === undefined || event.target === this.paper) return;
    const { diagram } = drawing.scene;
    const line = lineAtPoint(drawing.parts, diagram, point);
    const to = diagram.cards.find(({ key }) => key === line?.to);
    if (line === undefined || to === undefined) return;
    // Outside and an ingress controller don't name what they lead to. That object asks for the line itself.
    const isAskedFor = line.role === 'enters' || (line.role === 'routes' && to.role === 'route');
    this.#pick(
      event,
      isAskedFor ? { object: line.to, part: 'facts' } : { object: line.from, linkTo: { kind: to.kind, name: to.name } },
    );
  }

  #pick(event: MouseEvent, { object, ...detail }: PickedObject): void {
    event.stopPropagation();
    this.conductor.replays.endIntroduction();
    this.conductor.pickObject(object, detail);
  }

  #pointOf({ clientX, clientY }: MouseEvent): Point | undefined {
    const toLayout = (this.#root as SVGSVGElement | undefined)?.getScreenCTM?.()?.inverse();
    return toLayout && new DOMPoint(clientX, clientY).matrixTransform(toLayout);
  }

  #show(note: string): void {
    const planned = plannedProblems(this.state).findIndex(({ key }) => key === note);
    if (planned >= 0) return this.conductor.showDraft(planned);
    const index = this.#drawing?.troubles.findIndex((trouble) => trouble.note === note) ?? -1;
    // The answer lists only the problems of the live cluster.
    if (index >= 0 && !isPast(this.state) && shownReport(this.state) === undefined)
      return this.conductor.showLiveProblem(index);
    const problem = this.#drawing?.scene.diagram.problems.find(({ key }) => key === note);
    if (problem !== undefined) this.conductor.selectObject(problem.object);
  }

  #open(note: string): void {
    const problem = this.#drawing?.scene.diagram.problems.find(({ key }) => key === note);
    if (problem !== undefined) this.conductor.openNote(problem);
  }

  #fold(namespace: string): void {
    this.conductor.setDrawing(withToggled(this.state.drawing, namespace));
  }

  #zoom(direction: 1 | -1): void {
    if (this.#drawing !== undefined)
      this.conductor.setDrawing(zoomed(this.#drawing.scene.layout.level, this.state.drawing.zoom, direction));
  }

  readonly #wheel = (event: WheelEvent): void => {
    if (!event.ctrlKey && !event.metaKey) return;
    event.preventDefault();
    if (event.timeStamp - this.#wheelMs < wheelPauseMs) return;
    this.#wheelMs = event.timeStamp;
    this.#zoom(event.deltaY < 0 ? 1 : -1);
  };

  readonly #toolKey = (event: KeyboardEvent): void => {
    if ((event.target as Element).tagName !== 'INPUT') this.#key(event);
  };

  readonly #key = (event: KeyboardEvent): void => {
    const part = this.#layer.partAt(event.target);
    const act =
      event.ctrlKey || event.metaKey ? this.#copy(event, part) : event.altKey ? undefined : this.#actionOf(event, part);
    if (act === undefined) return;
    event.preventDefault();
    act();
  };

  /** A card may show only the beginning of its name. */
  #copy({ key }: KeyboardEvent, part: Part | undefined): (() => void) | undefined {
    const object = part?.targets.find((target) => target.key === this.#drawing?.scene.selected)?.key ?? part?.object;
    return key === 'c' && object !== undefined ? () => this.conductor.copy(nameOf(object)) : undefined;
  }

  #actionOf({ key, shiftKey }: KeyboardEvent, part: Part | undefined): (() => void) | undefined {
    if (key === '+' || key === '=') return () => this.#zoom(1);
    if (key === '-') return () => this.#zoom(-1);
    if (key === '0') return this.fit;
    if (key === '/') return () => void this.tools?.openFilter();
    if (part === undefined) return undefined;
    if (key === 'Enter' || key === ' ') return () => this.#press(part);
    if (shiftKey || !key.startsWith('Arrow')) return undefined;
    return () => {
      const next = neighbourOf(this.#layer.stops, part, key);
      if (next === undefined) return;
      this.#layer.focus(next.key);
      this.#reveal(next.box);
    };
  }

  /** Pressing again goes through the pods and tags of a card, and opens the file of a problem. */
  #press(part: Part): void {
    const scene = this.#drawing?.scene;
    if (part.role === 'frame') return this.#fold(part.namespace ?? '');
    if (part.role !== 'card' && part.problem !== undefined) {
      return part.problem === scene?.currentProblem ? this.#open(part.problem) : this.#show(part.problem);
    }
    const next = nextInside(part, scene?.selected ?? '');
    if (next !== undefined) this.conductor.pickObject(next);
  }
}

addStyles(styles);
