// The actions of an object in the cluster view. Its menu offers the whole list. The explanation leads with the few that
// fit its state.
import { hasOnlyDatabasePorts } from '../../lab-cluster/base/text/database-ports.ts';
import {
  type ActionCommand,
  type ObjectAction,
  objectActionsIn,
  type ObjectState,
} from '../../lab-cluster/base/text/object-actions.ts';
import type { PodRow } from '../../lab-cluster/index.ts';
import { repairChoices } from './fault-choices.ts';
import { nameOf } from './format.ts';
import { podLook, podObject } from './pods.ts';
import { allowedActions } from './secrecy.ts';
import type { ObjectChoice, UserActions } from './user-actions.ts';
import type { ViewData } from './view-data.ts';

interface ActionChoice extends ObjectChoice {
  readonly command?: ActionCommand;
}

/** These also work in the past, and for a pod that is gone. */
const READS: readonly ActionCommand[] = ['why', 'openYaml', 'showHistory'];
/** A pod cannot be changed much, so its repair is in its workload. */
const REPAIRS: readonly ActionCommand[] = ['undoRollout', 'editObject', 'scale'];
const MAX_LEADING = 3;

export function objectChoices(view: ViewData, object: string, actions: UserActions): readonly ActionChoice[] {
  const [plural = ''] = object.split('/');
  const all = objectActionsIn({ plural, state: stateOf(view, object), hasPorts: view.hasPorts });
  const [usual, rare] = [allowedActions(view, all.usual), allowedActions(view, all.rare)];
  const choiceOf = ({ label, command }: ObjectAction): ActionChoice => ({
    label,
    command,
    act: () => perform(view, command, object, actions),
  });
  const isGone = plural === 'pods' && podNamed(view, object) === undefined;
  if (view.goal.at !== 'live' || isGone)
    return [...usual, ...rare].filter(({ command }) => READS.includes(command)).map(choiceOf);
  const repairs = plural === 'nodes' ? repairChoices(view, nameOf(object), actions) : [];
  return [...repairs, ...usual.map(choiceOf), ...rare.map((action) => ({ ...choiceOf(action), isRare: true }))];
}

/** The two or three choices that fit the state of the object. */
export function leadingChoices(view: ViewData, object: string, actions: UserActions): readonly ObjectChoice[] {
  // The explanation is the answer to Why?, and has its own way inside.
  const own = objectChoices(view, object, actions).filter(
    ({ command }) => command !== 'why' && command !== 'lookInside',
  );
  const workload = podNamed(view, object)?.workload || object;
  const repairs =
    workload === object
      ? own
      : objectChoices(view, workload, actions).map((choice) => ({
          ...choice,
          label: `${choice.label} ${nameOf(workload)}`,
        }));
  const fitting = wishesOf(view, object).flatMap((wish) =>
    (REPAIRS.includes(wish) ? repairs : own).filter(({ command }) => command === wish),
  );
  const ofFaults = own.filter(({ command }) => command === undefined);
  return (fitting.length > 1 ? [...ofFaults, ...fitting] : own).slice(0, MAX_LEADING);
}

/**
 * Only the view knows the instant that it shows. A machine goes off as a fault, so that the editor shows its forecast
 * first.
 */
function perform({ picture }: ViewData, command: ActionCommand, object: string, actions: UserActions): void {
  const target = nameOf(object);
  const switchesOff = command === 'switchMachine' && picture.components.some(({ host, up }) => host === target && up);
  if (switchesOff) actions.applyFault({ fault: 'switch-off', target, parameters: {} });
  else if (command === 'why') actions.explain(object);
  else if (command === 'openYaml') actions.openYaml(object);
  else actions.enter(object, command);
}

function stateOf({ picture }: ViewData, object: string): ObjectState | undefined {
  if (picture.trafficTo?.includes(object)) return 'traffic';
  if (picture.services.some(({ key, ports }) => object === `services/${key}` && hasOnlyDatabasePorts(ports)))
    return 'database';
  return picture.nodes.some(({ name, unschedulable }) => unschedulable && object === `nodes/${name}`)
    ? 'cordoned'
    : undefined;
}

function podNamed({ picture }: ViewData, object: string): PodRow | undefined {
  return [...picture.pods.values()].find((row) => podObject(row) === object);
}

/** The most useful first. */
function wishesOf(view: ViewData, object: string): readonly ActionCommand[] {
  const { pods, loops } = view.picture;
  const pod =
    podNamed(view, object) ??
    [...pods.values()].find(({ workload, health }) => workload === object && health === 'broken');
  if (pod !== undefined) return podWishes(pod);
  if (object.startsWith('nodes/')) return ['uncordon', 'drain', 'applyFault', 'switchMachine'];
  return loops.some(({ key }) => key === object) ? ['scale', 'restartWorkload', 'followLogs', 'openYaml'] : [];
}

/** A container that never ran has no log and no shell. */
function podWishes(pod: PodRow): readonly ActionCommand[] {
  const hasRun = pod.restarts > 0 || /^(Init:)?(Error|OOMKilled|CrashLoopBackOff)$/.test(pod.status);
  const only = (fits: boolean, command: ActionCommand) => (fits ? [command] : []);
  switch (podLook(pod)) {
    case 'ready':
      return ['followLogs', 'openShell', 'forwardPort', 'openYaml'];
    case 'notReady':
      return ['followLogs', 'openShell', 'openYaml'];
    case 'broken':
      return [
        ...only(hasRun, 'followLogs'),
        ...only(pod.version === 'new', 'undoRollout'),
        'editObject',
        ...only(pod.node === '', 'scale'),
        'openYaml',
        'showEvents',
      ];
    case 'ended':
      return ['followLogs', 'openYaml'];
    case 'starting':
    case 'pending':
    case 'terminating':
      return ['openYaml', 'showEvents'];
  }
}
