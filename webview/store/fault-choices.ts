// The faults and repairs that the menus of machines, components and etcd offer. The editor shows the forecast before a
// fault begins.
import { faultsAt } from './faults.ts';
import { placeOf } from './places.ts';
import { shownComponents } from './secrecy.ts';
import type { ObjectChoice, UserActions } from './user-actions.ts';
import type { ViewData } from './view-data.ts';

export function repairChoices({ picture }: ViewData, place: string, actions: UserActions): readonly ObjectChoice[] {
  return faultsAt(picture, place).map(({ id, repair }) => ({ label: repair, act: () => actions.repairFault(id) }));
}

/** Empty for a part of the picture that is no process. A controller stands for its manager. */
export function componentChoices(view: ViewData, component: string, actions: UserActions): readonly ObjectChoice[] {
  const components = shownComponents(view);
  const row =
    components.find(({ name }) => name === component) ??
    components.find(
      ({ name, controllers }) =>
        name.startsWith(`${component}/`) || controllers.some((each) => each.name === component),
    );
  // All of etcd has no process, and neither has a stopped member in a static pod.
  if (row === undefined && placeOf(component).kind === 'etcd' && view.goal.at === 'live') {
    return [
      ...repairChoices(view, component, actions),
      { label: 'etcd faults…', act: () => actions.applyFault({ target: 'etcd' }) },
    ];
  }
  if (row === undefined || row.name === 'kubectl' || view.goal.at !== 'live') {
    return [];
  }
  const { name, host, up } = row;
  const offer = (label: string, fault: string) => ({
    label,
    act: () => actions.applyFault({ fault, target: name, parameters: {} }),
  });
  const more = (label: string, target: string) => ({ label, act: () => actions.applyFault({ target }) });
  const own = [
    offer(`Kill ${name}`, 'kill'),
    offer(`Pause ${name}`, 'pause'),
    offer(`Restart ${name}`, 'restart'),
    more('More faults…', name),
  ];
  return [
    ...repairChoices(view, name, actions),
    ...(up ? own : []),
    // The editor takes the name of a component in this form.
    { label: 'Pause the cluster when it writes', act: () => actions.enter(`components/${component}`, 'addBreakpoint') },
    ...(host === 'cloud' || host === 'router' ? [] : [more(`Faults on ${host}…`, host)]),
  ];
}
