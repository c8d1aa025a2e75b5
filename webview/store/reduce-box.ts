// How the state of the view changes when a box opens, closes or gets new data.
import type { BoxAddress } from '../../lab-cluster/pictures/inside/box-types.ts';
import type { LessonStrip } from '../protocol.ts';
import type { OpenedBox, TriedEdit } from './opened-box.ts';
import type { ViewState } from './view-state.ts';

export type BoxAction =
  /** Without an address, the box closes. */
  | { readonly do: 'openBox'; readonly address: BoxAddress | undefined }
  | { readonly do: 'box'; readonly part: Partial<OpenedBox> }
  | { readonly do: 'triedEdit'; readonly edit: TriedEdit | undefined };

export function reduceBox(state: ViewState, action: BoxAction): ViewState {
  const { opened, lesson, requests } = state;
  if (action.do === 'triedEdit')
    return { ...state, triedEdit: action.edit, showsLegend: false, requests: { ...requests, isOpen: false } };
  if (action.do === 'box') return opened === undefined ? state : { ...state, opened: { ...opened, ...action.part } };
  const { address } = action;
  if (address === undefined) return opened === undefined ? state : { ...state, opened: undefined };
  if (lesson?.hidesCauses === true) return state;
  // The old box stays on screen until the new one has arrived.
  const next = {
    address,
    box: opened?.box,
    selected: address.name === opened?.address.name ? opened.selected : undefined,
  };
  return {
    ...state,
    triedEdit: undefined,
    opened: { ...next, via: viaOf(opened, address) },
    showsLegend: false,
    requests: { ...requests, isOpen: false },
  };
}

/**
 * The way only leads inward: from a workload to any other box, and from any box to a pod. So Back never goes in
 * circles.
 */
function viaOf(opened: OpenedBox | undefined, { kind, name }: BoxAddress): OpenedBox['via'] {
  if (name === opened?.address.name) return opened.via;
  const from = opened?.box;
  if (from === undefined || kind === 'workload') return undefined;
  if (from.address.kind === kind) return opened?.via;
  return from.kind === 'workload' || kind === 'pod' ? { label: from.title, address: from.address } : undefined;
}

export function lessonBox(strip: LessonStrip | undefined): OpenedBox | undefined {
  return strip?.box && { address: strip.box, isOfLesson: true };
}

/**
 * A task opens its box once, so the user can close it. The next task shows its own picture, and a drill has no boxes.
 */
export function withLessonBox(state: ViewState, strip: LessonStrip | undefined): ViewState {
  const { opened, lesson } = state;
  if (strip?.hidesCauses === true) return { ...state, opened: undefined, triedEdit: undefined };
  const isSameBox = JSON.stringify(strip?.box) === JSON.stringify(lesson?.box);
  if (isSameBox && (lesson === undefined || strip?.title === lesson.title)) return state;
  const next = lessonBox(strip);
  return { ...state, opened: next && { ...next, box: isSameBox ? opened?.box : undefined } };
}
