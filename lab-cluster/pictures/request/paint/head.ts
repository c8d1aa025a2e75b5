// The head of the picture: the client with what it received, and the blocks between it and the nodes.
import { type Area, areaAt, at, walk } from '../../architecture/area.ts';
import { type Canvas, MUTED, STRONG, type TextLook, toned } from '../../inside/kit/canvas.ts';
import { shadesOf } from '../../legend/tones.ts';
import { most, totalOf } from '../../layout/lists.ts';
import { paintArrow } from '../../paint/marks.ts';
import { clientText } from '../request-text.ts';
import type { RequestPath } from '../request-types.ts';
import type { Block } from '../rows/row-types.ts';
import { answerTone, receivedWords } from '../wording.ts';
import { LINE, naturalWidth, sized } from './block-size.ts';
import { paintBlock, placed, type PlacedBlock } from './paint-block.ts';

export interface Head {
  readonly client: Area;
  /** `line`: one line. `bar`: two. `column`: the texts wrap. */
  readonly form: 'line' | 'bar' | 'column';
  readonly blocks: readonly PlacedBlock[];
  readonly bottom: number;
}

export const EDGE = 8;
const ARROW = 18;
const ASKED_INDENT = 26;

/** Across the top. A low head has one line if that holds the whole request. */
export function headAbove(
  canvas: Canvas,
  path: RequestPath,
  leads: readonly Block[],
  { isLow }: { readonly isLow: boolean },
): Head {
  const sizes = leads.map((block) =>
    sized(canvas, block, Math.min(naturalWidth(canvas, block) + 6, block.top ? 250 : block.sign ? 216 : 92)),
  );
  const width = canvas.width - 2 * EDGE - totalOf(sizes, (size) => size.width + ARROW);
  const inOneLine =
    canvas.widthOf(path.client.text, askedLook(path)) + canvas.widthOf(receivedWords(path).result, STRONG) + 46;
  const form = isLow && inOneLine <= width ? 'line' : 'bar';
  const client = areaAt(EDGE, isLow ? 5 : EDGE, width, form === 'line' ? 26 : isLow ? 38 : 46);
  const blocks = sizes.map((size, index) => {
    const x = client.right + ARROW + totalOf(sizes.slice(0, index), (before) => before.width + ARROW);
    return placed(size, x, Math.max(4, client.midY - size.height / 2));
  });
  return {
    client,
    form,
    blocks,
    bottom: Math.max(
      client.bottom,
      most(blocks, ({ area }) => area.bottom),
    ),
  };
}

/** Down the left side. The last block stands at `exitY` if there is room. */
export function headBeside(
  canvas: Canvas,
  path: RequestPath,
  leads: readonly Block[],
  width: number,
  exitY: number,
): Head {
  const { asked, results, remarks } = columnTexts(canvas, path, width);
  const client = areaAt(EDGE, EDGE, width, (asked.length + remarks.length) * LINE + results.length * 17 + 19);
  let bottom = client.bottom;
  const blocks = leads.map((block, index) => {
    const size = sized(canvas, block, Math.min(naturalWidth(canvas, block) + 6, width));
    const wanted = index === leads.length - 1 ? Math.min(exitY - size.height / 2, canvas.height - 54 - size.height) : 0;
    const lead = placed(size, client.midX - size.width / 2, Math.max(bottom + ARROW, wanted));
    bottom = lead.area.bottom;
    return lead;
  });
  return { client, form: 'column', blocks, bottom };
}

export function paintHead(canvas: Canvas, path: RequestPath, head: Head): void {
  const { client, form, blocks } = head;
  const tone = answerTone(path.calls[0]);
  const { line, face, dashes } = shadesOf(tone);
  canvas.part({ id: 'client', label: clientText(path), box: client }, () => {
    canvas.pen.rect(client, 8, { fill: 'paper' });
    canvas.pen.rect(client, 8, { fill: face, opacity: tone === 'good' ? 0.45 : 1 });
    canvas.pen.rect(client, 8, { stroke: line, width: 1.5, dashes });
    const y = client.y + (form === 'bar' ? client.height / 4 + 0.5 : 13);
    canvas.pen.icon(path.client.kind === 'command' ? 'kubectl' : 'client', at(client.x + 14, y), 'human', {
      size: 13,
      width: 1.5,
    });
    if (form === 'column') paintColumn(canvas, path, client);
    else paintBar(canvas, path, head, y);
  });
  for (const [index, block] of blocks.entries()) {
    const from = blocks[index - 1]?.area ?? client;
    const arrow =
      form === 'column'
        ? walk(client.midX, from.bottom, { y: block.area.y })
        : walk(from.right, client.midY, { x: block.area.x });
    paintArrow(canvas.pen, arrow, { ink: 'traffic' });
    paintBlock(canvas, block);
  }
}

function paintBar(canvas: Canvas, path: RequestPath, { client, form }: Head, y: number): void {
  const { result, remark } = receivedWords(path);
  const asked = canvas.text(
    path.client.text,
    client.x + ASKED_INDENT,
    y,
    client.width - ASKED_INDENT - 6,
    askedLook(path),
  );
  const start =
    form === 'line'
      ? at(client.x + ASKED_INDENT + asked + 10, y)
      : at(client.x + 9, client.bottom - client.height / 4 - 0.5);
  if (form === 'bar') paintRule(canvas, client, client.midY);
  const room = client.right - 9 - start.x;
  const left =
    room - canvas.text(result, start.x, start.y, room, { ...resultLook(path), size: form === 'line' ? 11 : 13 }) - 12;
  if (left > 60) canvas.text(remark, client.right - 9, start.y, left, { ...MUTED, anchor: 'end' });
}

function paintColumn(canvas: Canvas, path: RequestPath, client: Area): void {
  const { asked, results, remarks } = columnTexts(canvas, path, client.width);
  const ruleY = client.y + 10 + asked.length * LINE;
  for (const [index, text] of asked.entries())
    canvas.text(text, client.x + ASKED_INDENT, client.y + 13 + index * LINE, client.width, askedLook(path));
  paintRule(canvas, client, ruleY);
  for (const [index, text] of results.entries())
    canvas.text(text, client.x + 9, ruleY + 12 + index * 17, client.width, resultLook(path));
  for (const [index, text] of remarks.entries())
    canvas.text(text, client.x + 9, ruleY + 11 + results.length * 17 + index * LINE, client.width, MUTED);
}

function columnTexts(canvas: Canvas, path: RequestPath, width: number) {
  const { result, remark } = receivedWords(path);
  return {
    asked: canvas.wrap(path.client.text, width - ASKED_INDENT - 4, 5, askedLook(path)),
    results: canvas.wrap(result, width - 16, 3, resultLook(path)),
    remarks: canvas.wrap(remark, width - 16, 2, MUTED),
  };
}

function paintRule({ pen }: Canvas, client: Area, y: number): void {
  paintArrow(pen, walk(client.x + 2, y, { x: client.right - 2 }), { ink: 'hairline', width: 1, head: 0 });
}

function askedLook({ client }: RequestPath): TextLook {
  return { face: client.kind === 'command' ? 'mono' : 'regular', cut: 'middle' };
}

function resultLook({ calls }: RequestPath): TextLook {
  return { ...toned(answerTone(calls[0])), face: 'strong', size: 13 };
}
