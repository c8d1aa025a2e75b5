// The rows and columns of the frame. They depend on its size and on Explain, never on the picture or the story.

export interface Size {
  readonly width: number;
  readonly height: number;
}

/** `stacked`: sentence, evidence and buttons in three rows. `row`: side by side. `low`: a thinner row. */
export type CardShape = 'stacked' | 'row' | 'low';

export interface FrameInput extends Size {
  readonly isExplained: boolean;
  /** A drill or the legend has only one sentence to say, so its picture gets the room. */
  readonly isBrief: boolean;
}

export interface FrameLayout {
  readonly card: CardShape;
  readonly headerHeight: number;
  readonly picture: Size;
  /** Its size while it is open. */
  readonly explain: Size & { readonly place: 'beside' | 'below' };
  /** The value of `grid-template`. */
  readonly grid: string;
}

/** A narrower panel has the track in a row of its own, and a higher card. */
export const narrowBelow = 480;
const lowBelow = 560;
const wideFrom = 900;
const cardHeights: Readonly<Record<CardShape, number>> = { stacked: 132, row: 78, low: 58 };
const narrowCardExtra = 30;
const explainWidths = { least: 340, most: 460, share: 0.34 };
const explainShare = 0.46;
/** Explain always leaves the picture this height. */
const leastPicture = 160;
const leastExplain = 72;

export function layOutFrame(input: FrameInput): FrameLayout {
  const { width, height, isExplained } = input;
  const isLow = height < lowBelow;
  const card = cardShapeOf(input);
  const cardHeight = cardHeights[card] + (width < narrowBelow ? narrowCardExtra : 0);
  const headerHeight = isLow ? 30 : 34;
  const barHeight = barHeightOf(input);
  const room = { width, height: Math.max(0, height - headerHeight - cardHeight - barHeight) };
  const explain = explainIn(room);
  const beside = isExplained && explain.place === 'beside' ? explain.width : 0;
  const below = isExplained && explain.place === 'below' ? explain.height : 0;
  const rows = [
    '"header header" max-content',
    '"picture beside" minmax(0,1fr)',
    `"below below" ${below}px`,
    `"card card" var(--card-row,${cardHeight}px)`,
    `"bar bar" ${barHeight}px`,
  ];
  return {
    card,
    headerHeight,
    picture: { width: width - beside, height: room.height - below },
    explain,
    grid: `${rows.join(' ')} / ${width - beside}px ${beside}px`,
  };
}

function cardShapeOf({ width, height, isBrief }: FrameInput): CardShape {
  if (isBrief || height < lowBelow) return 'low';
  return width >= wideFrom ? 'row' : 'stacked';
}

function barHeightOf({ width, height }: Size): number {
  if (width < narrowBelow) return 64;
  return height < lowBelow ? 36 : 42;
}

function explainIn({ width, height }: Size): FrameLayout['explain'] {
  const { least, most, share } = explainWidths;
  if (width >= wideFrom) return { place: 'beside', width: Math.round(Math.min(most, Math.max(least, share * width))), height };
  const wanted = Math.min(Math.round(explainShare * height), height - leastPicture);
  return { place: 'below', width, height: Math.min(height, Math.max(leastExplain, wanted)) };
}
