// Words the effects of an Apply for a CodeLens and its tooltip, and for the card of a draft. Pure.
import type { Effect, Forecast, KeepReason, Rejection } from '../../../lab-cluster/index.ts';
import { counted, listed, upperFirst } from '../../../lab-cluster/base/text/phrases.ts';
import type { FieldPath } from '../../../lab-cluster/manifests/validation/field-ranges.ts';
import { adviceSentence, safe } from '../../../lab-cluster/base/text/repair-harm.ts';

export interface Announcement {
  /** What follows the title of Apply, first in full and then without its details. */
  readonly endings: readonly string[];
  readonly lines: readonly string[];
}

interface Words {
  /** The second text is the beginning of the first. */
  readonly texts: readonly [whole: string, gist?: string];
  readonly note?: string;
}

type Obstacle = NonNullable<Forecast['obstacle']>;

const MAX_LINES = 12;

/** What is easy to overlook, or hard to undo, comes first. */
const ORDER: readonly Effect['type'][] = [
  'deletes',
  'waitsForPod',
  'replacesPods',
  'restartsContainers',
  'keepsOldValue',
  'suspends',
  'resumes',
  'removesPods',
  'addsPods',
  'autoscaled',
  'keepsPods',
  'selectsPods',
  'changesServiceType',
  'resizesClaim',
  'changesNextJobs',
  'updatesFiles',
  'creates',
  'changes',
];

const KEPT: Readonly<Record<KeepReason, readonly [when: string, note: string]>> = {
  paused: ['while paused', 'The rollout begins when you resume the Deployment.'],
  onDelete: ['until deleted', 'With the strategy OnDelete, only a new pod gets the new template.'],
  partition: ['below the partition', adviceSentence(safe('Lower the partition to update more pods'))],
  noRollout: ['until deleted', 'This kind has no rollout, so only a new pod gets the new template.'],
};

export function announcementOf(objects: readonly Forecast[]): Announcement {
  const webhooks = [...new Set(objects.flatMap((each) => each.webhooks))];
  const lines = objects.flatMap(({ names: { kind, name }, effects, rejection, obstacle }) => {
    const words = obstacle === undefined ? effects.map(wordsOf) : [obstacleWords(obstacle, effects)];
    const sentences = words.map(({ texts, note = '' }) => `${upperFirst(texts[0])}. ${note}`.trim());
    return [...sentences, ...(rejection ? [rejection.message] : [])].map((line) =>
      objects.length > 1 ? `${kind} ${name}: ${line}` : line,
    );
  });
  const isUnknown = objects.some((each) => each.isUnknown);
  return {
    endings: isUnknown ? [': effect unknown'] : endingsOf(objects, webhooks.length > 0),
    lines: [
      ...lines.slice(0, MAX_LINES),
      ...(lines.length > MAX_LINES ? [`And ${lines.length - MAX_LINES} more.`] : []),
      ...(isUnknown && webhooks.length === 0 ? ['The API server cannot answer a dry run now.'] : []),
      ...webhooks.map((name) => `The webhook ${name} was not asked, and may change the result. Diff asks it.`),
    ],
  };
}

function endingsOf(objects: readonly Forecast[], hasWebhooks: boolean): readonly string[] {
  const rejection = objects.find((each) => each.rejection)?.rejection;
  if (rejection !== undefined) return rejectedEndings(rejection, hasWebhooks ? 'may' : 'will');
  const { obstacle, effects: stopped = [] } = objects.find((each) => each.obstacle) ?? {};
  if (obstacle !== undefined && !hasWebhooks)
    return [`: ${obstacleWords(obstacle, stopped).texts[0]}`, ': new pods will fail'];
  const all = merged(objects.flatMap(({ effects }) => effects));
  const [first, ...others] = all
    .filter(({ type }, index) => index === 0 || type !== 'changes')
    .map((effect) => wordsOf(effect).texts);
  if (first === undefined) return [];
  const [whole, gist = whole] = first;
  if (hasWebhooks) return [whole, gist].map((text) => `: ${text} if webhooks agree`);
  return [`: ${[whole, ...others.map(([text]) => text)].join(', ')}`, `: ${gist}${others.length === 0 ? '' : ', …'}`];
}

export function obstacleWords(obstacle: Obstacle, effects: readonly Effect[]): Words {
  const [reason, note] = reasonOf(obstacle);
  // Some mistakes let a pod start, and only keep it from becoming ready.
  const fate = obstacle.type === 'mistake' ? 'will fail' : 'will not start';
  const isAtOnce = effects.some((effect) => 'isAtOnce' in effect && effect.isAtOnce);
  return {
    texts: [`new pods ${fate}: ${reason}`],
    note: isAtOnce ? `${note} The old pods stop first, so this causes downtime.` : note,
  };
}

function reasonOf(obstacle: Obstacle): readonly [reason: string, note: string] {
  if (obstacle.type === 'tag') return ['no such tag', `The simulated registry has no image ${obstacle.image}.`];
  if (obstacle.type === 'mistake') return [obstacle.name.replaceAll('-', ' '), `The cause: ${obstacle.because}.`];
  const resource = obstacle.resource === 'cpu' ? 'CPU' : 'memory';
  return [
    `too much ${resource}`,
    `Each pod requests ${obstacle.wanted}, and the largest node offers ${obstacle.most}.`,
  ];
}

export function rejectedEndings({ cause, subject }: Rejection, verb: 'will' | 'may'): readonly string[] {
  if (cause === 'namespace') return [`: needs namespace ${subject} first`];
  const reason = {
    immutable: `the ${subject} cannot change`,
    missing: `missing ${subject}`,
    invalid: `invalid ${subject}`,
    conflict: `another client owns ${subject}`,
    kind: `unknown kind ${subject}`,
    other: undefined,
  }[cause];
  const start = ` ${verb} be rejected`;
  return [reason === undefined ? start : `${start}: ${reason}`];
}

/** Adds up the effects of several objects. */
function merged(effects: readonly Effect[]): readonly Effect[] {
  return ORDER.flatMap((type): readonly Effect[] => {
    const all = effects.filter((each) => each.type === type);
    const [first] = all;
    if (first === undefined) return [];
    if ('users' in first) return [{ ...first, users: all.flatMap((each) => ('users' in each ? each.users : [])) }];
    if (first.type === 'changes')
      return [{ ...first, fields: all.flatMap((each) => ('fields' in each ? each.fields : [])) }];
    if (first.type !== 'replacesPods' && first.type !== 'addsPods' && first.type !== 'removesPods') return all;
    const count = all.reduce((sum, each) => sum + (('count' in each ? each.count : undefined) ?? Number.NaN), 0);
    const isAtOnce = all.some((each) => 'isAtOnce' in each && each.isAtOnce);
    return Number.isNaN(count) ? all : [{ ...first, count, ...('isAtOnce' in first && { isAtOnce }) }];
  });
}

export function wordsOf(effect: Effect): Words {
  return (WORDS[effect.type] as (effect: Effect) => Words)(effect);
}

const pods = (count: number): string => counted(count, 'pod');
const namesOf = (users: readonly { readonly name: string }[]): readonly string[] => [
  ...new Set(users.map(({ name }) => name)),
];
const fieldNames = (fields: readonly FieldPath[]): string =>
  listed(
    [...new Set(fields.map((field) => String(field.findLast((step) => typeof step === 'string') ?? 'the object')))],
    3,
  );
const fieldList = (fields: readonly FieldPath[]): string =>
  listed(
    fields.map((field) => field.join('.').replace(/\.(\d+)(?=\.|$)/g, '[$1]')),
    3,
  );

const WORDS: { readonly [Type in Effect['type']]: (effect: Effect & { readonly type: Type }) => Words } = {
  creates: ({ kind, name }) => ({ texts: [`creates ${kind} ${name}`] }),
  deletes: ({ kind, name }) => ({ texts: [`deletes ${kind} ${name}`] }),
  addsPods: ({ count }) => ({ texts: [`adds ${pods(count)}`] }),
  removesPods: ({ count }) => ({ texts: [`removes ${pods(count)}`] }),
  replacesPods({ count, isAtOnce, fields }) {
    const note = `The pod template changes in ${fieldList(fields)}.`;
    if (count === undefined) return { texts: ['replaces its pods'], note: `${note} They may then run on other nodes.` };
    const text = `replaces ${pods(count)}`;
    return { texts: isAtOnce ? [`${text}, with downtime`] : [text], note };
  },
  keepsPods({ count, reason }) {
    const text = `keeps ${counted(count, 'old pod')}`;
    return { texts: [`${text} ${KEPT[reason][0]}`, text], note: KEPT[reason][1] };
  },
  waitsForPod: ({ pod }) => ({
    texts: [`waits until ${pod} is ready or deleted`, `waits until ${pod} is ready`],
    note: 'A StatefulSet does not go on past a pod that is not ready.',
  }),
  autoscaled: ({ autoscaler }) => ({
    texts: ['the autoscaler may undo that'],
    note: `HorizontalPodAutoscaler ${autoscaler} also sets the replicas.`,
  }),
  restartsContainers: ({ containers }) => ({
    texts: [`restarts ${counted(containers.length, 'container')}`],
    note: 'The pod stays.',
  }),
  changesNextJobs: () => ({ texts: ['changes only future Jobs'] }),
  changes: ({ fields }) => ({ texts: [`changes ${fieldNames(fields)}`] }),
  suspends: () => ({ texts: ['suspends it'] }),
  resumes: () => ({ texts: ['resumes it'] }),
  keepsOldValue({ users }) {
    const names = namesOf(users);
    const text = `${listed(names, 3)} ${names.length === 1 ? 'keeps' : 'keep'} the old value`;
    return {
      texts: [`${text} until ${names.length === 1 ? 'it restarts' : 'they restart'}`, text],
      note: 'A container gets its variables and subPath mounts only when it starts.',
    };
  },
  updatesFiles: ({ users }) => ({
    texts: [`updates the files in ${listed(namesOf(users), 3)}`],
    note: 'That can take a minute or two, and the program must read them again.',
  }),
  selectsPods: ({ count }) => ({ texts: [`selects ${count === 0 ? 'no pod' : pods(count)}`] }),
  changesServiceType: ({ to }) => ({ texts: [`changes the type to ${to}`, 'changes the type'] }),
  resizesClaim: ({ to }) => ({ texts: [`resizes the volume to ${to}`] }),
};
