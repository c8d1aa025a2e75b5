// The cluster view: the grid of transport bar, answer, picture, workloads and trace. Each part gets its data of the state.
import { html, noChange, nothing, type PropertyValues } from 'lit';
import { customElement, query, state } from 'lit/decorators.js';
import { applicationFrame } from '../application/frame.ts';
import { applicationGrid } from '../application/grid.ts';
import { previewBar } from '../application/preview-bars.ts';
import type { ClusterStage } from '../elements/cluster-stage.ts';
import { faultStrip, outlineFaults } from '../elements/fault-strip.ts';
import { buildPanel, buildSteps } from '../elements/build-panel.ts';
import { ghostStage } from '../elements/ghost-stage.ts';
import { hiddenCauses, lessonStrip } from '../elements/lesson-strip.ts';
import { replayChoice } from '../elements/replay-choice.ts';
import { copyFocusedName } from '../elements/short-name.ts';
import { startPanel } from '../elements/start-panel.ts';
import { ViewElement } from '../elements/view-element.ts';
import type { Font } from '../layout/font.ts';
import { answerShapeOf, isLowPanel, type Form, layoutPanel, type PanelLayout } from '../layout/panel.ts';
import { minControlHeight, usualNodesHeight } from '../layout/stage.ts';
import type { Conductor } from '../store/conductor.ts';
import { withFaults } from '../store/faults.ts';
import { memo } from '../store/memo.ts';
import { followedPod } from '../store/touched-places.ts';
import { messageMs } from '../store/player.ts';
import { shownSteps } from '../store/numbered-steps.ts';
import { numberTrace, type RequestStep } from '../store/request-steps.ts';
import { currentStep, hasFacts, pictureOf, selectedName } from '../store/subject.ts';
import { shownTab } from '../store/tabs.ts';
import { troubledTabs } from '../store/current-problem.ts';
import type { TraceModel } from '../store/trace-model.ts';
import { brokenLinks, brokenOthers, withBrokenLinks } from '../store/verdicts.ts';
import { bookmarksOf, isPast, shownClock } from '../store/view-data.ts';
import type { ViewState } from '../store/view-state.ts';
import type { ViewStore } from '../store/view-store.ts';
import { icon } from '../theme/icons.ts';
import { measuredFont } from '../theme/measure.ts';
import { addStyles } from '../theme/styles.ts';
import { iconButton } from '../theme/toolkit.ts';
import { handleKey } from './keys.ts';
import { fullColumn } from './left-rows.ts';
import { createStageModeler } from './stage-model.ts';
import { createSteadyAnswer } from './steady-answer.ts';

/** Height of the line above the sideways picture. */
const headHeight = 28;

@customElement('kl-cluster-view')
export class ClusterView extends ViewElement {
  conductor!: Conductor;
  store!: ViewStore;
  @state() private width = innerWidth;
  @state() private height = innerHeight;
  @state() private dragging = false;
  @state() private themeVersion = 0;
  @state() private hasElements = customElements.get('kl-stage') !== undefined;
  @query('.lesson-room') private readonly lessonRoom!: HTMLElement | null;
  @query('kl-stage') private readonly stage!: ClusterStage | null;

  readonly #model = createStageModeler();
  readonly #modelOnce = memo(
    (
      picture: ViewState['picture'],
      trace: TraceModel | undefined,
      steps: readonly RequestStep[],
      step: number,
      packet: boolean,
      form: Form,
      width: number,
      height: number,
      font: Font,
    ) => this.#model({ picture, trace, steps, step, packet, form, width, height, font }),
  );
  readonly #answerRoom = createSteadyAnswer();
  readonly #withFaults = memo(withFaults);
  #canExplain = false;
  /** The form that the user can choose instead of the one on screen. */
  #otherForm: Form | undefined;
  #shownStep = '';
  #shownSteps: { readonly root: number; readonly steps: number } = { root: 0, steps: 0 };
  #unsubscribe: (() => void) | undefined;
  #themeWatch: MutationObserver | undefined;

  override connectedCallback(): void {
    super.connectedCallback();
    this.#unsubscribe = this.store.subscribe(() => this.requestUpdate());
    addEventListener('resize', this.#resize);
    addEventListener('keydown', this.#key);
    this.listen('copy', copyFocusedName);
    this.#themeWatch = new MutationObserver(() => this.themeVersion++);
    this.#themeWatch.observe(document.body, {
      attributes: true,
      attributeFilter: ['class', 'data-vscode-theme-kind', 'data-vscode-theme-id'],
    });
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    this.#unsubscribe?.();
    this.#themeWatch?.disconnect();
    removeEventListener('resize', this.#resize);
    removeEventListener('keydown', this.#key);
  }

  readonly #resize = () => {
    this.width = innerWidth;
    this.height = innerHeight - (this.lessonRoom?.offsetHeight ?? 0);
  };

  readonly #lessonWatch = new ResizeObserver(this.#resize);

  protected override firstUpdated(): void {
    if (this.lessonRoom !== null) this.#lessonWatch.observe(this.lessonRoom);
    requestAnimationFrame(() => setTimeout(this.#loadElements));
  }

  readonly #loadElements = (): void => void import('./cluster-elements.ts').then(() => (this.hasElements = true));

  readonly #key = (event: KeyboardEvent) => {
    const { lab, textView, preview } = this.store.state;
    const context = { isRunning: lab?.phase === 'running', isPreview: preview !== undefined, textView, canExplain: this.#canExplain };
    handleKey(event, this.conductor, context);
  };

  /** Renders at most once per frame, also if messages arrive faster. */
  protected override async scheduleUpdate(): Promise<void> {
    if (this.hasUpdated && !document.hidden) {
      await new Promise((resolve) => requestAnimationFrame(resolve));
    }
    await super.scheduleUpdate();
  }

  protected override render() {
    const view = this.store.state;
    const running = view.lab?.phase === 'running' && view.hasPicture;
    const { preview, lesson } = view;
    if (!this.hasElements && (running || preview !== undefined)) {
      this.#loadElements();
      return noChange;
    }
    const hasCluster = running && buildSteps(view.picture) === undefined;
    const isApplication = preview !== undefined || (hasCluster && !view.requests.isOpen && shownTab(view) === 'application');
    const { grid, content } = isApplication ? this.#applicationTab(view) : this.#clusterTab(view, hasCluster);
    const faults = running && preview === undefined ? shownFaults(view) : noFaults;
    outlineFaults(view.picture, faults);
    // The first row also holds the strips of a lesson and of faults.
    const rows = lesson === undefined && faults.length === 0 ? grid.rows : grid.rows.replace(/^\S+/, 'max-content');
    const style = `width:${this.width}px;grid-template-columns:${grid.columns};grid-template-rows:${rows}`;
    const bar = preview === undefined ? this.#transport(view, running && isPast(view)) : previewBar(preview, view.textView, this.conductor);
    return html`<main class="panel" .style=${style} @click=${this.#click} @dblclick=${this.#open} @scrub=${this.#scrub}
      @pick-object=${this.#pickObject} @open-object=${this.#openObject}>
      <h1 class="screen-reader">Cluster</h1>
      <div class="full">${bar}<div class="lesson-room">${lessonStrip(lesson, this.conductor)}${faultStrip(faults, view.goal.at === 'live', this.conductor)}</div></div>
      ${content}
      ${this.hasElements ? this.#popups(view) : nothing}
      ${view.problem === '' ? nothing : errorMessage(view.problem, this.conductor.closeProblem)}
      <div class="screen-reader" aria-live="polite">${view.announcement}</div>
    </main>`;
  }

  #popups({ flows }: ViewState) {
    return html`<kl-flow .conductor=${this.conductor} .store=${this.store} .flows=${flows}></kl-flow>
      <kl-object-menu .conductor=${this.conductor} .store=${this.store}></kl-object-menu>`;
  }

  #clusterTab(view: ViewState, running: boolean) {
    const { step, walk } = pictureOf(view);
    const tiles = view.level === 'tiles' && step === 0 && walk === undefined;
    const panel = this.#layout(view, running);
    this.#otherForm = !panel.canTurn ? undefined : panel.form === 'upright' ? 'sideways' : 'upright';
    // Elsewhere the explanation is always on screen.
    this.#canExplain = !panel.side && panel.belowHeight === 0;
    const content = !running
      ? this.#starting(view, panel)
      : view.requests.isOpen
        ? this.#requests(view)
        : this.#running(view, panel, tiles);
    return { grid: panel, content };
  }

  #applicationTab(view: ViewState) {
    const { width, height, conductor, themeVersion } = this;
    const isTraceOpen = view.isTraceOpen && view.preview === undefined;
    const isExplained = view.isExplained && view.lesson?.hidesCauses !== true;
    const grid = applicationGrid({ width, height, isExplained, isTraceOpen });
    this.#canExplain = grid.shape !== 'side';
    this.#otherForm = undefined;
    const { pictureWidth: stageWidth, traceHeight } = grid;
    const trace = traceHeight > 0 ? this.#trace(view, { stageWidth, traceHeight, lineHeight: 1 }, false) : nothing;
    return { grid, content: applicationFrame({ view, grid, conductor, themeVersion, trace }) };
  }

  readonly #scrub = (event: CustomEvent<boolean>) => (this.dragging = event.detail);
  readonly #pickObject = (event: CustomEvent<string>) => this.conductor.pickObject(event.detail);
  readonly #openObject = (event: CustomEvent<string>) => this.conductor.openYaml(event.detail);

  #layout(view: ViewState, running: boolean): PanelLayout {
    const { width, height } = this;
    const { nodes, etcd } = view.picture;
    const isTiles = view.level === 'tiles';
    return layoutPanel({
      width,
      height,
      // With tiles, the activity and the trace take turns in the same room.
      lanes: isTiles ? 9 : (view.trace?.lanes.length ?? 3),
      running,
      prefersUpright: view.prefersUpright,
      controlLeast: headHeight + minControlHeight(fullColumn.length, etcd.length),
      stageLeast: isTiles ? undefined : headHeight + usualNodesHeight(nodes.length),
      ...(running ? this.#answerRoom(view, width, height, measuredFont()) : { hasFacts: false }),
      isExplained: view.isExplained,
      isTraceOpen: view.isTraceOpen,
    });
  }

  #transport(view: ViewState, past: boolean) {
    if (!this.hasElements) return nothing;
    const { lab, picture, goal } = view;
    const revision = past ? picture.revision : Math.max(picture.revision, lab?.revision ?? 0);
    const agoUs = goal.at === 'past' ? Math.max(0, (lab?.timeUs ?? 0) - goal.timeUs) : 0;
    return html`<kl-transport .conductor=${this.conductor} .lab=${lab} .revision=${revision} .clock=${shownClock(view)} .past=${past}
      .agoUs=${agoUs} .playing=${view.playing} .textView=${view.textView} .canExplain=${this.#canExplain}
      .otherForm=${this.#otherForm} .tab=${shownTab(view)} .troubled=${troubledTabs(view)} .width=${this.width}></kl-transport>`;
  }

  #starting(view: ViewState, panel: PanelLayout) {
    const built = view.lab?.phase === 'running' && view.hasPicture ? buildSteps(view.picture) : undefined;
    const boot = built ?? view.lab?.boot ?? [];
    const outline = html`<div class="stage">${ghostStage(panel.form, panel.stageWidth, panel.stageHeight, boot)}</div>`;
    const explanation =
      built === undefined
        ? startPanel(view.lab, panel.side, { start: this.conductor.startCluster, sample: this.conductor.openSample })
        : buildPanel(built, { side: panel.side, hasHints: view.lesson === undefined });
    return html`${panel.stageHeight > 0 ? outline : nothing}
      ${explanation}`;
  }

  #requests({ requests, lab }: ViewState) {
    return html`<kl-requests .conductor=${this.conductor} .search=${requests.search} .news=${`${lab?.revision} ${lab?.newest}`}></kl-requests>`;
  }

  #running(view: ViewState, panel: PanelLayout, tiles: boolean) {
    const selected = selectedName(view);
    const workloads = this.#withFaults(view.picture, shownFaults(view)).loops;
    const links = brokenLinks(view);
    const loops = html`<kl-loops .loops=${[...brokenOthers(workloads, links), ...withBrokenLinks(workloads, links)]} .pods=${view.picture.pods} .tall=${panel.form === 'upright'} .width=${panel.stageWidth}
      .selected=${selected} .font=${measuredFont()}></kl-loops>`;
    const line = html`<kl-trace-line .state=${view} .conductor=${this.conductor} .width=${panel.stageWidth}></kl-trace-line>`;
    return html`${panel.answerHeight > 0 ? this.#explanation(view, panel, false) : nothing}
      ${panel.stageHeight > 0 ? this.#picture(view, panel, selected) : nothing}${panel.loopsHeight > 0 ? loops : nothing}
      ${panel.traceHeight > 0 ? this.#trace(view, panel, tiles) : nothing}${panel.lineHeight > 0 ? line : nothing}
      ${panel.side || panel.belowHeight > 0 ? this.#explanation(view, panel, true) : nothing}`;
  }

  /** `isRest`: the explanation at the side or below the trace. Otherwise the answer under the transport bar. */
  #explanation(view: ViewState, panel: PanelLayout, isRest: boolean) {
    const { side } = panel;
    if (view.lesson?.hidesCauses === true) {
      return hiddenCauses(side);
    }
    const shape = isRest && !side ? undefined : answerShapeOf(this.width, this.height);
    return html`<kl-inspector .conductor=${this.conductor} .state=${view} .shape=${shape} .lines=${panel.answerLines} .hasFixedHeight=${isLowPanel(this.height)}
      .width=${panel.inspectorWidth} .canExplain=${this.#canExplain} .showsFacts=${side ? hasFacts(view) : panel.showsFacts}
      .showsExplanation=${isRest || panel.showsRest} .style=${side ? 'grid-column:2;grid-row:2/-1' : ''}></kl-inspector>`;
  }

  #picture(view: ViewState, panel: PanelLayout, selected: string) {
    if (view.textView) {
      return html`<kl-text .state=${view} .conductor=${this.conductor}></kl-text>`;
    }
    const { trace, activity, lab } = view;
    const picture = this.#withFaults(view.picture, shownFaults(view));
    const { step, walk } = pictureOf(view);
    const model = this.#modelOnce(
      picture,
      trace,
      shownSteps(view),
      step,
      walk !== undefined,
      panel.form,
      panel.stageWidth,
      panel.form === 'upright' ? panel.stageHeight : panel.stageHeight - headHeight,
      measuredFont(),
    );
    const followed = this.#followed(trace, currentStep(view));
    return html`<kl-stage role="group" aria-label="Cluster" .model=${model} .picture=${picture} .walk=${walk} .activity=${activity}
      .selected=${selected} .followed=${followed} .chosen=${chosenWorkload(view, selected)} .themeVersion=${this.themeVersion}
      .idle=${lab?.idle ?? false} .moving=${!this.dragging}></kl-stage>`;
  }

  #trace(view: ViewState, panel: Pick<PanelLayout, 'stageWidth' | 'traceHeight' | 'lineHeight'>, tiles: boolean) {
    if (tiles) {
      return html`<kl-activity .activity=${view.activity} .width=${panel.stageWidth} .height=${panel.traceHeight}></kl-activity>`;
    }
    const { trace, timeline, goal, lab } = view;
    const steps = shownSteps(view);
    const cursorUs = goal.at === 'past' ? goal.timeUs : -1;
    const nowUs = trace?.open === true ? (lab?.timeUs ?? 0) : 0;
    const choice = panel.lineHeight > 0 ? nothing : replayChoice(view, this.conductor, panel.stageWidth);
    return html`<kl-trace .conductor=${this.conductor} .trace=${this.#numbered(trace, steps)} .steps=${steps} .timeline=${timeline}
      .bookmarks=${bookmarksOf(view)} .step=${pictureOf(view).step} .cursorUs=${cursorUs} .choice=${choice}
      .choiceWidth=${choice === nothing ? 0 : 210} .nowUs=${nowUs} .font=${measuredFont()} .width=${panel.stageWidth}
      .height=${panel.traceHeight}></kl-trace>`;
  }

  readonly #numbered = memo((trace: TraceModel | undefined, steps: readonly RequestStep[]) =>
    trace === undefined ? undefined : numberTrace(trace, steps),
  );

  /** The newest pod that the steps up to the current one are about. */
  readonly #followed = memo((trace: TraceModel | undefined, current: RequestStep | undefined): string => {
    for (let number = current?.steps.at(-1) ?? 0; number > 0; number--) {
      const pod = followedPod(trace?.steps[number - 1]);
      if (pod !== '') {
        return pod;
      }
    }
    return '';
  });

  protected override updated(_changed: PropertyValues): void {
    const view = this.store.state;
    const level = this.stage?.model?.level;
    if (level !== undefined && level !== view.level) {
      this.conductor.setLevel(level);
    }
    this.#playMessages(view);
  }

  /** Shows the messages of a step when it becomes current. In the live cluster, it shows those of new steps. */
  #playMessages(view: ViewState): void {
    const { trace, lab } = view;
    if (trace === undefined || lab === null || lab === undefined) {
      return;
    }
    const duration = messageMs(lab.speed);
    const current = currentStep(view);
    if (current !== undefined) {
      const key = `${trace.root} ${current.step}`;
      const step = trace.steps[current.step - 1];
      if (key !== this.#shownStep && step !== undefined && !this.dragging) {
        void this.stage?.updateComplete.then(() => this.stage?.play(step, duration));
      }
      this.#shownStep = key;
    } else if (!isPast(view) && lab.idle === false) {
      const before = this.#shownSteps.root === trace.root ? this.#shownSteps.steps : 0;
      for (const step of trace.steps.slice(before, before + 12)) {
        this.stage?.play(step, duration);
      }
    }
    this.#shownSteps = { root: trace.root, steps: trace.steps.length };
  }

  #click(event: MouseEvent): void {
    const target = (event.target as Element).closest<HTMLElement>('[data-object],[data-component]');
    const object = target?.dataset['object'];
    const component = target?.dataset['component'];
    if (object !== undefined) {
      this.conductor.pickObject(object);
    } else if (component !== undefined) {
      this.conductor.selectComponent(component);
    }
  }

  #open(event: MouseEvent): void {
    const object = (event.target as Element).closest<HTMLElement>('[data-object]')?.dataset['object'];
    if (object !== undefined) {
      this.conductor.openYaml(object);
    }
  }
}

const noFaults: NonNullable<ViewState['picture']['faults']> = [];

/** During a drill the learner must find the faults. */
function shownFaults({ lesson, picture }: ViewState): typeof noFaults {
  return lesson?.hidesCauses === true ? noFaults : (picture.faults ?? noFaults);
}

function errorMessage(text: string, close: () => void) {
  const button = iconButton({ label: 'Close this message', content: icon('close'), act: close });
  return html`<div class="error-message" role="alert">${icon('warning', 'bad')}<span>${text}</span>${button}</div>`;
}

/** The workload whose tiles stand out: the selected one, or that of the selected pod. */
function chosenWorkload(view: ViewState, selected: string): string {
  const [plural, namespace, name] = selected.split('/');
  if (plural !== 'pods') {
    return plural === 'nodes' || plural === undefined || name === undefined ? '' : selected;
  }
  for (const pod of view.picture.pods.values()) {
    if (pod.namespace === namespace && pod.name === name) {
      return pod.workload;
    }
  }
  return '';
}

addStyles(`
kl-cluster-view{display:block;height:100%}
.panel{height:100%;display:grid;position:relative;overflow:clip;margin:0}
.panel>*{min-width:0;min-height:0}
.full{grid-column:1/-1}
.stage{position:relative;overflow:clip;min-width:0}
.error-message{position:absolute;left:12px;right:12px;bottom:48px;z-index:6;margin:0 auto;max-width:560px;width:fit-content;display:flex;gap:8px;align-items:flex-start;padding:6px 4px 6px 10px;border-radius:4px;overflow-wrap:anywhere;background:var(--vscode-notifications-background,var(--bg));border:1px solid var(--outline)}
.error-message>.icon{margin-top:2px}
.error-message>span{padding:2px 0;min-width:0}
.error-message .toolkit-icon{width:24px;height:24px}
.error-message .toolkit-icon::part(control){padding:4px 0}
`);
