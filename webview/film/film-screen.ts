// The screen of a film: its picture and its customers, the act's sentence on the card, and the acts on the bar.
import { html, nothing, type TemplateResult } from 'lit';
import { planFilm } from '../../lab-cluster/pictures/film/film-plan.ts';
import { beatAt } from '../../lab-cluster/pictures/film/film-time.ts';
import type { FilmAct } from '../../lab-cluster/pictures/film/film-types.ts';
import { actSentence, requestText, tallyText } from '../../lab-cluster/pictures/film/film-words.ts';
import { paintFilm } from '../../lab-cluster/pictures/film/paint-film.ts';
import type { Measure } from '../../lab-cluster/pictures/layout-types.ts';
import { reducedMotion } from '../elements/view-element.ts';
import type { Screen } from '../frame/screen.ts';
import type { Story } from '../frame/story.ts';
import type { ShownFilm } from '../protocol.ts';
import type { Offer } from '../store/caption.ts';
import type { Conductor } from '../store/conductor.ts';
import { minutes } from '../store/format.ts';
import { memo } from '../store/memo.ts';
import { drawingMeasure } from '../theme/measure.ts';
import { addStyles } from '../theme/styles.ts';
import type { ScreenContext } from '../screens/screen-parts.ts';
import { actTrack, type Follow } from './act-track.ts';
import { customerPanel, endedRequests, lastAnswer } from './customer-panel.ts';
import './film-picture.ts';
import { FilmPlayer } from './film-player.ts';
import styles from './film-screen.css' with { type: 'text' };

const PANEL = { besideFrom: 760, wideFrom: 1240, wide: 290, narrow: 230, above: 26 };
/** Below a lower and narrow picture, the card leaves the requirement and the cause of a failure to Explain. */
const ROOMY_FROM = 300;

export class FilmScreens {
  readonly #conductor: Conductor;
  readonly #player: FilmPlayer;
  #version = 0;
  readonly #plan = memo((act: FilmAct, acts: readonly FilmAct[], width: number, height: number) =>
    planFilm(act, acts, { width, height }),
  );
  readonly #paint = memo(
    (act: FilmAct, atUs: number, plan: ReturnType<typeof planFilm>, measure: Measure, noun: string) =>
      paintFilm(act, atUs, plan, { measure, noun }),
  );

  constructor(conductor: Conductor, update: () => void) {
    const { films } = conductor;
    // A film can end while the view draws, and the extension may answer at once.
    const onEnd = () => queueMicrotask(() => films.ask({ do: 'result' }));
    const onChange = () => {
      update();
      queueMicrotask(() => films.notePlace(player.place));
    };
    const player: FilmPlayer = new FilmPlayer({ showsStills: reducedMotion, onChange, onEnd });
    this.#conductor = conductor;
    this.#player = player;
    films.accept = (offer) => ({ skip: player.skip, again: player.playOrPause, edit: films.leaveToEdit })[offer]();
  }

  screenOf({ view, size }: ScreenContext, shown: ShownFilm): Screen | undefined {
    const player = this.#player;
    const { film, title, state } = shown;
    player.load(shown, this.#conductor.films.place);
    if (player.current === undefined) return undefined;
    const { act, timing } = player.current;
    const isBeside = size.width >= PANEL.besideFrom;
    const panel = size.width >= PANEL.wideFrom ? PANEL.wide : PANEL.narrow;
    const plan = this.#plan(
      act,
      film.acts,
      size.width - (isBeside ? panel : 0),
      size.height - (isBeside ? 0 : PANEL.above),
    );
    const painted = this.#paint(
      act,
      beatAt(timing, player.pictureSecond).atUs,
      plan,
      drawingMeasure(),
      film.noun ?? 'request',
    );
    const follow: Follow = (...place) => this.#follow(shown, ...place);
    const details = () =>
      html`<h3>Pods and nodes</h3><ul>${painted.lines.map((line) => html`<li>${line}</li>`)}</ul>${requestList(player, follow)}`;
    const failure = act.verdict.type === 'failed' ? html`<p>${act.verdict.text}</p>` : nothing;
    const text =
      () => html`<div class="box-text"><div class="text-view" tabindex="0" role="region" aria-label="The film as text">
      <h2>${act.title}</h2><p>${actSentence(act, film.noun)}</p>${failure}${details()}</div></div>`;
    const told = () =>
      html`<section class="section film-details"><p class="muted">${plain(act.demand)}</p><p>${actSentence(act, film.noun)}</p>${failure}${isBeside ? nothing : lastAnswer(player, film)}${details()}</section>`;
    return {
      trail: [{ label: title, leave: this.#conductor.films.hide }],
      clock: {
        kind: 'replay',
        agoUs: Math.max(0, (view.lab?.timeUs ?? 0) - act.toUs),
        ...(state !== 'traffic' && { of: 'the check' }),
      },
      picture: html`<div class="film ${isBeside ? '' : 'is-narrow'}" .style=${`--panel:${panel}px`}>
        <kl-film .player=${player} .plan=${plan} .painted=${painted} .text=${view.textView ? text() : undefined} .version=${++this.#version}></kl-film>
        ${customerPanel(player, film, isBeside ? 'beside' : 'above')}</div>`,
      story: storyOf(player, shown, act, isBeside || size.height >= ROOMY_FROM ? 'full' : 'brief'),
      explanation: { title: `${act.title}: what happened`, parts: () => [told(), nothing] },
      track: { kind: 'acts', acts: actTrack(player, state === 'recording', follow), time: timeText(player) },
      transport: { plays: 'film', isPlaying: player.mode === 'playing', ...buttonsOf(player) },
      menu: [],
    };
  }

  #follow({ film, state }: ShownFilm, act: number, request: number): void {
    const conductor = this.#conductor;
    const followed = film.acts[act]?.requests[request];
    if (followed === undefined) return;
    if (this.#player.mode === 'playing') this.#player.playOrPause();
    if (state !== 'traffic') conductor.films.ask({ do: 'follow', act, request });
    else conductor.paths.showFilmed(followed);
  }
}

function buttonsOf({ previous, playOrPause, next, skip }: FilmPlayer) {
  return { previous, playOrPause, next, toNow: skip };
}

function storyOf(player: FilmPlayer, { film, state }: ShownFilm, act: FilmAct, form: 'full' | 'brief'): Story {
  const { index, acts, mode } = player;
  const { verdict } = act;
  const demand = act.demand === '' || form === 'brief' ? '' : ` ${plain(act.demand).replace(/\.$/, '')}.`;
  const improve: Offer = { label: 'Improve my files', icon: 'edit', do: 'film', action: 'edit' };
  if (verdict.type === 'failed' && player.hasReachedFailure) {
    const heading = `**Act ${index + 1} didn’t pass.**${demand}`;
    const sentence =
      form === 'full' || verdict.blames === 'settings' ? plain(verdict.text) : actSentence(act, film.noun);
    return { tone: 'bad', sign: { icon: 'warning' }, heading, sentence, offers: [improve] };
  }
  const place = `Act ${index + 1}${state === 'recording' ? '' : ` of ${acts.length}`}: `;
  const heading = `**${state === 'traffic' ? '' : place}${plain(act.title)}.**${demand}`;
  const told = { tone: 'plain', sign: { icon: 'play' }, heading, sentence: actSentence(act, film.noun) } as const;
  if (mode === 'ended')
    return {
      ...told,
      offers: [state === 'failed' ? improve : { label: 'Watch again', icon: 'replay', do: 'film', action: 'again' }],
    };
  const skip: Offer = {
    label: form === 'full' ? 'Skip to the result' : 'Skip',
    icon: 'skip',
    do: 'film',
    action: 'skip',
  };
  return {
    ...told,
    note: player.isWaiting ? 'The check is still running…' : undefined,
    offers: state === 'traffic' ? [] : [skip],
  };
}

/** The card reads two asterisks as a mark, and shows no code spans. */
function plain(text: string): string {
  return text.replaceAll('`', '').replaceAll('**', '*\u200b*');
}

function requestList(player: FilmPlayer, follow: Follow): TemplateResult | typeof nothing {
  const ended = endedRequests(player);
  const item = (text: string, index: number) =>
    html`<li><button class="link" @click=${() => follow(player.index, index)}>Customer ${index + 1} was ${text}</button></li>`;
  return ended.length === 0
    ? nothing
    : html`<h3>${tallyText(ended, 'In this act')}</h3><ul>${ended.map(requestText).map(item)}</ul>`;
}

function timeText({ acts, index, second, showsStills }: FilmPlayer): string {
  if (showsStills) return `${index + 1} / ${acts.length}`;
  const total = (count: number): number => acts.slice(0, count).reduce((sum, { timing }) => sum + timing.seconds, 0);
  return `${minutes((total(index) + second) * 1_000_000)} / ${minutes(total(acts.length) * 1_000_000)}`;
}

addStyles(styles);
