// Says in few words how one pod template differs from another, for the revisions of a rollout. Pure.
import { changedFields } from '../../lab-cluster/index.ts';
import type { Revision } from '../../lab-cluster/clients/kubectl/revisions.ts';

const MAX_NAMED = 3;
const MAX_VALUE_LENGTH = 60;
const RESTART = 'metadata.annotations["kubectl.kubernetes.io/restartedAt"]';

/** Images come first, because most rollouts change one. */
export function templateChanges(present: unknown, wanted: Revision['template']): string {
  const all = changedFields(present, wanted);
  // The path of a list item has its name already.
  const isImplied = (path: string): boolean =>
    path.endsWith('].name') &&
    all.some((other) => other.path !== path && other.path.startsWith(path.slice(0, -'name'.length)));
  const changes = all
    .filter(({ path }) => path !== RESTART && !isImplied(path))
    .sort((a, b) => Number(b.path.endsWith('.image')) - Number(a.path.endsWith('.image')));
  if (changes.length === 0) return all.length > 0 ? 'only the time of the last restart differs' : 'no value differs';
  const [only, second] = wanted.spec?.containers ?? [];
  const texts = changes.slice(0, MAX_NAMED).map(({ path, before, after }) => {
    const field = shortPath(path, second === undefined ? only?.name : undefined);
    if (before === undefined) return `adds ${field}: ${shownValue(after)}`;
    return after === undefined ? `removes ${field}` : `${field}: ${shownValue(before)} → ${shownValue(after)}`;
  });
  return [...texts, ...(changes.length > MAX_NAMED ? [`${changes.length - MAX_NAMED} more`] : [])].join(' · ');
}

function shortPath(path: string, onlyContainer: string | undefined): string {
  return path
    .replace(/^spec\.containers\[name=([^\]]*)\]\./, (_, name) => (name === onlyContainer ? '' : `${name}’s `))
    .replace(/^(?:spec|metadata)\./, '')
    .replace(/\[name=([^\]]*)\](?:\.(?:value|name)$)?/g, ' $1');
}

/** The end of a long value stays, because an image has its tag there. */
function shownValue(value: unknown): string {
  const text = String(value).replace(/\s+/g, ' ') || '""';
  return text.length > MAX_VALUE_LENGTH
    ? `${text.slice(0, MAX_VALUE_LENGTH / 3)}…${text.slice(-MAX_VALUE_LENGTH / 2)}`
    : text;
}
