// Writes the SVG of one part, and records where its texts, bodies and targets are. All text becomes markup here,
// escaped.
import { escapeXml } from '../../base/text/xml.ts';
import type { PicturePart } from '../diagram-types.ts';
import { boundsOf, grown } from '../layout/boxes.ts';
import type { Box, Measure, Point } from '../layout-types.ts';
import { boxAt, pair, short } from './geometry.ts';
import { ICONS, type Icon } from './icons.ts';
import type { Ink } from './inks.ts';
import type { PaintedField, PaintedText, Part, Target } from './scene.ts';
import { type Run, widthOf } from './words.ts';

export interface Style {
  readonly fill?: Ink | undefined;
  readonly stroke?: Ink | undefined;
  readonly width?: number;
  readonly dashes?: string | undefined;
  readonly opacity?: number;
}

type DataName = 'object' | 'problem' | 'fold' | 'component' | 'step' | 'span' | 'action' | 'edge' | 'part';

interface Group {
  readonly hover?: string;
  readonly data?: readonly [DataName, string] | undefined;
  readonly className?: string;
}

export class Pen {
  readonly measure: Measure;
  readonly isGrey: boolean;
  readonly targets: Target[] = [];
  readonly solids: Box[] = [];
  readonly fields: PaintedField[] = [];
  readonly #texts: PaintedText[] = [];
  #markup = '';

  /** A grey pen paints what the filter leaves out. Red stays red. */
  constructor(measure: Measure, { isGrey = false } = {}) {
    this.measure = measure;
    this.isGrey = isGrey;
  }

  get markup(): string {
    return this.#markup;
  }

  get texts(): readonly PaintedText[] {
    return this.#texts;
  }

  /** For markup without any text of the user. */
  raw(markup: string): void {
    this.#markup += markup;
  }

  /** The stroke lies inside the box. */
  rect(box: Box, radius: number, style: Style): void {
    const inset = style.stroke === undefined ? 0 : (style.width ?? 1) / 2;
    this.raw(
      `<rect ${placeOf(grown(box, -inset))} rx="${short(Math.max(0, radius - inset))}"${this.#attributes(style)}/>`,
    );
  }

  /** Invisible, but it takes clicks. */
  hitArea(box: Box): void {
    const [width, height] = [Math.max(box.width, 24), Math.max(box.height, 24)];
    const area = boxAt(box.x - (width - box.width) / 2, box.y - (height - box.height) / 2, width, height);
    this.raw(`<rect ${placeOf(area)} fill="none" pointer-events="all"/>`);
  }

  /** Two faint layers, because an SVG filter would be slow. */
  shadow(box: Box, radius: number): void {
    this.rect(grown({ ...box, y: box.y + 2.5 }, 2.5), radius + 2.5, { fill: 'shadow', opacity: 0.07 });
    this.rect(grown({ ...box, y: box.y + 1 }, 0.75), radius + 1, { fill: 'shadow', opacity: 0.14 });
  }

  path(steps: string, style: Style): void {
    if (steps !== '')
      this.raw(`<path d="${steps}"${this.#attributes(style)} stroke-linecap="round" stroke-linejoin="round"/>`);
  }

  /** The stroke lies on the radius. */
  disc({ x, y }: Point, radius: number, style: Style): void {
    this.raw(`<circle cx="${short(x)}" cy="${short(y)}" r="${short(radius)}"${this.#attributes(style)}/>`);
  }

  icon(icon: Icon, centre: Point, ink: Ink, { size = 16, width = 1.25 } = {}): void {
    const corner = pair({ x: centre.x - size / 2, y: centre.y - size / 2 });
    this.raw(`<g transform="translate(${corner})${size === 16 ? '' : ` scale(${Math.round(size * 625) / 10_000})`}">`);
    this.path(ICONS[icon], { stroke: ink, width });
    this.raw('</g>');
  }

  /** `y` is the middle of the line. Returns the width. */
  text(runs: readonly Run[], x: number, y: number, anchor: 'start' | 'middle' | 'end' = 'start'): number {
    const text = runs.map((run) => run.text).join('');
    if (text === '') return 0;
    const width = widthOf(this.measure, runs);
    const left = anchor === 'start' ? x : anchor === 'middle' ? x - width / 2 : x - width;
    const size = runs[0]?.size ?? 12;
    const ownSize = (run: Run): string => ((run.size ?? 12) === size ? '' : ` font-size="${run.size ?? 12}"`);
    const spans = runs.map(
      (run) => `<tspan class="${this.#classesOf(run)}"${ownSize(run)}>${escapeXml(run.text)}</tspan>`,
    );
    const extras = `${anchor === 'start' ? '' : ` text-anchor="${anchor}"`}${size === 12 ? '' : ` font-size="${size}"`}`;
    this.raw(`<text x="${short(x)}" y="${short(y + size * 0.355)}"${extras}>${spans.join('')}</text>`);
    this.#texts.push({ text, box: boxAt(left, y - size / 2, width, size) });
    for (const [index, run] of runs.entries()) {
      if (run.isWrong)
        this.#wave(left + widthOf(this.measure, runs.slice(0, index)), y + 8.5, widthOf(this.measure, [run]));
    }
    return width;
  }

  group({ hover = '', data, className }: Group, draw: () => void): void {
    const attributes = `${data ? ` data-${data[0]}="${escapeXml(data[1])}"` : ''}${className ? ` class="${className}"` : ''}`;
    this.raw(`<g${attributes}>${hover === '' ? '' : `<title>${escapeXml(hover)}</title>`}`);
    draw();
    this.raw('</g>');
  }

  /** Records that the texts which `draw` writes show a field of the manifest. */
  field<Result>(part: PicturePart, draw: () => Result): Result {
    const before = this.#texts.length;
    const result = draw();
    const boxes = this.#texts.slice(before).map(({ box }) => grown(box, 1));
    if (boxes.length > 0) this.fields.push({ part, box: boundsOf(boxes) });
    return result;
  }

  /** A group that the user can choose with the mouse or the keys. */
  target(target: Target, draw: () => void): void {
    this.targets.push(target);
    this.group(
      {
        hover: target.label,
        data: [target.kind === 'pod' || target.kind === 'tag' ? 'object' : target.kind, target.key],
      },
      draw,
    );
  }

  part(
    facts: Pick<Part, 'key' | 'role'> &
      Partial<Pick<Part, 'box' | 'label' | 'object' | 'component' | 'problem' | 'namespace'>>,
  ): Part {
    const box = facts.box ?? boundsOf([...this.solids, ...this.#texts.map((text) => text.box)]);
    return {
      label: '',
      ...facts,
      box,
      markup: this.#markup,
      targets: this.targets,
      texts: this.#texts,
      solids: this.solids,
      ...(this.fields.length > 0 && { fields: this.fields }),
    };
  }

  #wave(x: number, y: number, width: number): void {
    const halves = Math.max(2, Math.round(width / 3));
    const step = short(width / halves);
    this.path(`M${pair({ x, y })}q${step / 2} -2.4 ${step} 0${`t${step} 0`.repeat(halves - 1)}`, { stroke: 'bad' });
  }

  #classesOf({ ink = 'text', face = 'regular', isBold }: Run): string {
    const shown = this.isGrey && !ink.startsWith('bad') ? 'muted' : ink;
    return `kf-${shown}${face === 'regular' ? '' : ` kl-${face}`}${isBold ? ' kl-bold' : ''}`;
  }

  #attributes({ fill, stroke, width = 1, dashes, opacity }: Style): string {
    const classes = [fill && `kf-${this.#shown(fill)}`, stroke && `ks-${this.#shown(stroke)}`];
    return [
      ` class="${classes.filter(Boolean).join(' ')}"`,
      fill === undefined ? ' fill="none"' : '',
      width === 1 ? '' : ` stroke-width="${width}"`,
      dashes === undefined ? '' : ` stroke-dasharray="${dashes}"`,
      opacity === undefined ? '' : ` opacity="${opacity}"`,
    ].join('');
  }

  #shown(ink: Ink): Ink {
    if (!this.isGrey) return ink;
    if (/^(?:face\d|raised)$/.test(ink)) return 'paper';
    if (/^(?:fill|chip)\d$/.test(ink)) return 'greyTile';
    return /\d$|^(?:edge|waiting)$/.test(ink) ? 'quiet' : ink;
  }
}

export function placeOf({ x, y, width, height }: Box): string {
  return `x="${short(x)}" y="${short(y)}" width="${short(Math.max(0, width))}" height="${short(Math.max(0, height))}"`;
}
