// kubectl delete and wait.
import type { Condition, KubeObject } from '../../../api/shared/object/object.ts';
import { flagOf } from '../command-line.ts';
import { valueAt } from '../../../clients/kubectl/values.ts';
import { defineCommand, targetsOf } from '../define-command.ts';
import { namedManifests } from './manifests.ts';

const POLICIES = { background: 'Background', foreground: 'Foreground', orphan: 'Orphan' } as const;
/** kubectl waits a week. No object of a recording takes this long. */
const MAX_SECONDS = 60;

export const deleteCommand = defineCommand({
  names: ['delete'],
  run(terminal, line) {
    const propagationPolicy = POLICIES[(flagOf(line, 'cascade') ?? 'background') as keyof typeof POLICIES];
    const seconds = flagOf(line, 'grace-period');
    const grace = seconds === undefined ? (flagOf(line, 'now') ? 1 : undefined) : Number(seconds);
    const body = {
      apiVersion: 'v1',
      kind: 'DeleteOptions',
      propagationPolicy,
      ...(grace === undefined ? {} : { gracePeriodSeconds: grace === 0 && !line.flags.has('force') ? 1 : grace }),
    };
    const targets = line.flags.has('filename')
      ? namedManifests(line).map(([, target]) => target)
      : targetsOf(terminal, line);
    const deleted = targets.flatMap(({ kind, name }) => {
      const uid = terminal.peek(kind, name)?.metadata.uid;
      const response = terminal.send({ method: 'DELETE', path: terminal.pathOf(kind, name), body });
      return response.code < 300 ? [{ kind, name, uid }] : [];
    });
    if (flagOf(line, 'wait') === 'false') return;
    const isGone = ({ kind, name, uid }: (typeof deleted)[number]): boolean =>
      terminal.peek(kind, name)?.metadata.uid !== uid;
    terminal.waitUntil(() => deleted.every(isGone), MAX_SECONDS);
  },
});

export const waitCommand = defineCommand({
  names: ['wait'],
  run(terminal, line) {
    const wanted = flagOf(line, 'for') ?? '';
    const [, type = '', status = 'true'] = /^condition=([^=]+)(?:=(.+))?$/.exec(wanted) ?? [];
    const [, path = '', value] = /^jsonpath=\{?\.([\w.]+)\}?(?:=(.*))?$/.exec(wanted) ?? [];
    if (type === '' && path === '' && wanted !== 'delete') throw new Error(`wait --for=${wanted} is not known`);
    const isTrue = (object: KubeObject | undefined): boolean => {
      if (path !== '') {
        const found = valueAt(object, path.split('.'));
        return value === undefined ? found !== undefined : String(found) === value;
      }
      if (type === '') return object === undefined;
      const { conditions = [] } =
        (object as { readonly status?: { readonly conditions?: readonly Condition[] } } | undefined)?.status ?? {};
      return conditions.some(
        (condition) => condition.type === type && condition.status.toLowerCase() === status.toLowerCase(),
      );
    };
    const targets = targetsOf(terminal, line);
    const seconds = Number.parseInt(flagOf(line, 'timeout') ?? '30', 10);
    terminal.waitUntil(() => targets.every(({ kind, name }) => isTrue(terminal.peek(kind, name))), seconds);
  },
});
