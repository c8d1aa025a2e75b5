// The library's `apply`. It does not block the thread, so a webhook in the test's own process can answer.
import { untilEstablished } from '../../clients/kubectl/apply-definitions.ts';
import { applyManifests } from '../../clients/kubectl/apply.ts';
import type { KubeApi } from '../../clients/kubectl/kube-api.ts';
import { readObjects } from '../../clients/kubectl/read-objects.ts';
import { RestMapper } from '../../clients/kubectl/resources.ts';
import { check, isMap, isText } from '../../host/methods/checks.ts';
import type { ApiResponse, ObjectList } from '../../index.ts';
import { withoutControllerLines } from '../without-controller.ts';
import { checkArgument, checkOptions, namespaceName } from './arguments.ts';
import { type LibraryContext, publicCopy } from './context.ts';
import type { ApplyOptions, KubernetesObject } from './public-types.ts';

const SOURCE = 'manifests';
const WATCH_LIMIT_MS = 60_000;
const manifestRule = check('the text of a YAML or JSON file, an object or a list of objects', (value) =>
  isText(value) ? !/^[^\n{]*\.(?:ya?ml|json)$/.test(value) : [value].flat().every(isMap),
);

export async function apply(
  ctx: LibraryContext,
  manifests: unknown,
  options: ApplyOptions = {},
): Promise<KubernetesObject[]> {
  checkArgument('apply: the manifests', manifests, manifestRule);
  checkOptions('apply', options, { namespace: namespaceName });
  const text = isText(manifests)
    ? manifests
    : JSON.stringify({ apiVersion: 'v1', kind: 'List', items: [manifests].flat() });
  const { objects, errors } = readObjects(text, SOURCE);
  if (errors.length > 0) throw new Error(errors.join('\n'));
  const api = apiOf(ctx);
  const outcomes = await applyManifests(api, new RestMapper(api), objects, {
    source: SOURCE,
    namespace: options.namespace ?? 'default',
  });
  const refusals = outcomes.flatMap(({ ok, lines }) => (ok ? [] : lines));
  if (refusals.length > 0) throw new Error(refusals.join('\n'));
  const stored = outcomes.flatMap(({ after, before }) => after ?? before ?? []);
  // The next call may use the new kinds.
  await untilEstablished(api, stored.filter(({ kind }) => kind === 'CustomResourceDefinition') as Definitions);
  // The last line of each outcome says what has changed.
  for (const line of new Set([
    ...outcomes.flatMap(({ lines }) => lines.slice(0, -1)),
    ...withoutControllerLines(stored),
  ]))
    ctx.warn(line);
  return stored.map(publicCopy);
}

type Definitions = Parameters<typeof untilEstablished>[1][number][];

function apiOf({ lab, waits }: LibraryContext): KubeApi {
  return {
    release: lab.cluster.parts.store.release,
    request(request) {
      const answer = lab.waitForAnswer<ApiResponse>((cluster, resolve) =>
        cluster.apply({ type: 'api', request }, (output) => output.type === 'api' && resolve(output.response)),
      );
      lab.afterChange();
      return answer;
    },
    // Only the wait for definitions uses this. It needs the present objects, and no deletions.
    watch(path, listener) {
      let isCancelled = false;
      const isMet = (): boolean => {
        const { items = [] } = lab.cluster.read({ method: 'GET', path }).body as Partial<ObjectList>;
        listener.frames(items.map((object) => ({ type: 'MODIFIED', object })));
        return isCancelled;
      };
      const close = (): void => (isCancelled ? undefined : listener.closed());
      // The listener needs the session before its first call.
      queueMicrotask(() => void waits.until({ limitMs: WATCH_LIMIT_MS, skipsTime: true, isMet }).then(close, close));
      return { cancel: () => (isCancelled = true) };
    },
  };
}
