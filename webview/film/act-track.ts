// The bar's track in a film: a button for each act, with a mark for each request that has ended.
import { html, nothing, type TemplateResult } from 'lit';
import { requestText } from '../../lab-cluster/pictures/film/film-words.ts';
import { icon } from '../theme/icons.ts';
import { addStyles } from '../theme/styles.ts';
import type { FilmPlayer, TimedAct } from './film-player.ts';
import styles from './act-track.css' with { type: 'text' };

export type Follow = (act: number, request: number) => void;

/** The marks are too small to be buttons. Explain and the text view list the same requests for the keyboard. */
export function actTrack(player: FilmPlayer, isRecording: boolean, follow: Follow): TemplateResult {
  const button = ({ act, timing }: TimedAct, index: number) => {
    const isCurrent = index === player.index;
    const isOver = index < player.index || player.mode === 'ended' || (isCurrent && player.showsStills);
    const second = isCurrent ? player.countedSecond : 0;
    const hasFailed = act.verdict.type === 'failed' && (isOver || (isCurrent && player.hasReachedFailure));
    const hasPassed = act.verdict.type === 'met' && isOver;
    const marks = act.requests.map((request, number) => {
      const arrival = timing.arrivals[number] ?? 0;
      if (!isOver && arrival > second) return nothing;
      const click = (event: Event): void => {
        event.stopPropagation();
        follow(index, number);
      };
      return html`<i class=${request.isServed ? 'served' : 'turned-away'} title="Follow this request: ${requestText(request)}"
        .style=${`left:${(100 * arrival) / timing.seconds}%`} @click=${click}>${request.isServed ? nothing : icon('close', 'size-14')}</i>`;
    });
    const label = `${index + 1}. ${act.title}${hasFailed ? ', failed' : ''}${hasPassed ? ', passed' : ''}`;
    return html`<button class="act ${isOver ? 'is-over' : ''}" aria-current=${isCurrent ? 'step' : 'false'} aria-label=${label} title=${label}
      @click=${() => player.goTo(index)}>
      <span class="act-name">${hasFailed ? icon('close', 'bad') : nothing}${hasPassed ? icon('check', 'met') : nothing}<span class="ellipsis">${index + 1}<span class="act-title">. ${act.title}</span></span></span>
      <span class="act-rail" aria-hidden="true">${marks}</span></button>`;
  };
  return html`<div class="acts">${player.acts.map(button)}${isRecording ? html`<span class="act-coming ellipsis">Still checking…</span>` : nothing}</div>`;
}

addStyles(styles);
