// Moves a glyph along an edge for each recorded request and watch event, with the animations of the browser.
import { html } from 'lit';
import { customElement } from 'lit/decorators.js';
import type { Step } from '../store/trace-model.ts';
import { isCall } from '../store/webhooks.ts';
import { addStyles } from '../theme/styles.ts';
import { reducedMotion, ViewElement } from './view-element.ts';

export interface Line {
  readonly fromX: number;
  readonly fromY: number;
  readonly toX: number;
  readonly toY: number;
}

/** The lines that messages move along. Undefined for a place without a line, or with a broken one. */
export interface MessageLines {
  /** From a client to the API server. */
  request(place: string): Line | undefined;
  /** From the API server to a client. */
  watch(place: string): Line | undefined;
  /** From the API server to etcd. */
  readonly commit: Line;
}

interface Move extends Line {
  readonly shape: 'request' | 'watch' | 'commit';
}

const maxGlyphs = 12;
/** Without animations, an edge is marked for this time after a message. */
const markMs = 900;
/** From the client to the pod. */
const packetMs = 1600;

@customElement('kl-messages')
export class MessageLayer extends ViewElement {
  #moving = 0;
  #packet: Animation | undefined;
  readonly #marks = new Map<
    string,
    { readonly line: HTMLElement; readonly count: number; readonly timer: ReturnType<typeof setTimeout> }
  >();

  protected override render() {
    return html``;
  }

  /** Shows the watch events that caused the step, then the requests of the step. */
  play(step: Step, lines: MessageLines, durationMs: number): void {
    if (document.hidden) {
      return;
    }
    const { received, sent } = movesOf(step, lines);
    if (durationMs <= 0 || reducedMotion()) {
      for (const move of [...received, ...sent]) {
        this.#mark(move);
      }
      return;
    }
    for (const move of received) {
      this.#send(move, durationMs, 0);
    }
    for (const move of sent) {
      this.#send(move, durationMs, received.length > 0 ? durationMs * 0.85 : 0);
    }
  }

  /** Moves a packet along its path, and the answer back. A lost packet stops where it was lost. */
  playPacket(route: { readonly way: string; readonly arrived: boolean }): void {
    if (reducedMotion() || document.hidden) {
      return;
    }
    this.stopPacket();
    const { map } = this;
    const glyph = document.createElement('i');
    glyph.className = 'message square';
    glyph.style.offsetPath = `path("${route.way}")`;
    this.append(glyph);
    map?.classList.add('in-transit');
    const there = { offsetDistance: '100%' };
    const start = { offsetDistance: '0%' };
    const frames = route.arrived ? [start, { ...there, offset: 0.48 }, { ...there, offset: 0.52 }, start] : [start, there];
    const motion = glyph.animate(frames, { duration: packetMs * (route.arrived ? 2 : 1), easing: 'linear', fill: 'backwards' });
    motion.onfinish = motion.oncancel = () => {
      glyph.remove();
      // The next packet may have started before this one ended.
      if (this.#packet === undefined || this.#packet === motion) {
        map?.classList.remove('in-transit');
      }
    };
    this.#packet = motion;
  }

  /** The packet's path is no longer in the picture. */
  stopPacket(): void {
    this.#packet?.cancel();
    this.#packet = undefined;
  }

  get map(): Element | null {
    return this.closest('.map');
  }

  /** Marks the edge with a line for a short time. Each message in that time makes the line thicker. */
  #mark(move: Move): void {
    const [left, right] = [Math.min(move.fromX, move.toX), Math.max(move.fromX, move.toX)];
    const [top, bottom] = [Math.min(move.fromY, move.toY), Math.max(move.fromY, move.toY)];
    const key = `${left} ${top} ${right} ${bottom}`;
    const known = this.#marks.get(key);
    const line = known?.line ?? document.createElement('i');
    const count = (known?.count ?? 0) + 1;
    const thick = markThickness(count);
    line.className = 'busy-edge';
    line.style.cssText =
      right > left
        ? `left:${left}px;width:${right - left}px;top:${top - thick / 2}px;height:${thick}px`
        : `left:${left - thick / 2}px;width:${thick}px;top:${top}px;height:${bottom - top}px`;
    clearTimeout(known?.timer);
    const timer = setTimeout(() => {
      line.remove();
      this.#marks.delete(key);
    }, markMs);
    this.#marks.set(key, { line, count, timer });
    this.append(line);
  }

  #send(move: Move, duration: number, delay: number): void {
    if (this.#moving >= maxGlyphs) {
      return this.#mark(move);
    }
    const glyph = document.createElement('i');
    glyph.className = `message ${move.shape} ${directionOf(move)}`;
    glyph.style.left = `${move.fromX}px`;
    glyph.style.top = `${move.fromY}px`;
    this.append(glyph);
    this.#moving++;
    const end = `translate(${move.toX - move.fromX}px, ${move.toY - move.fromY}px)`;
    const motion = glyph.animate(
      [
        { transform: 'none', opacity: 1 },
        { transform: end, opacity: 1 },
      ],
      { duration, delay, easing: 'cubic-bezier(.3,0,.2,1)', fill: 'backwards' },
    );
    motion.onfinish = motion.oncancel = () => {
      glyph.remove();
      this.#moving--;
    };
  }
}

function movesOf(step: Step, lines: MessageLines) {
  const along = (shape: Move['shape'], line: Line | undefined): readonly Move[] => (line === undefined ? [] : [{ shape, ...line }]);
  if (isCall(step)) {
    const answer = along('request', lines.request(step.places[0] ?? ''));
    return {
      received: answer.map((move) => ({ ...move, fromX: move.toX, fromY: move.toY, toX: move.fromX, toY: move.fromY })),
      sent: answer,
    };
  }
  return {
    received: step.trigger === 'watch' ? step.places.flatMap((place) => along('watch', lines.watch(place))) : [],
    sent: [
      ...(step.requests.length > 0 ? step.places.flatMap((place) => along('request', lines.request(place))) : []),
      ...(step.lane === 'etcd' ? along('commit', lines.commit) : []),
    ],
  };
}

function directionOf({ fromX, fromY, toX, toY }: Line): string {
  return toX === fromX ? (toY < fromY ? 'north' : 'south') : toX < fromX ? 'west' : 'east';
}

/** One more pixel for twice as many messages. */
function markThickness(count: number): number {
  return Math.min(6, 2 + Math.floor(Math.log2(count)));
}

addStyles(`
kl-messages{position:absolute;inset:0;pointer-events:none;display:block}
.in-transit .resting{opacity:0}
.busy-edge{position:absolute;background:var(--acc);opacity:.75}
.message.square{margin:0;width:8px;height:8px;background:var(--data);offset-rotate:0deg}
.message{position:absolute;width:10px;height:10px;margin:-5px 0 0 -5px;background:var(--acc);will-change:transform}
.message.request.east{clip-path:polygon(10% 0,100% 50%,10% 100%)}
.message.request.west{clip-path:polygon(90% 0,0 50%,90% 100%)}
.message.request.south{clip-path:polygon(0 10%,100% 10%,50% 100%)}
.message.request.north{clip-path:polygon(0 90%,100% 90%,50% 0)}
.message.watch{clip-path:polygon(50% 0,100% 50%,50% 100%,0 50%)}
.message.commit.south{clip-path:polygon(0 10%,100% 10%,50% 100%)}
.message.commit.east{clip-path:polygon(10% 0,100% 50%,10% 100%)}
`);
