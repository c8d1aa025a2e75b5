// Names an action as its user would: the command, and then what it was about.
import type { Catalog } from '../../api/catalog.ts';
import type { ActionMark } from '../../api/shared/requests/action-mark.ts';
import type { Kernel } from '../../base/sim/kernel.ts';
import type { RequestRecord } from '../../components/network/record/record-types.ts';
import { episodeTitle } from '../../explain/view-model/episode.ts';
import type { SpanRow } from '../../explain/view-model/picture-types.ts';
import { storedRow } from '../../explain/view-model/span-row.ts';
import { objectTitle, targetOf } from '../../explain/view-model/titles.ts';
import type { UserAction } from '../../explain/view-model/user-action.ts';
import type { ListedEpisode } from '../inputs/episode-list.ts';
import type { StoreObserver } from './observe-store.ts';

interface Sources {
  readonly kernel: Kernel;
  readonly store: StoreObserver;
}

/** These take any kind, so the name says which. */
const OF_ANY_KIND = /^(?:annotate|apply|create|delete|describe|diff|edit|get|label|patch|replace|scale)\b/;
/** These write further objects for the one that the user named. */
const OF_ONE_OBJECT = /^(?:drain|run|debug|cp)$/;
const HELM_RECORD = /^secrets\/[^/]+\/sh\.helm\.release\./;

/** Undefined for a request of another client, and if the trace has dropped the action. */
export function userActionOf(sources: Sources, entry: ListedEpisode): UserAction | undefined {
  const { mark, roots, error } = entry;
  const name = actionName(sources, entry);
  if (mark === undefined || name === undefined) return undefined;
  const { command, subject = 'standard input', objects: count = 0 } = mark;
  return {
    name,
    command: /^(?:kubectl|helm|minikube) /.test(command) ? command : undefined,
    roots,
    objects: namedObjects(sources, entry),
    file:
      count > 1 && /^(?:kubectl |$)/.test(command) && roots.length > 1
        ? { name: subject, objects: Math.max(count, roots.length) }
        : undefined,
    error,
  };
}

export function actionName(sources: Sources, entry: ListedEpisode): string | undefined {
  const { kernel, store } = sources;
  const { mark, root, roots } = entry;
  const first = storedRow(kernel.trace, root);
  if (first === undefined) return undefined;
  if (mark === undefined) return episodeTitle(first, store.catalog);
  const verb = verbOf(mark) || first.verb;
  const name =
    mark.subject === undefined
      ? nameByObjects(verb, first, namedObjects(sources, entry), store.catalog)
      : `${verb} ${mark.subject}`;
  const isDryRun = verb !== 'diff' && roots.every((each) => kernel.trace.get(each)?.verb === 'dry-run');
  return isDryRun ? `${name} (dry run)` : name;
}

/** For an action without requests. */
export function typedName(mark: ActionMark): string {
  return `${verbOf(mark)} ${mark.subject ?? ''}`.trim() || mark.command;
}

/** `curl orders`. A host that only a pod knows may come from a Secret, so it is left out. */
export function requestLabel({ client, first: { walk, http, request } }: RequestRecord): string {
  const program = /^(?:curl|wget)\b/i.exec(http?.agent ?? '')?.[0].toLowerCase();
  const verbs = {
    order: 'request',
    traffic: 'request',
    computer: program ?? 'open',
    command: client.command?.split(' ')[0] ?? 'request',
  };
  const host = client.kind === 'command' ? '' : (http?.host.replace(/:\d+$/, '') ?? '');
  const service = (walk.chain?.service ?? request.service).replace(/^.*\/|:.*$/g, '');
  return `${verbs[client.kind]} ${/^[a-z]/.test(host) && !host.includes('localhost') ? host : service}`.trim();
}

function verbOf({ command }: ActionMark): string {
  return command.replace(/^kubectl ?/, '');
}

function nameByObjects(verb: string, { object: asked }: SpanRow, objects: readonly string[], catalog: Catalog): string {
  const [first, ...others] = objects;
  if (first === undefined)
    return /^(?:get|describe|delete)$/.test(verb) ? `${verb} ${targetOf(asked, catalog).plural}`.trim() : verb;
  const { plural, name } = targetOf(first, catalog);
  if (OF_ONE_OBJECT.test(verb) || verb === 'create token') return `${verb} ${name}`;
  const more = others.length === 0 ? '' : ` and ${others.length} more`;
  if (!OF_ANY_KIND.test(verb)) return `${verb} ${name}${more}`;
  // The subcommands of create only name the kind.
  const plainVerb = verb.replace(/^create .*/, 'create');
  const isOneKind = others.length > 0 && others.every((other) => other.startsWith(`${plural}/`));
  return isOneKind ? `${plainVerb} ${objects.length} ${plural}` : `${plainVerb} ${objectTitle(first, catalog)}${more}`;
}

function namedObjects({ kernel, store }: Sources, { roots, createdNames }: ListedEpisode): readonly string[] {
  const objects = roots.flatMap((root) => {
    const { plural, namespace, name: sent } = targetOf(kernel.trace.get(root)?.object ?? '', store.catalog);
    const name = createdNames?.get(root) ?? sent;
    return plural === '' || name === '' ? [] : [[plural, namespace, name].filter((part) => part !== '').join('/')];
  });
  return [...new Set(objects)].filter((object) => !HELM_RECORD.test(object));
}
