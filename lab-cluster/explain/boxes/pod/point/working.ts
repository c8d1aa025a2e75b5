// The points of a pod in which nothing fails.
import { ACTION_NAMES } from '../../../../base/text/object-actions.ts';
import { counted, upperFirst } from '../../../../base/text/phrases.ts';
import type { Phrase } from '../../../../pictures/flow-types.ts';
import { covers } from '../periods.ts';
import { SECOND_US } from '../pod-facts.ts';
import {
  breakingAction,
  deleteAction,
  type Draft,
  faultAction,
  nameInButton,
  type Situation,
  skipAction,
  endingAction,
  hangingAction,
} from './situation.ts';

/** By default, the kubelet refreshes a volume within this time. */
const REFRESH_US = 90 * SECOND_US;
const AFTER_EXIT: Readonly<Record<string, string>> = {
  Always: 'If its process ends, the kubelet starts the container again.',
  OnFailure: 'If its process fails, the kubelet starts the container again.',
  Never: 'If its process ends, the pod is finished.',
};

export function linuxPoint(situation: Situation): Draft | undefined {
  const { facts, box, focus } = situation;
  if (box.address.isLinux !== true) return undefined;
  const { runtimeClassName } = facts.pod.spec;
  const kernel = runtimeClassName
    ? `RuntimeClass ${runtimeClassName} may add a kernel of its own, which is not drawn.`
    : 'It is not a virtual machine: it has no kernel of its own.';
  const runs = box.containers.some(({ linux }) => linux !== undefined);
  return {
    topic: 'linux',
    badge: 'runtime',
    sentence: ['A container is ', { strong: 'a Linux process with three fences' }, ' around it.'],
    note: runs ? kernel : 'No process of this pod is known at this moment.',
    cardActions: [
      focus.linux && { label: ACTION_NAMES.openShell, command: 'openShell', object: box.key },
      endingAction(situation),
    ],
  };
}

export function configPoint(situation: Situation): Draft | undefined {
  const { facts, box, focus } = situation;
  const { edit, fromUs } = box.history;
  if (edit?.container !== focus.name || edit.atUs > box.atUs || box.problem !== undefined) return undefined;
  const [file, variable] = [edit.file, edit.variable].map((lane) => lane.find((period) => covers(period, box.atUs)));
  const isStale = file?.isStale === true || variable?.isStale === true;
  const isNews =
    edit.atUs >= fromUs &&
    !facts.faults.some((each) => each.fault !== 'kill' && each.fromUs > edit.atUs && each.fromUs <= box.atUs);
  if ((file ?? variable) === undefined || (!isStale && !isNews)) return undefined;
  const draft = (sentence: Phrase, note: string, ...cardActions: Draft['cardActions']): Draft => ({
    topic: 'config',
    ...(isStale && { tone: 'waiting' }),
    sentence,
    note,
    cardActions,
  });
  if (box.sources.some(({ key, state }) => key === edit.source && state === 'missing'))
    return draft(
      [`The ${edit.kind} is gone. `, { strong: `${focus.name} keeps its old value.` }],
      'A new pod could not start.',
    );
  const changed = (strong: string): Phrase => [`The ${edit.kind} changed. `, { strong }];
  const restart =
    box.restartPolicy !== 'Never' && faultAction(situation, 'kill-program', `Restart ${nameInButton(focus)}`);
  if (file?.isStale && edit.isSubPath)
    return draft(
      changed('The file does not follow.'),
      'A subPath mount keeps the version from the container’s start.',
      restart,
    );
  if (file?.isStale) {
    const note = `The kubelet refreshes volumes about once a minute.${variable?.isStale ? ' The variable will stay.' : ''}`;
    return draft(
      changed('The file has not followed yet.'),
      note,
      box.atUs < edit.atUs + REFRESH_US && skipAction(edit.atUs + REFRESH_US),
    );
  }
  if (isStale && file === undefined)
    return draft(changed('The variable did not.'), 'Variables are set once, at the start.', restart);
  if (isStale)
    return draft(
      changed('The file followed; the variable did not.'),
      'Variables are set once, at the start. The app must reread the file.',
      restart,
    );
  if (variable === undefined && !edit.isSubPath)
    return draft(changed('The file followed.'), 'The edit restarts nothing. The app must reread the file.');
  if ((focus.startedUs ?? 0) < edit.atUs) return undefined;
  return draft(
    ['The ', { strong: 'new container' }, ' got the new value.'],
    'Like a variable, a file mounted with subPath does not follow edits.',
  );
}

export function stagePoint({ facts, box, focus }: Situation): Draft | undefined {
  if (box.life === 'finished' && !focus.isAssumed)
    return {
      topic: 'finished',
      sentence: ['This pod ', { strong: 'has finished' }, '.'],
      note: 'It has no processes left. Its status and logs stay until it is deleted.',
      cardActions: [],
    };
  if (box.life === 'finished' || (box.life === 'active' && box.ready === box.total)) return undefined;
  const headline = facts.why?.short?.headline;
  return {
    topic: 'starting',
    badge: box.life === 'unscheduled' ? 'scheduler' : 'kubelet',
    sentence: ['This pod ', { strong: box.life === 'unscheduled' ? 'waits for a node' : 'is not ready yet' }, '.'],
    note: headline === undefined ? '' : `${upperFirst(headline)}.`,
    cardActions: [],
  };
}

export function throttledPoint({ box }: Situation): Draft | undefined {
  const slowed = box.containers.find(({ cpu }) => cpu.isThrottled);
  if (slowed === undefined) return undefined;
  return {
    topic: 'plain',
    tone: 'waiting',
    sentence: [`${slowed.name} hits its CPU limit, so `, { strong: 'the kernel throttles it' }, '.'],
    note: 'It runs more slowly. Unlike a memory limit, a CPU limit kills nothing.',
    cardActions: [{ label: 'Raise the limit', edit: { object: box.manifest, path: slowed.cpu.path } }],
  };
}

export function assumedPoint(situation: Situation): Draft | undefined {
  const { box, focus } = situation;
  if (!focus.isAssumed) return undefined;
  const program = box.containers.length === 1 ? 'This program' : `The program of ${focus.name}`;
  return {
    topic: 'assumed',
    tone: 'assumed',
    sentence: [`${program} is `, { strong: 'not simulated' }, ', only assumed to work.'],
    note: 'A wrong probe path or too low a limit would not show here.',
    cardActions: [{ label: 'Describe the image', describeImage: focus.image }, breakingAction(situation)],
  };
}

export function partsPoint(situation: Situation): Draft {
  const { facts, box } = situation;
  const { containers, volumes, isHostNetwork } = box;
  const cardActions = [
    breakingAction(situation),
    box.services.length > 0 ? deleteAction(facts) : hangingAction(situation),
  ];
  const risk = facts.why?.assumptions?.[0]?.summary;
  if (containers.length === 1) {
    const strong = `one container ${isHostNetwork ? 'in the network of its node' : 'with an IP address'}`;
    return {
      topic: 'plain',
      sentence: ['This pod is ', { strong }, '.'],
      note: risk ?? AFTER_EXIT[box.restartPolicy] ?? '',
      cardActions,
    };
  }
  const roles = [
    ...new Set(containers.flatMap(({ role }) => (role === 'ephemeral' ? [] : [role === 'main' ? 'app' : role]))),
  ];
  const strong =
    roles.length > 1 ? `${upperFirst(roles.join(', then '))}.` : `${containers.length} containers, side by side.`;
  const shared = volumes.filter(({ mounts }) => new Set(mounts.map(({ container }) => container)).size > 1).length;
  const notes = [
    containers.some(({ role }) => role === 'ephemeral') && 'A debug container is never restarted.',
    volumes.some(({ type }) => type === 'emptyDir') && 'An emptyDir ends with the pod.',
    box.sources.length > 0 && 'What is outside the frame stays.',
    'They reach each other at localhost.',
  ];
  return {
    topic: 'parts',
    sentence: [
      { strong },
      ` They share ${isHostNetwork ? 'the node’s' : 'one'} IP${shared > 0 ? ` and ${counted(shared, 'volume')}` : ''}.`,
    ],
    note: risk ?? notes.filter(Boolean).slice(0, 2).join(' '),
    cardActions,
  };
}
