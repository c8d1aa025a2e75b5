// The rows and columns of the frame. They depend on its size, on Explain and on the kind of card, never on the picture
// or the story.

export interface Size {
  readonly width: number;
  readonly height: number;
}

/**
 * `stacked`: sentence, evidence and buttons in three rows. `row`: side by side. `low`: a thinner row. A report scrolls.
 */
export type CardShape = RowShape | 'report below' | 'report beside';
type RowShape = 'stacked' | 'row' | 'low';

export interface FrameInput extends Size {
  readonly isExplained: boolean;
  /** A drill or the legend has only one sentence to say, so its picture gets the room. */
  readonly isBrief: boolean;
  /** The card lists a whole result, so it shares the room with the picture. */
  readonly isReport?: boolean;
  /** A film's bar has two lines, and its card has a heading. */
  readonly isFilm?: boolean;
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
const cardHeights: Readonly<Record<RowShape, number>> = { stacked: 132, row: 78, low: 58 };
const narrowCardExtra = 30;
const filmCardExtra = 14;
const explainWidths = { least: 340, most: 460, share: 0.34 };
const explainShare = 0.46;
/** Explain always leaves the picture this height. */
const leastPicture = 160;
const leastExplain = 72;
const reportBesideFrom = 860;
const reportWidth = 440;
/** Above a report, the picture gets this share of the height, within these limits. */
const reportPicture = { share: 0.35, least: 110, most: 340 };

export function layOutFrame(input: FrameInput): FrameLayout {
  const { width, height, isExplained } = input;
  const isLow = height < lowBelow;
  const headerHeight = isLow ? 30 : 34;
  if (input.isReport === true) return layOutReport(input, headerHeight);
  const card = cardShapeOf(input);
  const cardHeight =
    cardHeights[card] +
    (input.isFilm === true && card !== 'stacked' ? filmCardExtra : 0) +
    (width < narrowBelow ? narrowCardExtra : 0);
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

/** Explain takes its room from the picture beside a report, and from the report below a picture. */
function layOutReport(input: FrameInput, headerHeight: number): FrameLayout {
  const barHeight = barHeightOf(input);
  const height = Math.max(0, input.height - headerHeight - barHeight);
  const isBeside = input.width >= reportBesideFrom;
  const width = input.width - (isBeside ? reportWidth : 0);
  const above = Math.round(Math.min(reportPicture.most, Math.max(reportPicture.least, reportPicture.share * height)));
  const explain = {
    place: 'below',
    width,
    height: Math.round(isBeside ? explainShare * height : (height - above) * 0.6),
  } as const;
  const below = input.isExplained ? explain.height : 0;
  const rows = isBeside
    ? `"header header" max-content "picture card" minmax(0,1fr) "below card" ${below}px "bar bar" ${barHeight}px / ${width}px ${reportWidth}px`
    : `"header" max-content "picture" ${above}px "below" ${below}px "card" minmax(0,1fr) "bar" ${barHeight}px / ${width}px`;
  const picture = { width, height: isBeside ? height - below : above };
  return { card: isBeside ? 'report beside' : 'report below', headerHeight, picture, explain, grid: rows };
}

function cardShapeOf({ width, height, isBrief }: FrameInput): RowShape {
  if (isBrief || height < lowBelow) return 'low';
  return width >= wideFrom ? 'row' : 'stacked';
}

function barHeightOf({ width, height, isFilm }: FrameInput): number {
  if (width < narrowBelow) return 64;
  if (isFilm === true) return height < lowBelow ? 48 : 56;
  return height < lowBelow ? 36 : 42;
}

function explainIn({ width, height }: Size): FrameLayout['explain'] {
  const { least, most, share } = explainWidths;
  if (width >= wideFrom)
    return { place: 'beside', width: Math.round(Math.min(most, Math.max(least, share * width))), height };
  const wanted = Math.min(Math.round(explainShare * height), height - leastPicture);
  return { place: 'below', width, height: Math.min(height, Math.max(leastExplain, wanted)) };
}
