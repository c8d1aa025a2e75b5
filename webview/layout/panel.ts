// The grid of the panel: its rows and columns for each width and height.
import type { AnswerShape } from './answer-room.ts';
import { clamp } from './boxes.ts';

/**
 * The form of the picture. `sideways`: clients at the left of the API server, and nodes at the right. `upright`, for small panels: clients
 * above the API server, and nodes below it.
 */
export type Form = 'sideways' | 'upright';

/** Short and narrow panels have the upright picture. */
export function formOf(width: number, height: number): Form {
  return width < 640 || height < 600 ? 'upright' : 'sideways';
}

/** The form of the answer in a panel of this size. */
export function answerShapeOf(width: number, height: number): AnswerShape {
  if (formOf(width, height) === 'upright') {
    return width < 480 ? 'tall' : width < 640 ? 'wrapped' : 'two';
  }
  return width >= 1200 ? 'side' : width >= 860 ? 'line' : 'two';
}

export interface PanelInput {
  readonly width: number;
  readonly height: number;
  readonly lanes: number;
  /** The height at which each node of the sideways picture has room for a few named pods. */
  readonly stageLeast?: number | undefined;
  /** The least height of the control plane in the sideways picture. Only the number of etcd's members changes it. */
  readonly controlLeast?: number;
  /** The user chose the upright picture also for large panels. */
  readonly prefersUpright?: boolean;
  /** False while no cluster runs. Then there is no answer, and there are no workloads and no trace. */
  readonly running: boolean;
  /** Lines of the longest answer. */
  readonly answerLines?: number;
  /** The answer has facts. */
  readonly hasFacts: boolean;
  /** Lines of the facts beyond one line each. */
  readonly extraLines?: number;
  /** Below the facts is a link to the manifest. */
  readonly hasRepair?: boolean;
  /** The user opened the explanation. */
  readonly isExplained: boolean;
  /** The user opened the trace, in a panel that shows it as one line otherwise. */
  readonly isTraceOpen: boolean;
}

/** A height of 0 means that the part is not on screen. */
export interface PanelLayout {
  readonly form: Form;
  /** Both forms have room, so the user can choose. */
  readonly canTurn: boolean;
  /** The explanation is at the side. Otherwise it is below the transport bar. */
  readonly side: boolean;
  readonly inspectorWidth: number;
  readonly stageWidth: number;
  readonly stageHeight: number;
  /** Height of the answer, with the explanation if it is open there. */
  readonly answerHeight: number;
  /** Lines for the sentence of the answer; 0 if there is no limit, in the side column. */
  readonly answerLines: number;
  readonly showsFacts: boolean;
  /** The explanation is open below the answer, where it scrolls. */
  readonly showsRest: boolean;
  readonly loopsHeight: number;
  readonly traceHeight: number;
  /** Height of the trace as one line. */
  readonly lineHeight: number;
  /** Height of the explanation below the trace. */
  readonly belowHeight: number;
  readonly columns: string;
  readonly rows: string;
}

type Heights = Omit<PanelLayout, 'form' | 'canTurn' | 'side' | 'inspectorWidth' | 'stageWidth' | 'columns' | 'rows'>;

const transportHeight = 36;
const lineHeight = 40;
const answerLine = 19;
/** Lower panels show neither facts nor workloads. */
const factsFrom = 560;
export const isLowPanel = (height: number): boolean => height < factsFrom;
const factLine = 17;
const factsOf = ({ extraLines = 0, hasRepair = false }: PanelInput) => 79 + extraLines * factLine + (hasRepair ? 26 : 0);
/** Height of an opened trace. Further lanes scroll. */
const openTraceHeight = 188;
/** A trace with less room shows too few lanes. It becomes one line. */
const minTrace = 124;
/** If the picture would be lower than this, the opened part gets all of its room. */
const minPicture = 200;
/** The same beside an answer of many lines. */
const minBesideAnswer = 160;
const usualSideways = { least: 384, most: 620 };

function minSideways({ stageLeast = 0, controlLeast = 0 }: PanelInput): number {
  return clamp(Math.max(usualSideways.least, controlLeast), stageLeast, usualSideways.most);
}

export function layoutPanel(input: PanelInput): PanelLayout {
  const { width, height } = input;
  const side = answerShapeOf(width, height) === 'side';
  const inspectorWidth = side ? 320 : width;
  const stageWidth = side ? width - inspectorWidth : width;
  const room = height - transportHeight;
  // Pods, steps and the answer have no part in this choice, so the picture never turns by itself.
  const canTurn = formOf(width, height) === 'sideways' && (input.controlLeast ?? 0) <= room - stackedAround;
  const form = canTurn && input.prefersUpright !== true ? 'sideways' : 'upright';
  const rowsOf = side ? besideRows : form === 'sideways' ? stackedRows : uprightRows;
  const heights = input.running ? rowsOf(input, room) : startRows(side, room);
  const { answerHeight, stageHeight, loopsHeight, traceHeight, belowHeight } = heights;
  const rows = [transportHeight, answerHeight, stageHeight, loopsHeight, traceHeight, heights.lineHeight, belowHeight];
  return {
    form,
    canTurn,
    side,
    inspectorWidth,
    stageWidth,
    ...heights,
    columns: side ? `${stageWidth}px ${inspectorWidth}px` : `${width}px`,
    rows: rows
      .filter((row) => row > 0)
      .map((row) => `${row}px`)
      .join(' '),
  };
}

/** Height of the usual answer, the workloads and the trace as one line. */
const stackedAround = 58 + 40 + lineHeight;

const nothing: Heights = {
  answerHeight: 0,
  answerLines: 0,
  showsFacts: false,
  showsRest: false,
  stageHeight: 0,
  loopsHeight: 0,
  traceHeight: 0,
  lineHeight: 0,
  belowHeight: 0,
};

/** Room for the reason of a failed start and the list of parts. */
const startHeight = 300;

/** While no cluster runs: its outline, and the button that starts one. */
function startRows(side: boolean, room: number): Heights {
  const belowHeight = side ? 0 : room - startHeight < 120 ? room : startHeight;
  return { ...nothing, stageHeight: room - belowHeight, belowHeight };
}

function besideRows(input: PanelInput, room: number): Heights {
  const { lanes, height, isTraceOpen } = input;
  const loopsHeight = 40;
  const least = minSideways(input);
  const wished = Math.min(height >= 880 ? 236 : 216, 56 + Math.max(3, lanes) * 18);
  const free = room - loopsHeight - least;
  if (free < minTrace) {
    const picture = room - loopsHeight - lineHeight;
    return { ...nothing, showsFacts: true, showsRest: true, ...pictureOrTrace(picture, isTraceOpen), loopsHeight, lineHeight };
  }
  const traceHeight = Math.min(wished, free);
  return {
    ...nothing,
    showsFacts: true,
    showsRest: true,
    stageHeight: room - loopsHeight - traceHeight,
    loopsHeight,
    traceHeight,
  };
}

/** The sideways picture cannot be lower, so an opened trace replaces it. */
function pictureOrTrace(height: number, isTraceOpen: boolean): Pick<Heights, 'stageHeight' | 'traceHeight'> {
  return isTraceOpen ? { stageHeight: 0, traceHeight: height } : { stageHeight: height, traceHeight: 0 };
}

/** For panels from 640 to 1199 px wide and at least 600 px high. */
function stackedRows(input: PanelInput, room: number): Heights {
  const { width, height, lanes, hasFacts, isExplained, isTraceOpen } = input;
  const minStage = minSideways(input);
  const loopsHeight = 40;
  const showsFacts = height >= 780 && hasFacts;
  const [usual, usualLines] = width >= 860 ? [40, 1] : [58, 2];
  const facts = showsFacts ? factsOf(input) : 0;
  const answerLines = linesWithRoom(input, usualLines, room - usual - facts - loopsHeight - minStage - lineHeight);
  const least = usual + (answerLines - usualLines) * answerLine + facts;
  const wished = Math.min(236, 52 + Math.max(3, lanes) * 17);
  const free = room - least - loopsHeight - minStage;
  const traceHeight = free >= minTrace ? Math.min(wished, free) : 0;
  const line = traceHeight === 0 ? lineHeight : 0;
  const spare = free - traceHeight - line;
  const belowHeight = spare >= 100 ? Math.min(264, spare) : 0;
  const picture = room - least - loopsHeight - traceHeight - line - belowHeight;
  if (!isExplained || belowHeight > 0) {
    const middle = line > 0 ? pictureOrTrace(picture, isTraceOpen) : { stageHeight: picture, traceHeight };
    return { ...nothing, answerHeight: least, answerLines, showsFacts, ...middle, loopsHeight, lineHeight: line, belowHeight };
  }
  // The sideways picture cannot be lower than its control plane. With too little room beside it, the explanation replaces it.
  const beside = picture - Math.max(usualSideways.least, input.controlLeast ?? 0);
  const open = least + (beside >= 140 ? Math.min(beside, 220) : picture);
  return {
    ...nothing,
    answerHeight: open,
    answerLines,
    showsFacts: hasFacts,
    showsRest: true,
    stageHeight: picture + least - open,
    loopsHeight,
    traceHeight,
    lineHeight: line,
  };
}

/** With less height, the open trace becomes one line first. Then the workloads are left out, then the facts. */
function uprightRows(input: PanelInput, room: number): Heights {
  const { width, height, lanes, hasFacts, isExplained, isTraceOpen } = input;
  const isTall = !isLowPanel(height);
  const showsFacts = isTall && hasFacts;
  const below = room - lineHeight;
  const loopsHeight = isTall ? 44 : 0;
  const usual = (width < 480 ? 78 : 56) + (showsFacts ? factsOf(input) : 0);
  const answerLines = linesWithRoom(input, 2, below - usual - loopsHeight - minBesideAnswer);
  const answer = usual + (answerLines - 2) * answerLine;
  if (isExplained) {
    const open = openHeight(answer, below);
    return { ...nothing, answerHeight: open, answerLines, showsFacts: hasFacts, showsRest: true, stageHeight: below - open, lineHeight };
  }
  if (isTraceOpen) {
    const wished = Math.min(openTraceHeight, 52 + Math.max(3, lanes) * 17);
    const left = below - answer - wished;
    const traceHeight = left < minPicture ? below - answer : wished;
    return {
      ...nothing,
      answerHeight: answer,
      answerLines,
      showsFacts,
      stageHeight: below - answer - traceHeight,
      traceHeight,
      lineHeight,
    };
  }
  return { ...nothing, answerHeight: answer, answerLines, showsFacts, stageHeight: below - answer - loopsHeight, loopsHeight, lineHeight };
}

/** There is always room for `usual` lines. More lines take their room from the picture, down to its least height. */
function linesWithRoom({ answerLines = 1 }: PanelInput, usual: number, spare: number): number {
  return clamp(usual, answerLines, usual + Math.max(0, Math.floor(spare / answerLine)));
}

/** An open explanation takes a part of the picture's room, or all of it if too little would be left. */
function openHeight(answer: number, room: number): number {
  const wished = clamp(answer + 120, room - minPicture - 40, answer + 220);
  return room - wished < minPicture ? room : wished;
}
