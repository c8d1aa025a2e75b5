// The notice about the user's newest request, if the API server rejected it.
import { counted } from '../../../lab-cluster/base/text/phrases.ts';
import { isShortFor } from '../../../lab-cluster/pictures/legend/short-names.ts';
import { lastRefusal } from '../../store/cluster-state.ts';
import { rejection } from '../../store/facts.ts';
import { sentence } from '../../store/format.ts';
import { isPast, type ViewData } from '../../store/view-data.ts';
import { blankNotice, type Notice } from './notice.ts';
import { withoutMarks } from '../../store/verdicts.ts';

/** Undefined after a later action. */
export function rejectedApply(state: ViewData): ViewData['rejection'] {
  return isPast(state) || (state.rejection?.after ?? 0) < (state.lab?.newest ?? 0) ? undefined : state.rejection;
}

export function refusals(state: ViewData): readonly Notice[] {
  const applied = rejectedApply(state);
  if (applied !== undefined) {
    const { source, line, remedy, acceptedCount = 0, isEdited } = applied;
    const name = `**${withoutMarks(source)}**`;
    const reason = withoutMarks(applied.sentence);
    const explanation =
      acceptedCount === 0
        ? reason
        : `${sentence(reason)} The cluster accepted ${counted(acceptedCount, 'other object')}.`;
    const text = isEdited
      ? `You have edited ${name} since its Apply failed.`
      : `Apply failed for ${name}${line === undefined ? '' : `, line ${line}`}: ${explanation}`;
    return [{ ...blankNotice, text, remedy, isRefusal: true }];
  }
  const refusal = isPast(state) || state.withdrawn === state.lab?.newest ? undefined : lastRefusal(state);
  if (refusal === undefined) {
    return [];
  }
  const { by, title, why } = refusal;
  const object = title.slice(title.indexOf(' ') + 1);
  const missing = /pods "([^"]+)" not found/.exec(why)?.[1];
  const meant =
    missing === undefined ? undefined : [...state.picture.pods.values()].find((pod) => isShortFor(missing, pod.name));
  const reason =
    meant === undefined ? sentence(rejection(why)) : `the picture shortens names. Its full name is \`${meant.name}\`.`;
  const text =
    by === ''
      ? `Nothing answered the request for **${object}**: ${reason}`
      : `**${by}** refused **${object}**: ${reason}`;
  const decided = by === '' ? '' : 'Reject it';
  const wrote = why.includes('etcdserver: request timed out')
    ? 'Nothing so far. etcd may still commit it later'
    : 'Nothing was stored';
  const explained = why.includes('etcdserver: ') ? 'etcd' : '';
  return [
    {
      object: explained,
      text,
      saw: `A request to ${title}`,
      decided,
      wrote,
      manifest: '',
      process: '',
      isRefusal: true,
    },
  ];
}
