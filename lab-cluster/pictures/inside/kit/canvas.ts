// One painting of an open box: it magnifies, fits texts, and collects the parts that the user can select.
import { grown } from '../../layout/boxes.ts';
import type { Box } from '../../layout-types.ts';
import { nameForms } from '../../legend/short-names.ts';
import { boxAt } from '../../paint/geometry.ts';
import { Pen } from '../../paint/pen.ts';
import { type Run, shortened } from '../../paint/words.ts';
import type { Tone, Words } from '../lane-types.ts';
import type { BoxPart, Painted, PlacedText, Room } from '../painted-types.ts';
import { shadesOf } from '../../legend/tones.ts';

/** Text is 11 px high unless the look says otherwise. */
export interface TextLook extends Omit<Run, 'text'> {
  readonly anchor?: 'start' | 'middle' | 'end';
  /**
   * If no wording fits, the last one loses its end, or its middle, or is left out. A name follows the legend's rule.
   */
  readonly cut?: 'end' | 'middle' | 'name' | 'name-in-workload' | 'all';
}

export const NAME: TextLook = { ink: 'strong', face: 'strong', size: 12 };
export const STRONG: TextLook = { ink: 'strong', face: 'strong' };
export const MUTED: TextLook = { ink: 'job' };
export const ON_SOLID: TextLook = { ink: 'onRole', face: 'strong' };

/** Without a tone the text is muted. */
export function toned(tone: Tone | undefined): TextLook {
  return tone === undefined || tone === 'idle' || tone === 'assumed'
    ? MUTED
    : { ink: shadesOf(tone).text, face: 'strong' };
}

export function wordingsOf(words: Words | undefined): readonly string[] {
  return typeof words === 'string' ? [words] : (words ?? []);
}

export function inFull(words: Words | undefined): string {
  return wordingsOf(words)[0] ?? '';
}

const MAX_LETTERS_AT_EACH_END = 60;

export class Canvas {
  /** For shapes. Texts go through `text`, so that the audit knows their bodies. */
  readonly pen: Pen;
  readonly room: Room;
  /** The room before magnification. All coordinates are in these units. */
  readonly width: number;
  readonly height: number;
  readonly #scale: number;
  readonly #parts: BoxPart[] = [];
  readonly #bodies = new Map<number, Box>();

  /** A room larger than `natural` in both directions magnifies the picture. Below `leastWidth` it scrolls. */
  constructor(room: Room, natural: { readonly width: number; readonly height: number } = room, leastWidth = 500) {
    this.room = room;
    this.pen = new Pen(room.measure);
    this.#scale = Math.max(
      1,
      Math.floor(20 * Math.min(1.5, room.width / natural.width, room.height / natural.height)) / 20 || 1,
    );
    this.width = Math.max(leastWidth, room.width) / this.#scale;
    this.height = room.height / this.#scale;
  }

  /** Of the longest wording. */
  widthOf(words: Words | undefined, look: TextLook = {}): number {
    return this.pen.measure(inFull(words), look.size ?? 11, look.face ?? 'regular');
  }

  fit(words: Words | undefined, width: number, look: TextLook = {}): string {
    const wordings = wordingsOf(words);
    const fits = (text: string): boolean => this.widthOf(text, look) <= width + 0.01;
    const whole = wordings.find(fits);
    if (whole !== undefined || look.cut === 'all') return whole ?? '';
    const text = wordings.at(-1) ?? '';
    if (look.cut === 'name' || look.cut === 'name-in-workload') {
      const forms = nameForms(text, look.cut === 'name' ? 'alone' : 'in-workload');
      return forms.find(fits) ?? this.fit(text, width, { ...look, cut: 'end' });
    }
    if (look.cut !== 'middle')
      return shortened(this.pen.measure, [{ size: 11, ...look, text }], width)[0]?.text.replace(/^\u2026$/, '') ?? '';
    const letters = Array.from(text);
    for (
      let kept = Math.min(letters.length - 1, 2 * MAX_LETTERS_AT_EACH_END, Math.floor(width / 4));
      kept > 1;
      kept--
    ) {
      const start = Math.floor(kept * 0.4);
      const cut = `${letters.slice(0, start).join('')}…${letters.slice(start - kept).join('')}`.replace(
        /\u2026[^\u2026]*\u2026/,
        '…',
      );
      if (fits(cut)) return cut;
    }
    return '';
  }

  /**
   * The lines of the first wording that needs at most `maxLines`. It breaks at spaces, and inside a word that is wider
   * than a line.
   */
  wrap(words: Words | undefined, width: number, maxLines: number, look: TextLook = {}): readonly string[] {
    let lines: string[] = [];
    for (const wording of wordingsOf(words)) {
      lines = [];
      const pieces = wording.slice(0, 200 * maxLines).match(/\S+\s*/g) ?? [];
      for (const piece of pieces.flatMap((word) =>
        this.widthOf(word.trim(), look) > width ? word.split(/(?<=[-/:_.=,])/) : word,
      )) {
        const longer = `${lines.at(-1)}${piece}`;
        const continues = lines.length === maxLines || (lines.length > 0 && this.widthOf(longer.trim(), look) <= width);
        lines[lines.length - (continues ? 1 : 0)] = continues ? longer : piece;
      }
      if (lines.every((line) => this.widthOf(line.trim(), look) <= width)) break;
    }
    return lines.map((line) => this.fit(line.trim(), width, look));
  }

  /** `y` is the middle of the line. Returns the width used, which is at most `width`. */
  text(words: Words | undefined, x: number, y: number, width: number, look: TextLook = {}): number {
    return this.pen.text([{ size: 11, ...look, text: this.fit(words, width, look) }], x, y, look.anchor);
  }

  /** Tells the audit that the texts of `draw` belong inside the box. */
  within(box: Box, draw: () => void): void {
    const first = this.pen.texts.length;
    draw();
    for (let index = first; index < this.pen.texts.length; index++)
      if (!this.#bodies.has(index)) this.#bodies.set(index, box);
  }

  /** Something that the user can select. Its texts belong inside its box. */
  part(part: BoxPart, draw: () => void): void {
    this.#parts.push(part);
    this.pen.group({ hover: part.label, data: this.room.isSaved ? undefined : ['part', part.id] }, () => {
      if (!this.room.isSaved) this.pen.hitArea(part.box);
      this.within(part.box, draw);
      if (part.id === this.room.selected) this.pen.rect(grown(part.box, 1), 8, { stroke: 'litActive', width: 2 });
    });
  }

  /** By default, the text version is the labels of the parts. */
  finish({
    lines,
    height = this.height,
  }: {
    readonly lines?: readonly string[];
    readonly height?: number;
  } = {}): Painted {
    const scale = this.#scale;
    const scaled = (box: Box): Box => boxAt(box.x * scale, box.y * scale, box.width * scale, box.height * scale);
    const texts = this.pen.texts.map(({ text, box }, index): PlacedText => {
      const body = this.#bodies.get(index);
      return { text, box: scaled(box), within: body && scaled(body) };
    });
    return {
      width: Math.round(this.width * scale),
      height: Math.round(height * scale),
      markup: scale === 1 ? this.pen.markup : `<g transform="scale(${scale})">${this.pen.markup}</g>`,
      parts: this.#parts.map((part) => ({ ...part, box: scaled(part.box) })),
      lines: lines ?? this.#parts.map(({ label }) => label),
      texts,
    };
  }
}
