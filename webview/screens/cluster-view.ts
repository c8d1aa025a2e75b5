// The cluster view: chooses the screen that the state asks for, and puts it into the frame.
import { html, noChange, nothing } from 'lit';
import { customElement, query, state } from 'lit/decorators.js';
import { copyFocusedName } from '../elements/short-name.ts';
import { ViewElement } from '../elements/view-element.ts';
import type { FilmScreens } from '../film/film-screen.ts';
import { FocusKeeper } from '../frame/focus-keeper.ts';
import { frame } from '../frame/frame.ts';
import { layOutFrame } from '../frame/frame-layout.ts';
import { handleKey } from '../frame/keys.ts';
import type { Screen } from '../frame/screen.ts';
import type { Story } from '../frame/story.ts';
import type { BoxScreens } from '../inside/box-screen.ts';
import { loadBoxCode } from '../inside/load-box-code.ts';
import { partNamed } from '../inside/named-part.ts';
import type { RequestScreens } from '../inside/request/request-screen.ts';
import { withResult } from '../result/result-screen.ts';
import type { Conductor } from '../store/conductor.ts';
import { showsDraft } from '../store/draft.ts';
import { keepEqual } from '../store/memo.ts';
import { allowedOffers, puzzleSentence, shownPart } from '../store/secrecy.ts';
import { shownRequest } from '../store/shown-request.ts';
import { shownReport } from '../store/shown-result.ts';
import { messageText } from '../store/steps.ts';
import { shownFlow } from '../store/subject.ts';
import { tabBeforePicture } from '../store/tabs.ts';
import type { ViewStore } from '../store/view-store.ts';
import { startStory } from '../stories/start-story.ts';
import { icon } from '../theme/icons.ts';
import { addStyles } from '../theme/styles.ts';
import { iconButton } from '../theme/toolkit.ts';
import { startScreen, withPage } from './page-screens.ts';
import type { ScreenContext } from './screen-parts.ts';
import { architecture, puzzleScreen, tabScreen } from './tab-screen.ts';
import { withDraftParts } from './with-draft.ts';
import { withWaysToFilm } from './with-film.ts';
import styles from './cluster-view.css' with { type: 'text' };
import { shownFilm } from '../store/film-link.ts';
import { withLastTrial } from './with-last-trial.ts';
import { isOpen, levelOf } from '../store/levels.ts';

@customElement('kl-cluster-view')
export class ClusterView extends ViewElement {
  conductor!: Conductor;
  store!: ViewStore;
  @state() private width = innerWidth;
  @state() private height = innerHeight;
  @state() private themeVersion = 0;
  @state() private hasElements = customElements.get('kl-bar') !== undefined;
  @state() private screens:
    | { readonly box: BoxScreens; readonly request: RequestScreens; readonly film: FilmScreens }
    | undefined;
  @query('.lesson-room') private readonly lessonRoom!: HTMLElement | null;

  readonly #keepStory = keepEqual<Story>();
  readonly #focus = new FocusKeeper();
  #screen: Screen | undefined;
  /** What the last open box showed. The focus returns to its part of the picture. */
  #boxSubject: string | undefined;
  /** A click on a node rearranges its row, so the rest of a double click may land elsewhere. */
  #clickedNode: string | undefined;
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
    const { state } = this.store;
    // Several keys can arrive between two frames.
    const screen = this.isUpdatePending ? this.#layOut().screen : this.#screen;
    if (screen !== undefined) handleKey(event, screen, state, this.conductor);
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
    if (!this.hasElements && (view.hasPicture || showsDraft(view))) {
      this.#loadElements();
      return noChange;
    }
    const { width, height, conductor } = this;
    const { screen, layout } = this.#layOut();
    this.#screen = screen;
    this.#focus.remember();
    return html`<main class="panel" .style=${`width:${width}px;--header:${layout.headerHeight}px;grid-template:${layout.grid}`}
      @click=${this.#click} @dblclick=${this.#open} @kl-step=${this.#step} @kl-skip=${this.#skip} @kl-deselect=${this.#deselect}
      @kl-message=${this.#message} @kl-every-message=${this.#everyMessage}>
      <h1 class="screen-reader">Cluster</h1>
      ${frame(screen, { view, conductor, layout, width, room: `${width} ${height} ${this.themeVersion}` })}
      ${this.hasElements ? this.#popups() : nothing}
      ${floatingMessage(view, conductor.closeProblem)}
      <div class="screen-reader" aria-live="polite">${view.announcement}</div>
    </main>`;
  }

  /** The elements inside are drawn before the next task. */
  protected override updated(): void {
    const { subject } = levelOf(this.store.state, 'box')?.box ?? {};
    const left = subject === undefined ? this.#boxSubject : undefined;
    this.#boxSubject = subject && ('object' in subject ? subject.object : subject.component);
    setTimeout(() =>
      this.#focus.restore(left === undefined ? undefined : partNamed(left)?.closest<SVGElement>('[tabindex]')),
    );
  }

  #layOut() {
    const view = this.store.state;
    const isBrief = puzzleSentence(view) !== undefined || isOpen(view, 'legend', 'requests');
    const isReport = shownReport(view) !== undefined;
    const layOut = (isExplained: boolean) => {
      const layout = layOutFrame({
        width: this.width,
        height: this.height,
        isExplained,
        isBrief,
        isReport,
        isFilm: isOpen(view, 'film'),
      });
      const context = { view, conductor: this.conductor, size: layout.picture, explainWidth: layout.explain.width };
      const own = withPage(this.#screenOf(context), context);
      const screen = isOpen(view, 'film') ? own : withResult(own, context, layout.card === 'report beside');
      const story = this.#keepStory({ ...screen.story, offers: allowedOffers(view, screen.story.offers) });
      return { layout, screen: { ...screen, story } };
    };
    const result = layOut(view.isExplained);
    return view.isExplained && result.screen.explanation === undefined ? layOut(false) : result;
  }

  #screenOf(context: ScreenContext): Screen {
    const { view } = context;
    const shown = shownFilm(view);
    const film = shown && this.#loadedScreens()?.film.screenOf(context, shown);
    if (film !== undefined) return film;
    const sentence = puzzleSentence(view);
    if (sentence === undefined) return withLastTrial(withWaysToFilm(this.#usualScreen(context), context), context);
    return this.#startScreen(context) ?? this.#puzzleScreen(context, sentence);
  }

  #usualScreen(context: ScreenContext): Screen {
    const other = showsDraft(context.view) ? undefined : (this.#startScreen(context) ?? this.#innerScreen(context));
    return other ?? withDraftParts(tabScreen(context, this.themeVersion), context);
  }

  /** In a drill the learner may send requests, and sees their answers. */
  #puzzleScreen(context: ScreenContext, sentence: string): Screen {
    const story: Story = { tone: 'plain', sign: { icon: 'flag' }, sentence, offers: [] };
    const screen = puzzleScreen(context, story, this.themeVersion);
    const request = shownPart(context.view, 'requestAnswer', shownRequest(context.view));
    const client = request && this.#loadedScreens()?.request.clientOnly(context, request);
    return client === undefined ? screen : { ...screen, ...client, menu: [] };
  }

  /** Undefined once the cluster has sent a picture. */
  #startScreen({ view, size }: ScreenContext): Screen | undefined {
    if (view.lab?.phase === 'running' && view.hasPicture) return undefined;
    return startScreen(
      startStory(view),
      this.hasElements && tabBeforePicture(view) === 'cluster' ? architecture(view, size) : nothing,
    );
  }

  #innerScreen(context: ScreenContext): Screen | undefined {
    const { view } = context;
    const request = shownRequest(view);
    if (request === undefined && !isOpen(view, 'box', 'trial')) return undefined;
    const screens = this.#loadedScreens();
    return screens?.box.screenOf(context) ?? (request && screens?.request.screenOf(context, request));
  }

  /** The code of open boxes, requests and films loads with the first one. */
  #loadedScreens() {
    const { conductor, store } = this;
    const update = () => this.requestUpdate();
    if (this.screens === undefined)
      conductor.boxes.withCode(loadBoxCode, ({ BoxScreens: Box, RequestScreens: Request, FilmScreens: Film }) => {
        this.screens ??= { box: new Box(store, update), request: new Request(), film: new Film(conductor, update) };
      });
    return this.screens;
  }

  #popups() {
    return html`<kl-flow .conductor=${this.conductor} .store=${this.store} .flows=${this.store.state.flows}></kl-flow>
      <kl-object-menu .conductor=${this.conductor} .store=${this.store}></kl-object-menu>`;
  }

  readonly #step = ({ detail }: CustomEvent<{ number: number }>) => this.conductor.goToStep(detail.number);
  readonly #skip = ({ detail }: CustomEvent<{ atUs: number }>) => this.conductor.time.skipTo(detail.atUs);
  readonly #deselect = () => this.conductor.select(undefined);
  readonly #everyMessage = ({ detail }: CustomEvent<{ isShown: boolean }>) =>
    this.conductor.setSwitches({ showsEveryMessage: detail.isShown });

  readonly #message = ({ detail: { span, step } }: CustomEvent<{ span: number; step: number }>) => {
    const flow = shownFlow(this.store.state);
    const message = (flow?.everyMessage ?? flow?.steps.flatMap(({ messages }) => messages))?.find(
      (each) => each.span === span,
    );
    if (step > 0) this.conductor.goToStep(step);
    if (message !== undefined) this.conductor.selectCause(span, messageText(message));
  };

  #click(event: MouseEvent): void {
    if (event.detail === 2 && this.#clickedNode !== undefined) return;
    this.conductor.replays.endIntroduction();
    const target = (event.target as Element).closest<HTMLElement>('[data-object],[data-component]');
    const object = target?.dataset['object'];
    const component = target?.dataset['component'];
    this.#clickedNode = object?.startsWith('nodes/') ? object : undefined;
    if (object !== undefined) {
      this.conductor.pickObject(object);
    } else if (component !== undefined) {
      this.conductor.selectComponent(component);
    }
  }

  #open(event: MouseEvent): void {
    const object =
      this.#clickedNode ?? (event.target as Element).closest<HTMLElement>('[data-object]')?.dataset['object'];
    if (object !== undefined) {
      this.conductor.openYaml(object);
    }
  }
}

function floatingMessage({ problem, notice }: ViewStore['state'], close: () => void) {
  if (problem === '' && notice === '') return nothing;
  const button = iconButton({ label: 'Close this message', content: icon('close'), act: close });
  if (problem === '')
    return html`<div class="reload-notice" role="status">${icon('reload')}<span>${notice}</span>${button}</div>`;
  return html`<div class="error-message" role="alert">${icon('warning', 'bad')}<span>${problem}</span>${button}</div>`;
}

addStyles(styles);
