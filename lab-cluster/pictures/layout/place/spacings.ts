// The forms and gaps that Fit tries, from the most detailed and roomy to the tightest.
import type { LayoutWish, Level } from '../../layout-types.ts';

export interface Spacing {
  readonly level: Level;
  readonly service: 'small-pill' | 'pill' | 'large-pill';
  readonly data: 'row' | 'card';
  /** Workloads and pills have a second line, for their kind and image or type. */
  readonly isDescribed?: boolean;
  /** Longer texts are shortened. A card grows beyond this for its name, unless `cutsNames` is set. */
  readonly widest: number;
  readonly cutsNames?: boolean;
  /** Between a Service and its workload. */
  readonly serviceGap: number;
  readonly rowGap: number;
  /** Between two cards that a vertical line connects. */
  readonly stackGap: number;
  /** Between two columns, without the tracks of lines. */
  readonly columnGap: number;
  readonly track: number;
  /** Around the picture. */
  readonly margin: number;
}

const LABELS: Spacing = {
  level: 'labels',
  service: 'large-pill',
  data: 'card',
  widest: 320,
  serviceGap: 52,
  rowGap: 24,
  stackGap: 32,
  columnGap: 44,
  track: 10,
  margin: 12,
};
const SNUG_LABELS: Spacing = {
  ...LABELS,
  widest: 240,
  serviceGap: 48,
  rowGap: 16,
  stackGap: 24,
  columnGap: 24,
  track: 8,
  margin: 8,
};
const PODS: Spacing = {
  ...LABELS,
  level: 'pods',
  service: 'pill',
  widest: 300,
  serviceGap: 38,
  rowGap: 18,
  stackGap: 28,
  columnGap: 32,
};
const SNUG_PODS: Spacing = {
  ...PODS,
  data: 'row',
  serviceGap: 28,
  rowGap: 12,
  stackGap: 22,
  columnGap: 20,
  track: 8,
  margin: 8,
};
const TIGHT_PODS: Spacing = { ...SNUG_PODS, service: 'small-pill', serviceGap: 8, columnGap: 16 };
/** A picture that fits at no level has this spacing, and pans. */
export const NAMES: Spacing = { ...TIGHT_PODS, level: 'names', widest: 260, rowGap: 14, columnGap: 22 };
const TIGHT_NAMES: Spacing = { ...NAMES, serviceGap: 5, rowGap: 6, stackGap: 16, columnGap: 14, track: 6, margin: 4 };

export const SPACINGS: readonly Spacing[] = [
  LABELS,
  SNUG_LABELS,
  { ...SNUG_LABELS, widest: 208 },
  { ...PODS, isDescribed: true },
  { ...SNUG_PODS, data: 'card', widest: 220, isDescribed: true },
  { ...TIGHT_PODS, widest: 190, rowGap: 10, isDescribed: true },
  SNUG_PODS,
  { ...SNUG_PODS, widest: 200, serviceGap: 24, rowGap: 10, columnGap: 16 },
  TIGHT_PODS,
  { ...TIGHT_PODS, widest: 172, rowGap: 10, columnGap: 14, track: 6, margin: 6 },
  { ...TIGHT_PODS, widest: 134, serviceGap: 5, rowGap: 10, columnGap: 8, track: 6, margin: 4 },
  { ...NAMES, rowGap: 10, columnGap: 32, isDescribed: true },
  { ...TIGHT_NAMES, widest: 200, rowGap: 7, columnGap: 22, margin: 6, isDescribed: true },
  NAMES,
  { ...NAMES, widest: 200, rowGap: 10, columnGap: 16, track: 7, margin: 6 },
  { ...TIGHT_NAMES, widest: 180 },
  { ...TIGHT_NAMES, widest: 146, cutsNames: true },
  { ...TIGHT_NAMES, widest: 136, rowGap: 5, cutsNames: true },
  { ...TIGHT_NAMES, widest: 118, rowGap: 4, cutsNames: true },
];

/** In a low panel, as above a terminal, Fit draws the plainest cards smaller before it hides some. */
export function reducedScalesOf({ level, isDescribed }: Spacing, wish: LayoutWish): readonly number[] {
  return wish.level === 'fit' && wish.height < 260 && level === 'names' && !isDescribed ? [0.9, 0.82, 0.75] : [];
}

/** More room for lines, for a picture in which some found no track of their own. */
export function loosened(spacing: Spacing, steps: number): Spacing {
  const { rowGap, stackGap, columnGap } = spacing;
  return {
    ...spacing,
    rowGap: rowGap + 12 * steps,
    stackGap: stackGap + 12 * steps,
    columnGap: columnGap + 16 * steps,
  };
}
