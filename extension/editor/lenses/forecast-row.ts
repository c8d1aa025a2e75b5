// Adds to a row of CodeLenses how its text relates to the cluster, and what Apply would do. Only a text that runs keeps
// its tick. Pure.
import type { ApplyForecast, Forecast, Relation } from '../../../lab-cluster/index.ts';
import { counted } from '../../../lab-cluster/base/text/phrases.ts';
import { announcementOf } from './effect-words.ts';
import type { Action, Row, State } from './lens-row.ts';

const UNSETTLED: ReadonlySet<string> = new Set(['starting', 'waiting', 'failing', 'stopping']);

interface Difference {
  readonly text: string;
  readonly tooltip: string;
}

const EDITED: Difference = { text: 'edited', tooltip: 'This text differs from the one that was applied last.' };
const OTHER_VALUES: Difference = { text: 'other values', tooltip: 'The release has other values.' };
const UNREADABLE: State = { mark: 'differs', text: 'cannot be compared' };

/** The first that an object has describes the whole. */
const DIFFERENCES: readonly (readonly [Relation, Difference])[] = [
  ['edited', EDITED],
  ['drifted', { text: 'changed in the cluster', tooltip: 'This text was applied, and then the cluster changed.' }],
  [
    'differs',
    { text: 'differs from the cluster', tooltip: 'The object in the cluster was not applied from this text.' },
  ],
  [
    'standIn',
    {
      text: 'differs, adapted to this cluster',
      tooltip:
        'kubelab has changed the object in the cluster, because it needs something that only a real cluster has.',
    },
  ],
  ['random', { text: 'has random values', tooltip: 'The chart makes some values anew at each upgrade.' }],
];

export interface ForecastContext {
  readonly diff: Action;
  /** Absent where What if cannot try the text. */
  readonly whatIf?: Action | undefined;
  readonly hasOtherValues?: boolean;
}

/** `forecast` is undefined while the cluster has not answered. */
export function rowWithForecast(row: Row, forecast: ApplyForecast | undefined, context: ForecastContext): Row {
  const { state } = row;
  const isGreen = state?.mark === 'ready' || state?.mark === 'done' || state?.mark === 'assumed';
  if (forecast === undefined) return isGreen ? { ...row, state: { ...state, mark: 'loading' } } : row;
  const { objects, failure } = forecast;
  if (failure !== undefined)
    return state?.command !== undefined && !UNSETTLED.has(state.mark)
      ? { ...row, state: { ...UNREADABLE, failure } }
      : row;
  const has = (relation: Relation): boolean => objects.some((each) => each.relation === relation);
  const announced = withEffects(row, forecast);
  const found = DIFFERENCES.find(([relation]) => has(relation))?.[1] ?? (has('absent') && isGreen ? EDITED : undefined);
  const isAccepted = objects.every(({ rejection, hasStandIns }) => rejection === undefined && !hasStandIns);
  const whatIf = isAccepted ? context.whatIf : undefined;
  if (found !== undefined)
    return withWhatIf(
      withDifference(
        { ...announced, edit: editOf(objects) },
        context.hasOtherValues === true ? OTHER_VALUES : found,
        context.diff,
      ),
      whatIf,
    );
  const outdated = objects.reduce((sum, { outdatedPods }) => sum + outdatedPods, 0);
  if (!isGreen || outdated === 0) return announced;
  const text = `${counted(outdated, 'pod')} ${outdated === 1 ? 'runs' : 'run'} an older version`;
  return { ...announced, state: { ...state, mark: 'plain', text, gist: text } };
}

/** Whether the user's text has changed, and not only the cluster. The picture shows such a text as a draft. */
export function isEdit({ relation }: Forecast): boolean {
  return relation === 'edited' || relation === 'differs';
}

function editOf(objects: readonly Forecast[]): Row['edit'] {
  if (!objects.some(isEdit) || objects.some(({ hasStandIns }) => hasStandIns)) return undefined;
  return objects.some(({ rejection }) => rejection !== undefined) ? 'rejected' : 'accepted';
}

/** Diff would show nothing. */
export function isSame(forecast: ApplyForecast | undefined): boolean {
  return (
    forecast !== undefined &&
    forecast.failure === undefined &&
    forecast.objects.every(({ relation }) => relation === 'same')
  );
}

function withEffects(row: Row, { objects }: ApplyForecast): Row {
  // Apply asks about stand-ins again, and its effect depends on the answer.
  if (objects.some(({ hasStandIns }) => hasStandIns)) return row;
  const { endings, lines } = announcementOf(objects);
  // "not in the cluster" already says what the first Apply does.
  const isNew = objects.every(({ relation, rejection }) => relation === 'absent' && rejection === undefined);
  return { ...row, effects: lines, endings: isNew ? [] : endings };
}

/** A failure in the cluster stays visible, because the edit may be its repair. */
function withDifference(row: Row, { text, tooltip }: Difference, diff: Action): Row {
  const { state } = row;
  const isBad = state?.isProblem === true;
  return {
    ...row,
    state: {
      mark: isBad ? state.mark : 'differs',
      isProblem: isBad,
      text: isBad ? `${text}, ${state.gist ?? state.text}` : text,
      gist: text,
      tooltip: [tooltip, ...(state ? [`In the cluster: ${state.text}`] : []), 'Click to see the difference.'].join(
        '\n',
      ),
      command: diff.command,
      arguments: diff.arguments ?? [],
    },
    suggested: isBad ? row.suggested : diff,
    requests: row.requests?.slice(0, 1) ?? [],
  };
}

function withWhatIf(row: Row, whatIf: Action | undefined): Row {
  return whatIf === undefined ? row : { ...row, trial: whatIf, menu: [whatIf, ...row.menu] };
}
