// Collects what the text view says about the steps, the scheduler's queue and the components.
import { stateText } from './cluster-state.ts';
import { etcdText, memberText } from './etcd.ts';
import { standingOf } from './instances.ts';
import { type Picture, podsOn } from './picture.ts';
import { placeOf } from './places.ts';
import { shownText } from './secrecy.ts';
import { currentStep, shownFlow } from './subject.ts';
import type { ComponentLine, TextContent } from './text-types.ts';
import type { ViewState } from './view-state.ts';

export function textContentOf(state: ViewState): TextContent {
  const { picture } = state;
  const step = currentStep(state);
  const shown = step ? step.subject : picture.construction;
  const hasStore = picture.etcd.length > 1 || picture.etcdStatus.alarms.length > 0;
  return shownText(state, {
    progress: { summary: stateText(state), unscheduled: podsOn(picture, '') },
    flow: shownFlow(state),
    subject: shown && { title: step ? `At step ${step.number}` : 'Under construction', shown },
    stopped: picture.components.filter(({ up }) => !up).map(({ name }) => name),
    store: hasStore ? etcdText(picture).replaceAll('**', '') : undefined,
    controlPlane: controlPlaneOf(picture),
  });
}

function controlPlaneOf({ components, etcd }: Picture): readonly ComponentLine[] {
  const processes = components.filter(({ name }) => placeOf(name).node === '' && !name.startsWith('etcd'));
  return [
    ...etcd.map((member) => ({ name: member.name, title: member.name, state: memberText(member) })),
    ...processes.map((row) => {
      const { name, watches } = row;
      const watched = watches.length === 0 ? '' : `, watches ${watches.join(', ')}`;
      return { name, title: placeOf(name).title, state: `${standingOf(row)}${watched}` };
    }),
  ];
}
