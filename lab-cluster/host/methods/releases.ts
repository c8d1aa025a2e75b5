// The methods with which the editor installs, compares, lists and uninstalls the releases of charts. Each write is an
// input of its own.
import { loadHelm } from '../../clients/helm/load-helm.ts';
import type { ChartPreparation, ReleaseApi } from '../../clients/helm/release/release-requests.ts';
import { filesInMemory } from '../../clients/rendering/files-in-memory.ts';
import type { Need } from '../../manifests/project/needs/need-types.ts';
import { loadTry } from '../../index.ts';
import type { Lab } from '../lab.ts';
import { api } from './api.ts';
import { check, flag, isMap, isText, isTexts, optional, text } from './checks.ts';
import { defineMethod } from './method.ts';
import { actionMark } from './end-action.ts';
import { type ActionMark, withActionMark } from '../../api/shared/requests/action-mark.ts';

/** How often a wait looks at the clock of the cluster, in real time. */
const CHECK_MS = 20;

export const needList = check<readonly Need[]>(
  'a list of needs',
  (value) => Array.isArray(value) && value.every(isMap),
);
export const textList = check<readonly string[]>('a list of texts', isTexts);
const fileContents = check<Readonly<Record<string, string | Uint8Array>>>(
  'texts or bytes by path',
  (value) => isMap(value) && Object.values(value).every((content) => isText(content) || content instanceof Uint8Array),
);

export const chartParams = {
  name: text,
  namespace: text,
  chart: text,
  valueFiles: textList,
  set: optional(textList),
  files: fileContents,
  preparation: optional(check<ChartPreparation>('a map', isMap)),
};

export const installRelease = defineMethod({
  name: 'installRelease',
  params: {
    ...chartParams,
    dryRun: optional(flag),
    forcesConflicts: optional(flag),
    /** The objects are changed so that they use the stand-ins for these. */
    needs: optional(needList),
    /** The release is a part of this action. */
    action: optional(actionMark),
  },
  writesObjects: ({ dryRun }) => dryRun !== true,
  run: (lab, { files, dryRun, needs = [], action, ...request }) =>
    loadHelm()[dryRun ? 'diffRelease' : 'installOrUpgrade'](
      usingStandIns(apiOf(lab, action), needs, request.namespace),
      filesInMemory(files),
      request,
    ),
});

export const uninstallRelease = defineMethod({
  name: 'uninstallRelease',
  params: { name: text, namespace: text },
  writesObjects: () => true,
  run: (lab, request) => loadHelm().uninstallRelease(apiOf(lab), request),
});

export const releases = defineMethod({
  name: 'releases',
  params: {},
  run({ cluster }) {
    const { body } = cluster.read({ method: 'GET', path: '/api/v1/secrets', query: { labelSelector: 'owner=helm' } });
    // A cluster without releases does not load helm.
    return isMap(body) && Array.isArray(body['items']) && body['items'].length > 0 ? loadHelm().listReleases(body) : [];
  },
});

/** helm renders the chart itself, so its objects change on their way to the API server. */
export function usingStandIns(plain: ReleaseApi, needs: readonly Need[], namespace: string): ReleaseApi {
  if (needs.length === 0) return plain;
  const changed = loadTry().withStandIns(needs, namespace);
  return {
    ...plain,
    request: (request) =>
      plain.request(
        isText(request.body) ? { ...request, body: JSON.stringify(changed(JSON.parse(request.body))) } : request,
      ),
  };
}

export function apiOf(lab: Lab, action?: ActionMark): ReleaseApi {
  const { cluster } = lab;
  const checkCluster = (): void => {
    if (lab.cluster !== cluster) throw new Error('the cluster was rewound or replaced before the command had finished');
    lab.throwIfFailed();
  };
  return {
    dateMs: () => cluster.dateMs,
    async request(request) {
      checkCluster();
      return api.run(lab, withActionMark(request, action));
    },
    async pause(ms) {
      const endUs = cluster.nowUs + ms * 1000;
      for (let realMs = 0; cluster.nowUs < endUs; realMs += CHECK_MS) {
        // At full speed, the clock of an idle cluster stands still.
        if (realMs >= ms && lab.pace.speed === 'max' && !lab.pace.paused) return;
        await new Promise<void>((resolve) => lab.platform.after(CHECK_MS, resolve));
        checkCluster();
        lab.pace.catchUp();
      }
    },
  };
}
